package service

// postgresInput is what the PostgreSQL driver reads from the cluster.
type postgresInput struct{}

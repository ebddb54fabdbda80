package portal

import "zaentrum.io/zae/internal/portal/cluster"

// Cluster returns the server's view of the addons and their pods.
func (s *Server) Cluster() *cluster.Client { return s.cluster }

// Calls returns the method, path and operation id of every route.
func (s *Server) Calls() (all [][3]string) {
	for _, r := range s.routes() {
		all = append(all, [3]string{r.method, r.path, r.id})
	}
	return all
}

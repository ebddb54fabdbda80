migration: CREATE TABLE IF NOT EXISTS entries (n int PRIMARY KEY, tag text DEFAULT 'kept')
storageClass: block

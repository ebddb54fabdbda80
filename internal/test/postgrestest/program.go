package postgrestest

import "path/filepath"

// Program returns the path of a client program, such as psql, in the server's version.
func (s *Server) Program(name string) string { return filepath.Join(s.bin, name) }

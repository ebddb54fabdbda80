package portal

// Calls returns the method, path and operation id of every route.
func (s *Server) Calls() (all [][3]string) {
	for _, r := range s.routes() {
		all = append(all, [3]string{r.method, r.path, r.id})
	}
	return all
}

package registry

// UnknownAuthorityHint returns how to make this process trust a private CA.
func UnknownAuthorityHint(getenv func(string) string) string {
	for _, name := range []string{"SSL_CERT_FILE", "SSL_CERT_DIR"} {
		if getenv(name) != "" {
			return name + " is set, and replaces the system's trust store; add the CA there, or unset it"
		}
	}
	return "add the CA to the system's trust store, or set SSL_CERT_FILE"
}

package netguard

import "strings"

// IsLocalhost reports whether a host name, without a port, is localhost or a name under it (RFC 6761).
func IsLocalhost(host string) bool {
	name := strings.ToLower(strings.TrimSuffix(host, "."))
	return name == "localhost" || strings.HasSuffix(name, ".localhost")
}

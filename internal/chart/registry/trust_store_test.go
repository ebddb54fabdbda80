package registry

import "testing"

func TestUnknownAuthorityHint_NamesTheVariableThatIsSet(t *testing.T) {
	t.Parallel()
	for set, want := range map[string]string{
		"":              "add the CA to the system's trust store, or set SSL_CERT_FILE",
		"SSL_CERT_FILE": "SSL_CERT_FILE is set, and replaces the system's trust store; add the CA there, or unset it",
		"SSL_CERT_DIR":  "SSL_CERT_DIR is set, and replaces the system's trust store; add the CA there, or unset it",
	} {
		env := map[string]string{set: "/ca"}
		if got := UnknownAuthorityHint(func(name string) string { return env[name] }); got != want {
			t.Errorf("with %q set: got %q, want %q", set, got, want)
		}
	}
}

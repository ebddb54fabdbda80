package connection

import (
	"slices"
	"strings"
)

// PostgresConninfo returns a URI with which PostgreSQL's own tools reach the primary server of c. It has no password, so
// it can be a command's argument, and none of the parameters that only other clients know.
func PostgresConninfo(c Connection) (string, error) {
	if c.unchecked != "" {
		return "", &Error{ReasonNotChecked, c.unchecked}
	}
	u := splitPostgresURI(c.URI)
	parameters := u.only(sessionParameters...)
	if slices.Contains(u.parameters, systemRoots) {
		parameters = append(parameters, systemRoots)
	}
	for _, p := range [][2]string{{"host", c.Host}, {"port", c.Port}, {"user", c.Username}, {"dbname", c.Database}} {
		if p[1] != "" {
			parameters = append(parameters, p[0]+"="+escape(p[1]))
		}
	}
	// The last value of a parameter applies. A standby could lag, and the keepalives detect a server that has vanished.
	parameters = append(parameters, "target_session_attrs=primary", "application_name=zae", "connect_timeout=10",
		"keepalives_idle=30", "keepalives_interval=10", "keepalives_count=6")
	return "postgresql:///?" + strings.Join(parameters, "&"), nil
}

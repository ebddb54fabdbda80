package serve

import (
	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// registerApps adds the flags for isolated addons. The operator and the API server need the same values.
func registerApps(flags *pflag.FlagSet, apps *values.Apps) {
	flags.Func("apps-url", "serve each isolated addon on a subdomain of `URL`, such as https://apps.example.org", apps.SetURL)
	flags.Func("apps-issuer", "`URL` at which addons reach the API server's /api/portal/identity", apps.SetIssuer)
}

// checkApps requires both flags or neither.
func checkApps(apps values.Apps) error {
	if apps.Enabled() != (apps.Issuer != "") {
		return fault.New(fault.Usage, "--apps-url and --apps-issuer must be set together")
	}
	return nil
}

package serve

import (
	"os"

	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/chart/trust"
	"zaentrum.io/zae/internal/chart/trust/signers"
	"zaentrum.io/zae/internal/fault"
)

// registerTrustPolicy adds --trust-policy. The file is read while the flags are parsed, so a process never starts with
// an invalid policy.
func registerTrustPolicy(flags *pflag.FlagSet, policy **trust.Policy) {
	flags.Func("trust-policy", "verify chart signatures with the policy in `FILE`", func(path string) error {
		data, err := os.ReadFile(path)
		if err == nil {
			*policy, err = signers.ParsePolicy(data)
		}
		if err != nil {
			return fault.New(fault.Usage, "%s", err)
		}
		return nil
	})
}

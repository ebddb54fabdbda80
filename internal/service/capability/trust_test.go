package capability

import (
	"fmt"
	"testing"

	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/test/signtest"
)

func TestEnsure_TrustPolicyKeepsDeployedChartMaintained(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.install()
	f.stop()
	fetcher, err := registry.NewFetcher(registry.FetcherOptions{AllowLoopback: []string{f.registry.Host}, Trust: signtest.New(t, "release").Policy("*", "enforce")})
	f.check(err)
	t.Cleanup(func() { _ = fetcher.Close() })
	f.opts.Fetcher, f.opts.Upgrade = fetcher, UpgradePinned

	f.delete(f.controller("operator"))
	f.install()
	f.expectOnce("CapabilityRepaired", "ChartUnverified")

	f.pin("1.0.1", nil)
	f.start()
	s := f.ensureUntil(func(s Status) bool { return s.hasWarning(ReasonUpgradeFailed) })
	f.expectContains(fmt.Sprint(s.Warnings), "refused by the trust policy")
}

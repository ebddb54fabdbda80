package problem

import (
	"fmt"
	"time"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/service/serviceplan"
)

const (
	maxPinAge = 90 * 24 * time.Hour
	// tokenNotice is how long before and after its expiry a token is reported. A short-lived one gets a quarter of its life.
	tokenNotice = 14 * 24 * time.Hour
)

func datastoreOutdated(_ *Input, service *servicesv1.Service) *finding {
	patched := serviceplan.PatchedVersion(service)
	if patched == "" {
		return nil
	}
	return &finding{
		detail: "it runs version " + service.Status.Datastore.Version,
		next:   step("Upgrade it to version "+patched+" or later", "zae service update NAME --version "+patched, ""),
	}
}

// patchedCharts has the oldest version without a serious flaw, for each built-in chart that had one.
var patchedCharts = map[string]string{
	chart.BuiltinRepository + "/gitea":    "2.0.2",
	chart.BuiltinRepository + "/node-red": "1.1.2",
	chart.BuiltinRepository + "/webdav":   "2.0.0",
}

func chartOutdated(_ *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	deployed := addon.Status.LastAppliedChart
	if deployed == nil {
		return nil
	}
	if patched, known := patchedCharts[deployed.Ref]; known && serviceplan.Older(deployed.Version, patched, 3) {
		return &finding{detail: fmt.Sprintf("it runs chart %s, and %s has the fix", deployed.Version, patched)}
	}
	return nil
}

func releaseOld(in *Input, report func(string, *finding)) {
	if in.older(in.PinnedAt, maxPinAge) {
		report("zae", &finding{since: in.PinnedAt.Add(maxPinAge), detail: "they were chosen on " + in.PinnedAt.Format(time.DateOnly)})
	}
}

func tokensExpiring(in *Input, report func(string, *finding)) {
	for _, token := range in.Tokens {
		notice := min(tokenNotice, token.Expires.Sub(token.Created)/4)
		if in.Now.Sub(token.Expires).Abs() >= notice {
			continue
		}
		expiry := token.Expires.UTC().Format(time.RFC3339)
		f := &finding{
			since:  token.Expires.Add(-notice),
			detail: fmt.Sprintf("%q is valid until %s", token.Name, expiry),
			impact: fmt.Sprintf("scripts cannot use the token %q after %s", token.Name, expiry),
		}
		if in.Now.After(token.Expires) {
			f.reason = "TokenExpired"
			f.detail = fmt.Sprintf("%q expired at %s", token.Name, expiry)
		}
		report(token.ID, f)
	}
}

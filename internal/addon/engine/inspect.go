package engine

import (
	"context"
	"fmt"
	"slices"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/render/worker"
)

// isLegacy reports whether the request is to be rendered as earlier releases did; see worker.Job.Legacy.
func (r Request) isLegacy(a *chart.Archive) bool { return r.predates(1, a) }

// predates reports whether the request was deployed with this archive before a render version existed.
func (r Request) predates(version int32, a *chart.Archive) bool {
	deployed, ok := r.Legacy[a.Digest]
	return ok && deployed < version
}

// isDeployed reports whether the addon already runs this archive. One that adopts its workloads has no recorded archive.
func (r Request) isDeployed(a *chart.Archive) bool {
	if len(r.Deployed) == 0 {
		return len(r.Workloads)+len(r.Jobs) > 0
	}
	return slices.Contains(r.Deployed, a.Digest)
}

// inspect loads the chart's metadata and inputs, and checks its kubeVersion.
func (e *Engine) inspect(ctx context.Context, r Request, a *chart.Archive) (c *worker.Chart, warnings []string, err error) {
	end := e.step(ctx, StepInspect)
	c, err = e.Worker.Inspect(ctx, a)
	end(err)
	if err != nil {
		return nil, nil, inspectError(r.Chart, err)
	}
	if c.Legacy != nil && r.isLegacy(a) {
		c = c.Legacy
	}
	warnings, err = e.checkKubeVersion(ctx, c.KubeVersion, r.isDeployed(a))
	return c, warnings, err
}

// checkKubeVersion refuses a new chart whose constraint admits neither the cluster's version nor the one that templates
// see. Any other mismatch is a warning, so that a deployed addon is still reconciled after a cluster upgrade.
func (e *Engine) checkKubeVersion(ctx context.Context, constraint string, deployed bool) (warnings []string, _ error) {
	if constraint == "" {
		return nil, nil
	}
	server := ""
	if e.ServerVersion != nil {
		server = e.ServerVersion(ctx)
	}
	renders := chart.SupportsKubeVersion(constraint, chart.KubeVersion)
	switch {
	case server == "" && !renders:
		return []string{fmt.Sprintf("the chart requires Kubernetes %s, but its templates see %s", constraint, chart.KubeVersion)}, nil
	case server == "" || chart.SupportsKubeVersion(constraint, server):
		return nil, nil
	}
	mismatch := fmt.Sprintf("the chart requires Kubernetes %s, but the cluster runs %s", constraint, server)
	if renders || deployed {
		return []string{mismatch}, nil
	}
	return nil, fault.New(fault.Chart, "Chart.yaml: kubeVersion: %s", mismatch).
		WithHint("use a chart version that supports Kubernetes %s", server)
}

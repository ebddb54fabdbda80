package install

import (
	"context"
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

const (
	traefikController = "traefik.io/ingress-controller"
	traefikTimeout    = "--entryPoints.websecure.transport.respondingTimeouts.readTimeout=1h"

	// configureK3sTraefik uses create, which cannot overwrite an admin's configuration. The redirect has the lowest
	// priority, so that ACME challenges and other routes on port 80 keep working.
	configureK3sTraefik = `kubectl create -f - <<EOF
apiVersion: helm.cattle.io/v1
kind: HelmChartConfig
metadata: {name: traefik, namespace: kube-system}
spec:
  valuesContent: |
    additionalArguments:
      - ` + traefikTimeout + `
      - --entryPoints.web.http.redirections.entryPoint.to=:443
      - --entryPoints.web.http.redirections.entryPoint.priority=1
EOF`
)

// checkTraefik warns about Traefik's default read timeout. zae does not change it, since it applies to every Ingress.
func (p *preflight) checkTraefik(ctx context.Context) error {
	for _, kind := range []string{"Deployment", "DaemonSet"} {
		workloads, err := list(ctx, p.Kube, appsv1.SchemeGroupVersion.WithKind(kind), client.MatchingLabels{"app.kubernetes.io/name": "traefik"})
		if err != nil {
			return ignoreForbidden(err)
		}
		for _, workload := range workloads {
			if hasDefaultReadTimeout(workload) {
				return p.warnReadTimeout(ctx, workload.ID())
			}
		}
	}
	return nil
}

// hasDefaultReadTimeout recognizes the arguments of Traefik's chart. It cannot read a configuration file.
func hasDefaultReadTimeout(workload manifest.Object) bool {
	const entryPoint = "--entrypoints.websecure."
	for _, container := range object.Items(values.Lookup(workload.Tree, "spec.template.spec.containers")) {
		args := strings.ToLower(fmt.Sprint(container["args"]))
		if strings.Contains(args, entryPoint+"address") && !strings.Contains(args, "--configfile") {
			return !strings.Contains(args, entryPoint+"transport.respondingtimeouts.readtimeout")
		}
	}
	return false
}

func (p *preflight) warnReadTimeout(ctx context.Context, workload manifest.ID) error {
	const problem = "Traefik cuts off uploads and Git pushes after 60 seconds"
	if !p.details && !p.changes("ingress.enabled", "ingress.className") {
		p.repeatedWarnings++
		return nil
	}
	id := manifest.ID{APIVersion: "helm.cattle.io/v1", Kind: "HelmChart", Namespace: "kube-system", Name: "traefik"}
	k3sChart, err := get(ctx, p.Kube, id)
	if k3sChart == nil {
		p.warn(problem, "add "+traefikTimeout+" to the arguments of "+workload.String())
		return ignoreForbidden(err)
	}
	id.Kind = "HelmChartConfig"
	config, err := get(ctx, p.Kube, id)
	if config != nil {
		p.warn(problem, "add "+traefikTimeout+" to additionalArguments: kubectl -n kube-system edit helmchartconfig traefik")
		return nil
	}
	if !p.details {
		p.warn(problem, "to see the fix, repeat this command with --dry-run --details")
		return ignoreForbidden(err)
	}
	p.warn(problem, "to allow an hour and redirect HTTP to HTTPS, for every Ingress of the cluster, run:")
	p.app.Err.Printf("\n" + configureK3sTraefik + "\n\n")
	return ignoreForbidden(err)
}

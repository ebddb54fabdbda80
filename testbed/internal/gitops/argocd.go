// Package gitops has what tests need to run a real GitOps controller on a local Git repository.
package gitops

import (
	"fmt"
	"strings"
)

// ArgoProcesses is a shell script that starts Argo CD's application controller and repository server in the background, for
// $NAMESPACE. Run it only in a private network namespace, because their metrics ports listen on every address.
const ArgoProcesses = `export ARGOCD_FAKE_IN_CLUSTER=true ARGOCD_GPG_ENABLED=false ARGOCD_ASK_PASS_SOCK=/dev/shm/ask-pass.sock
redis-server --bind 127.0.0.1 --save '' --loglevel warning &
ARGOCD_BINARY_NAME=argocd-repo-server argocd --redis 127.0.0.1:6379 --port 18081 --metrics-port 18084 --loglevel warn &
ARGOCD_BINARY_NAME=argocd-application-controller argocd -n "$NAMESPACE" --redis 127.0.0.1:6379 --repo-server 127.0.0.1:18081 --metrics-port 18082 \
  --app-resync 5 --app-resync-jitter 0 --repo-error-grace-period-seconds 0 --persist-resource-health --loglevel warn &`

// ArgoCRDs returns schemaless CRDs. The extensions package validates against the real ones.
func ArgoCRDs() string {
	const crd = `---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: %s.argoproj.io},
  spec: {group: argoproj.io, scope: Namespaced, names: {plural: %[1]s, kind: %s}, versions: [{name: v1alpha1, served: true, storage: true,
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}
`
	return fmt.Sprintf(crd, "applications", "Application") + fmt.Sprintf(crd, "appprojects", "AppProject")
}

// ArgoSettings returns Argo CD's configuration and its default project. tracking is annotation or label.
func ArgoSettings(tracking string) string {
	return `---
{apiVersion: v1, kind: ConfigMap, metadata: {name: argocd-cm, labels: {app.kubernetes.io/part-of: argocd}},
  data: {application.resourceTrackingMethod: ` + tracking + `}}
---
{apiVersion: v1, kind: Secret, metadata: {name: argocd-secret, labels: {app.kubernetes.io/part-of: argocd}}, stringData: {server.secretkey: test-only}}
---
{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: default},
  spec: {sourceRepos: ["*"], destinations: [{server: "*", namespace: "*"}], clusterResourceWhitelist: [{group: "*", kind: "*"}]}}`
}

// ArgoApplication returns an Application that syncs and prunes automatically, and whose deletion cascades.
func ArgoApplication(name, project, repository, namespace string, syncOptions ...string) string {
	return fmt.Sprintf(`---
{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: %s, finalizers: [resources-finalizer.argocd.argoproj.io]},
  spec: {project: %s, source: {repoURL: %q, path: ., targetRevision: HEAD}, destination: {server: "https://kubernetes.default.svc", namespace: %s},
    syncPolicy: {automated: {prune: true, selfHeal: true}, retry: {limit: 0}, syncOptions: [%s]}}}`,
		name, project, repository, namespace, strings.Join(syncOptions, ", "))
}

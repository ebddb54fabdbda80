package e2e

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

const (
	declaresManifest = `zaentrum.io/manifest: "{}"`
	// ledgerPage exists because the provider stands in for every Service.
	ledgerPage       = "/.well-known/openid-configuration"
	sharedLedgerPage = "/portal/app/ledger" + ledgerPage
)

// routeToWrite finds the first route that a refusal names.
var routeToWrite = regexp.MustCompile(`set spec.route to (\{.*?\})`)

// ledgerStory applies manifests of the addon ledger, which has a PVC.
type ledgerStory struct{ *harness }

func newLedgerStory(t *testing.T, apps bool) ledgerStory {
	l := ledgerStory{newHarnessWith(t, options{apps: apps})}
	l.login()
	return l
}

func (l ledgerStory) publish(version, annotations string) {
	l.Helper()
	metadata := fmt.Sprintf(`{apiVersion: v2, name: ledger, version: %s,
  annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: ledger, %s}}`, version, annotations)
	_, _, err := l.PushArchive(l.ctx, tarball(l.T,
		tarEntry{name: "ledger/Chart.yaml", text: metadata},
		tarEntry{name: "ledger/templates/all.yaml", text: ledgerObjects},
	), "ledger", version)
	l.must(err)
}

// manifest writes a manifest with more fields in its metadata and its spec, and returns its path.
func (l ledgerStory) manifest(version, metadata, spec string) string {
	l.Helper()
	file := filepath.Join(l.TempDir(), "ledger.yaml")
	l.must(os.WriteFile(file, fmt.Appendf(nil, `apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata: {name: ledger, %s}
spec: {chart: {ref: %q, version: %s}, %s}`, metadata, l.ref("ledger"), version, spec), 0o600))
	return file
}

// applyAccepted applies a manifest that the diff accepts.
func (l ledgerStory) applyAccepted(file, phase string) {
	l.Helper()
	l.zae(0, "addon", "diff", "--file", file)
	l.kubectl("apply", "-f", file)
	l.waitPhase("ledger", phase)
}

// applyRefused applies a manifest that is refused as the diff predicts, and returns the route that the refusal names.
func (l ledgerStory) applyRefused(file string) (route string) {
	l.Helper()
	diff := l.zae(1, "addon", "diff", "--file", file)
	l.kubectl("apply", "-f", file)
	l.waitPhase("ledger", "Failed")
	l.must(wait.Len(l.list("deploy,service", "zaentrum.io/addon=ledger"), 0))

	violation := l.get("zaddon/ledger", ".status.plan.violations[*]")
	match := routeToWrite.FindStringSubmatch(violation)
	if match == nil {
		l.Fatalf("the refusal names no route: %q", violation)
	}
	l.checkOutput(diff, "chart-restriction", regexp.QuoteMeta(match[1]))
	l.checkOutput(l.zae(0, "addon", "status", "ledger"), regexp.QuoteMeta(match[1]))
	return match[1]
}

func (l ledgerStory) delete() {
	l.Helper()
	l.kubectl("delete", "zaddon/ledger", "--timeout="+wait.Timeout.String())
	wait.For(l, "the addon is deleted", func() error { return wait.Len(l.list("deploy,service", "zaentrum.io/addon=ledger"), 0) })
}

func (l ledgerStory) waitSignInRequired() {
	l.Helper()
	l.waitAnonymousGet("", sharedLedgerPage, http.StatusTemporaryRedirect)
	l.waitAnonymousGet(l.appHost("ledger"), ledgerPage, http.StatusUnauthorized)
	wait.For(l, "a user can open the page", func() error {
		status, _ := l.getFromHost(l.appHost("ledger"), ledgerPage, l.token("admin", "zae"))
		return wait.Equal(status, http.StatusOK)
	})
}

func (l ledgerStory) waitProblem(listed bool) {
	l.Helper()
	wait.For(l, fmt.Sprint("the missing route is listed: ", listed), func() error {
		problems := l.notifiableProblems()
		return wait.That(strings.Contains(problems, "route-missing/ledger") == listed, "the problems are %q", problems)
	})
}

func TestOmittedRoute_WithDomain(t *testing.T) {
	l := newLedgerStory(t, true)
	l.publish("1.0.0", declaresManifest)

	route := l.applyRefused(l.manifest("1.0.0", "", ""))
	l.waitAnonymousGet("", sharedLedgerPage, http.StatusNotFound)
	l.applyRefused(l.manifest("1.0.0", "annotations: {zaentrum.io/adopt: ledger}", ""))

	t.Log("a review does not replace the route")
	l.kubectl("apply", "-f", l.manifest("1.0.0", "", "suspend: true"))
	l.waitPhase("ledger", "PlanFailed")
	l.applyRefused(l.manifest("1.0.0", "", ""))

	l.applyAccepted(l.manifest("1.0.0", "", "route: "+route), "Ready")
	l.waitSignInRequired()
	l.waitProblem(false)
	l.delete()

	t.Log("the CLI chooses the route")
	l.zae(0, "addon", "add", l.ref("ledger"), "--version", "1.0.0", "--yes", "--wait")
	l.waitSignInRequired()
}

func TestOmittedRoute_WithoutDomain(t *testing.T) {
	l := newLedgerStory(t, false)
	l.publish("1.0.0", declaresManifest)
	checkShared := func() {
		t.Helper()
		l.waitAnonymousGet("", sharedLedgerPage, http.StatusOK)
		l.waitProblem(false)
		l.delete()
		l.waitAnonymousGet("", sharedLedgerPage, http.StatusNotFound)
	}

	route := l.applyRefused(l.manifest("1.0.0", "", ""))
	l.must(wait.Equal(route, `{"mode":"Shared"}`))
	l.waitAnonymousGet("", sharedLedgerPage, http.StatusNotFound)
	l.applyAccepted(l.manifest("1.0.0", "", "route: "+route), "Ready")
	checkShared()

	t.Log("a review does not replace the route")
	l.kubectl("apply", "-f", l.manifest("1.0.0", "", "suspend: true"))
	l.waitPhase("ledger", "PlanFailed")
	l.applyRefused(l.manifest("1.0.0", "", ""))
	l.applyAccepted(l.manifest("1.0.0", "", "suspend: true, route: "+route), "Planned")
	l.applyAccepted(l.manifest("1.0.0", "", "route: "+route), "Ready")
	checkShared()

	t.Log("the CLI")
	add := []string{"addon", "add", l.ref("ledger"), "--version", "1.0.0"}
	l.zae(1, append(add, "--dry-run")...)
	l.zae(0, append(add, "--mode", "shared", "--dry-run")...)
	l.zae(0, append(add, "--mode", "shared", "--yes", "--wait")...)
	checkShared()

	t.Log("the API")
	const charts = "/api/portal/addon-charts"
	l.api(http.StatusAccepted, "admin", http.MethodPost, charts, map[string]any{"chart": l.ref("ledger"), "version": "1.0.0"})
	l.waitPhase("ledger", "PlanFailed")
	l.api(http.StatusAccepted, "admin", http.MethodPatch, charts+"/ledger", `{"route": `+route+`}`)
	l.waitPhase("ledger", "Planned")
	l.api(http.StatusAccepted, "admin", http.MethodPost, charts+"/ledger/install", nil)
	l.waitPhase("ledger", "Ready")
	checkShared()
}

// A restore deploys the addon without a route, as an earlier release did.
func TestOmittedRoute_DeployedAddonKeepsRunningAndItsData(t *testing.T) {
	for _, apps := range []bool{true, false} {
		t.Run(fmt.Sprint("apps=", apps), func(t *testing.T) {
			const fromFlux = "labels: {kustomize.toolkit.fluxcd.io/name: apps, kustomize.toolkit.fluxcd.io/namespace: flux-system}"
			l := newLedgerStory(t, apps)
			l.publish("2.0.0", declaresManifest)
			l.kubectl("create", "--field-manager=zae-restore", "-f", l.manifest("2.0.0", fromFlux, ""))
			l.waitPhase("ledger", "Ready")
			volume := l.get("pvc/ledger-data", ".metadata.uid")
			checkVolume := func() {
				t.Helper()
				l.must(wait.Equal(l.get("pvc/ledger-data", ".metadata.uid}{.metadata.deletionTimestamp"), volume))
			}

			inGit := l.manifest("2.0.0", fromFlux, "revisionHistoryLimit: 5")
			l.applyAccepted(inGit, "Ready")
			l.waitAnonymousGet("", sharedLedgerPage, http.StatusOK)
			l.waitProblem(true)
			l.checkOutput(l.zae(0, "problem", "list"), "addon ledger has no route", "set spec.route to")

			t.Log("pruned, it returns only with a route")
			l.delete()
			l.applyRefused(inGit)
			l.delete()
			route := l.applyRefused(inGit)
			checkVolume()
			l.applyAccepted(l.manifest("2.0.0", fromFlux, "route: "+route), "Ready")
			checkVolume()
			l.waitProblem(false)
		})
	}
}

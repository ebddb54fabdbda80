package e2e

import "testing"

const tryTheInstallation = "## Try the installation"

var gettingStarted = guide{page: "docs/start/try-locally.md", until: "## Services", setup: installAsInDemo, after: steps{
	"addon upgrade":            workers("3"),
	"addon rollback":           workers("2"),
	"kubectl delete configmap": reportsEvent("DriftCorrected"),
	"addon add":                leaves("zaddon/hello", ".status.phase", "Ready"),
	"addon remove":             deletes("deploy/hello"),
}}

var tryInstallationGuide = guide{page: "docs/start/try-locally.md", from: tryTheInstallation, after: steps{"addon add": deploys("1.2.0")}}

func TestGuides_GettingStarted(t *testing.T) {
	h := newHarnessWith(t, options{apps: true, apiArgs: demoAPIArgs}) // as the demo does
	h.login()
	gettingStarted.run(newGuideShell(h))
}

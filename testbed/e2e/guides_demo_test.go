package e2e

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// demoGuides are the pages that a newcomer follows on one demo, in this order.
var demoGuides = []guide{
	gettingStarted,
	debuggingGuide,
	pipelineGuide,
	readme,
	{page: gettingStarted.page, from: gettingStarted.until, until: tryTheInstallation, after: steps{
		"service status":       prints("is Ready"),
		"service delete":       leaves("capability/cert-manager", ".status.provenance", "absent"),
		"template list":        prints("tenant-acme", "tenant-globex"),
		"get appproject/acme":  checkAcmeProject,
		"get configmap/vault":  prints("acme"),
		"uninstall vault":      leaves("capability/cert-manager", ".status.provenance", "absent"),
		"addon remove example": deletes("pvc/example-data"),
	}},
	gitOpsGuide,
	installGuide,
	databaseGuide,
	{page: templateGuide.page, from: "## Apply a first template", exits: templateGuide.exits, after: templateGuide.after},
}

func checkAcmeProject(s *shell, output string) {
	prints("acme-apps")(s, output)
	prints("acme-leads")(s, s.run("kubectl get appproject/acme -n argocd -o yaml"))
}

// demoAPIArgs make a harness print the same plans as the demo.
var demoAPIArgs = []string{"--backups-off"}

// installAsInDemo installs the example addon with the revisions that it has when the demo starts.
func installAsInDemo(s *shell) {
	s.Helper()
	s.zae(0, s.addArgs("--yes", "--wait")...)
	s.zae(0, "addon", "upgrade", "example", "--version", "1.3.0", "--yes", "--wait")
}

func TestGuides_Demo(t *testing.T) {
	slow(t)
	runParallel(t, true)
	s := startDemo(t)
	s.run("kubectl config set-context --current --namespace default") // the pages must not rely on the demo's namespace
	linkExamples(s)
	for _, g := range demoGuides {
		g.setup = nil // the demo and the pages must provide everything
		g.run(s)
	}
}

var exportLine = regexp.MustCompile(`(?m)^export (\w+)="(.*)"$`)

// startDemo runs the program of "make demo KEEP=1", and returns a shell into which its export lines were pasted.
func startDemo(t *testing.T) *shell {
	t.Helper()
	ctx, limit := startTimeLimit(t, 20*time.Minute)
	h := &harness{T: t, ctx: ctx, limit: limit, canary: "c4n4ry-" + t.Name()}
	home := t.TempDir()
	program, err := stack.BuildTestbedCommand(ctx, "demo", home)
	h.must(err)

	name := fmt.Sprint("demo-", namespaceCount.Add(1)) // a new log for each run of the test
	var output []byte
	demo, err := bed.Run(ctx, testbed.Program{
		Name: name, Path: program, Args: []string{"-zae", zae}, Env: []string{"KEEP=1", "REAL="}, Dir: testbed.Root(),
		Ready: func(context.Context) (err error) {
			output, err = os.ReadFile(filepath.Join(bed.LogDir, name+".log"))
			if err != nil {
				return err
			}
			return wait.Contains(string(output), gettingStarted.page)
		},
	})
	h.must(err)
	t.Cleanup(func() { h.stopAndLog(demo) })

	exported := map[string]string{}
	for _, match := range exportLine.FindAllStringSubmatch(string(output), -1) {
		exported[match[1]] = match[2]
	}
	h.Stack = &stack.Stack{Namespace: "zaentrum", URL: exported["ZAE_URL"], Bed: &testbed.Bed{
		Dir: home, Binaries: bed.Binaries, Kubeconfig: exported["KUBECONFIG"], Registry: exported["REGISTRY"],
	}}
	s := &shell{harness: h, dir: t.TempDir(), state: filepath.Join(home, "state")}
	s.env = []string{"HOME=" + home, "PATH=" + os.Getenv("PATH"), "LANG=C.UTF-8", "TERM=dumb"}
	h.must(os.WriteFile(s.state, nil, 0o600))
	s.run(strings.Join(exportLine.FindAllString(string(output), -1), "\n"))
	return s
}

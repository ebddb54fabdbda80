package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/registry"
)

// slipAddon is an addon with the annotation keep-data, whose chart is in testdata/slips. Its PVC has the addon's name.
type slipAddon struct {
	*harness
	name string
}

func newSlipAddon(t *testing.T, name string) slipAddon {
	s := slipAddon{harness: newHarnessWith(t, options{apps: true}), name: name}
	s.login()
	s.pushVersion("0.1.0")
	return s
}

// pushVersion pushes the chart. edits are pairs of old and new text in its Chart.yaml and values.yaml.
func (s slipAddon) pushVersion(version string, edits ...string) {
	s.Helper()
	dir := s.TempDir()
	s.must(os.CopyFS(dir, os.DirFS(filepath.Join("testdata/slips", s.name))))
	replacer := strings.NewReplacer(append(edits, "0.1.0", version)...)
	for _, file := range []string{"Chart.yaml", "values.yaml"} {
		text, err := os.ReadFile(filepath.Join(dir, file))
		s.must(err)
		s.must(os.WriteFile(filepath.Join(dir, file), []byte(replacer.Replace(string(text))), 0o600))
	}

	archive, err := registry.Package(dir)
	s.must(err)
	_, _, err = s.PushArchive(s.ctx, archive, s.name, version)
	s.must(err)
}

// applyValues applies the addon's manifest with kubectl, and waits until it is Ready.
func (s slipAddon) applyValues(values string, flags ...string) {
	s.Helper()
	manifest := fmt.Sprintf(`apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata:
  name: %s
  annotations: {zaentrum.io/keep-data: "true"}
spec:
  route: {mode: Isolated}
  chart: {ref: %q, version: 0.1.0}
  values: %s
`, s.name, s.ref(s.name), values)
	_, err := s.Kubectl(s.ctx, manifest, append([]string{"apply", "-f", "-"}, flags...)...)
	s.must(err)
	s.waitPhase(s.name, "Ready")
}

// wantClaim checks that the PVC is intact, and whether the healthy revision mounts it or only keeps it.
func (s slipAddon) wantClaim(uid string, mounted bool) {
	s.Helper()
	want := struct{ pending, mount string }{pending: s.name}
	if mounted {
		want.pending = ""
		want.mount = s.name
	}
	s.waitField("zaddon/"+s.name, ".status.history[0].ready}|{.status.pendingPrune[*].name", "true|"+want.pending)
	s.waitField("deploy/"+s.name, ".spec.template.spec.volumes[*].persistentVolumeClaim.claimName", want.mount)
	if got := s.get("pvc/"+s.name, ".metadata.uid}{.metadata.deletionTimestamp"); got != uid || uid == "" {
		s.Fatalf("the PVC has the UID and deletion time %q, want only the UID %q", got, uid)
	}
}

func TestProtectedClaim_SurvivesSlipsInGit(t *testing.T) {
	const (
		serverSide = "--server-side"
		force      = "--force-conflicts"
		sized      = "{storage: {size: 1Gi}}"
		limited    = "{resources: {limits: {memory: 128Mi}}}"
		both       = "{storage: {size: 1Gi}, resources: {limits: {memory: 128Mi}}}"
		persistent = "{title: a, persistence: {enabled: true}}"
	)
	for name, tc := range map[string]struct {
		chart               string
		setUp, slip, revert func(slipAddon)
	}{
		"an emptied map": {
			chart:  "board",
			setUp:  func(s slipAddon) { s.applyValues(sized, serverSide) },
			slip:   func(s slipAddon) { s.applyValues("{storage: {}}", serverSide) },
			revert: func(s slipAddon) { s.applyValues(sized, serverSide) },
		},
		"a deleted key of a patched map": {
			chart: "board",
			setUp: func(s slipAddon) {
				s.applyValues(limited, serverSide)
				s.kubectl("patch", "zaddon", "board", "--type=merge", "-p", `{"spec":{"values":{"storage":{"size":"1024Mi"}}}}`)
				s.applyValues(both, serverSide, force)
			},
			slip:   func(s slipAddon) { s.applyValues(limited, serverSide) },
			revert: func(s slipAddon) { s.applyValues(both, serverSide) },
		},
		"a server-side apply after a change with the CLI": {
			chart: "keep",
			setUp: func(s slipAddon) {
				s.applyValues("{title: a}", serverSide)
				s.zae(0, "addon", "upgrade", "keep", "--set", "persistence.enabled=true", "--yes", "--wait")
			},
			slip:   func(s slipAddon) { s.applyValues("{title: a}", serverSide) },
			revert: func(s slipAddon) { s.applyValues(persistent, serverSide) },
		},
		"a client-side apply after a change with the CLI": {
			chart: "keep",
			setUp: func(s slipAddon) {
				s.zae(0, "addon", "add", s.ref("keep"), "--set", "persistence.enabled=true", "--set", "title=a", "--yes", "--wait")
				s.applyValues("{title: a}")
				s.zae(0, "addon", "upgrade", "keep", "--set", "title=b", "--yes", "--wait")
			},
			slip:   func(s slipAddon) { s.applyValues("{title: a}") },
			revert: func(s slipAddon) { s.zae(0, "addon", "rollback", "keep", "--yes", "--wait") },
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSlipAddon(t, tc.chart)
			tc.setUp(s)
			uid := s.get("pvc/"+s.name, ".metadata.uid")
			s.wantClaim(uid, true)
			tc.slip(s)
			s.wantClaim(uid, false)
			tc.revert(s)
			s.wantClaim(uid, true)
		})
	}
}

func TestProtectedClaim_InTheCLI(t *testing.T) {
	s := newSlipAddon(t, "keep")
	s.pushVersion("0.1.1", "storage: {size: 1Gi}", "")
	s.zae(0, "addon", "add", s.ref("keep"), "--version", "0.1.0", "--set", "persistence.enabled=true", "--yes", "--wait")
	s.kubectl("annotate", "zaddon/keep", "zaentrum.io/keep-data=true")
	uid := s.get("pvc/keep", ".metadata.uid")
	zae := func(exit int, command string, patterns ...string) {
		t.Helper()
		r := s.zae(exit, strings.Fields("addon "+command)...)
		t.Log(r)
		r.Stdout = strings.Join(strings.Fields(r.Stdout+" "+r.Stderr), " ")
		s.checkOutput(r, patterns...)
	}

	t.Log("the change still needs a review")
	zae(1, "upgrade --all --yes", "it drops a PVC: PersistentVolumeClaim/keep: the PVC is no longer rendered")
	zae(1, "upgrade keep --version 0.1.1 --no-delete-data --yes", "no longer mounted at /data")
	zae(1, "upgrade keep --version 0.1.1 --yes", "no longer mounted at /data", "pass --delete-data")
	s.wantClaim(uid, true)

	zae(0, "upgrade keep --version 0.1.1 --yes --delete-data --wait",
		"PersistentVolumeClaim/keep is no longer rendered, but is kept", "Data at risk", " 0 delete,")
	s.wantClaim(uid, false)
	zae(0, "upgrade keep --version 0.1.1 --yes", "up to date")
	deletion := "kubectl delete -n " + s.Namespace + " pvc keep"
	zae(0, "status keep", "kept PersistentVolumeClaim/keep is no longer rendered, but is kept; "+
		"to use it again, revert the change; to delete it, run: "+deletion)
	if status := s.zae(0, "addon", "status", "keep").Stdout; strings.Count(status, "PersistentVolumeClaim/keep") != 1 {
		t.Errorf("the status does not name the PVC exactly once:\n%s", status)
	}
	zae(0, "remove keep --dry-run", "Kept: PersistentVolumeClaim/keep")
	zae(0, "remove keep --keep-data=false --dry-run", "PersistentVolumeClaim/keep its data may be lost")

	s.kubectl(strings.Fields(deletion)[1:]...)
	s.waitField("zaddon/keep", ".status.phase}{.status.pendingPrune}{.status.volumeClaims", "Ready")
	wait.For(t, "the deletion has an event", func() error {
		return wait.Contains(s.zae(0, "addon", "events", "keep").Stdout, "DataDeleted")
	})
	zae(0, "events keep", "DataAtRisk", "DataKept")
}

func TestProtectedClaim_HoldsAnAutomaticUpdate(t *testing.T) {
	r := newUpdated(t, "protected")
	r.kubectl("annotate", "zaddon/protected", "zaentrum.io/keep-data=true")
	const claim = "kind: PersistentVolumeClaim\nmetadata: {name: {{ $name }}"
	r.release("1.0.1", claim, claim+"-new", "claimName: {{ $name }}", "claimName: {{ $name }}-new")

	r.run(0, "auto-update --range ^1")
	r.waitUpdateStatus(`"version":"1.0.1","outcome":"Held"`)
	r.runAll(0, "outdated", "waiting for review: it drops a PVC: PersistentVolumeClaim/protected: the PVC is no longer rendered")
	r.wantRunning("1.0.0 info")
}

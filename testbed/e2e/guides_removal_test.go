package e2e

import (
	"slices"
	"strings"

	"zaentrum.io/zae/testbed/internal/wait"
)

// exampleState identifies the data and the inputs with which the addon example runs.
type exampleState struct {
	pvcUID, generatedKey, databaseURL, replicas string
}

func (s *shell) exampleState() exampleState {
	s.Helper()
	return exampleState{
		pvcUID:       s.uid("pvc/example-data"),
		generatedKey: s.secretValue("example-env", "config-key"),
		databaseURL:  s.secretValue("example-env", "database-url"),
		replicas:     s.get("deploy/example-worker", ".spec.replicas"),
	}
}

// unchangedParts names the parts of the state that are the same as before. It omits their values, which are secret.
func (now exampleState) unchangedParts(before exampleState) (parts []string) {
	if now.pvcUID == before.pvcUID {
		parts = append(parts, "PVC")
	}
	if now.generatedKey == before.generatedKey {
		parts = append(parts, "generated value")
	}
	if now.databaseURL == before.databaseURL {
		parts = append(parts, "secret input")
	}
	if now.replicas == before.replicas {
		parts = append(parts, "plain value")
	}
	return parts
}

func (s *shell) checkUnchanged(before exampleState, want ...string) {
	s.Helper()
	if got := s.exampleState().unchangedParts(before); !slices.Equal(got, want) {
		s.Errorf("unchanged: %q, want %q", got, want)
	}
}

// removals follows the addon example through the removals of docs/operate/data.md.
type removals struct {
	// before is the state of the addon that is removed next.
	before exampleState
}

func newRemovalGuide() guide {
	r := &removals{}
	return guide{page: "docs/operate/data.md", apps: true, apiArgs: []string{"--backups-off"}, setup: r.install, after: steps{
		"addon remove example": r.afterPlainRemoval,
		"--keep-data":          r.afterKeepData,
		"addon list --kept":    prints("example-data", "readers"),
		"addon add":            r.afterAdd,
		"--keep-values":        r.afterKeepValues,
		"delete pvc":           func(s *shell, _ string) { s.checkRemains(keptSecrets...) },
		"delete secret":        r.afterCleanup,
	}}
}

const (
	keptPVC          = "pvc/example-data"
	keptInputsPrefix = "secret/zaentrum-addon-example-values-"
)

var keptSecrets = []string{"secret/zaentrum-addon-example-generated", keptInputsPrefix}

func (r *removals) install(s *shell) {
	s.Helper()
	s.zae(0, s.addArgs("--role", "readers", "--yes", "--wait")...)
	r.before = s.exampleState()
	s.checkAdmission("example", "readers", admitsRole, "/healthz")
}

func (r *removals) afterPlainRemoval(s *shell, _ string) {
	s.checkRemains()
	r.checkStartsAfresh(s)
	s.removeAndWait("example")
	s.checkRemains()
	r.install(s)
}

func (r *removals) afterKeepData(s *shell, _ string) {
	s.checkRemains(append([]string{keptPVC}, keptSecrets...)...)
}

func (r *removals) afterAdd(s *shell, _ string) {
	s.checkUnchanged(r.before, "PVC", "generated value", "secret input", "plain value")
	s.checkAdmission("example", "readers", admitsRole, "/healthz")
}

// afterKeepValues ends with kept data, which the guide deletes next.
func (r *removals) afterKeepValues(s *shell, _ string) {
	s.checkRemains(keptSecrets...)
	r.checkInheritsValues(s)

	// Secrets that were kept once outlive a plain removal too.
	s.removeAndWait("example")
	s.checkRemains(keptSecrets...)
	r.checkInheritsValues(s)

	s.removeAndWait("example", "--keep-data")
	r.afterKeepData(s, "")
}

func (r *removals) afterCleanup(s *shell, _ string) {
	s.checkRemains()
	r.checkStartsAfresh(s)
}

// checkInheritsValues adds the addon without inputs, and expects a new PVC with the earlier values and access settings.
func (r *removals) checkInheritsValues(s *shell) {
	s.Helper()
	s.zae(0, "addon", "add", s.ref("example"), "--version", "1.2.0", "--yes", "--wait")
	s.checkUnchanged(r.before, "generated value", "secret input", "plain value")
	s.checkAdmission("example", "readers", admitsRole, "/healthz")
}

// checkStartsAfresh adds the addon with another secret input, and expects it to inherit nothing.
func (r *removals) checkStartsAfresh(s *shell) {
	s.Helper()
	s.run("DATABASE_URL=postgres://db/other zae addon add " + s.ref("example") + " --version 1.2.0 --set-secret database.url=env:DATABASE_URL --yes --wait")
	s.checkUnchanged(r.before)
	s.checkAdmission("example", "readers", admitsSignedIn, "/healthz")
}

// checkRemains waits until exactly these objects of the addon example remain, and none of them is being deleted.
func (s *shell) checkRemains(want ...string) {
	s.Helper()
	wait.For(s, "only the kept objects remain", func() error {
		var got []string
		for _, object := range s.list("deploy,job,svc,sa,pvc,secret", "zaentrum.io/addon=example") {
			terminating := s.get(object, ".metadata.deletionTimestamp") != ""
			if strings.HasPrefix(object, keptInputsPrefix) {
				object = keptInputsPrefix
			}
			if terminating {
				object += " (terminating)"
			}
			got = append(got, object)
		}
		return wait.That(slices.Equal(got, want), "got %q, want %q", got, want)
	})
}

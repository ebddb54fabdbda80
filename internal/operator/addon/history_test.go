package addon

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/lenient"
	"zaentrum.io/zae/internal/operator/addon/redaction"
)

// install updates a as if a new revision had been applied.
func install(a *v1alpha1.ZaentrumAddon, version string, values string, phase v1alpha1.Phase, schema string) {
	a.Generation++
	a.Spec.Chart.Version = version
	a.Spec.Values = nil
	if values != "" {
		a.Spec.Values = &runtime.RawExtension{Raw: []byte(values)}
	}
	o := &outcome{
		phase: phase, plan: &v1alpha1.Plan{ValuesSchema: schema},
		applied: &v1alpha1.AppliedChart{Ref: "oci://ghcr.io/example", Version: version, Digest: "sha256:" + version},
	}
	a.Status = computeStatus(a, o, nil, metav1.NewTime(time.Unix(a.Generation, 0)))
}

func formatHistory(a *v1alpha1.ZaentrumAddon) string {
	var out []string
	for _, i := range a.Status.History {
		text := i.Chart.Version
		if i.Values != nil {
			text += string(i.Values.Raw)
		}
		if i.ValuesLeftOut {
			text += "-"
		}
		if i.Ready {
			text += "!"
		}
		out = append(out, text)
	}
	return strings.Join(out, " ")
}

func TestHistory_RecordsRevisions(t *testing.T) {
	t.Parallel()
	a := &v1alpha1.ZaentrumAddon{Spec: v1alpha1.ZaentrumAddonSpec{RevisionHistoryLimit: 5}}
	for _, step := range []struct {
		version, values string
		phase           v1alpha1.Phase
		want            string
	}{
		{"1", `{"a": 1}`, v1alpha1.PhaseInstalling, `1{"a":1}`},
		{"1", `{"a":1}`, v1alpha1.PhaseReady, `1{"a":1}!`},
		{"1", "", v1alpha1.PhaseReady, `1! 1{"a":1}!`},
		{"1", "{}", v1alpha1.PhaseDegraded, `1! 1{"a":1}!`},
		{"2", "", v1alpha1.PhaseDegraded, `2 1! 1{"a":1}!`},
		{"3", "", v1alpha1.PhaseFailed, `3 2 1! 1{"a":1}!`},
		{"4", "", v1alpha1.PhaseInstalling, `4 3 2 1! 1{"a":1}!`},
		{"5", "", v1alpha1.PhaseInstalling, `5 4 3 2 1!`},
		{"6", "", v1alpha1.PhaseInstalling, `6 5 4 3 1!`}, // the last Ready revision is retained
		{"7", "", v1alpha1.PhaseReady, `7! 6 5 4 1!`},
		{"8", "", v1alpha1.PhaseInstalling, `8 7! 6 5 4`},
	} {
		install(a, step.version, step.values, step.phase, "")
		if got := formatHistory(a); got != step.want {
			t.Fatalf("after %s %s: %s, want %s", step.version, step.phase, got, step.want)
		}
	}
	// Neither a plan nor an identical apply adds a revision.
	before := a.Status.DeepCopy().History
	a.Status = computeStatus(a, &outcome{phase: v1alpha1.PhasePlanned}, nil, metav1.Now())
	install(a, "8", "", v1alpha1.PhaseInstalling, "")
	if got := a.Status.History; !reflect.DeepEqual(got, before) {
		t.Errorf("%+v became %+v", before, got)
	}
}

func TestHistory_OmitsSecrets(t *testing.T) {
	t.Parallel()
	const schema = `{"type":"object","properties":{"db":{"type":"string","writeOnly":true}}}`
	a := &v1alpha1.ZaentrumAddon{}
	install(a, "1", `{"db":"c4n4ry"}`, v1alpha1.PhaseReady, schema)
	if got := formatHistory(a); got != "1-!" {
		t.Errorf("a secret input among the plain values: %s", got)
	}
	install(a, "1", `{"db": "c4n4ry"}`, v1alpha1.PhaseReady, schema) // as after a suspension
	install(a, "1", `{"db":"c4n4ry","x":1}`, v1alpha1.PhaseReady, schema)
	if got := formatHistory(a); got != "1-! 1-!" {
		t.Errorf("another one: %s", got)
	}
	install(a, "3", `{"a":["url with c4n4ry-secret in it"]}`, v1alpha1.PhaseReady, schema)
	known := &redaction.Secrets{}
	known.Add("c4n4ry-secret")
	known.RedactStatus(&a.Status)
	if got := formatHistory(a); !strings.HasPrefix(got, "3-! ") {
		t.Errorf("a value that is a secret elsewhere: %s", got)
	}
	if text, _ := json.Marshal(a.Status); strings.Contains(string(text), "c4n4ry") {
		t.Errorf("%s", text)
	}
}

func TestHistory_HealthyOnlyAfterJobsAndAtomicVerdict(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		phase   v1alpha1.Phase
		job     v1alpha1.JobState
		atomic  v1alpha1.AtomicState
		was, is bool
	}{
		"Job running":                    {phase: v1alpha1.PhaseReady, job: v1alpha1.JobRunning},
		"Job complete":                   {phase: v1alpha1.PhaseReady, job: v1alpha1.JobComplete, is: true},
		"Job failed after an early mark": {phase: v1alpha1.PhaseDegraded, job: v1alpha1.JobFailed, was: true},
		"pods lost later":                {phase: v1alpha1.PhaseDegraded, job: v1alpha1.JobComplete, was: true, is: true},
		"atomic install undecided":       {phase: v1alpha1.PhaseReady, job: v1alpha1.JobComplete, atomic: v1alpha1.AtomicPending},
		"suspended after atomic install": {phase: v1alpha1.PhasePlanned, job: v1alpha1.JobComplete, atomic: v1alpha1.AtomicSucceeded, is: true},
	} {
		a := &v1alpha1.ZaentrumAddon{Generation: 2}
		request, _ := json.Marshal(v1alpha1.AtomicRequest{State: test.atomic, Generation: 2, Current: 2})
		a.Annotations = map[string]string{v1alpha1.AnnotationAtomic: string(request)}
		s := v1alpha1.ZaentrumAddonStatus{
			Phase: test.phase, Jobs: []v1alpha1.JobRun{{State: test.job}}, History: []v1alpha1.Installation{{Generation: 2, Ready: test.was}},
		}
		if markHealthy(&s, a); s.History[0].Ready != test.is {
			t.Errorf("%s: healthy = %t, want %t", name, s.History[0].Ready, test.is)
		}
	}
}

func TestHistory_KeepsTenAndBoundsItsSize(t *testing.T) {
	t.Parallel()
	a := &v1alpha1.ZaentrumAddon{}
	for i := range 12 {
		install(a, fmt.Sprint(i+1), "", v1alpha1.PhaseReady, "")
	}
	if got, want := formatHistory(a), "12! 11! 10! 9! 8! 7! 6! 5! 4! 3!"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	a.Spec.ValuesFrom = slices.Repeat([]v1alpha1.ValuesSource{{Name: strings.Repeat("n", 250)}}, 200)
	for i := range 10 {
		install(a, fmt.Sprint(i+13), "", v1alpha1.PhaseInstalling, "")
	}
	if got, want := formatHistory(a), "22 21 20 12!"; got != want {
		t.Errorf("with long valuesFrom lists: got %s, want %s", got, want)
	}
}

func TestHistory_KeepsSecretsOfRollbackTarget(t *testing.T) {
	t.Parallel()
	a := &v1alpha1.ZaentrumAddon{}
	for _, step := range []struct {
		secret string
		phase  v1alpha1.Phase
		kept   string
	}{
		{"a", v1alpha1.PhaseReady, "a"},
		{"b", v1alpha1.PhaseDegraded, "ab"},
		{"c", v1alpha1.PhaseDegraded, "ac"},
		{"d", v1alpha1.PhaseReady, "ad"},
		{"e", v1alpha1.PhaseReady, "de"},
	} {
		a.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: step.secret}}
		install(a, "1", "", step.phase, "")
		kept := slices.DeleteFunc(strings.Split("abcde", ""), func(name string) bool { return !references(a, name) })
		if got := strings.Join(kept, ""); got != step.kept {
			t.Errorf("after %s is %s, the Secrets %s are kept, want %s", step.secret, step.phase, got, step.kept)
		}
	}
}

func TestHistory_RecordsPinOfEarlierRelease(t *testing.T) {
	t.Parallel()
	chart := v1alpha1.AppliedChart{Ref: "r", Version: "1", Digest: "d"}
	a := &v1alpha1.ZaentrumAddon{Spec: v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource(chart)}}
	a.Status.History = updateHistory([]v1alpha1.Installation{{Chart: chart}}, a, &outcome{applied: &chart}, metav1.Now())
	if spec, _ := a.DeployedSpec(); spec.Chart.Digest != "d" {
		t.Errorf("a discard would restore %+v", spec.Chart)
	}
}

func TestHistory_RevisionNumbersAreStable(t *testing.T) {
	t.Parallel()
	a := &v1alpha1.ZaentrumAddon{}
	const unnumbered = `{"status":{"history":[{"chart":{"version":"2"}},{"chart":{"version":"1"},"ready":true}]}}`
	if err := lenient.DecodeAddon([]byte(unnumbered), a); err != nil {
		t.Fatal(err)
	}
	for next := 3; next < 15; next++ {
		for _, entry := range a.Status.History {
			if fmt.Sprint(entry.Revision) != entry.Chart.Version {
				t.Fatalf("install %s is revision %d in %s", entry.Chart.Version, entry.Revision, formatHistory(a))
			}
		}
		install(a, fmt.Sprint(next), "", v1alpha1.PhaseInstalling, "")
	}
}

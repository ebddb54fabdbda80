package statuslimit_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/redaction"
	"zaentrum.io/zae/internal/operator/addon/statuslimit"
	"zaentrum.io/zae/internal/test/tier"
)

func TestLimitStatus_ReportsOmissions(t *testing.T) {
	s := &v1alpha1.ZaentrumAddonStatus{Message: "planned", Plan: &v1alpha1.Plan{ValuesSchema: strings.Repeat("s", 200<<10)}}
	for i := range 5000 {
		ref := v1alpha1.ObjectRef{Kind: "ConfigMap", Name: fmt.Sprintf("cm-%d-%s", i, strings.Repeat("x", 60))}
		s.Plan.Objects = append(s.Plan.Objects, ref)
		s.Plan.Changes.Added = append(s.Plan.Changes.Added, ref)
		s.Plan.Violations = append(s.Plan.Violations, ref.String()+": not allowed")
	}
	statuslimit.Shrink(s, statuslimit.MaxBytes)
	if n := statuslimit.Size(s); n > statuslimit.MaxBytes {
		t.Fatalf("%d bytes", n)
	}
	shown := len(s.Plan.Violations) - 1
	if want := fmt.Sprintf("… and %d more", 5000-shown); s.Plan.Violations[shown] != want {
		t.Errorf("%q, want %q", s.Plan.Violations[shown], want)
	}
	left := 5000 - len(s.Plan.Objects) + 5000 - len(s.Plan.Changes.Added)
	if want := fmt.Sprintf("omitted: %d list entries", left); !strings.Contains(s.Message, want) {
		t.Errorf("%q does not contain %q", s.Message, want)
	}
	if s.Plan.ValuesSchema == "" {
		t.Error("the schema was dropped though the lists could be cut")
	}
}

func TestLimitStatus_TruncatesChartMetadata(t *testing.T) {
	s := &v1alpha1.ZaentrumAddonStatus{Plan: &v1alpha1.Plan{
		Chart: v1alpha1.PlanChart{
			Description: strings.Repeat("d", 600<<10),
			Annotations: map[string]string{"other": strings.Repeat("z", 600<<10), v1alpha1.ChartAnnotationPrimary: "example", "title": "a\x1b[31mb\u009bc"},
		},
		Violations: []string{"a", "b", "c"},
		Objects:    []v1alpha1.ObjectRef{{Kind: "Service", Name: "example"}, {Kind: "Job", Name: "x"}},
	}}
	(&redaction.Secrets{}).RedactStatus(s)
	statuslimit.Shrink(s, statuslimit.MaxBytes)
	if len(s.Plan.Violations) != 3 || len(s.Plan.Objects) != 2 || s.Plan.Chart.Annotations[v1alpha1.ChartAnnotationPrimary] != "example" {
		t.Errorf("%d violations, %d objects, annotations %d", len(s.Plan.Violations), len(s.Plan.Objects), len(s.Plan.Chart.Annotations))
	}
	if got := s.Plan.Chart.Annotations["title"]; got != "a[31mbc" {
		t.Errorf("control characters: %q", got)
	}
	if n := statuslimit.Size(s); n > 20<<10 {
		t.Errorf("%d bytes", n)
	}
}

func TestLimitStatus_DropsChartDefaultsFirst(t *testing.T) {
	s := &v1alpha1.ZaentrumAddonStatus{Plan: &v1alpha1.Plan{ValuesSchema: strings.Repeat("s", 240<<10)}}
	for i := range 500 {
		s.Plan.Inputs = append(s.Plan.Inputs, v1alpha1.PlanInput{Path: fmt.Sprint(i), State: v1alpha1.InputFromChart, ChartValue: strings.Repeat("1", 500)})
	}
	if cut := statuslimit.Shrink(s, statuslimit.MaxBytes); cut || len(s.Plan.Inputs) != 500 || s.Plan.Inputs[0].ChartValue != "" || s.Plan.Inputs[499].State != v1alpha1.InputFromChart {
		t.Errorf("cut: %v, %d inputs, the first %+v", cut, len(s.Plan.Inputs), s.Plan.Inputs[0])
	}
}

// huge returns a worst-case status, with long strings and long lists.
func huge(r *rand.Rand, counts ...int) *v1alpha1.ZaentrumAddonStatus {
	long := func(n int) string { // some of these characters expand in JSON
		return strings.Repeat([]string{"x", "<", "é", `"`}[r.IntN(4)], n)
	}
	many := func() int { return counts[r.IntN(len(counts))] }
	name := func(i int) string { return fmt.Sprintf("%d-%s", i, long(250)) }
	texts := func(n, length int) []string {
		var out []string
		for i := range n {
			out = append(out, fmt.Sprintf("%d %s", i, long(length)))
		}
		return out
	}
	refs := func() []v1alpha1.ObjectRef {
		var out []v1alpha1.ObjectRef
		for i := range many() {
			out = append(out, v1alpha1.ObjectRef{Kind: "ConfigMap", Name: name(i)})
		}
		return out
	}
	p := &v1alpha1.Plan{
		Chart: v1alpha1.PlanChart{
			Name: long(1000), Version: long(1000), AppVersion: long(5000), Description: long(100000), Annotations: map[string]string{},
			Digest: "sha256:" + strings.Repeat("a", 64), Requested: &v1alpha1.AppliedChart{Ref: "oci://" + strings.Repeat("a", 2000)},
		},
		ValuesSchema: strings.Repeat([]string{"s", "<"}[r.IntN(2)], []int{0, 100 << 10, 256 << 10}[r.IntN(3)]),
		ValuesErrors: texts(many(), 300), Violations: texts(many(), 300), Effects: texts(many(), 300), Warnings: texts(many(), 300),
		Objects: refs(),
		Changes: v1alpha1.Changes{Added: refs(), Removed: refs()},
	}
	p.Comparison = &v1alpha1.Comparison{}
	for _, text := range texts(100, 1000) {
		p.Comparison.Differences = append(p.Comparison.Differences, v1alpha1.Difference{Path: text, From: text, To: text, Message: text})
	}
	for i := range r.IntN(100) {
		p.Chart.Annotations[fmt.Sprintf("%d%s", i, long(r.IntN(3000)))] = long(r.IntN(100000))
	}
	for _, contract := range []string{v1alpha1.ChartAnnotationPrimary, v1alpha1.ChartAnnotationTitle, v1alpha1.ChartAnnotationIcon} {
		p.Chart.Annotations[contract] = long(5000)
	}
	for i := range many() {
		p.Inputs = append(p.Inputs, v1alpha1.PlanInput{Path: name(i) + long(400), State: v1alpha1.InputSet, ChartValue: long(500)})
	}
	for i := range many() {
		p.Findings = append(p.Findings, v1alpha1.Finding{ID: "r", Level: v1alpha1.FindingRefuses, Object: v1alpha1.ObjectRef{Kind: "ConfigMap", Name: name(i)}, Path: long(300), Title: "t"})
	}
	for i := range many() {
		w := v1alpha1.Workload{Kind: "Deployment", Name: name(i)}
		if i < 1 {
			w.Images = texts(many(), 300)
			w.Ports = make([]int32, many())
		}
		p.Workloads = append(p.Workloads, w)
	}
	for i := range many() {
		m := v1alpha1.ModifiedObject{Kind: "ConfigMap", Name: name(i)}
		if i < 50 {
			m.Fields, m.Omitted = append(texts(39, 512), "… and 1234 more"), 1234
		}
		p.Changes.Modified = append(p.Changes.Modified, m)
	}
	for i := range many() {
		p.Changes.Images = append(p.Changes.Images, v1alpha1.ImageChange{Kind: "Deployment", Name: name(i), Container: long(63), From: long(250), To: long(250)})
	}
	s := &v1alpha1.ZaentrumAddonStatus{Phase: v1alpha1.PhaseFailed, Message: long(5000), Plan: p}
	for i := range many() {
		s.Components = append(s.Components, v1alpha1.Component{Name: name(i), Kind: "Deployment", Reason: long(300)})
	}
	for i := range min(many(), 500) { // the limit on objects per chart
		s.Jobs = append(s.Jobs, v1alpha1.JobRun{
			Name: fmt.Sprintf("%d-%s", i, strings.Repeat("x", 250)), State: v1alpha1.JobComplete, Reason: long(300), Run: strings.Repeat("f", 32),
			StartTime: &metav1.Time{}, FinishTime: &metav1.Time{}, Deleted: true,
		})
	}
	for _, kind := range []string{v1alpha1.ConditionPlanned, v1alpha1.ConditionReady} {
		s.Conditions = append(s.Conditions, metav1.Condition{Type: kind, Reason: "Violations", Message: long(40000)})
	}
	if r.IntN(10) == 0 {
		s.Plan = nil
	}
	return s
}

func TestLimitStatus_WorstCase(t *testing.T) {
	for seed := range tier.Pick[uint64](2, 6) {
		longest := tier.Pick(600, 20000)
		counts := []int{0, 3, 300, 300, 300, longest}
		if seed == 0 {
			counts = []int{longest}
		}
		s := huge(rand.New(rand.NewPCG(seed, 1)), counts...)
		(&redaction.Secrets{}).RedactStatus(s)
		before := s.DeepCopy()
		statuslimit.Shrink(s, statuslimit.MaxBytes)
		if n := statuslimit.Size(s); n > statuslimit.MaxBytes || n >= 512<<10 {
			t.Fatalf("seed %d: %d bytes", seed, n)
		}
		left, texts := lost(reflect.ValueOf(before).Elem(), reflect.ValueOf(s).Elem(), "")
		want := ""
		if before.Plan != nil && before.Plan.ValuesSchema != "" && s.Plan.ValuesSchema == "" {
			want = "the schema"
		}
		if left > 0 {
			want = strings.TrimPrefix(want+fmt.Sprintf(", %d list entries", left), ", ")
		}
		if (want != "" && !strings.HasSuffix(s.Message, "omitted: "+want+")")) || (want == "" && strings.Contains(s.Message, "omitted")) {
			t.Fatalf("seed %d: %d entries are gone, want %q in %q", seed, left, want, s.Message[max(0, len(s.Message)-100):])
		}
		for _, problem := range texts {
			t.Errorf("seed %d: %s", seed, problem)
		}
		if len(s.Jobs) != len(before.Jobs) {
			t.Errorf("seed %d: %d of %d Jobs would run again", seed, len(before.Jobs)-len(s.Jobs), len(before.Jobs))
		}
		if s.Plan != nil && s.Plan.Chart.Annotations[v1alpha1.ChartAnnotationPrimary] == "" {
			t.Errorf("seed %d: the primary is gone", seed)
		}
		again := s.DeepCopy()
		statuslimit.Shrink(again, statuslimit.MaxBytes)
		if !reflect.DeepEqual(again, s) {
			t.Errorf("seed %d: a status that fits is cut", seed)
		}
	}
}

// lost counts the list entries that truncation removed. Message lists carry their own count; it returns those whose
// count is wrong.
func lost(whole, cut reflect.Value, path string) (int, []string) {
	n, problems := 0, []string(nil)
	add := func(m int, more []string) { n, problems = n+m, append(problems, more...) }
	switch whole.Kind() {
	case reflect.Pointer:
		if !whole.IsNil() {
			return lost(whole.Elem(), cut.Elem(), path)
		}
	case reflect.Struct:
		if whole.Type() == reflect.TypeFor[metav1.Time]() {
			break
		}
		for i := range whole.NumField() {
			add(lost(whole.Field(i), cut.Field(i), path+"."+whole.Type().Field(i).Name))
		}
	case reflect.Slice:
		textual := whole.Type().Elem().Kind() == reflect.String && !strings.HasSuffix(path, ".Images")
		if w, c := whole.Len(), cut.Len(); w > c || (textual && w > 0 && w == c && whole.Index(w-1).String() != cut.Index(c-1).String()) {
			gone := w - c + 1
			if textual {
				if had := 0; strings.HasPrefix(whole.Index(w-1).String(), "… and ") {
					_, _ = fmt.Sscanf(whole.Index(w-1).String(), "… and %d more", &had)
					gone += had - 1
				}
				if got, want := cut.Index(c-1).String(), fmt.Sprintf("… and %d more", gone); got != want {
					problems = append(problems, fmt.Sprintf("%s ends with %q, want %q", path, got, want))
				}
			} else {
				n += w - c
			}
		}
		for i := range cut.Len() {
			add(lost(whole.Index(i), cut.Index(i), path))
		}
	}
	return n, problems
}

func TestLimitStatus_DropsOutlineBeforeSchema(t *testing.T) {
	t.Parallel()
	p := &v1alpha1.Plan{ValuesSchema: strings.Repeat("s", statuslimit.MaxBytes-1024), ValuesOutline: strings.Repeat("o", 2048)}
	if statuslimit.Shrink(&v1alpha1.ZaentrumAddonStatus{Plan: p}, statuslimit.MaxBytes) || p.ValuesOutline != "" || p.ValuesSchema == "" {
		t.Errorf("kept %d bytes of outline and %d of schema", len(p.ValuesOutline), len(p.ValuesSchema))
	}
	if len(p.Warnings) != 1 || !strings.Contains(p.Warnings[0], "may go unnoticed") {
		t.Errorf("got the warnings %q, want one about the checks that are skipped", p.Warnings)
	}
}

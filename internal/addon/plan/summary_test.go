package plan

import (
	"reflect"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/values"
)

func object(id string) v1alpha1.ObjectRef {
	kind, name, _ := strings.Cut(id, "/")
	return v1alpha1.ObjectRef{Kind: kind, Name: name}
}

func objects(ids string) (all []v1alpha1.ObjectRef) {
	for id := range strings.FieldsSeq(ids) {
		all = append(all, object(id))
	}
	return all
}

func warningEntry(rule, message string) Entry {
	e := Entry{Kind: effect.Warning, Subject: rule, Message: message, Place: PlaceWarning}
	if rule != "" {
		e.ID = v1alpha1.DetailGuardrail
		e.Problem = strings.TrimPrefix(message, rule+": ")
	}
	return e
}

func TestSummarize_Rows(t *testing.T) {
	t.Parallel()
	const pvc = "PersistentVolumeClaim/data"
	const dataLoss = "no longer in the chart; its data may be lost"
	for name, tc := range map[string]struct {
		plan v1alpha1.Plan
		want []Row
	}{
		"one row per changed object": {
			v1alpha1.Plan{
				Objects:   objects("Secret/env Deployment/a Deployment/new Job/migrate Job/labeled Service/a ConfigMap/no"),
				Workloads: []v1alpha1.Workload{{Kind: "Deployment", Name: "new", Images: []string{"new:1"}, Ports: []int32{80}}},
				Changes: v1alpha1.Changes{
					Added: objects("Deployment/new"), Removed: objects(pvc),
					Modified: []v1alpha1.ModifiedObject{
						{Kind: "Secret", Name: "env", Fields: []string{"database-url"}},
						{Kind: "Deployment", Name: "a", Fields: []string{"spec.template.spec.containers[a].image", "spec.replicas", "spec.a", "spec.b", "spec.c", "… and 4 more"}},
						{Kind: "Job", Name: "migrate"},
						{Kind: "Job", Name: "labeled", Fields: []string{"metadata.labels[a]"}},
						{Kind: "ConfigMap", Name: "no"},
					},
					Images: []v1alpha1.ImageChange{{Kind: "Deployment", Name: "a", Container: "a", From: "ghcr.io/a:1", To: "ghcr.io/a:2"}},
				},
				Effects:    []string{pvc + " is deleted; its data may be lost, depending on the storage class"},
				Violations: []string{"ConfigMap/no: is immutable"},
			},
			[]Row{
				{Op: "delete", Object: object(pvc), Change: dataLoss, WaitsFor: "deletion", DeletesData: true},
				{Op: "update", Object: object("Secret/env"), Change: "database-url"},
				{Op: "update", Object: object("Deployment/a"), Change: "image 1 → 2, replicas, a, b and 5 more", WaitsFor: "rollout"},
				{Op: "add", Object: object("Deployment/new"), Change: "image new:1, port 80", WaitsFor: "rollout"},
				{Op: "re-run", Object: object("Job/migrate"), Change: "values or pod template changed", WaitsFor: "completion"},
				{Op: "update", Object: object("Job/labeled"), Change: "metadata.labels[a]"},
				{Op: "refused", Object: object("ConfigMap/no"), Change: "rejected by the cluster"},
			},
		},
		"an adopted object is not unchanged": {
			v1alpha1.Plan{Objects: objects(pvc), Changes: v1alpha1.Changes{Adopted: objects(pvc)}},
			[]Row{{Op: "adopt", Object: object(pvc)}},
		},
		"deleted data comes first": {
			v1alpha1.Plan{
				Objects: objects("Deployment/new"), DeletesData: objects(pvc),
				Changes: v1alpha1.Changes{Added: objects("Deployment/new"), Removed: objects("Service/old " + pvc)},
			},
			[]Row{
				{Op: "delete", Object: object(pvc), Change: dataLoss, WaitsFor: "a healthy revision", DeletesData: true},
				{Op: "add", Object: object("Deployment/new"), WaitsFor: "rollout"},
				{Op: "delete", Object: object("Service/old"), Change: "no longer in the chart", WaitsFor: "deletion"},
			},
		},
	} {
		if got := Summarize(&tc.plan); !reflect.DeepEqual(got.Rows, tc.want) || got.Effects != nil {
			t.Errorf("%s:\n got %+v and effects %q\nwant %+v", name, got.Rows, got.Effects, tc.want)
		}
	}
}

func TestSummarize_EachEffectAppearsOnce(t *testing.T) {
	t.Parallel()
	image := []string{"spec.template.spec.containers[a].image"}
	p := &v1alpha1.Plan{
		Objects: objects("Deployment/a Job/changed Job/terminating"),
		Changes: v1alpha1.Changes{Removed: objects("PersistentVolumeClaim/data")},
	}
	AddGenerated(p, "config.key")
	AddChanges(p, []Change{
		{Ref: object("Deployment/a"), Fields: image},
		{Ref: object("Job/changed"), Fields: image, Rerun: true},
		{Ref: object("Job/terminating"), Rerun: true, Terminating: true},
	}, nil)
	summary, withoutDetails := Summarize(p), *p
	if withoutDetails.Details = nil; !reflect.DeepEqual(Summarize(&withoutDetails), summary) {
		t.Errorf("without details, got %+v, want %+v", Summarize(&withoutDetails), summary)
	}
	got := summary.Effects
	for _, row := range summary.Rows {
		got = append(got, row.Op+" "+row.Object.Name+": "+strings.Join(row.Effects, "; "))
	}
	want := []string{"generates config.key", "delete data: ", "update a: new pods", "re-run changed: ", "re-run terminating: runs again: the current Job is being deleted"}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSummarize_LegacyValuesErrors(t *testing.T) {
	t.Parallel()
	got := Summarize(&v1alpha1.Plan{ValuesErrors: []string{
		"database.url: is required", "a key: must not be empty", "list[0].a: must be a string", "template error at a/b.yaml:1:2", "the values: are wrong",
		"template error in a/b.yaml: no luck", "valuesFrom[0]: Secret/a.b not found", "valuesFrom[1]: ConfigMap/c not found",
	}}).ValuesErrors
	want := []ValuesError{
		{Path: "database.url", Message: "is required", Missing: true},
		{Path: "a key", Message: "must not be empty", Missing: true},
		{Path: "list[0].a", Message: "must be a string"},
		{Message: "template error at a/b.yaml:1:2", Withheld: true},
		{Message: "the values: are wrong"},
		{Message: "template error in a/b.yaml: no luck"},
		{Path: "valuesFrom[0]", Message: "Secret/a.b not found", MissingSecret: "a.b"},
		{Path: "valuesFrom[1]", Message: "ConfigMap/c not found"},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestSummarize_PairsLegacyFindings(t *testing.T) {
	t.Parallel()
	p := &v1alpha1.Plan{Violations: []string{"the cluster has no room"}, Warnings: []string{"Job/a: output is not deterministic"}}
	report := func(texts *[]string, level v1alpha1.FindingLevel, rule, id, path string) {
		o := object(id)
		*texts = append(*texts, guard.Finding{Kind: o.Kind, Name: o.Name, Message: "no " + rule, Path: path}.String())
		p.Findings = append(p.Findings, v1alpha1.Finding{ID: rule, Level: level, Object: o, Path: path})
	}
	report(&p.Violations, v1alpha1.FindingRefuses, "primary", guard.ChartKind, "")
	report(&p.Violations, v1alpha1.FindingRefuses, "name", "Job", "")
	report(&p.Warnings, v1alpha1.FindingWarns, "limits", "Job/a", "spec")
	report(&p.Warnings, v1alpha1.FindingWarns, "probes", "Job/a", "spec")
	report(&p.Warnings, v1alpha1.FindingWarns, "limits", "Job/b", "")
	want := &Summary{
		Violations: []Notice{{Text: p.Violations[0]}, {Text: p.Violations[1], Rule: "primary"}, {Text: p.Violations[2], Rule: "name"}},
		Warnings: []Notice{
			{Text: p.Warnings[0]}, {p.Warnings[1], "limits", "Job/a", "no limits"}, {p.Warnings[2], "probes", "Job/a", "no probes"},
			{p.Warnings[3], "limits", "Job/b", "no limits"},
		},
		Entries: []Entry{
			warningEntry("", p.Warnings[0]), warningEntry("limits", "limits: no limits (Job/a, Job/b)"), warningEntry("probes", "probes: no probes (Job/a)"),
		},
	}
	if got := Summarize(p); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

// With details, the summary does not depend on the wording, and follows a list that is shortened.
func TestSummarize_ReadsDetails(t *testing.T) {
	t.Parallel()
	job := object("Job/a")
	p := Compute(Input{ValuesErrors: values.Errors{
		{ID: v1alpha1.DetailRequired, Path: "a b", Message: "1"}, {Path: "c", Message: "is required"}, {ID: v1alpha1.DetailTemplateWithheld, Message: "2"},
		{ID: v1alpha1.DetailSecretNotFound, Secret: "s", Message: "3"}, {ID: v1alpha1.DetailEmpty, Path: "d", Message: "4"}, {Message: "5"},
	}})
	p.Objects, p.Warnings = []v1alpha1.ObjectRef{job}, []string{"6"}
	p.Changes.Modified = []v1alpha1.ModifiedObject{{Kind: job.Kind, Name: job.Name, Fields: []string{"f", "7"}, Omitted: 2}}
	Add(p, "8", v1alpha1.PlanDetail{List: v1alpha1.PlanWarnings, ID: v1alpha1.DetailGuardrail, Rule: "limits", Object: job, Text: "9"})
	AddEffect(p, v1alpha1.DetailRerun, job, "10")
	LimitMessages(p, 5)
	want := &Summary{
		Rows: []Row{{Op: OpRerun, Object: job, Change: "f and 2 more", WaitsFor: "completion"}},
		ValuesErrors: []ValuesError{
			{Path: "a b", Message: "1", Missing: true}, {Path: "c", Message: "is required"}, {Message: "2", Withheld: true},
			{Message: "3", MissingSecret: "s"}, {Message: "… and 2 more"},
		},
		Warnings: []Notice{{Text: "6"}, {"8", "limits", "Job/a", "9"}},
		Entries: []Entry{
			{Effect: effect.OnObject(OpRerun, "Job/a"), Place: PlaceRow},
			{Kind: effect.Other, Subject: "Job/a", Message: "Job/a 10", ID: v1alpha1.DetailRerun, Place: PlaceRow},
			warningEntry("", "6"), warningEntry("limits", "limits: 9 (Job/a)"),
		},
	}
	if got := Summarize(p); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestSummarize_PatternMismatch(t *testing.T) {
	t.Parallel()
	p := Compute(Input{ValuesErrors: values.Errors{{Path: "a", Message: "b", Keyword: "pattern"}}})
	if got := p.Details[0].ID; got != v1alpha1.DetailInvalid {
		t.Errorf("got the ID %s, want the released %s", got, v1alpha1.DetailInvalid)
	}
	if got := Summarize(p).ValuesErrors[0]; !got.PatternMismatch {
		t.Errorf("got %#v, want a pattern mismatch", got)
	}
}

func TestImageTexts(t *testing.T) {
	t.Parallel()
	o := v1alpha1.ObjectRef{Kind: "Deployment", Name: "d"}
	for want, c := range map[string][2]string{
		"image 1 → 2":                       {"r/i:1", "r/i:2"},
		"image a/i:1 → b/i:1":               {"a/i:1", "b/i:1"},
		"image sha256:a → sha256:b":         {"r/i@sha256:a", "r/i@sha256:b"},
		"image host:5000/i → host:5000/i:2": {"host:5000/i", "host:5000/i:2"},
		"image i:1 → i:1@sha256:b":          {"i:1", "i:1@sha256:b"},
		"image i:1@sha256:a → i:2@sha256:b": {"i:1@sha256:a", "i:2@sha256:b"},
		"image i:1 → i":                     {"i:1", "i"},
		"image host:5000/i → host:5000/j":   {"host:5000/i", "host:5000/j"},
	} {
		got := imageTexts([]v1alpha1.ImageChange{{Kind: "Deployment", Name: "d", From: c[0], To: c[1]}}, o)
		if len(got) != 1 || got[0] != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestChangedFields_AdoptionOmitsOwnership(t *testing.T) {
	t.Parallel()
	m := v1alpha1.ModifiedObject{Kind: "Deployment", Name: "d", Fields: []string{
		"metadata.annotations[meta.helm.sh/release-name]", "metadata.labels[app.kubernetes.io/managed-by]", "metadata.labels[team]",
		"metadata.ownerReferences[d]", "spec.replicas", "spec.template.metadata.labels[zaentrum.io/addon]",
	}}
	got := strings.Join(changedFields(v1alpha1.Changes{Adopted: []v1alpha1.ObjectRef{m.Ref()}}, m), ", ")
	if want := "metadata.labels[team], replicas"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSummarizeFields_DistinguishesPodMetadata(t *testing.T) {
	t.Parallel()
	got := strings.Join(SummarizeFields([]string{"metadata.annotations.a", "spec.template.metadata.annotations.a"}, 0), ", ")
	if want := "metadata.annotations.a, template.metadata.annotations.a"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSummarize_RowOfOneObject(t *testing.T) {
	t.Parallel()
	const (
		pod          = "spec.template.spec."
		versionLabel = "metadata.labels[app.kubernetes.io/version]"
	)
	for name, tc := range map[string]struct {
		object   string
		fields   []string
		newImage bool
		detail   string
		want     string
	}{
		"unknown fields":               {object: "Deployment/a", want: "update: values or chart changed"},
		"one field of two containers":  {object: "Deployment/a", fields: []string{pod + "containers[a].args", pod + "containers[b].args"}, want: "update: args"},
		"an init container":            {object: "Deployment/a", fields: []string{pod + "initContainers[a].args"}, want: "update: initContainers[a].args"},
		"a whole container":            {object: "Deployment/a", fields: []string{pod + "containers[a]"}, want: "update: containers[a]"},
		"an image that is not listed":  {object: "Deployment/a", fields: []string{pod + "containers[a].image", "spec.replicas"}, want: "update: image, replicas"},
		"an image and an argument":     {object: "Deployment/a", fields: []string{pod + "containers[a].args", pod + "containers[a].image"}, newImage: true, want: "update: image 1 → 2, args"},
		"an image and its labels":      {object: "Deployment/a", fields: []string{versionLabel, pod + "containers[a].image"}, newImage: true, want: "update: image 1 → 2"},
		"bookkeeping and a field":      {object: "Deployment/a", fields: []string{versionLabel, "metadata.labels[helm.sh/chart]", checksumField, "spec.replicas"}, want: "update: replicas"},
		"only version labels":          {object: "Deployment/a", fields: []string{versionLabel, "spec.template." + versionLabel}, want: "update: " + versionLabel},
		"only the checksum":            {object: "Deployment/a", fields: []string{checksumField}, want: "update: values checksum"},
		"only omitted fields":          {object: "Deployment/a", fields: []string{"… and 5 more"}, want: "update: 5 more fields"},
		"a rejected object":            {object: "Service/a", detail: v1alpha1.DetailRejected, want: "refused: rejected by the cluster"},
		"a rejected change of a field": {object: "Service/a", fields: []string{"spec.type"}, detail: v1alpha1.DetailRejected, want: "update: type"},
		"a Job that runs again":        {object: "Job/a", fields: []string{"spec.completions"}, detail: v1alpha1.DetailRerun, want: "re-run: completions"},
		"a Job that is recreated":      {object: "Job/a", fields: []string{"spec.completions"}, detail: v1alpha1.DetailRecreated, want: "re-run: completions"},
		"a Job that is updated":        {object: "Job/a", fields: []string{"spec.suspend"}, want: "update: suspend"},
	} {
		o := object(tc.object)
		p := &v1alpha1.Plan{Objects: []v1alpha1.ObjectRef{o, object("Deployment/unchanged")}}
		p.Changes.Modified = []v1alpha1.ModifiedObject{{Kind: o.Kind, Name: o.Name, Fields: tc.fields}}
		if tc.newImage {
			p.Changes.Images = []v1alpha1.ImageChange{{Kind: o.Kind, Name: o.Name, From: "app:1", To: "app:2"}}
		}
		AddEffect(p, tc.detail, o, "has an effect")
		AddEffect(p, v1alpha1.DetailRerun, object("Job/other"), "runs again")

		if got := Summarize(p).Rows; len(got) != 1 || got[0].Op+": "+got[0].Change != tc.want {
			t.Errorf("%s: got %+v, want one row with %q", name, got, tc.want)
		}
	}
}

func TestSummarize_AddedObjects(t *testing.T) {
	t.Parallel()
	added := objects("Service/a Deployment/a Deployment/b PersistentVolumeClaim/a PersistentVolumeClaim/b")
	p := &v1alpha1.Plan{
		Objects:   added,
		Changes:   v1alpha1.Changes{Added: added},
		Workloads: []v1alpha1.Workload{{Kind: "Deployment", Name: "a", Images: []string{"app:1"}}},
		Volumes:   []v1alpha1.PlanVolume{{Name: "a", Size: "1Gi"}},
	}
	var got []string
	for _, row := range Summarize(p).Rows {
		got = append(got, row.Change)
	}
	if want := []string{"", "image app:1", "", "size 1Gi", ""}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSummarize_ListsSeriousEffects(t *testing.T) {
	t.Parallel()
	p := &v1alpha1.Plan{}
	AddGenerated(p, "key")
	AddDataLoss(p, "deletes a database")
	got := Summarize(p)
	if !reflect.DeepEqual(got.Serious, []string{"deletes a database"}) || len(got.Effects) != 2 {
		t.Errorf("got %q of the effects %q, want only the deletion of two", got.Serious, got.Effects)
	}
}

func TestValuesError_String(t *testing.T) {
	t.Parallel()
	for want, e := range map[string]ValuesError{"a: is required": {Path: "a", Message: "is required"}, "template error": {Message: "template error"}} {
		if got := e.String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestSubject_MatchesTheGuardrails(t *testing.T) {
	t.Parallel()
	for _, o := range objects("Chart Route Chart/a Job Job/a /a") {
		want := guard.Finding{Kind: o.Kind, Name: o.Name, Message: "a problem"}.String()
		if got := subject(o) + ": a problem"; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestSummarize_NoPlan(t *testing.T) {
	t.Parallel()
	if Summarize(nil) != nil || SummarizeAddon(&v1alpha1.ZaentrumAddon{}) != nil {
		t.Error("an addon without a plan has a summary")
	}
}

func TestLegacyMessages(t *testing.T) {
	t.Parallel()
	p := &v1alpha1.Plan{
		Warnings: []string{"Job/a: no limits", "the chart was published again, sha256:2 differs", "Job/b: output is not deterministic"},
		Findings: []v1alpha1.Finding{{ID: "limits", Level: v1alpha1.FindingWarns, Object: object("Job/a")}},
		Effects:  []string{"waits for a backup", "Job/a may run again (no dry run)"},
	}
	want := []v1alpha1.PlanDetail{
		{List: v1alpha1.PlanWarnings, ID: v1alpha1.DetailGuardrail, Rule: "limits", Object: object("Job/a"), Text: "no limits"},
		{List: v1alpha1.PlanWarnings, ID: v1alpha1.DetailRepublished, Digest: "sha256:2"},
		{List: v1alpha1.PlanWarnings},
		{List: v1alpha1.PlanEffects},
		{List: v1alpha1.PlanEffects, ID: "other", Object: object("Job/a"), Text: "may run again (no dry run)"},
	}
	var got []v1alpha1.PlanDetail
	for _, m := range legacyMessages(p) {
		got = append(got, m.PlanDetail)
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

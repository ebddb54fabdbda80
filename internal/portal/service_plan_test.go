package portal_test

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/service/serviceplan"
)

func TestServicePlan_NamesMissingSecrets(t *testing.T) {
	b := newServicesFixture(t)
	check := func(want int) {
		t.Helper()
		for _, spec := range []string{
			backupSettings,
			`"restore":{"archive":"elsewhere","destination":"s3://other","secretName":"s3"}`,
			`"restore":{"archive":"elsewhere","destination":"s3://other","secretName":"s3"},` + backupSettings,
			`"mode":"external","external":{"secretName":"s3"}`,
		} {
			plan := b.changeService("POST", apitype.PathServices+"?dryRun=true", `{"kind":"postgres","name":"main","spec":{`+spec+`}}`, 200).Plan
			if got := strings.Count(fmt.Sprint(plan.Warnings), "Secret s3 does not exist in namespace "+b.namespace); got != want {
				t.Errorf("%s: got %q, want %d warnings about the Secret", spec, plan.Warnings, want)
			}
		}
	}
	check(1)
	// This also fails if a plan has created the Secret.
	b.must(b.cluster.Create(t.Context(), &corev1.Secret{Namespace: b.namespace, Name: "s3"}))
	check(0)

	b.changeService("POST", apitype.PathServices, `{"kind":"postgres","name":"main","spec":{`+backupSettings+`}}`, 202)
	plan := b.changeService("PATCH", mainPath+"?dryRun=true", `{"spec":{"backup":{"secretName":"typo"}}}`, 200).Plan
	if !strings.Contains(fmt.Sprint(plan.Warnings), "Secret typo does not exist in namespace "+b.namespace) {
		t.Errorf("warnings for another Secret: %q", plan.Warnings)
	}
}

func TestServicePlan_FindsAddonsThatTheStatusLacks(t *testing.T) {
	b := newServicesFixture(t)
	b.changeService("POST", apitype.PathServices, `{"kind":"postgres","name":"main"}`, 202)
	p := b.postgres()
	p.Status.UsedBy = []string{"addon/unbound"}
	p.Status.Applied = &servicesv1.Applied{Mode: servicesv1.ModeManaged, Ref: "Cluster/main"}
	b.must(b.cluster.Status().Update(t.Context(), p))
	a := &v1alpha1.ZaentrumAddon{Namespace: b.namespace, Name: "example"}
	a.Spec.Chart = v1alpha1.ChartSource{Ref: exampleRef, Version: "1.2.0"}
	a.Spec.ValuesFrom = []v1alpha1.ValuesSource{servicesv1.Binding{Path: "url", Service: mainRef, Key: servicesv1.KeyURI}.ValuesSource(a.Name)}
	a.Spec.Suspend = true
	b.must(b.cluster.Create(t.Context(), a))

	const rotate = `{"spec":{"passwordRevision":1}}`
	plan := b.changeService("PATCH", mainPath+"?dryRun=true", rotate, 200).Plan
	if last := plan.Steps[len(plan.Steps)-1]; len(plan.Steps) != 2 || last.Action != serviceplan.Restart || last.Name != a.Name {
		t.Errorf("got steps %v, want a rotation and the restart of only %s", plan.Steps, a.Name)
	}

	a.Status.LastAppliedChart = &v1alpha1.AppliedChart{}
	b.must(b.cluster.Status().Update(t.Context(), a))
	if r := b.do("PATCH", mainPath, rotate); r.status != 409 || !strings.Contains(r.String(), "addon/example has a pending change") {
		t.Errorf("rotation with a suspended addon: got %s, want a refusal", r)
	}
}

func TestServicePlan_NamesTheRefusedField(t *testing.T) {
	t.Parallel()
	b := newServicesFixture(t)
	for _, test := range []struct {
		request, code, field, message string
		status                        int
	}{
		{`"name":"main","spec":{"managed":{"version":"17"}}`, "plan-blocked", "spec.managed.version", "must include the minor version", 409},
		{`"name":"main","spec":{"managed":{"storage":"big"}}`, "refused-by-cluster", "spec.managed.storage", "must be", 422},
		{`"name":"Main"`, "invalid", "name", "", 400},
	} {
		r := b.do("POST", apitype.PathServices+"?dryRun=true", `{"kind":"postgres",`+test.request+`}`)
		problem := b.expectProblem(r, test.status, test.code)
		if got := problem.Fields; len(got) != 1 || got[0] != test.field {
			t.Errorf("%s: got the fields %q, want %s", test.request, got, test.field)
		}
		if got := problem.FieldMessages[test.field]; !strings.HasPrefix(got, test.message) {
			t.Errorf("%s: got the field's message %q, want one that starts with %q", test.request, got, test.message)
		}
	}
}

func TestServicePlan_WarnsThatArgoCDRevertsAChange(t *testing.T) {
	t.Parallel()
	b := newServicesFixture(t)
	b.changeService("POST", apitype.PathServices, `{"kind":"postgres","name":"main"}`, 202)
	warnings := func() string {
		return fmt.Sprint(b.changeService("PATCH", mainPath+"?dryRun=true", `{"spec":{"managed":{"instances":2}}}`, 200).Plan.Warnings)
	}
	if got := warnings(); strings.Contains(got, "managed by") {
		t.Errorf("without Argo CD, got the warnings %s", got)
	}

	p := b.postgres()
	p.Annotations = map[string]string{"argocd.argoproj.io/tracking-id": "apps:services.zaentrum.io/PostgresCluster:" + b.namespace + "/main"}
	b.must(b.cluster.Update(t.Context(), p))
	if got := warnings(); !strings.Contains(got, "is managed by Argo CD, which can revert this change") {
		t.Errorf("got the warnings %s", got)
	}
}

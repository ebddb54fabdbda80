package v1alpha1

import (
	"encoding/json"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func decodeMetadata(t *testing.T, fields string) *metav1.ObjectMeta {
	t.Helper()
	o := &metav1.ObjectMeta{}
	if err := json.Unmarshal([]byte("{"+fields+"}"), o); err != nil {
		t.Fatal(err)
	}
	return o
}

func appliedBy(managers ...string) string {
	var entries []string
	for _, manager := range managers {
		entries = append(entries, `{"manager":"`+manager+`","operation":"Apply","fieldsV1":{"f:spec":{"f:chart":{}}}}`)
	}
	return `"managedFields":[` + strings.Join(entries, ",") + `]`
}

func TestGitOpsMarks(t *testing.T) {
	const flux = `"labels":{"kustomize.toolkit.fluxcd.io/name":"apps"}`
	for _, c := range []struct {
		metadata, tool, tracker string
		keepsData               bool
	}{
		{``, "", "", false},
		{flux, Flux, Flux, true},
		{`"labels":{"helm.toolkit.fluxcd.io/name":"apps"}`, Flux, Flux, true},
		{`"managedFields":[{"manager":"kubectl"},{"manager":"kustomize-controller"}]`, Flux, "", true},
		{`"annotations":{"argocd.argoproj.io/tracking-id":"apps"}`, ArgoCD, ArgoCD, true},
		{`"labels":{"argocd.argoproj.io/instance":"apps"}`, ArgoCD, ArgoCD, true},
		{`"managedFields":[{"manager":"argocd-controller"}]`, ArgoCD, "", true},
		{`"labels":{"app.kubernetes.io/instance":"apps"},"managedFields":[{"manager":"helm"}]`, "", "", false},
		{`"annotations":{"zaentrum.io/keep-data":"true"}`, "", "", true},
		{flux + `,"annotations":{"zaentrum.io/keep-data":"false"}`, Flux, Flux, false},
		{flux + `,"annotations":{"zaentrum.io/keep-data":"no"}`, Flux, Flux, true},
	} {
		o := decodeMetadata(t, c.metadata)
		if ManagerOf(o).Name != c.tool || GitOpsTracker(o) != c.tracker || DeletionKeepsData(o) != c.keepsData {
			t.Errorf("{%s}: got tool %q, tracker %q and keepsData %v; want %q, %q and %v",
				c.metadata, ManagerOf(o).Name, GitOpsTracker(o), DeletionKeepsData(o), c.tool, c.tracker, c.keepsData)
		}
	}
}

func TestManagerOf(t *testing.T) {
	const (
		helm       = `"annotations":{"meta.helm.sh/release-name":"apps"}`
		clientSide = `"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{}"}`
		applySet   = `"labels":{"applyset.kubernetes.io/part-of":"apps"}`
		rendered   = `"labels":{"templates.zaentrum.io/owner":"uid"},`
		adopted    = `"annotations":{"meta.helm.sh/release-name":"apps","templates.zaentrum.io/adopted":"true"},`
	)
	templates := appliedBy(TemplateFieldManager)
	for _, c := range []struct {
		metadata string
		want     Manager
	}{
		{helm, Manager{Helm, true}},
		{helm + "," + appliedBy("helm"), Manager{Helm, true}},
		{helm + `,"labels":{"objectset.rio.cattle.io/hash":"1"}`, Manager{Fleet, true}},
		{`"labels":{"resourceset.fluxcd.controlplane.io/name":"apps"}`, Manager{Flux, true}},
		{`"labels":{"kapp.k14s.io/app":"1"}`, Manager{Kapp, true}},
		{applySet, Manager{ApplySet, true}},
		{applySet + "," + clientSide, Manager{Kubectl, true}},
		{applySet + "," + appliedBy("configsync.gke.io"), Manager{"configsync.gke.io", true}},
		{appliedBy("Terraform"), Manager{"Terraform", true}},
		{appliedBy("kubectl", "Terraform"), Manager{"Terraform", true}},
		{appliedBy("zae-pipeline"), Manager{"zae-pipeline", true}},

		{clientSide, Manager{Kubectl, false}},
		{appliedBy("kubectl"), Manager{Kubectl, false}},
		{appliedBy("kubectl-client-side-apply"), Manager{"kubectl-client-side-apply", false}},
		{templates, Manager{TemplateFieldManager, false}},
		{`"managedFields":[{"manager":"curl","operation":"Update","fieldsV1":{"f:spec":{}}}]`, Manager{}},
		{`"managedFields":[{"manager":"labeler","operation":"Apply","fieldsV1":{"f:metadata":{"f:labels":{"f:spec":{}}}}}]`, Manager{}},

		{rendered + helm + "," + templates, Manager{Helm, false}},
		{rendered + appliedBy(TemplateFieldManager, "Terraform"), Manager{"Terraform", false}},
		{rendered + adopted + templates, Manager{Helm, true}},
		{rendered + helm, Manager{Helm, true}},
		{helm + "," + templates, Manager{Helm, true}},
		{rendered + appliedBy(TemplateFieldManager, "kustomize-controller"), Manager{Flux, true}},
	} {
		o := decodeMetadata(t, c.metadata)
		if got := ManagerOf(o); got != c.want {
			t.Errorf("{%s}: got %+v, want %+v", c.metadata, got, c.want)
		}
		o.ManagedFields = ManagerEntries(o)
		if got := ManagerOf(o); got != c.want {
			t.Errorf("{%s}: a cache has %+v, want %+v", c.metadata, got, c.want)
		}
	}
}

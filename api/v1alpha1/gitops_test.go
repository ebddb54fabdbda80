package v1alpha1

import (
	"encoding/json"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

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
		var o metav1.ObjectMeta
		if err := json.Unmarshal([]byte("{"+c.metadata+"}"), &o); err != nil {
			t.Fatal(err)
		}
		if GitOpsTool(&o) != c.tool || GitOpsTracker(&o) != c.tracker || DeletionKeepsData(&o) != c.keepsData {
			t.Errorf("{%s}: got tool %q, tracker %q and keepsData %v; want %q, %q and %v",
				c.metadata, GitOpsTool(&o), GitOpsTracker(&o), DeletionKeepsData(&o), c.tool, c.tracker, c.keepsData)
		}
	}
}

package cluster

import (
	"encoding/json"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestManagedBy(t *testing.T) {
	for metadata, want := range map[string]string{
		`"labels":{"kustomize.toolkit.fluxcd.io/name":"apps"}`:                                       "Flux",
		`"annotations":{"argocd.argoproj.io/tracking-id":"apps"}`:                                    "Argo CD",
		`"managedFields":[{"manager":"argocd-controller","operation":"Update"}]`:                     "Argo CD",
		`"annotations":{"meta.helm.sh/release-name":"apps"}`:                                         "Helm",
		`"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"spec\":{}}"}`:         "kubectl",
		`"managedFields":[{"manager":"Terraform","operation":"Apply","fieldsV1":{"f:spec":{}}}]`:     "Terraform",
		`"managedFields":[{"manager":"labeler","operation":"Apply","fieldsV1":{"f:metadata":{}}}]`:   "",
		`"managedFields":[{"manager":"kubectl-edit","operation":"Update","fieldsV1":{"f:spec":{}}}]`: "",
	} {
		var a v1alpha1.ZaentrumAddon
		if err := json.Unmarshal([]byte("{"+metadata+"}"), &a.ObjectMeta); err != nil {
			t.Fatal(err)
		}
		live := v1alpha1.ManagerOf(&a).Name
		if _, err := stripUnusedFields(&a); err != nil || live != want || v1alpha1.ManagerOf(&a).Name != want {
			t.Errorf("%s: got %q, cached %q, %v", metadata, live, v1alpha1.ManagerOf(&a).Name, err)
		}
	}
}

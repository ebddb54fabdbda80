package template

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
)

// checkFamilyStatus is a part of TestClusterCommands.
func checkFamilyStatus(t *testing.T, c client.Client, k string) {
	fail := func(n int, reason, message string) {
		updateStatus(t, c, fmt.Sprint("crew-", n), func(i *templatesv1.TemplateInstance) {
			object := fmt.Sprintf("NetworkPolicy/ns-%d/crew", n)
			i.Status.Phase = templatesv1.PhaseFailed
			i.Status.Message = object + ": " + message
			i.Status.Failures = []templatesv1.ObjectFailure{{Object: object, Reason: reason, Message: i.Status.Message, Adoptable: reason == templatesv1.ReasonOwnershipConflict}}
			i.Status.Conditions = []metav1.Condition{{Type: templatesv1.ConditionReady, Status: metav1.ConditionFalse, Reason: reason, LastTransitionTime: metav1.Now()}}
		})
	}
	run(t, "", "status crews --wait"+k).expect(t, 0, "is Ready", "does not report which version")

	t.Log("a status that predates the Template has not settled")
	crew := &templatesv1.Template{Namespace: "zaentrum", Name: "crew"}
	check(t, c.Patch(t.Context(), crew, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"ignoreFields":["spec.hard"]}}`))))
	updateStatus(t, c, "crew-7", func(i *templatesv1.TemplateInstance) {
		i.Status.ObservedTemplate = templatesv1.ObservedTemplate{UID: crew.UID, Generation: crew.Generation - 1}
	})
	run(t, "", "status crews --wait --timeout 500ms"+k).expect(t, 1, "timed out after 500ms")
	updateStatus(t, c, "crew-7", func(i *templatesv1.TemplateInstance) { i.Status.ObservedTemplate.Generation++ })
	run(t, "", "status crews --wait"+k).expect(t, 0)

	updateStatus(t, c, "crew-7", func(i *templatesv1.TemplateInstance) {
		i.Status.HeldPrune = &templatesv1.HeldPrune{Digest: "abc", Count: 12}
	})
	run(t, "", "status crews --wait"+k).expect(t, 1, "is Ready; 1 of 20 child instances awaiting approval", "error: 1 of 21 instances awaiting approval")
	fail(3, templatesv1.ReasonOwnershipConflict, "already exists")
	runAt(t, 80, "", "status crews"+k).expectRows(t, 20).expect(t, 0, "is Ready; 1 of 20 child instances failed, 1 awaiting approval",
		"kubectl annotate networkpolicy.networking.k8s.io/crew templates.zaentrum.io/adopt=zaentrum/crew-3 --overwrite -n ns-3")

	updateStatus(t, c, "crew-7", func(i *templatesv1.TemplateInstance) { i.Status.HeldPrune = nil })
	for n := range 20 {
		fail(n, apply.ReasonMissingPermission, strings.Repeat("missing permission ", 50))
	}
	runAt(t, 80, "", "status crews"+k).expectRows(t, 20).
		expect(t, 0, "20 of 20 child instances failed", "Failed: 20 instances of crew", "template.templates.zaentrum.io/crew -n zaentrum", "render --rbac -f -")
	run(t, "", "status crews --all"+k).expect(t, 0, "NetworkPolicy/ns-19/crew")
	run(t, "", "status crews --wait -o json"+k).expect(t, 1, `"phase": "Ready"`, "20 of 21 instances failed")

	t.Log("an inherited key has a command, but a failed instance cannot replace it")
	updateStatus(t, c, "crew-3", func(i *templatesv1.TemplateInstance) {
		i.Status.Random = []templatesv1.RandomFields{{Kind: "Secret", Namespace: "ns-3", Name: "db", Kept: []string{"password"}, InheritedFrom: "zaentrum/crew-4"}}
	})
	run(t, "", "status crews"+k).expect(t, 0, "Inherited Secrets", "Secret/ns-3/db: password (from crew-4 to crew-3)", "kubectl patch secret db -n ns-3")
	run(t, "", "status crew-3"+k).expect(t, 0, "resolve the failure before you replace a key")
	updateStatus(t, c, "crew-3", func(i *templatesv1.TemplateInstance) { i.Status.Random = nil })
}

package template

import (
	"maps"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	coordinationclient "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/template"
)

// checkWaitsAreExplained is a part of TestClusterCommands. The Lease is a fake of the controller's.
func checkWaitsAreExplained(t *testing.T, c client.Client, config *rest.Config) {
	const instance = "{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: greeting}, spec: {templateRef: {name: greeting}}}"
	const input = instance + "\n---\n{apiVersion: templates.zaentrum.io/v1alpha1, kind: Template, metadata: {name: greeting}, spec: {gotemplate: '#'}}"
	objects, err := template.DecodeFile("input", []byte(instance))
	check(t, err)
	check(t, client.NewNamespacedClient(c, "default").Create(t.Context(), objects[0].Unstructured()))
	k := kubeconfig(t, config)
	expectAll := func(parts ...string) {
		t.Helper()
		for _, command := range []string{"status greeting", "list", "diff -f -"} {
			run(t, input, command+" -n default"+k).expect(t, 0, parts...)
		}
	}
	expectAll("controller is not installed", "zae install --set templates.enabled=true")

	leases := coordinationclient.NewForConfigOrDie(config).Leases("zaentrum")
	lease := &coordinationv1.Lease{Name: template.FieldManager}
	lease.Spec = coordinationv1.LeaseSpec{HolderIdentity: new("fake"), RenewTime: &metav1.MicroTime{Time: time.Now().Add(-time.Hour)}}
	lease, err = leases.Create(t.Context(), lease, metav1.CreateOptions{})
	check(t, err)
	expectAll("controller is not running", "kubectl get pods -n zaentrum")

	t.Log("a Lease without labels restricts no namespace")
	lease.Spec.RenewTime.Time = time.Now().Add(time.Hour)
	lease, err = leases.Update(t.Context(), lease, metav1.UpdateOptions{})
	check(t, err)
	run(t, "", "status default/greeting"+k).expect(t, 0, "waiting for the controller")

	t.Log("the labels of an earlier leader do not count")
	lease.Labels = template.LeaseLabels([]string{"default", "zaentrum"})
	maps.Copy(lease.Labels, template.LeaseLabels([]string{"zaentrum"}))
	_, err = leases.Update(t.Context(), lease, metav1.UpdateOptions{})
	check(t, err)
	expectAll("does not watch namespace default, only zaentrum", "hint:")
	if got := run(t, input, "diff -n default -f -"+k).followHint(t, input).expect(t, 0); got.stderr != "" {
		t.Errorf("the suggested command printed %s", got.stderr)
	}
	run(t, "", "list -n other"+k).followHint(t, "").expect(t, 0, "tenant-t00")
}

package install

import (
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
)

func TestUninstall_DoesNotAdviseDeletingInstances(t *testing.T) {
	t.Parallel()
	p, _ := newPreflight(t, "url: 'https://zae.localhost:8080', templates: {enabled: true}")
	p.Key = client.ObjectKey{Namespace: p.Namespace, Name: releaseName}
	p.Stored = p.desired
	instance := parse(t, "apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, "+
		"metadata: {namespace: zaentrum, name: tenants, finalizers: [example.com/hold]}")
	p.Kube = fake.NewClientBuilder().WithObjects(instance.Unstructured()).Build()

	r := &removal{Release: p.Release}
	if err := r.findUnmanaged(t.Context()); err != nil {
		t.Fatal(err)
	}

	if len(r.effects) != 1 || !strings.HasPrefix(r.effects[0].Message, "1 TemplateInstance resource") {
		t.Fatalf("got %+v, want one warning about the instance", r.effects)
	}
	hint := r.effects[0].Hint
	advisesDeletion := strings.Contains(hint, "delete them") || strings.Contains(hint, "--delete-")
	if advisesDeletion || !strings.Contains(hint, "a reinstall resumes") {
		t.Errorf("got the hint %q, want one that keeps the instances", hint)
	}
}

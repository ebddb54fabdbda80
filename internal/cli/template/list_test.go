package template

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/test/clustertest"
)

func TestList_NamesOrphanedDataWithoutTheCRDs(t *testing.T) {
	t.Parallel()
	clustertest.Need(t)
	env, config, err := clustertest.Start()
	check(t, err)
	t.Cleanup(func() { check(t, env.Stop()) })
	c, err := client.New(config, client.Options{})
	check(t, err)
	list := "list -n default" + kubeconfig(t, config)
	run(t, "", list).expect(t, 3, "does not serve")

	labels := map[string]string{templatesv1.LabelKept: template.KeptLabel("default/labs")}
	check(t, c.Create(t.Context(), &corev1.Namespace{Name: "lab-optics", Labels: labels}))
	check(t, c.Create(t.Context(), template.KeptRecord{Instance: "labs", Data: []string{"Namespace"}}.Encode("default")))
	run(t, "", list).expect(t, 0, "deleted instance default/labs, or of a deleted child Namespace/lab-optics", "kubectl delete namespaces,controllerrevisions.apps")
}

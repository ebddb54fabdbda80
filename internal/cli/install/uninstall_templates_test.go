package install

import (
	corev1 "k8s.io/api/core/v1"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/template"
)

// checkPrunedInstance stores what the prune of a template instance leaves.
func (c *testCluster) checkPrunedInstance() {
	labels := map[string]string{templatesv1.LabelKept: template.KeptLabel("zaentrum/labs")}
	c.must(c.kube.Create(c.Context(), &corev1.Namespace{Name: "lab-optics", Labels: labels}))
	record := template.KeptRecord{Instance: "labs", Data: []string{"Namespace"}}.Encode("zaentrum")
	c.must(c.kube.Create(c.Context(), record))

	c.run(NewUninstall, "--dry-run", "the data of pruned template instances")
	c.run(NewUninstall, "--dry-run --details",
		"of the pruned instance zaentrum/labs: Namespace/lab-optics; to delete them: kubectl delete namespaces,controllerrevisions.apps -A -l")
	c.must(c.kube.Delete(c.Context(), record))
}

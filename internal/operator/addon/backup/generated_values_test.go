package backup

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestBackup_FailsWithoutTheDeployedGeneratedValues(t *testing.T) {
	c := newCluster(t)
	name := v1alpha1.GeneratedSecretName("notes")
	keys := &corev1.Secret{ObjectMeta: named(name, v1alpha1.LabelAddon, "notes"), Data: map[string][]byte{"key": []byte("saved")}}
	keys.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: "ConfigMap", Name: v1alpha1.RecordName("notes"), UID: "earlier"}}
	c.create(keys)
	c.backUp()

	c.must(c.api.Delete(c.Context(), keys))
	c.editStatus = func(status *v1alpha1.ZaentrumAddonStatus) {
		status.Plan = &v1alpha1.Plan{Details: []v1alpha1.PlanDetail{{List: v1alpha1.PlanValuesErrors, ID: v1alpha1.DetailGeneratedMissing}}}
	}
	c.settle()
	c.contains(c.do(v1alpha1.ActionBackup, taskSpec{Live: true}, v1alpha1.BackupUnavailable).Message, name)

	c.restore(taskSpec{}, "")
	restored := &corev1.Secret{}
	c.get(name, restored)
	c.equal("the restored key", string(restored.Data["key"]), "saved")
	c.equal("its owners", len(restored.OwnerReferences), 0)
}

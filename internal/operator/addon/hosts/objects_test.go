package hosts

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestWriteObjects_DeletesOnlyTheCertificateOfATemporaryAddon(t *testing.T) {
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "zae", Name: name, UID: "1"} }
	settings := &corev1.ConfigMap{ObjectMeta: named("settings"), Data: map[string]string{
		"ingress": `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: ADDON_HOST}, spec: {tls: [{secretName: tls.ADDON_HOST}]}}`,
	}}
	cluster := fake.NewClientBuilder().
		WithObjects(settings, &corev1.Secret{ObjectMeta: named("tls.shop")}, &corev1.Secret{ObjectMeta: named("tls.branch")}).
		Build()
	c := &Controller{Client: cluster, Live: cluster, Settings: client.ObjectKeyFromObject(settings)}

	installed := map[string]*v1alpha1.ZaentrumAddon{"shop": {}, "branch": {Spec: v1alpha1.ZaentrumAddonSpec{Temporary: true}}}
	for _, addons := range []map[string]*v1alpha1.ZaentrumAddon{installed, nil} {
		if err := c.writeObjects(t.Context(), addons); err != nil {
			t.Fatal(err)
		}
	}

	var secrets corev1.SecretList
	if err := cluster.List(t.Context(), &secrets); err != nil {
		t.Fatal(err)
	}
	if len(secrets.Items) != 1 || secrets.Items[0].Name != "tls.shop" {
		t.Errorf("after both addons are removed, got the Secrets %v, want only tls.shop", secrets.Items)
	}
}

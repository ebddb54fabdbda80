package addons

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/kube/certmanager"
)

// CertificateOf returns nil unless the addon has its own certificate.
func CertificateOf(a *v1alpha1.ZaentrumAddon) *apitype.CertificateStatus {
	c := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionCertificateReady)
	if c == nil {
		return nil
	}
	if c.Status != metav1.ConditionTrue && c.ObservedGeneration < a.Generation { // a change retries a failed request
		return new(certmanager.Requested)
	}
	return &apitype.CertificateStatus{Ready: c.Status == metav1.ConditionTrue, Reason: c.Reason, Message: c.Message}
}

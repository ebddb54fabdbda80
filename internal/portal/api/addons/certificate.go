package addons

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/certmanager"
)

// certificateOf returns nil unless the addon has its own certificate.
func certificateOf(a *v1alpha1.ZaentrumAddon) *apitype.CertificateStatus {
	c := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionCertificateReady)
	if c == nil {
		return nil
	}
	if c.Status != metav1.ConditionTrue && c.ObservedGeneration < a.Generation { // a change retries a failed request
		return new(certmanager.Requested)
	}
	return &apitype.CertificateStatus{Ready: c.Status == metav1.ConditionTrue, Reason: c.Reason, Message: c.Message}
}

// certificateChecks reports the addons whose certificate is missing or overdue, if there are any.
func certificateChecks(addons []*v1alpha1.ZaentrumAddon) []apitype.PartCheck {
	check := apitype.PartCheck{Name: "certificates", State: apitype.CheckUnknown}
	var names []string
	for _, a := range addons {
		if c := certificateOf(a); c != nil && c.Reason != v1alpha1.ReasonCertificateIssued {
			names = append(names, a.Name)
			if c.Reason != v1alpha1.ReasonCertificatePending {
				check.State = apitype.CheckFailed
			}
		}
	}
	if len(names) == 0 {
		return nil
	}
	check.Note = "not issued or not renewed for " + fault.JoinFirst(names) + "; zae addon status shows the cause"
	return []apitype.PartCheck{check}
}

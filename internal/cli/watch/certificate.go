package watch

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
)

// CertificateTimer decides when to stop waiting for a certificate.
type CertificateTimer struct{ blocked Timer[bool] }

// Failed reports whether a request has failed, or has been blocked for longer than the cluster caches a DNS answer.
func (t *CertificateTimer) Failed(a *cmdutil.App, c apitype.CertificateStatus) bool {
	return t.blocked.Lasted(c.Reason == v1alpha1.ReasonCertificateBlocked, a.Process.Now(), a.Timing.Certificate) ||
		c.Reason == v1alpha1.ReasonCertificateFailed
}

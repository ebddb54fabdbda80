package certmanager

import (
	"cmp"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/display"
)

const (
	pending = v1alpha1.ReasonCertificatePending
	blocked = v1alpha1.ReasonCertificateBlocked

	maxMessage = 800
)

// Requested is the status until cert-manager reports more.
var Requested = apitype.CertificateStatus{Reason: pending, Message: "requested from cert-manager"}

// Status describes a host's certificate. The cause of a delay is in the last resource of the chain that cert-manager
// creates: Certificate, CertificateRequest, Order, Challenge.
func (s Snapshot) Status(host string, now time.Time) apitype.CertificateStatus {
	certificate := s.named("Certificate", SecretPrefix+host)
	reason, message := s.progress(host, certificate)
	status := apitype.CertificateStatus{Reason: reason, Message: display.Fit(display.Visible(message), maxMessage)}
	expiry := certificate.Status.NotAfter
	if certificate.condition(conditionReady).Status != metav1.ConditionTrue {
		return status
	}
	date := expiry.UTC().Format(time.DateOnly)
	status.Ready = expiry.After(now)
	switch {
	case !status.Ready:
		status.Reason = blocked
		status.Message = "expired on " + date + "; check that cert-manager is running"
	case s.needsRenewal(certificate):
		status.Message = "valid until " + date + "; renewal: " + status.Message
	default:
		status.Reason = v1alpha1.ReasonCertificateIssued
		status.Message = "valid until " + date
	}
	return status
}

// needsRenewal reports whether a Ready certificate has a pending or failed renewal. A first certificate becomes Ready
// shortly before cert-manager sets its revision and removes the Issuing condition.
func (s Snapshot) needsRenewal(certificate *resource) bool {
	signed := s.childOf(certificate).condition(conditionReady).Status == metav1.ConditionTrue
	justIssued := certificate.Status.Revision == 0 && signed
	return certificate.condition(conditionIssuing).Status != "" && !justIssued
}

func (s Snapshot) progress(host string, certificate *resource) (reason, message string) {
	request := s.childOf(certificate)
	order := s.childOf(request)
	cause := cmp.Or(order.Status.Reason, s.childOf(order).Status.Reason)
	if certificate.failed() {
		cause = cmp.Or(cause, certificate.condition(conditionIssuing).Message)
		switch {
		case strings.Contains(cause, "acme:error:rateLimited"):
			cause = "the ACME service's rate limit is reached: " + cause
		case strings.Contains(cause, "acme:error:connection"):
			cause = "the ACME service cannot connect to port 80 of " + host + ": " + cause
		case strings.Contains(cause, "acme:error:dns"):
			cause = "the ACME service finds no DNS record for " + host + ": " + cause
		}
		return v1alpha1.ReasonCertificateFailed, cause
	}

	if ref := certificate.Spec.IssuerRef; ref.Kind == "Issuer" {
		switch ready := s.named(ref.Kind, ref.Name).condition(conditionReady); ready.Status {
		case metav1.ConditionFalse:
			return blocked, "the Issuer " + ref.Name + " is not ready: " + ready.Message
		case "":
			return pending, "zae-operator and cert-manager are setting up the Issuer " + ref.Name
		}
	}

	_, selfCheck, checking := strings.Cut(cause, "HTTP-01 challenge propagation: ")
	detail := strings.TrimSpace(selfCheck[strings.LastIndex(selfCheck, ": ")+1:]) // the rest has ports that change with every attempt
	switch ready := request.condition(conditionReady); {
	case ready.Reason != pending: // the request is new, or belongs to an earlier attempt
		return pending, Requested.Message
	case order.Name == "":
		return pending, ready.Message
	case strings.Contains(selfCheck, "dial tcp: lookup"):
		return blocked, "cert-manager cannot resolve " + host + " (" + detail + "); add a DNS record that points to the ingress"
	case strings.Contains(selfCheck, "failed to perform self check"):
		return blocked, "cert-manager cannot connect to port 80 of " + host + " (" + detail + "); open the port, " +
			"or install zae with certificates.selfCheck=false if only the cluster cannot reach it"
	case cause == "Successfully authorized domain":
		return pending, "waiting for the ACME service to issue it"
	case strings.HasSuffix(cause, "without self-check"): // a countdown
		return pending, Requested.Message
	case checking:
		return pending, "http://" + host + " does not serve the challenge yet: " + selfCheck
	}

	return pending, cmp.Or(cause, Requested.Message)
}

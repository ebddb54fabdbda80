package problem

import (
	"fmt"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/addons"
)

const (
	// leaseMargin allows for clock skew.
	leaseMargin = 15 * time.Second
	// maxHandover is how long a released Lease may wait for the pod that replaces its holder.
	maxHandover = 10 * time.Second
	maxIssuance = time.Hour
)

var controllerImpacts = map[string]string{
	Operator:            "addons keep running, but cannot be changed or backed up",
	ServicesController:  "services keep running, but cannot be created or changed",
	TemplatesController: "template instances cannot be created or changed",
}

func componentsDown(in *Input, report func(string, *finding)) {
	for _, controller := range in.Controllers {
		if controller.Lease != nil {
			report(controller.Name, in.withLostNode(controller.Name, leaseExpired(in, controller.Lease)))
		}
	}
	if f := in.Provider.failure(); f != nil {
		f.outage = true
		f.impact = "people cannot sign in"
		report(Provider, in.withLostNode(Provider, f))
	}
}

// addressDown ignores an address that has never answered, because in some networks pods cannot reach it at all.
func (in *Input) addressDown() bool { return in.AddressWorked && in.Address.failure() != nil }

// addressSteps use kubectl, because zae's own commands cannot connect.
var addressSteps = map[string]apitype.NextStep{
	ReasonNameNotResolved:    step("Check the cluster's DNS server, and the record of this host", "kubectl -n NAMESPACE get ingresses", ""),
	ReasonCertificateInvalid: step("Renew the certificate in the TLS Secret of the Ingress", "kubectl -n NAMESPACE describe ingresses", ""),
	ReasonUnexpectedResponse: step("Check that an Ingress routes it to zae-api", "kubectl -n NAMESPACE describe ingresses", ""),
}

func addressUnreachable(in *Input, report func(string, *finding)) {
	if !in.addressDown() {
		return
	}
	f := in.Address.failure()
	f.outage = true
	f.next = addressSteps[f.reason]
	if f.reason == ReasonConnectionFailed || f.reason == ReasonUnexpectedResponse { // the ingress may have chosen a lost replica
		f = in.withLostNode(apiServer, f)
	}
	report("zae", f)
}

// ControllerDown reports whether a Lease shows that its controller has stopped for longer than a handover takes.
func ControllerDown(lease *coordinationv1.Lease, now time.Time) bool {
	f := leaseExpired(&Input{Now: now}, lease)
	return f != nil && f.severity != apitype.SeverityInfo
}

// leaseExpired infers liveness from a controller's Lease, which it renews even when idle.
func leaseExpired(in *Input, lease *coordinationv1.Lease) *finding {
	renewed := ptr.Deref(lease.Spec.RenewTime, metav1.MicroTime(lease.CreationTimestamp)).Time
	ttl := time.Duration(ptr.Deref(lease.Spec.LeaseDurationSeconds, 0)) * time.Second
	f := &finding{since: renewed.Truncate(time.Second), namespace: lease.Namespace, impact: controllerImpacts[lease.Name]}
	switch {
	case ptr.Deref(lease.Spec.HolderIdentity, "") == "":
		f.reason = "NoLeader"
		f.detail = "its Lease has no holder"
		if lease.Spec.RenewTime != nil && !in.older(renewed, maxHandover) {
			f.severity = apitype.SeverityInfo
			f.detail = "its pod has just stopped; a new one should take over within seconds"
		}
	case in.older(renewed, ttl+leaseMargin):
		f.detail = fmt.Sprintf("its Lease was last renewed %s ago", in.Now.Sub(renewed).Round(time.Second))
	default:
		return nil
	}
	return f
}

func (e *Endpoint) failure() *finding {
	if e == nil || e.Error == "" {
		return nil
	}
	return &finding{reason: e.Reason, detail: e.Error}
}

func addonUnmanaged(_ *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	if addon.Undecodable() {
		return &finding{detail: "cannot decode the resource of " + addon.Name}
	}
	for _, c := range addon.Status.Conditions {
		switch c.Reason {
		case v1alpha1.ReasonControllerConflict:
			return &finding{reason: c.Reason, detail: "a second addon controller also writes the objects of " + addon.Name + ": stop one of the controllers"}
		case v1alpha1.ReasonStatusRejected:
			return &finding{reason: c.Reason, detail: "the CRD rejects the status of " + addon.Name + ": install zae's CRD, or run the operator with --compat=platform"}
		}
	}
	return nil
}

func registriesFailed(in *Input, report func(string, *finding)) {
	for host, failed := range byRegistry(in.Addons, pullFailed) {
		names := addonNames(failed, pullFailed)
		report(host, &finding{
			detail: "last pull failed for " + fault.JoinFirst(names),
			next:   step(addonStatus.Text, "zae addon status "+names[0], ""),
		})
	}
}

// byRegistry groups the addons that match by the host of their chart.
func byRegistry(all []*v1alpha1.ZaentrumAddon, match func(*v1alpha1.ZaentrumAddon) bool) map[string][]*v1alpha1.ZaentrumAddon {
	hosts := map[string][]*v1alpha1.ZaentrumAddon{}
	for _, addon := range all {
		if !match(addon) || chart.IsInternal(addon.Spec.Chart.Ref) {
			continue
		}
		if ref, err := chart.ParseReference(addon.Spec.Chart.Ref); err == nil {
			hosts[ref.Host] = append(hosts[ref.Host], addon)
		}
	}
	return hosts
}

// pullFailed reports whether the last pull failed, even if the operator fell back to a cached chart.
func pullFailed(addon *v1alpha1.ZaentrumAddon) bool {
	stale := addon.Status.Plan != nil && addon.Status.Plan.Chart.Stale
	return stale || condition(addon.Status.Conditions, v1alpha1.ConditionPlanned).Reason == v1alpha1.ReasonRegistry
}

func networkOpen(_ *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	if c := condition(addon.Status.Conditions, v1alpha1.ConditionNetworkIsolated); c.Status == metav1.ConditionFalse {
		return fromCondition(c)
	}
	return nil
}

func certificateFailed(_ *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	c := addons.CertificateOf(addon)
	if c == nil || c.Reason == v1alpha1.ReasonCertificateIssued || c.Reason == v1alpha1.ReasonCertificatePending {
		return nil
	}
	return &finding{reason: c.Reason, detail: c.Message}
}

// renewalsOverdue compares times, so that it also notices a cert-manager that is not running.
func renewalsOverdue(in *Input, report func(string, *finding)) {
	for host, due := range in.Renewals {
		if in.older(due, maxIssuance) {
			report(host, &finding{since: due})
		}
	}
}

func notificationsFailing(in *Input, report func(string, *finding)) {
	f := in.Notifications.failure()
	if f != nil && f.reason == ReasonSecretNotFound {
		f.nextText = "Create the Secret that the value notifications.secretName names, and test it"
	}
	report("zae", f)
}

func heartbeatFailing(in *Input, report func(string, *finding)) {
	report("zae", in.Heartbeat.failure())
}

func notExamined(in *Input, report func(string, *finding)) {
	for source, cause := range in.Unread {
		f := &finding{severity: apitype.SeverityUnknown, detail: cause}
		if source == Database {
			in.explainDatabase(f)
		}
		report(string(source), f)
	}
}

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
	maxIssuance = time.Hour
)

func componentsDown(in *Input, report func(string, *finding)) {
	for _, controller := range in.Controllers {
		if controller.Lease != nil {
			report(controller.Name, leaseExpired(in, controller.Lease))
		}
	}
	report(Provider, in.Provider.failure())
}

// leaseExpired infers liveness from a controller's Lease, which it renews even when idle.
func leaseExpired(in *Input, lease *coordinationv1.Lease) *finding {
	renewed := ptr.Deref(lease.Spec.RenewTime, metav1.MicroTime(lease.CreationTimestamp)).Time
	ttl := time.Duration(ptr.Deref(lease.Spec.LeaseDurationSeconds, 0)) * time.Second
	f := &finding{since: renewed.Truncate(time.Second), namespace: lease.Namespace}
	switch {
	case ptr.Deref(lease.Spec.HolderIdentity, "") == "":
		f.detail = "its Lease has no holder"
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
	return &finding{detail: e.Error}
}

func addonUnmanaged(_ *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	if addon.Undecodable() {
		return &finding{detail: "cannot decode the resource of " + addon.Name}
	}
	for _, c := range addon.Status.Conditions {
		switch c.Reason {
		case v1alpha1.ReasonControllerConflict:
			return &finding{detail: "a second addon controller also writes the objects of " + addon.Name + ": stop one of the controllers"}
		case v1alpha1.ReasonStatusRejected:
			return &finding{detail: "the CRD rejects the status of " + addon.Name + ": install zae's CRD, or run the operator with --compat=platform"}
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
	return &finding{detail: c.Message}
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
	report("zae", in.Notifications.failure())
}

func heartbeatFailing(in *Input, report func(string, *finding)) {
	report("zae", in.Heartbeat.failure())
}

func notExamined(in *Input, report func(string, *finding)) {
	for source, cause := range in.Unread {
		f := &finding{severity: apitype.SeverityUnknown, detail: cause}
		if source == Database {
			f.next = step("Correct the cause that the API server logs", "kubectl -n NAMESPACE logs deployment/zae-api", "")
		}
		report(string(source), f)
	}
}

package addons

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
)

const (
	// operatorLease is in the platform's namespace, unless the operator watches all namespaces.
	operatorLease = "zae-operator"
	// leaseMargin allows for clock skew.
	leaseMargin   = 15 * time.Second
	maxRegistries = 32
)

// Check serves GET /api/portal/check from cluster state alone, without contacting the operator or any registry.
func (s *Service) Check(c *httpx.Call, _ httpx.Empty) (apitype.Checks, error) {
	out := apitype.Checks{Checks: []apitype.PartCheck{}}
	if err := httpx.CheckQuery(c.Request); err != nil {
		return out, err
	}
	note, err := s.Cluster.Availability(c.Ctx)
	if err != nil {
		note = "the Kubernetes API server is unavailable"
	}
	if note != "" {
		out.Checks = append(out.Checks, apitype.PartCheck{Name: "charts", State: apitype.CheckFailed, Note: note})
		for _, name := range []string{"operator", "registry"} {
			out.Checks = append(out.Checks, apitype.PartCheck{Name: name, State: apitype.CheckUnknown, Note: "cannot be checked without cluster access"})
		}
		return out, nil
	}
	addons, err := s.Cluster.List(c.Ctx)
	if err != nil {
		return out, err
	}
	out.Checks = append(out.Checks,
		apitype.PartCheck{Name: "charts", State: apitype.CheckOK, Note: "chart addons can be managed in namespace " + s.Cluster.Namespace},
		s.operatorCheck(c.Ctx, addons))
	out.Checks = append(out.Checks, registryChecks(addons)...)
	out.Checks = append(out.Checks, backupChecks(addons)...)
	out.Checks = append(out.Checks, networkChecks(addons)...)
	out.Checks = append(out.Checks, certificateChecks(addons)...)
	return out, nil
}

// operatorCheck infers liveness from the operator's Lease, which it renews even when idle.
func (s *Service) operatorCheck(ctx context.Context, addons []*v1alpha1.ZaentrumAddon) apitype.PartCheck {
	out := apitype.PartCheck{Name: "operator", State: apitype.CheckUnknown}
	waiting := namesOf(addons, func(a *v1alpha1.ZaentrumAddon) bool {
		return a.DeletionTimestamp == nil && a.Status.ObservedGeneration < a.Generation
	})
	lease := &coordinationv1.Lease{}
	err := s.Cluster.API.Get(ctx, client.ObjectKey{Namespace: s.Cluster.Namespace, Name: operatorLease}, lease)
	switch {
	case apierrors.IsNotFound(err):
		out.Note = fmt.Sprintf("Lease %s not found in namespace %s: the operator has never run, has leader election disabled, or uses another namespace", operatorLease, s.Cluster.Namespace)
	case apierrors.IsForbidden(err):
		out.Note = "portal-api's Role does not allow it to get Lease " + operatorLease
	case err != nil || lease.Spec.RenewTime == nil && holder(lease) != "":
		out.Note = "cannot read Lease " + operatorLease
	case holder(lease) == "":
		out.State, out.Note = apitype.CheckFailed, "Lease "+operatorLease+" has no holder: the operator is not running"
	default:
		ttl := time.Duration(ptr.Deref(lease.Spec.LeaseDurationSeconds, 0)) * time.Second
		age := s.Now().Sub(lease.Spec.RenewTime.Time)
		if age > ttl+leaseMargin {
			out.State, out.Note = apitype.CheckFailed, fmt.Sprintf("Lease %s was last renewed %s ago: the operator is not running or cannot reach the cluster", operatorLease, age.Round(time.Second))
			break
		}
		out.State, out.Note = apitype.CheckOK, "running and renewing Lease "+operatorLease
	}
	if len(waiting) > 0 {
		out.Note += fmt.Sprintf("; not planned yet: %s", fault.JoinFirst(waiting))
	}
	if problems := operatorProblems(addons); len(problems) > 0 {
		out.State, out.Note = apitype.CheckFailed, strings.Join(append(problems, out.Note), "; ")
	}
	return out
}

// operatorProblems lists what keeps a running operator from managing addons.
func operatorProblems(addons []*v1alpha1.ZaentrumAddon) (problems []string) {
	report := func(format string, affected func(*v1alpha1.ZaentrumAddon) bool) {
		if names := namesOf(addons, affected); len(names) > 0 {
			problems = append(problems, fmt.Sprintf(format, fault.JoinFirst(names)))
		}
	}
	report("a second addon controller also writes the objects of %s: stop one of the controllers", hasReason(v1alpha1.ReasonControllerConflict))
	report("the CRD rejects the status of %s: install zae's CRD, or run the operator with --compat=platform", hasReason(v1alpha1.ReasonStatusRejected))
	report("cannot decode the resource of %s", (*v1alpha1.ZaentrumAddon).Undecodable)
	return problems
}

// namesOf returns the sorted names of the addons that match.
func namesOf(addons []*v1alpha1.ZaentrumAddon, match func(*v1alpha1.ZaentrumAddon) bool) (names []string) {
	for _, a := range addons {
		if match(a) {
			names = append(names, a.Name)
		}
	}
	slices.Sort(names)
	return names
}

func hasReason(reason string) func(*v1alpha1.ZaentrumAddon) bool {
	return func(a *v1alpha1.ZaentrumAddon) bool {
		return slices.ContainsFunc(a.Status.Conditions, func(c metav1.Condition) bool { return c.Reason == reason })
	}
}

func holder(l *coordinationv1.Lease) string { return ptr.Deref(l.Spec.HolderIdentity, "") }

// registryChecks reports the result of the operator's last pull from each registry. The operator pulls at least every
// five minutes.
func registryChecks(addons []*v1alpha1.ZaentrumAddon) []apitype.PartCheck {
	hosts := map[string][]*v1alpha1.ZaentrumAddon{}
	for _, a := range addons {
		if ref, err := chart.ParseReference(a.Spec.Chart.Ref); err == nil && a.Status.Phase != "" && !chart.IsInternal(a.Spec.Chart.Ref) {
			hosts[ref.Host] = append(hosts[ref.Host], a)
		}
	}
	isPlanned := func(a *v1alpha1.ZaentrumAddon) bool {
		return a.Status.Plan != nil && a.Status.ObservedGeneration == a.Generation
	}
	var out []apitype.PartCheck
	for _, host := range slices.Sorted(maps.Keys(hosts)) {
		failing, pulled := namesOf(hosts[host], registryFailed), namesOf(hosts[host], isPlanned)
		item := apitype.PartCheck{Name: "registry", About: host}
		switch {
		case len(failing) > 0:
			item.State, item.Note = apitype.CheckFailed, "last pull failed for "+fault.JoinFirst(failing)
		case len(pulled) > 0:
			item.State, item.Note = apitype.CheckOK, "last pull succeeded for "+fault.JoinFirst(pulled)
		default:
			item.State, item.Note = apitype.CheckUnknown, "no addon from this registry has been planned"
		}
		if out = append(out, item); len(out) == maxRegistries {
			break
		}
	}
	if len(out) == 0 {
		out = append(out, apitype.PartCheck{Name: "registry", State: apitype.CheckUnknown, Note: "no charts have been pulled from a registry yet"})
	}
	return out
}

// registryFailed reports whether the last pull failed, even if the operator fell back to a cached chart.
func registryFailed(a *v1alpha1.ZaentrumAddon) bool {
	c := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionPlanned)
	stale := a.Status.Plan != nil && a.Status.Plan.Chart.Stale
	return stale || (c != nil && c.Reason == v1alpha1.ReasonRegistry)
}

package portal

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
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

const (
	// operatorLease is the Lease of the operator, in the platform's namespace unless it works in all.
	operatorLease = "zae-operator"
	// leaseMargin is how much later than its lease says an operator may be: clocks differ.
	leaseMargin = 15 * time.Second
	// maxRegistries is how many registries are told of.
	maxRegistries = 32
)

// check answers GET /api/portal/check. Nothing is asked of an operator or a registry: what is known is what the cluster
// has of them.
func (s *Server) check(c *call, _ none) (apitype.Checks, error) {
	out := apitype.Checks{Checks: []apitype.PartCheck{}}
	if err := onlyParameters(c.request); err != nil {
		return out, err
	}
	note, err := s.available.get(c.mayWait)
	switch {
	case err != nil:
		out.Checks = append(out.Checks, apitype.PartCheck{Name: "charts", State: apitype.CheckFailed, Note: "the Kubernetes API server is unavailable"})
	case note != "":
		out.Checks = append(out.Checks, apitype.PartCheck{Name: "charts", State: apitype.CheckFailed, Note: note})
	default:
		out.Checks = append(out.Checks, apitype.PartCheck{Name: "charts", State: apitype.CheckOK, Note: "chart addons can be managed in namespace " + s.o.Namespace})
	}
	if err != nil || note != "" {
		for _, name := range []string{"operator", "registry"} {
			out.Checks = append(out.Checks, apitype.PartCheck{Name: name, State: apitype.CheckUnknown, Note: "cannot be checked without cluster access"})
		}
		return out, nil
	}
	addons, err := s.list(c.mayWait)
	if err != nil {
		return out, err
	}
	out.Checks = append(out.Checks, s.operatorCheck(c.mayWait, addons))
	out.Checks = append(out.Checks, registryChecks(addons)...)
	return out, nil
}

// operatorCheck tells from the operator's Lease whether it lives. It renews it all the time, whether there is anything to
// do or not.
func (s *Server) operatorCheck(ctx context.Context, addons []*v1alpha1.ZaentrumAddon) apitype.PartCheck {
	out := apitype.PartCheck{Name: "operator", State: apitype.CheckUnknown}
	var waiting []string
	for _, a := range addons {
		if a.DeletionTimestamp == nil && a.Status.ObservedGeneration < a.Generation {
			waiting = append(waiting, a.Name)
		}
	}
	slices.Sort(waiting)
	lease := &coordinationv1.Lease{}
	err := s.o.Client.Get(ctx, client.ObjectKey{Namespace: s.o.Namespace, Name: operatorLease}, lease)
	switch {
	case apierrors.IsNotFound(err):
		out.Note = fmt.Sprintf("Lease %s not found in namespace %s: the operator has never run, has leader election disabled, or uses another namespace", operatorLease, s.o.Namespace)
	case apierrors.IsForbidden(err):
		out.Note = "portal-api's Role does not allow it to get Lease " + operatorLease
	case err != nil || lease.Spec.RenewTime == nil && holder(lease) != "":
		out.Note = "cannot read Lease " + operatorLease
	case holder(lease) == "":
		out.State, out.Note = apitype.CheckFailed, "Lease "+operatorLease+" has no holder: the operator is not running"
	default:
		lasts := time.Duration(0)
		if d := lease.Spec.LeaseDurationSeconds; d != nil {
			lasts = time.Duration(*d) * time.Second
		}
		age := s.now().Sub(lease.Spec.RenewTime.Time)
		if age > lasts+leaseMargin {
			out.State, out.Note = apitype.CheckFailed, fmt.Sprintf("Lease %s was last renewed %s ago: the operator is not running or cannot reach the cluster", operatorLease, age.Round(time.Second))
			break
		}
		out.State, out.Note = apitype.CheckOK, "running and renewing Lease "+operatorLease
	}
	if len(waiting) > 0 {
		out.Note += fmt.Sprintf("; not planned yet: %s", fault.Some(waiting))
	}
	return out
}

func holder(l *coordinationv1.Lease) string {
	if l.Spec.HolderIdentity == nil {
		return ""
	}
	return *l.Spec.HolderIdentity
}

// registryChecks tell of each registry that addons come from how the operator found it when it looked last, which it
// does at least every five minutes.
func registryChecks(addons []*v1alpha1.ZaentrumAddon) []apitype.PartCheck {
	type found struct{ asked, failing []string }
	hosts := map[string]*found{}
	for _, a := range addons {
		ref, err := chart.ParseReference(a.Spec.Chart.Ref)
		if err != nil || a.Status.Phase == "" {
			continue
		}
		if hosts[ref.Host] == nil {
			hosts[ref.Host] = &found{}
		}
		f := hosts[ref.Host]
		switch {
		case registryFailed(a):
			f.failing = append(f.failing, a.Name)
		case a.Status.Plan != nil && a.Status.ObservedGeneration == a.Generation:
			f.asked = append(f.asked, a.Name)
		}
	}
	var out []apitype.PartCheck
	for _, host := range slices.Sorted(maps.Keys(hosts)) {
		f := hosts[host]
		slices.Sort(f.failing)
		slices.Sort(f.asked)
		one := apitype.PartCheck{Name: "registry", About: host}
		switch {
		case len(f.failing) > 0:
			one.State, one.Note = apitype.CheckFailed, "last pull failed for "+fault.Some(f.failing)
		case len(f.asked) > 0:
			one.State, one.Note = apitype.CheckOK, "last pull succeeded for "+fault.Some(f.asked)
		default:
			one.State, one.Note = apitype.CheckUnknown, "no addon from this registry has been planned"
		}
		if out = append(out, one); len(out) == maxRegistries {
			break
		}
	}
	if len(out) == 0 {
		out = append(out, apitype.PartCheck{Name: "registry", State: apitype.CheckUnknown, Note: "no charts have been pulled yet"})
	}
	return out
}

// registryFailed tells whether the operator's last look at an addon's registry failed: there was nothing to go on with, or
// only what it had fetched before.
func registryFailed(a *v1alpha1.ZaentrumAddon) bool {
	c := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionPlanned)
	return c != nil && c.Reason == v1alpha1.ReasonRegistry || strings.Contains(a.Status.Message, chart.AtHand)
}

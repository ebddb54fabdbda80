package services

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/service/serviceplan"
)

type planFunc func(current, desired *servicesv1.Service, capabilities []servicesv1.Capability) serviceplan.Plan

// planChange describes the change from current to desired, one of which may be nil.
func planChange(current, desired *servicesv1.Service, capabilities []servicesv1.Capability, compute planFunc) (apitype.ServiceChange, error) {
	before, after := cmp.Or(current, &servicesv1.Service{}), cmp.Or(desired, current)
	// Overrides can set arbitrary pod fields, which would let a portal admin bypass the addon guardrails.
	if !reflect.DeepEqual(overrides(before), overrides(after)) {
		return apitype.ServiceChange{}, httpx.Invalid("managed.overrides cannot be changed through the API").
			WithHint("use kubectl")
	}
	if err := serviceplan.CheckOwnDatabase(current, desired); err != nil {
		return apitype.ServiceChange{}, err
	}
	refusal := cmp.Or(
		serviceplan.Check(current, desired),
		serviceplan.CheckPostgresImage(current, desired, capabilities),
		serviceplan.CheckCopy(current, desired),
		serviceplan.CheckRotation(current, desired),
	)
	if refusal != nil {
		return apitype.ServiceChange{}, blockedFault(refusal)
	}
	out := apitype.NewServiceChange(document(after), compute(current, desired, capabilities))
	out.Confirm = confirmation(before, out)
	return out, nil
}

func overrides(s *servicesv1.Service) *runtime.RawExtension {
	return cmp.Or(s.Spec.Managed, &servicesv1.Managed{}).Overrides
}

// confirmation returns a hash of the service's generation, the change and the data that it deletes. It omits the steps
// for third-party operators, which change whenever another service is created or deleted.
func confirmation(before *servicesv1.Service, change apitype.ServiceChange) string {
	destructive := slices.DeleteFunc(slices.Clone(change.Plan.Steps), func(s serviceplan.Step) bool { return !s.DeletesData })
	sum := sha256.Sum256(fmt.Appendln(nil, change.Service.ID(), before.UID, before.Generation, change.Fields, destructive))
	return hex.EncodeToString(sum[:16])
}

// checkConfirmed rejects a plan that is blocked, is not the confirmed one, or deletes data without confirmation.
func checkConfirmed(change apitype.ServiceChange, confirm string) error {
	switch id := change.Service.ID(); {
	case len(change.Plan.BlockedBy) > 0:
		hint := "unbind or remove its consumers first"
		if slices.Contains(change.Plan.BlockedBy, serviceplan.APIServer) {
			hint = serviceplan.HintDeleteOwnDatabase
		}
		return fault.New(fault.PlanBlocked, "service %s is in use by %s", id, fault.JoinFirst(change.Plan.BlockedBy)).
			WithHint("%s", hint)
	case change.Plan.Protected:
		return fault.New(fault.PlanBlocked, "service %s has deletion protection, and this change deletes its data", id).
			WithHint("set deletionProtection to false, or keep the data by setting deletionPolicy to Retain")
	case confirm != "" && confirm != change.Confirm:
		return fault.New(fault.Conflict, "service %s changed after the plan was made; nothing was applied", id).
			WithHint("review a new plan and try again")
	case confirm == "" && change.Plan.DeletesData:
		return fault.New(fault.PlanBlocked, "this change deletes the data of service %s and must be confirmed", id).
			WithHint("send the request with dryRun=true, then pass the returned confirm value")
	}
	return nil
}

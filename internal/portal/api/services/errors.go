package services

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/service/serviceplan"
)

var (
	unknownField = lazy.Regexp(`unknown field "(spec\.[\w.]+)"`)
	// violatedRule matches the end of a validation message, after any rejected value. It allows quotation marks only
	// around the choices of an enum, so the match cannot start inside a quoted value.
	violatedRule = lazy.Regexp(`(?:^|: )(?:\S+ in body )?(supported values: (?:"\w+"(?:, )?)+|[A-Za-z][^":]*)$`)
)

// writeFault is like cluster.Fault, but includes the CRD's validation rules. It omits the rejected values, since a
// connection URI is easily pasted in place of a Secret's name.
func writeFault(err error, m mutation) error {
	action := fmt.Sprintf("%s service %s", m.verb, m.ref)
	if match := unknownField().FindStringSubmatch(err.Error()); match != nil {
		return fault.New(fault.Refused, "cannot %s: %s is not a field of %s", action, httpx.Sanitize(match[1]), m.ref.Kind)
	}
	var rules []string
	byField := map[string]string{}
	if status, ok := errors.AsType[*apierrors.StatusError](err); ok && apierrors.IsInvalid(err) && status.ErrStatus.Details != nil {
		for _, cause := range status.ErrStatus.Details.Causes {
			if match := violatedRule().FindStringSubmatch(cause.Message); match != nil && strings.HasPrefix(cause.Field, "spec") {
				rules = append(rules, httpx.Sanitize(cause.Field+": "+match[1]))
				byField[httpx.Sanitize(cause.Field)] = httpx.Sanitize(match[1])
			}
		}
	}
	if len(rules) == 0 {
		return cluster.Fault(err, action)
	}
	slices.Sort(rules)
	return fault.New(fault.Refused, "cannot %s: %s", action, strings.Join(rules, "; ")).WithFieldMessages(byField)
}

// blockedFault reports a change that the controller would block, with the field at fault if there is one.
func blockedFault(refusal error) error {
	blocked := fault.New(fault.PlanBlocked, "%v", refusal)
	if field, ok := errors.AsType[*serviceplan.FieldError](refusal); ok {
		message := strings.TrimPrefix(field.Error(), field.Path+" ")
		return blocked.WithFieldMessages(map[string]string{"spec." + field.Path: message})
	}
	return blocked
}

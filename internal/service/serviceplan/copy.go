package serviceplan

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

// The kinds of the steps that concern a consumer.
const (
	KindAddon   = "Addon"
	KindService = "Service"
)

// AddonPrefix starts the entries of status.usedBy that name an addon.
const AddonPrefix = "addon/"

var errOnlyPostgres = errors.New("zae copies the data of postgres services only; copy it yourself, and pass --copy-data=false")

// Copies reports whether the data has to be copied before s switches from a datastore to the one in its spec.
func Copies(s *servicesv1.Service, from servicesv1.Target) bool {
	return s.Spec.CopyData && from.Ref != "" && from.Ref != Target(s).Ref
}

// CopyCluster returns the name of the Cluster whose image runs a copy. It prefers the source, because pg_dump must be at
// least as new as the server that it reads.
func CopyCluster(s *servicesv1.Service, from servicesv1.Target) (string, error) {
	if s.Kind != servicesv1.KindPostgres {
		return "", errOnlyPostgres
	}
	for _, side := range []servicesv1.Target{from, Target(s)} {
		if name, ok := strings.CutPrefix(side.Ref, KindCluster+"/"); ok {
			return name, nil
		}
	}
	return "", errors.New("cannot copy between two external databases, because zae runs pg_dump from the image of a managed or adopted one; " +
		"copy to mode managed first, or copy the data yourself and pass --copy-data=false")
}

// CheckStoppable returns an error if one of the consumers in status.usedBy cannot be stopped for a copy. For APIServer,
// see CheckOwnDatabase.
func CheckStoppable(usedBy []string) error {
	for _, consumer := range usedBy {
		if consumer != APIServer && !strings.HasPrefix(consumer, AddonPrefix) {
			return fmt.Errorf("%s uses the database and cannot be stopped, so its writes could be lost; delete it and create it again after the copy", consumer)
		}
	}
	return nil
}

// IsBound reports whether an addon is bound to s. A consumer that becomes undecodable stays bound.
func IsBound(a *v1alpha1.ZaentrumAddon, s *servicesv1.Service) bool {
	if a.Undecodable() && slices.Contains(s.Status.UsedBy, AddonPrefix+a.Name) {
		return true
	}
	return slices.ContainsFunc(servicesv1.Bindings(a), func(b servicesv1.Binding) bool { return b.Service == s.Ref() })
}

// StartsCopy reports whether a change starts or retries a copy.
func StartsCopy(current, desired *servicesv1.Service) bool {
	if current == nil || desired == nil || !Copies(desired, Applied(current).Target) {
		return false
	}
	held := current.Status.Copy == nil
	return held || Target(current) != Target(desired) || current.Spec.CopyAttempt != desired.Spec.CopyAttempt
}

// CheckCopy refuses a copy that cannot work, or that comes too late.
func CheckCopy(current, desired *servicesv1.Service) error {
	switch {
	case desired == nil || !desired.Spec.CopyData:
		return nil
	case desired.Kind != servicesv1.KindPostgres:
		return errOnlyPostgres
	case current == nil:
		return nil
	}
	unchanged := Target(current) == Target(desired)
	if current.Spec.CopyData && unchanged && current.Spec.CopyAttempt == desired.Spec.CopyAttempt {
		return nil
	}
	from := Applied(current).Target
	if Copies(desired, from) {
		_, err := CopyCluster(desired, from)
		return cmp.Or(err, CheckStoppable(current.Status.UsedBy))
	}
	if data := DataToDelete(current); unchanged && from.Ref != "" && len(data) > 0 {
		return fmt.Errorf("the consumers have already switched to %s, so it is too late to copy; to keep %s, set the deletion policy to Retain", from.Ref, data[0])
	}
	return nil
}

// copyData plans a copy, which comes between the creation of the new datastore and the deletion of the old one.
func (p *planner) copyData(current, desired *servicesv1.Service) {
	from := Applied(current).Target
	to := Primary(desired)
	if from != Target(desired) && slices.ContainsFunc(Applied(current).Orphans, to.Is) {
		p.risk("%s still has its old data, and lacks the writes since the consumers switched to %s; to copy them back, migrate to a new name", to, from.Ref)
	}
	if !StartsCopy(current, desired) {
		if Copies(current, from) && !desired.Spec.CopyData && Target(current) == Target(desired) {
			p.warnNotCopied(current, desired)
		}
		return
	}
	p.addConsumers(Stop, current, "unavailable until the copy has finished")
	p.Steps = append(p.Steps, Step{
		Action: Copy,
		Kind:   to.Kind,
		Name:   to.Name,
		Label:  "the data to " + describeTarget(Target(desired)),
		Detail: "from " + describeTarget(from) + ", into an empty database; roles are not copied",
	})
	p.addConsumers(Start, current, "with the new connection, or with the old one if the copy fails")
	if usedBy := current.Status.UsedBy; len(usedBy) > 0 {
		p.interrupt("stops %s for the whole copy; stop other clients yourself", strings.Join(usedBy, ", "))
	} else {
		p.interrupt("stop all clients of the database yourself, or the copy fails")
	}
}

// addConsumers adds a step for each consumer of s.
func (p *planner) addConsumers(action Action, s *servicesv1.Service, detail string) {
	for _, consumer := range s.Status.UsedBy {
		o := servicesv1.ObjectReference{Kind: KindService, Name: consumer}
		if name, ok := strings.CutPrefix(consumer, AddonPrefix); ok {
			o = servicesv1.ObjectReference{Kind: KindAddon, Name: name}
		}
		p.add(action, o, detail)
	}
}

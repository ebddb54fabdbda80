package problem

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/service/capability"
	"zaentrum.io/zae/internal/service/pruned"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// maxProgress is how long a service, an operator or a template instance may take to become ready.
const maxProgress = 15 * time.Minute

// refusalWindow is how long a refused rotation is reported. Its condition stays until one succeeds, which may be impossible.
const refusalWindow = 7 * 24 * time.Hour

func eachService(examine func(*Input, *servicesv1.Service) *finding) finder {
	return finder{Services, "service", func(in *Input, report func(string, *finding)) {
		for _, service := range in.Services {
			report(service.Ref().String(), examine(in, service))
		}
	}}
}

// unreadySince returns when an object stopped being ready, or was created or deleted.
func unreadySince(object metav1.Object, conditions []metav1.Condition) time.Time {
	return slices.MaxFunc([]time.Time{
		object.GetCreationTimestamp().Time, timeOf(object.GetDeletionTimestamp()), condition(conditions, "Ready").LastTransitionTime.Time,
	}, time.Time.Compare)
}

func (in *Input) servicesInProgress() (names []string) {
	for _, service := range in.Services {
		if phase := service.Status.Phase; phase != servicesv1.PhaseReady && phase != servicesv1.PhaseBlocked {
			names = append(names, service.Ref().String())
		}
	}
	slices.Sort(names)
	return names
}

func boundAddons(service *servicesv1.Service) (names []string) {
	for _, user := range service.Status.UsedBy {
		if name, isAddon := strings.CutPrefix(user, "addon/"); isAddon {
			names = append(names, name)
		}
	}
	return names
}

func (in *Input) servicesOf(addon *v1alpha1.ZaentrumAddon) (bound []*servicesv1.Service) {
	for _, service := range in.Services {
		if slices.Contains(boundAddons(service), addon.Name) {
			bound = append(bound, service)
		}
	}
	return bound
}

// MissingServices returns the services that an addon is bound to, but that do not exist.
func (in *Input) MissingServices() (missing []servicesv1.Ref) {
	if in.Unread[Services] != "" {
		return nil
	}
	for _, addon := range in.Addons {
		for _, binding := range servicesv1.Bindings(addon) {
			exists := slices.ContainsFunc(in.Services, func(s *servicesv1.Service) bool { return s.Ref() == binding.Service })
			if !exists && !slices.Contains(missing, binding.Service) {
				missing = append(missing, binding.Service)
			}
		}
	}
	return missing
}

func servicesPruned(in *Input, report func(string, *finding)) {
	for _, record := range in.PrunedServices {
		earlier := record.Earlier()
		bound := addonNames(in.Addons, func(addon *v1alpha1.ZaentrumAddon) bool { return serviceplan.IsBound(addon, earlier) })
		report(record.Service, &finding{
			detail:   "it was pruned; its data is kept, and is still used by " + display.JoinFirst(bound, maxNames),
			nextText: "To bring it back, " + record.Advice() + ". To list what it has left",
			affects:  bound,
		})
	}
}

func serviceNotReady(in *Input, service *servicesv1.Service) *finding {
	status := &service.Status
	if replica := serviceplan.StalledReplica(status); replica != "" {
		return replicaStalled(service, replica)
	}
	if degraded := condition(status.Conditions, servicesv1.ConditionDegraded); degraded.Status == metav1.ConditionTrue {
		return serviceFailure(service, degraded)
	}
	if status.Copy != nil && status.Copy.Phase == servicesv1.CopyFailed {
		return &finding{since: status.Copy.Since.Time, reason: servicesv1.ReasonCopyFailed, detail: "the copy failed: " + status.Copy.Message}
	}
	limit := maxProgress
	if status.Copy != nil {
		limit = maxStop
	}
	since := unreadySince(service, status.Conditions)
	stuck := status.Phase != servicesv1.PhaseReady && in.older(since, limit)
	if !stuck && status.Phase != servicesv1.PhaseBlocked {
		return nil
	}
	return &finding{
		since:   since,
		reason:  condition(status.Conditions, servicesv1.ConditionReady).Reason,
		detail:  cmp.Or(status.Message, "no controller has reconciled it"),
		affects: boundAddons(service),
	}
}

func replicaStalled(service *servicesv1.Service, replica string) *finding {
	command := serviceplan.ReplaceReplicaCommand("NAMESPACE", replica)
	return &finding{
		since:  service.Status.Datastore.DisconnectedReplica.Since.Time,
		reason: servicesv1.ReasonReplicaNotStreaming,
		detail: "replica " + replica + " does not stream from the primary",
		impact: "a failover would lose the writes that it lacks, and the primary's node cannot be drained",
		next:   step("If it does not catch up, replace it before the primary restarts", command, ""),
	}
}

// writesMissing has a kind of its own, so that it is notified even if the stale replica already was, or is silenced.
func writesMissing(_ *Input, service *servicesv1.Service) *finding {
	volumes := serviceplan.VolumesToKeep(&service.Status)
	if len(volumes) == 0 {
		return nil
	}
	return &finding{
		since:    service.Status.Datastore.Replication.FormerPrimaries[0].Since.Time,
		detail:   serviceplan.DescribeStalePromotion(volumes),
		nextText: `Keep the former primary's PVC, follow "Run on several nodes" in the manual, and check the service`,
		affects:  boundAddons(service),
	}
}

// serviceFailure describes a service that has worked and no longer does. Unlike a rollout, that is a problem at once.
func serviceFailure(service *servicesv1.Service, degraded metav1.Condition) *finding {
	f := fromCondition(degraded)
	f.affects = boundAddons(service)
	if !service.IsDown() {
		if degraded.Reason == servicesv1.ReasonStaleReplicaPromoted {
			f.causedBy = kindWritesMissing + "/" + service.Ref().String()
			f.affects = nil
		}
		return f
	}
	f.outage = true
	f.impact = "clients cannot connect"
	if len(f.affects) > 0 {
		f.impact = "people cannot use their data in " + display.JoinFirst(f.affects, maxNames)
	}
	return f
}

func serviceCondition(in *Input, service *servicesv1.Service) *finding {
	except := []string{
		servicesv1.ConditionReady, servicesv1.ConditionCapabilitiesReady, servicesv1.ConditionDatastoreReady,
		servicesv1.ConditionMigrating, servicesv1.ConditionDeleting, servicesv1.ConditionBackedUp,
	}
	rotation := condition(service.Status.Conditions, servicesv1.ConditionPasswordRotated)
	if rotation.Reason == servicesv1.ReasonRotating || in.older(rotation.LastTransitionTime.Time, refusalWindow) {
		except = append(except, servicesv1.ConditionPasswordRotated)
	}
	f := firstFalse(service.Status.Conditions, except...)
	if meta.IsStatusConditionFalse(service.Status.Conditions, servicesv1.ConditionConnected) {
		f.affects = boundAddons(service)
	}
	return f
}

func serviceBackupFailed(in *Input, service *servicesv1.Service) *finding {
	c := condition(service.Status.Conditions, servicesv1.ConditionBackedUp)
	awaitingFirst := c.Reason == servicesv1.ReasonNoBackupYet && !in.older(c.LastTransitionTime.Time, maxBackup)
	if c.Status != metav1.ConditionFalse || awaitingFirst {
		return nil
	}
	return fromCondition(c)
}

func capabilitiesFailed(in *Input, report func(string, *finding)) {
	for _, c := range in.Capabilities {
		servesPruned := slices.ContainsFunc(in.PrunedServices, func(record *pruned.Record) bool { return record.Needs(c.Name) })
		if servesPruned && c.Status.Ready && meta.IsStatusConditionTrue(c.Status.Conditions, servicesv1.ConditionUninstallBlocked) {
			continue // it has to stay, and service-pruned reports why
		}
		if c.Status.Consumers > 0 || c.Status.Provenance == servicesv1.ProvenanceOwned {
			report(c.Name, capabilityFailed(in, &c.Status))
		}
	}
}

// The reasons that an operator passes through in an ordinary install, upgrade or uninstall.
var (
	// The status does not record when these began. If they last, the service that waits is reported.
	capabilityQueued   = []string{capability.ReasonNotInstalled, capability.ReasonWaitingForPrerequisite, capability.ReasonInstalling}
	capabilityProgress = []string{
		capability.ReasonUninstalling, capability.ReasonCRDsNotEstablished, capability.ReasonWorkloadNotReady, capability.ReasonWebhookNotServing,
	}
)

func capabilityFailed(in *Input, status *servicesv1.CapabilityStatus) *finding {
	for _, c := range status.Conditions {
		if c.Type != servicesv1.ConditionReady && c.Status == metav1.ConditionTrue { // all others are warnings
			return fromCondition(c)
		}
	}
	since := timeOf(status.LastTransitionTime)
	progressing := slices.Contains(capabilityProgress, status.Reason) && !in.older(since, maxProgress)
	if status.Ready || progressing || slices.Contains(capabilityQueued, status.Reason) {
		return nil
	}
	return &finding{since: since, reason: status.Reason, detail: cmp.Or(status.Message, status.Reason)}
}

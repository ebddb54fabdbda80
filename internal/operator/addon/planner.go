package addon

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/engine/preupgrade"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/addon/backup"
	"zaentrum.io/zae/internal/operator/addon/charts"
	"zaentrum.io/zae/internal/operator/addon/hosts"
	"zaentrum.io/zae/internal/operator/addon/kept"
	"zaentrum.io/zae/internal/operator/addon/redaction"
	"zaentrum.io/zae/internal/operator/addon/resources"
	"zaentrum.io/zae/internal/operator/addon/schedules"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/values"
)

// environment is what the reconciler shares with previews. Whatever a plan reads belongs here.
type environment struct {
	shard        *operator.Shard
	live         client.Reader     // reads from the API server
	hosts        *hosts.Controller // nil unless each isolated addon gets a certificate
	backups      *backup.Controller
	cronJobs     *schedules.Cache
	apps         route.Apps
	image        string // zae's own
	telemetry    *telemetry.Operator
	log          *slog.Logger
	now          func() time.Time
	shuttingDown func() bool
}

// planner resolves an addon's inputs and plans it. Each preview has its own.
type planner struct {
	environment
	client client.Client // reads from the cache
	charts charts.Fetcher
	engine *engine.Engine

	mu     sync.Mutex
	states map[types.NamespacedName]*addonState
}

// getPlatform returns the namespace's platform. There must be exactly one, with a valid spec.
func (r *planner) getPlatform(ctx context.Context, namespace string) (*v1alpha1.Zaentrum, error) {
	var list v1alpha1.ZaentrumList
	err := r.client.List(ctx, &list, client.InNamespace(namespace))
	if err != nil {
		return nil, err
	}
	switch len(list.Items) {
	case 0:
		err = fmt.Errorf("no Zaentrum platform in namespace %s; create the addon in the platform's namespace", namespace)
	case 1:
		_, err = values.Platform(&list.Items[0])
	default:
		var names []string
		for i := range list.Items {
			names = append(names, list.Items[i].Name)
		}
		slices.Sort(names)
		err = fmt.Errorf("found %d Zaentrum platforms (%s) in namespace %s; there must be exactly one",
			len(names), strings.Join(names, ", "), namespace)
	}
	if err != nil {
		return nil, &preconditionError{reasonPlatform, err}
	}
	return &list.Items[0], nil
}

// buildRequest resolves the addon's values and takes ownership of the Secrets they come from.
func (r *planner) buildRequest(
	ctx context.Context,
	a *v1alpha1.ZaentrumAddon,
	platform *v1alpha1.Zaentrum,
	inherited *kept.Record,
	known *redaction.Secrets,
) (engine.Request, error) {
	from, err := r.resolveValuesFrom(ctx, a, known)
	if err != nil {
		return engine.Request{}, err
	}
	if err := r.syncSecretOwners(ctx, a, from.secrets); err != nil {
		return engine.Request{}, err
	}

	workloads, err := resources.Cached(ctx, r.client, client.ObjectKeyFromObject(a), "Deployment", "Job")
	if err != nil {
		return engine.Request{}, err
	}
	workloads = append(workloads, r.cronJobs.Of(client.ObjectKeyFromObject(a))...)

	src, err := r.chartSource(ctx, a)
	if err != nil {
		return engine.Request{}, err
	}

	keptRoute := inherited.IsolatedRoute()
	randomFields, err := r.cachedRandom(ctx, a)
	if err != nil {
		return engine.Request{}, err
	}

	keptGenerated, err := r.keptGenerated(ctx, a)
	if err != nil {
		return engine.Request{}, err
	}

	spec, err := plainValues(a)
	if err != nil {
		from.refuse("values", "%v", err)
	}

	claims := plan.ClaimPolicyOf(a)
	claims.ProposesDeletions = a.Spec.Suspend && a.RollbackTo() == 0

	adopt := a.Annotations[v1alpha1.AnnotationAdopt]
	request := engine.Request{
		Name:        a.Name,
		Namespace:   a.Namespace,
		UID:         a.UID,
		Annotations: a.Annotations,
		Adopt:       adopt,
		Chart:       src,
		Platform:    platform,
		Apps:        r.apps,
		NetworkWait: r.networkWait(a, from.secrets),
		Route:       a.DesiredRoute().Inherit(keptRoute),
		OmitsAccess: !route.Chosen(a.Spec.Route),
		History:     engine.RouteHistoryOf(a, specManager(a) == v1alpha1.RestoreFieldManager || r.backups.Restores(a)),

		// The values.
		Spec:       spec,
		From:       from.from,
		FromErrors: from.problems,
		Random:     randomFields,
		LiveFields: r.engine.FieldsOf(owner(a), adopt),

		// What is deployed.
		Established:    a.Status.LastAppliedChart != nil || specManager(a) == v1alpha1.RestoreFieldManager,
		Deployed:       deployedDigests(a),
		DeployedName:   deployedChartName(a),
		DeployedDigest: cmp.Or(a.Status.LastAppliedChart, &v1alpha1.AppliedChart{}).Digest,
		Legacy:         legacyDigests(a),
		Workloads:      workloads,
		Jobs:           a.Status.Jobs,
		Components:     a.Status.Components,
		Revised:        revisedAt(a),
		KeptClaims:     keptClaims(a),
		Claims:         claims,
		Protected:      plan.ProtectedClaims(a),
		Reverts:        reverts(a) || r.backups.Restores(a),

		// What a removed addon of this name left.
		KeptRoute:     keptRoute,
		FailedInstall: inherited.FailedInstall(a.UID),
		KeptRevision:  inherited.RevisionBefore(a.UID),
		KeptSources:   inherited.SourcesBefore(a.UID),
		KeptGenerated: keptGenerated,
		ExistingData:  func(ctx context.Context) (engine.ExistingData, error) { return r.existingData(ctx, a, inherited) },
	}
	request.UsesUpgradeHooks = func(facts v1alpha1.PlanChart) bool { return usesUpgradeHooks(a, facts) }
	request.UpgradedRevision = func(ctx context.Context, facts v1alpha1.PlanChart, restored bool) (*preupgrade.Previous, error) {
		return r.upgradedRevision(ctx, a, facts, restored)
	}
	request.Generated = r.generator(a, request, known)
	return request, nil
}

// check renders an addon, and adds what it derives from secrets to known, so that all later output is redacted.
func (r *planner) check(
	ctx context.Context,
	a *v1alpha1.ZaentrumAddon,
	request engine.Request,
	known *redaction.Secrets,
) (*engine.Checked, error) {
	checked, err := r.engine.Check(ctx, request)
	if err != nil {
		return nil, err
	}
	known.Add(checked.Random.Record.Secrets()...)
	derived := &r.state(a).derived
	r.mu.Lock() // previews read it
	defer r.mu.Unlock()
	derived.Update(checked.Taint)
	known.SetDerived(*derived)
	return checked, nil
}

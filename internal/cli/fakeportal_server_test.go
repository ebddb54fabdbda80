package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/Masterminds/semver/v3"
	authorizationv1 "k8s.io/api/authorization/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/carryover"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/addons"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// This file runs the API server's own functions on the fake's addons, so that scripts get the responses of the current
// server.

const fakeNamespace = "zaentrum"

// service returns the server's handlers. They have no registry client, so resolveVersion must run first.
func (p *fakePortal) service() *addons.Service {
	return &addons.Service{
		Cluster: &cluster.Client{API: fakeCluster{portal: p}, Namespace: fakeNamespace, Now: time.Now, Log: slog.New(slog.DiscardHandler)},
		Store:   fakeStore{},
		Apps:    p.apps,
		Now:     time.Now,
	}
}

// fakeCluster is a read-only Kubernetes API that has the fake's chart addons and nothing else.
type fakeCluster struct {
	client.WithWatch
	portal *fakePortal
}

func (c fakeCluster) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	addon := c.portal.chartAddon(key.Name)
	if addon == nil || into.GetObjectKind().GroupVersionKind().Kind != v1alpha1.KindZaentrumAddon {
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	raw, err := json.Marshal(addon.resource())
	if err != nil {
		return err
	}
	return into.(*unstructured.Unstructured).UnmarshalJSON(raw)
}

func (fakeCluster) List(context.Context, client.ObjectList, ...client.ListOption) error { return nil }

// Create allows an access review, which is the only object that the handlers create.
func (fakeCluster) Create(_ context.Context, review client.Object, _ ...client.CreateOption) error {
	review.(*authorizationv1.SelfSubjectAccessReview).Status.Allowed = true
	return nil
}

// fakeStore is a database in which an address has the name "taken".
type fakeStore struct{ store.Store }

func (fakeStore) Owner(_ context.Context, name string) (store.Owner, error) {
	if name == "taken" {
		return store.OwnedByAddress, nil
	}
	return store.Unowned, nil
}

func (fakeStore) Rows(_ context.Context, name string, _ store.Source) ([]string, error) {
	return registrationRows(name), nil
}

func registrationRows(name string) []string { return []string{"app/" + name, "tile/addon." + name} }

// serveRead responds with one of the server's handlers.
func serveRead[T any](w http.ResponseWriter, r *http.Request, name string, handler func(*httpx.Call, httpx.Empty) (T, error)) {
	doc, err := handler(&httpx.Call{Request: r, Name: name, Header: w.Header(), Ctx: r.Context()}, httpx.Empty{})
	if err != nil {
		writeError(w, r, err)
		return
	}
	writeJSON(w, http.StatusOK, doc)
}

func writeError(w http.ResponseWriter, r *http.Request, err error) {
	httpx.WriteProblem(slog.New(slog.DiscardHandler), w, r, err)
}

// resource returns the ZaentrumAddon that the addon stands for.
func (a *fakeAddon) resource() *v1alpha1.ZaentrumAddon {
	return &v1alpha1.ZaentrumAddon{
		APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.KindZaentrumAddon,
		Namespace:       fakeNamespace,
		Name:            a.Name,
		UID:             types.UID("uid-" + a.Name),
		ResourceVersion: strconv.FormatInt(a.Generation, 10),
		Generation:      a.Generation,
		Annotations:     a.annotations,
		Spec: v1alpha1.ZaentrumAddonSpec{
			Chart:      v1alpha1.ChartSource(a.Chart),
			Values:     encodeValues(a.Values),
			ValuesFrom: a.ValuesFrom,
			Route:      a.Route,
			Suspend:    a.Suspended,
		},
		Status: v1alpha1.ZaentrumAddonStatus{
			ObservedGeneration: a.ObservedGeneration,
			Phase:              a.Phase,
			Message:            a.Message,
			Plan:               a.Plan,
			Components:         a.Components,
			Jobs:               a.Jobs,
			LastAppliedChart:   a.LastAppliedChart,
			History:            a.history,
			PendingPrune:       a.PendingPrune,
			Route:              a.DeployedRoute,
		},
	}
}

func encodeValues(tree map[string]any) *runtime.RawExtension {
	if len(tree) == 0 {
		return nil
	}
	raw, _ := json.Marshal(tree) // it was decoded from JSON
	return &runtime.RawExtension{Raw: raw}
}

// document returns the addon with the fields that the server derives. A script may preset the pending change, the plan's
// summary, the inputs and the registration state.
func (a *fakeAddon) document() apitype.AddonChart {
	derived, _ := addons.Document(a.resource(), addons.Registration{}) // the values are valid
	doc := a.AddonChart
	doc.Features = derived.Features
	doc.DesiredVersion = derived.DesiredVersion
	doc.DeployedVersion = derived.DeployedVersion
	doc.AppVersion = derived.AppVersion
	doc.NeverHealthy = derived.NeverHealthy
	doc.SecretKeys = derived.SecretKeys
	doc.SecretRefs = derived.SecretRefs
	doc.KeepSuspended = derived.KeepSuspended
	doc.Adopt = derived.Adopt
	doc.Route = derived.Route
	doc.Replanning = derived.Replanning
	doc.PlanDigest = derived.PlanDigest
	doc.PlanSummary = cmp.Or(doc.PlanSummary, derived.PlanSummary)
	doc.Pending = cmp.Or(doc.Pending, derived.Pending)
	doc.RegistrationState = cmp.Or(doc.RegistrationState, a.registrationState())
	if doc.Inputs == nil {
		doc.Inputs = derived.Inputs
		doc.Groups = derived.Groups
	}
	return doc
}

func (a *fakeAddon) registrationState() apitype.RegistrationState {
	switch {
	case a.Registered:
		return apitype.RegistrationSucceeded
	case a.RegistrationError != "":
		return apitype.RegistrationFailed
	}
	return apitype.RegistrationPending
}

// propose returns the addon as a request would store it, and whether its spec changes. Its generation is the stored one.
// secretPrefix starts the name of the Secret for the request's secret inputs.
func (p *fakePortal) propose(ctx context.Context, req apitype.PreviewRequest, secretPrefix func(addon string) string) (*fakeAddon, bool, error) {
	req, err := p.resolveVersion(req)
	if err != nil {
		return nil, false, err
	}
	const suffix = "new"
	proposed, secrets, err := p.service().Propose(ctx, req, suffix)
	if err != nil {
		return nil, false, err
	}

	next := &fakeAddon{Name: proposed.Name, Components: []v1alpha1.Component{}}
	if stored := p.chartAddon(proposed.Name); stored != nil {
		*next = *stored
	}
	before := next.specKey()

	next.annotations = proposed.Annotations
	next.Chart = apitype.Chart(proposed.Spec.Chart)
	next.Values = cluster.Values(proposed)
	next.Route = proposed.Spec.Route
	next.Suspended = proposed.Spec.Suspend
	next.ValuesFrom = proposed.Spec.ValuesFrom
	for i, source := range next.ValuesFrom {
		if source.Name == v1alpha1.PreviewSecretPrefix(next.Name)+suffix {
			next.ValuesFrom[i].Name = secretPrefix(next.Name) + suffix
		}
	}

	changed := len(secrets) > 0 || next.specKey() != before
	if changed {
		next.Pending = nil
	}
	return next, changed, nil
}

// resolveVersion does what the server needs a registry for. The fake's registry has the versions that have a plan.
func (p *fakePortal) resolveVersion(req apitype.PreviewRequest) (_ apitype.PreviewRequest, err error) {
	if req.Create != nil {
		create := *req.Create
		req.Create = &create
		if create.Repo != "" {
			create.Chart = "oci://" + strings.TrimPrefix(strings.TrimPrefix(create.Repo, "oci://"), "https://") + "/" + create.Chart
			create.Repo = ""
		}
		ref, _ := chart.ParseReference(create.Chart) // the server reports an invalid one
		listsVersions := ref.Scheme == chart.SchemeOCI && ref.Tag == ""
		if listsVersions && (create.Version == "" || chart.IsRange(create.Version)) {
			create.Version, err = p.newestVersion(cmp.Or(create.Version, apitype.LatestVersion))
		}
	}
	if req.Patch != nil && req.Patch.Version != nil && chart.IsRange(*req.Patch.Version) {
		var version string
		version, err = p.newestVersion(*req.Patch.Version)
		req.Patch = new(*req.Patch)
		req.Patch.Version = &version
	}
	return req, err
}

func (p *fakePortal) newestVersion(constraint string) (string, error) {
	allowed, err := semver.NewConstraint(constraint)
	if err != nil {
		return "", err
	}
	newest := ""
	for _, version := range slices.Sorted(maps.Keys(p.plans)) {
		if parsed, err := semver.NewVersion(version); err == nil && allowed.Check(parsed) {
			newest = version
		}
	}
	if newest == "" {
		return "", fault.New(fault.Chart, "no version matches %s", constraint)
	}
	return newest, nil
}

// preview plans a request without storing it.
func (p *fakePortal) preview(ctx context.Context, req apitype.PreviewRequest) (apitype.Preview, error) {
	addon, _, err := p.propose(ctx, req, v1alpha1.PreviewSecretPrefix)
	if err != nil {
		return apitype.Preview{}, err
	}
	p.plan(addon)
	out := apitype.Preview{Addon: addon.document(), Diff: []v1alpha1.ObjectDiff{}}
	if addon.Plan == nil {
		return out, nil
	}

	stored := &v1alpha1.ZaentrumAddon{}
	if existing := p.chartAddon(addon.Name); existing != nil {
		stored = existing.resource()
	}
	var status v1alpha1.PreviewStatus
	status.FirstRoute, status.RestrictedRoute = carryover.ProposedRoutes(stored, addon.Plan)
	out.Inherited = carryover.Inherit(req, &out.Addon, &status, func(candidate apitype.PreviewRequest) (*apitype.AddonChart, error) {
		planned, err := p.preview(ctx, candidate)
		return &planned.Addon, err
	})
	return out, nil
}

// loadAddon decodes a script's addon, and adds what only its resource would have. Without "history", it has one revision.
func loadAddon(text string) (*fakeAddon, error) {
	var fixture struct {
		apitype.AddonChart
		History []v1alpha1.Installation
	}
	if err := decodeJSON([]byte(text), &fixture); err != nil {
		return nil, err
	}

	a := &fakeAddon{AddonChart: fixture.AddonChart, history: fixture.History, annotations: map[string]string{}, seen: 1}
	if a.KeepSuspended {
		a.annotations["zaentrum.io/keep-suspended"] = "true"
	}
	if a.Adopt != "" {
		a.annotations[v1alpha1.AnnotationAdopt] = a.Adopt
	}
	if a.ValuesFrom == nil {
		a.ValuesFrom = secretSources(&a.AddonChart)
	}
	if a.LastAppliedChart != nil && a.history == nil {
		a.recordRevision()
		a.history[0].ChartVersion = cmp.Or(a.DeployedVersion, a.LastAppliedChart.Version)
		a.history[0].Ready = !a.NeverHealthy
	}
	return a, nil
}

// secretSources returns the valuesFrom entries for a script's secretKeys and secretRefs.
func secretSources(doc *apitype.AddonChart) (sources []v1alpha1.ValuesSource) {
	paths := slices.Concat(doc.SecretKeys, slices.Collect(maps.Keys(doc.SecretRefs)))
	slices.Sort(paths)
	for _, path := range slices.Compact(paths) {
		ref := doc.SecretRefs[path]
		sources = append(sources, v1alpha1.ValuesSource{
			Kind:       v1alpha1.ValuesFromSecret,
			Name:       cmp.Or(ref.Name, v1alpha1.ValuesSecretPrefix(doc.Name)+"old"),
			ValuesKey:  cmp.Or(ref.Key, path),
			TargetPath: path,
		})
	}
	return sources
}

// newestRevision returns the number of the newest revision, or 0.
func (a *fakeAddon) newestRevision() int64 {
	if len(a.history) == 0 {
		return 0
	}
	return a.history[0].Revision
}

// recordRevision adds the deployed chart with the spec's values to the history, unless that is its newest revision.
func (a *fakeAddon) recordRevision() {
	revision := v1alpha1.Installation{
		Revision:     a.newestRevision() + 1,
		Chart:        *a.LastAppliedChart,
		ChartVersion: a.LastAppliedChart.Version,
		DigestPinned: a.Chart.Digest != "",
		Values:       encodeValues(a.Values),
		ValuesFrom:   a.ValuesFrom,
		RollbackTo:   a.resource().RollbackTo(),
		InstalledAt:  metav1.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC),
	}
	if len(a.history) > 0 {
		newest := &a.history[0]
		if newest.Chart == revision.Chart && newest.SameValues(&revision) && slices.Equal(newest.ValuesFrom, revision.ValuesFrom) {
			return
		}
	}
	a.history = slices.Concat([]v1alpha1.Installation{revision}, a.history)
}

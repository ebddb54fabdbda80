package addons

import (
	"cmp"
	"encoding/json"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/controller/registration"
	"zaentrum.io/zae/internal/portal/gateway/access"
	"zaentrum.io/zae/internal/portal/httpx"
)

// Get serves GET /api/portal/addon-charts/{name}.
func (s *Service) Get(c *httpx.Call, _ httpx.Empty) (apitype.AddonChart, error) {
	r, err := s.Cluster.Get(c.Ctx, c.Name)
	if err != nil {
		return apitype.AddonChart{}, err
	}
	registered, err := s.RegistrationOf(c.Ctx, c.Name)
	if err != nil {
		return apitype.AddonChart{}, err
	}
	c.Header.Set("ETag", planETag(&r.Addon))
	doc, err := Document(&r.Addon, registered)
	if doc.Suspended {
		WarnLockout(&doc, c.PersonRoles)
	}
	if c.Request.URL.Query().Get("usage") == "true" {
		doc.Usage = s.Usage(c.Ctx, &r.Addon)
		doc.Problems = s.Problems(c.Ctx, &r.Addon)
	}
	return doc, err
}

// Document returns the API representation of an addon.
func Document(a *v1alpha1.ZaentrumAddon, registered Registration) (apitype.AddonChart, error) {
	out := apitype.AddonChart{
		Name: a.Name, Chart: apitype.Chart(a.Spec.Chart), Suspended: a.Spec.Suspend, Deleting: a.DeletionTimestamp != nil,
		Phase: a.Status.Phase, Message: cmp.Or(a.SpecError, a.StatusError, a.Status.Message),
		Generation: a.Generation, ObservedGeneration: a.Status.ObservedGeneration,
		Plan: a.Status.Plan, Components: nonNil(a.Status.Components), Jobs: nonNil(a.Status.Jobs), LastAppliedChart: a.Status.LastAppliedChart,
		SecretKeys: cluster.SecretKeys(a.Spec.ValuesFrom), SecretRefs: cluster.SecretRefs(a.Spec.ValuesFrom),
		Registered: registered.Registered, RegistrationError: registered.Error,
		DeployedVersion: a.DeployedVersion(), DesiredVersion: desiredVersion(a), Pending: pendingChange(a), ManagedBy: cluster.ManagedBy(a),
		Adopt: a.Annotations[v1alpha1.AnnotationAdopt], PendingPrune: a.Status.PendingPrune,
		ValuesFrom: a.Spec.ValuesFrom, KeepSuspended: keepSuspended(a), Atomic: atomicStatus(a),
		Features: []string{apitype.FeatureAtomic, apitype.FeatureRestore, apitype.FeatureRollback, apitype.FeatureUsage}, Replanning: replanning(a),
		AutoUpdate: AutoUpdateOf(a), ReleaseNotes: plannedReleaseNotes(a), AppVersion: appVersion(a),
		Route: a.DesiredRoute(), DeployedRoute: a.Status.Route, URL: registered.URL, HasSetup: registered.HasSetup,
		NetworkWarning: networkWarning(a), NetworkUnverified: NetworkUnverified(a),
		IssuerWarning: conditionWarning(a, v1alpha1.ConditionIssuerReachable), Certificate: CertificateOf(a),
	}
	out.Backups, out.BackupWait, out.BackupWarning = backupsOf(a), a.BackupWait(), backupWarning(a)
	out.RouteUnconfirmed = !access.Confirmed(a).Equal(out.Route)
	out.Operations = operation.Current(a)
	out.Repo, _, _ = strings.Cut(originOf(a).Repo, "?") // the query may be a credential
	out.RegistrationState = registration.StateOf(a, registered.Attempt)
	out.Inputs, out.Groups = chartInputs(a.Status.Plan)
	out.PlanDigest, out.PlanSummary = apitype.PlanDigest(a.Status.Plan), plan.Summarize(a.Status.Plan)
	var err error
	out.Values, err = apiValues(a.Name, a.Spec.Values)
	return out, err
}

// nonNil makes a nil slice encode as [] instead of null.
func nonNil[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}

// Resource serves GET /api/portal/addon-charts/{name}/resource.
func (s *Service) Resource(c *httpx.Call, _ httpx.Empty) (apitype.Resource, error) {
	r, err := s.Cluster.Get(c.Ctx, c.Name)
	if err != nil {
		return apitype.Resource{}, err
	}
	a := &r.Addon
	out := apitype.Resource{
		APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.KindZaentrumAddon,
		Metadata: apitype.ResourceMeta{Name: a.Name, Namespace: a.Namespace},
		Spec: apitype.ResourceSpec{
			Chart: apitype.Chart(a.Spec.Chart), ValuesFrom: a.Spec.ValuesFrom, Suspend: a.Spec.Suspend,
			Route: a.DesiredRoute(), RevisionHistoryLimit: a.Spec.RevisionHistoryLimit,
		},
	}
	out.Metadata.Annotations = map[string]string{}
	for _, key := range []string{v1alpha1.AnnotationKeepValues, v1alpha1.AnnotationKeepData, AnnotationNeedsNoBackup} {
		if keep, ok := a.Annotations[key]; ok {
			out.Metadata.Annotations[key] = keep
		}
	}
	out.Spec.Values, err = apiValues(a.Name, a.Spec.Values)
	return out, err
}

// apiValues decodes plain values into a non-nil map.
func apiValues(name string, values *runtime.RawExtension) (map[string]any, error) {
	out := map[string]any{}
	if values == nil {
		return out, nil
	}
	tree, err := cluster.JSONTree(json.RawMessage(values.Raw))
	if err != nil {
		return out, fault.New(fault.Cluster, "cannot decode the values of addon %s", name)
	}
	if object, ok := tree.(map[string]any); ok && object != nil {
		out = object
	}
	return out, nil
}

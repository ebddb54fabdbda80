package install

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/service/capability"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// catalogFile is where the chart mounts services.catalog.
const catalogFile = "/etc/zae/catalog/catalog.yaml"

// operatorEffects predicts what the desired services controller does to third-party operators once it starts.
func (in *installation) operatorEffects(ctx context.Context) ([]effect.Effect, error) {
	controller, enabled := in.desired.Objects.Find(manifest.ID{APIVersion: "apps/v1", Kind: kindDeployment, Name: servicesName})
	if !enabled {
		return nil, nil
	}

	flag := func(name, fallback string) string {
		values := append([]string{fallback}, serverFlags(controller.Tree)[name]...)
		return values[len(values)-1]
	}
	if flag("--capability-catalog", catalogFile) != catalogFile {
		return []effect.Effect{{Kind: effect.Operator, Message: "operators may change; the plan cannot read the file in --capability-catalog", Hint: "set services.catalog instead"}}, nil
	}

	catalog, err := capability.CatalogWith([]byte(text(in.spec.Values, "services.catalog")))
	if err != nil {
		return nil, err
	}

	marks := helmrelease.DefaultMarks()
	marks = helmrelease.Marks{Manager: flag("--provenance-manager", marks.Manager), Prefix: flag("--provenance-prefix", marks.Prefix)}
	predictions, err := capability.Predict(ctx, in.Config, catalog, marks, capability.UpgradePolicy(flag("--capability-upgrade", string(capability.UpgradePinned))))
	if fault.CodeOf(err) == fault.Forbidden {
		return []effect.Effect{{Kind: effect.Operator, Message: "operators may change; " + err.Error()}}, nil
	} else if err != nil {
		return nil, err
	}

	direct, err := directConsumers(ctx, in.Kube, in.desired.Objects)
	if err != nil {
		return nil, err
	}

	consumers := map[string][]string{}
	for _, p := range predictions {
		needed := catalog.WithPrerequisites(p.Name)
		if p.Provenance != capability.Owned && p.Provenance != capability.Absent {
			needed = []string{p.Name}
		}
		for _, id := range needed {
			consumers[id] = append(consumers[id], direct[p.Name]...)
		}
	}

	var effects []effect.Effect
	for _, p := range predictions {
		if e, changes := operatorEffect(p, slices.Compact(slices.Sorted(slices.Values(consumers[p.Name])))); changes {
			effects = append(effects, e)
		}
	}
	return effects, nil
}

func operatorEffect(p capability.Prediction, consumers []string) (_ effect.Effect, changes bool) {
	if len(consumers) == 0 {
		return operatorUninstall(p.Name, p.InstalledChartVersion), p.Provenance == capability.Owned
	}
	e := effect.Effect{Kind: effect.Operator, Subject: p.Name, From: p.InstalledChartVersion, To: p.Version, UsedBy: consumers}
	versions := e.To
	switch p.Action {
	case "upgrade":
		versions = e.From + " -> " + e.To
		e.Hint = "an upgrade can restart the operator's datastores, and zae never downgrades; to hold it back, add --capability-upgrade=none to services.extraArgs"
	case "reconfigure":
		e.Hint = "its Helm values change; to hold that back, first run zae capability hand-over " + p.Name
	}
	e.Message = fmt.Sprintf("%s %s %s, used by %s", p.Action, p.Name, versions, display.JoinFirst(consumers, 10))
	return e, p.Action != ""
}

func operatorUninstall(id, version string) effect.Effect {
	return effect.Effect{Kind: effect.Operator, Subject: id, From: version, Message: fmt.Sprintf("uninstall %s %s, unless other resources use it", id, version)}
}

// directConsumers returns the services and requests that need each capability, including the requests among planned.
// It does not rely on the status of Capabilities, which is stale while no controller runs.
func directConsumers(ctx context.Context, c client.Client, planned manifest.Set) (map[string][]string, error) {
	all, err := listServices(ctx, c)
	if err != nil {
		return nil, err
	}
	consumers := map[string][]string{}
	for _, s := range all {
		for _, id := range serviceplan.UsedCapabilities(s) {
			consumers[id] = append(consumers[id], consumerName(s))
		}
	}
	requests, err := list(ctx, c, requestKind)
	for _, o := range slices.Concat(requests, planned) {
		if o.ID().GVK() != requestKind {
			continue
		}
		ids, _, _ := unstructured.NestedStringSlice(o.Tree, "spec", "capabilities")
		for _, id := range ids {
			consumers[id] = append(consumers[id], "request/"+o.ID().Name)
		}
	}
	return consumers, err
}

func consumerName(s *servicesv1.Service) string { return s.Namespace + "/" + s.Ref().String() }

func listServices(ctx context.Context, c client.Client) (all []*servicesv1.Service, _ error) {
	for _, kind := range servicesv1.Kinds() {
		found, err := listAs[servicesv1.Service](ctx, c, kind.GVK())
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	return all, nil
}

// listAs lists a kind in all namespaces, and decodes its objects.
func listAs[T any](ctx context.Context, c client.Client, kind schema.GroupVersionKind) (items []*T, _ error) {
	found, err := list(ctx, c, kind)
	for _, o := range found {
		item := new(T)
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Tree, item); err != nil {
			return nil, fmt.Errorf("%s: %w", o.QualifiedID(), err)
		}
		items = append(items, item)
	}
	return items, err
}

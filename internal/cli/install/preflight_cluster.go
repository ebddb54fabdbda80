package install

import (
	"context"
	"fmt"
	"slices"
	"strings"

	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// checkOpenShift recognizes OpenShift by the annotation that it sets on every namespace.
func (p *preflight) checkOpenShift(ctx context.Context) error {
	namespace, err := get(ctx, p.Kube, namespaceObject(p.Namespace).ID())
	if err == nil && namespace == nil {
		namespace, err = get(ctx, p.Kube, namespaceObject(metav1.NamespaceDefault).ID())
	}
	if err != nil || namespace == nil || namespace.GetAnnotations()["openshift.io/sa.scc.uid-range"] == "" {
		return ignoreForbidden(err)
	}
	if p.spec.Values["openshift"] != true {
		p.warn("this is OpenShift, which by default refuses the group that zae's pods request", "set openshift=true")
	}
	if sampleAddonURL(p.spec.Values) != nil && !p.certificates.perAddon() {
		p.warn("OpenShift's router refuses the wildcard host of apps.domain by default",
			"set routeAdmission.wildcardPolicy to WildcardsAllowed in its IngressController")
	}
	return nil
}

func (in *installation) deployments() (ids []manifest.ID) {
	for _, o := range in.desired.Objects {
		if id := o.QualifiedID(); id.Kind == kindDeployment {
			ids = append(ids, id)
		}
	}
	return ids
}

// serverNamespaces returns the namespaces in which the release runs pods.
func (in *installation) serverNamespaces() (names []string) {
	for _, id := range in.deployments() {
		if !slices.Contains(names, id.Namespace) {
			names = append(names, id.Namespace)
		}
	}
	return names
}

// checkNetworkPolicies reports policies that restrict every pod of a namespace, because zae creates none for its servers.
func (p *preflight) checkNetworkPolicies(ctx context.Context) error {
	for _, namespace := range p.serverNamespaces() {
		policies, err := list(ctx, p.Kube, networkingv1.SchemeGroupVersion.WithKind("NetworkPolicy"), client.InNamespace(namespace))
		if err != nil {
			return ignoreForbidden(err)
		}
		for _, policy := range policies {
			if denied := deniedByDefault(policy.Tree); len(denied) > 0 {
				p.warn(fmt.Sprintf("%s denies %s by default", policy.QualifiedID(), strings.Join(denied, " and ")),
					"allow port 8080 of zae-api, and let zae's pods reach DNS, the Kubernetes API, registries, the identity provider, addons, databases and backup storage")
			}
		}
	}
	return nil
}

func deniedByDefault(policy map[string]any) (directions []string) {
	if len(object.Map(values.Lookup(policy, "spec.podSelector"))) > 0 {
		return nil
	}
	allowsAll := func(rule map[string]any) bool { return len(rule) == 0 }
	types, _ := values.Lookup(policy, "spec.policyTypes").([]any)
	for _, t := range types {
		if direction := strings.ToLower(fmt.Sprint(t)); !slices.ContainsFunc(object.Items(values.Lookup(policy, "spec."+direction)), allowsAll) {
			directions = append(directions, direction)
		}
	}
	return directions
}

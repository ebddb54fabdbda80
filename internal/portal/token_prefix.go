package portal

import (
	"context"
	"maps"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/services"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/health/problem"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/portal/viewer"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// A token for a prefix deploys branches, whose charts and pipelines are not reviewed. Unlike a token for a name, it must not
// reach any data outside its addons.

// openToPrefixes lists the operations without an addon that a token with only prefixes may call. It is not a viewer otherwise.
// If a response describes addons or services, add it to prefixScope.filter.
var openToPrefixes = []string{"getAvailability", "searchCatalog", "getCatalogChart", "listAddons", "listServices"}

// chartSettings are the fields of a service's spec.managed that a chart can ask for.
var chartSettings = []string{"consumersOnly", "extensions", "locale"}

func hasOnlyPrefixes(from auth.Caller) bool {
	return from.APIToken != nil && from.APIToken.HasOnlyPrefixes()
}

// prefixScope enforces the limits of a token's prefixes.
type prefixScope struct {
	token   *store.Credential
	cluster *cluster.Client
}

func (s *Server) prefixScope(from auth.Caller) prefixScope {
	return prefixScope{token: from.APIToken, cluster: s.cluster}
}

func (p prefixScope) refuse(format string, args ...any) *fault.Fault {
	return fault.New(fault.Forbidden, "the API token %s "+format, append([]any{p.token.Name}, args...)...)
}

// filter removes from a response what does not concern the token's addons. doc is not modified.
func (p prefixScope) filter(doc any) any {
	switch doc := doc.(type) {
	case apitype.Addons:
		doc.Addons = slices.DeleteFunc(slices.Clone(doc.Addons), func(a apitype.Addon) bool { return !p.token.CoversByPrefix(a.Name) })
		return doc
	case apitype.Service:
		return viewer.Redact(doc)
	case apitype.ServiceList:
		doc.Kept = nil
		doc.Services = slices.DeleteFunc(slices.Clone(doc.Services), func(s apitype.Service) bool { return !p.mayRead(s.Spec, s.Status) })
		return viewer.Redact(doc)
	case apitype.Checks:
		return p.filterChecks(doc)
	}
	return doc
}

func (p prefixScope) filterChecks(doc apitype.Checks) apitype.Checks {
	doc.Problems = slices.DeleteFunc(slices.Clone(doc.Problems), func(found apitype.HealthProblem) bool {
		return found.Object.Kind != "addon" || !p.token.CoversByPrefix(found.Object.Name)
	})
	doc.Groups = problem.Groups(doc.Problems)

	doc.Checks = slices.Clone(doc.Checks)
	for i := range doc.Checks { // a note can describe any addon
		doc.Checks[i].Note = "the details are hidden from a token for a prefix"
	}
	return doc
}

// mayRead reports whether a service was created for one of the token's addons, or is bound to one.
func (p prefixScope) mayRead(spec servicesv1.ServiceSpec, status servicesv1.ServiceStatus) bool {
	return p.token.CoversByPrefix(spec.TemporaryAddon) || slices.ContainsFunc(status.UsedBy, func(consumer string) bool {
		addon, isAddon := strings.CutPrefix(consumer, serviceplan.AddonPrefix)
		return isAddon && p.token.CoversByPrefix(addon)
	})
}

// checkServiceRead refuses to read another addon's service. For a name with the prefix, it lets the handler report that
// there is none.
func (p prefixScope) checkServiceRead(ctx context.Context, kind, name string) error {
	refusal := p.refuse("may read only the services of its addons").WithHint("ask an admin to do it")
	ref, err := servicesv1.ParseRef(kind + "/" + name)
	if err != nil {
		return refusal
	}
	if err := p.cluster.RequireAvailable(ctx); err != nil {
		return err
	}

	service, err := p.readService(ctx, ref)
	if err != nil {
		return err
	}
	if service == nil && p.token.CoversByPrefix(name) {
		return nil
	}
	if service == nil || !p.mayRead(service.Spec, service.Status) {
		return refusal
	}
	return nil
}

// readService returns nil if the service does not exist.
func (p prefixScope) readService(ctx context.Context, ref servicesv1.Ref) (*servicesv1.Service, error) {
	handlers := services.Handlers{Cluster: p.cluster}
	service, err := handlers.Read(ctx, ref)
	if fault.CodeOf(err) == fault.NotFound {
		return nil, nil
	}
	return service, err
}

// checkNewService admits only what zae addon add --temporary --create-services sends. Any other setting could select
// existing data, or keep the new data. The handler checks the addon and the operators.
func (p prefixScope) checkNewService(request *apitype.CreateServiceRequest) error {
	addon, _ := request.Spec["temporaryAddon"].(string)
	if addon != request.Name || !p.token.CoversByPrefix(addon) {
		return p.refuse("may create a service only for one of its temporary addons, and under that addon's name").
			WithHint("run zae addon add with --temporary and --create-services")
	}

	for _, field := range slices.Sorted(maps.Keys(request.Spec)) {
		if field != "temporaryAddon" && field != "managed" {
			return p.refuse("may not set %s of a service", httpx.Sanitize(field)).WithHint("ask an admin to create the service")
		}
	}
	managed, _ := request.Spec["managed"].(map[string]any)
	for _, field := range slices.Sorted(maps.Keys(managed)) {
		if !slices.Contains(chartSettings, field) {
			return p.refuse("may not set managed.%s of a service", httpx.Sanitize(field)).WithHint("ask an admin to create the service")
		}
	}
	return nil
}

// reach is what a request lets an addon use of the objects that already exist.
type reach struct {
	sources []v1alpha1.ValuesSource
	adopts  bool
	// temporary is set if the request creates a temporary addon.
	temporary bool
	// preview is set if nothing is stored, so a service need not exist yet.
	preview bool
}

// add adds a decoded request.
func (r *reach) add(body any) {
	switch body := body.(type) {
	case *apitype.CreateRequest:
		r.addRefs(body.SecretRefs)
		r.adopts = r.adopts || body.Adopt != ""
		r.temporary = body.Temporary
	case *apitype.PatchRequest:
		r.addRefs(body.SecretRefs)
		r.sources = append(r.sources, ptr.Deref(body.ValuesFrom, nil)...)
		r.adopts = r.adopts || ptr.Deref(body.Adopt, "") != ""
	case *apitype.PreviewRequest:
		r.addPreview(body)
	}
}

func (r *reach) addPreview(body *apitype.PreviewRequest) {
	r.preview = true
	r.adopts = body.Annotations[v1alpha1.AnnotationAdopt] != ""
	if body.Create != nil {
		r.add(body.Create)
	}
	if body.Patch != nil {
		r.add(body.Patch)
	}
	if body.Spec != nil {
		r.sources = append(r.sources, body.Spec.ValuesFrom...)
		r.temporary = body.Spec.Temporary
	}
}

func (r *reach) addRefs(refs map[string]apitype.SecretRef) {
	for _, path := range slices.Sorted(maps.Keys(refs)) {
		r.sources = append(r.sources, v1alpha1.ValuesSource{Kind: v1alpha1.ValuesFromSecret, Name: refs[path].Name})
	}
}

// checkChange refuses a request that would connect an addon with the prefix to existing data. body points to the request.
func (p prefixScope) checkChange(ctx context.Context, addon string, body any) error {
	var request reach
	request.add(body)
	if request.adopts {
		return p.refuse("may not adopt existing objects").WithHint("ask an admin to do it")
	}

	for _, source := range request.sources {
		binding, isBinding := servicesv1.BindingOf(addon, source)
		if !isBinding {
			continue
		}
		allowed, err := p.mayBind(ctx, addon, binding.Service, request)
		if err != nil {
			return err
		}
		if !allowed {
			return p.refuse("may not bind %s, which was not created for the temporary addon %s", binding.Service, addon).
				WithHint("run zae addon add with --temporary and --create-services, or ask an admin to bind the service")
		}
	}
	return nil
}

// mayBind reports whether the service is already bound to the addon, or belongs to it.
func (p prefixScope) mayBind(ctx context.Context, addon string, ref servicesv1.Ref, request reach) (bool, error) {
	stored, err := p.cluster.Get(ctx, addon)
	if err != nil && fault.CodeOf(err) != fault.NotFound {
		return false, err
	}
	temporary := request.temporary
	if err == nil {
		if slices.ContainsFunc(servicesv1.Bindings(&stored.Addon), func(b servicesv1.Binding) bool { return b.Service == ref }) {
			return true, nil
		}
		temporary = stored.Addon.Spec.Temporary
	}
	if !temporary {
		return false, nil
	}

	service, err := p.readService(ctx, ref)
	if err != nil {
		return false, err
	}
	if service == nil {
		return request.preview && ref.Name == addon, nil
	}
	return service.TemporaryAddon() == addon, nil
}

package portal

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/backups"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/health/problem"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// scopedByBody lists the operations whose body names an addon. It omits the deletion of backups, which are what undoes a
// pipeline's mistakes.
var scopedByBody = []string{
	"createAddonChart", "previewAddonChart", "silenceProblem", "unsilenceProblem",
	"backUpAddon", "skipAddonBackup", "listAddonBackups", "verifyAddonBackup", "planAddonRestore",
}

func isScoped(from auth.Caller) bool { return from.APIToken != nil && len(from.APIToken.Addons) > 0 }

// admitAPIToken decides what an admin's API token may do as an admin. One that names addons is a viewer elsewhere.
func (s *Server) admitAPIToken(ctx context.Context, rt route, r *http.Request, from auth.Caller) error {
	switch {
	case rt.peopleOnly:
		return auth.ErrNotAPerson
	case !isScoped(from):
		return nil
	case rt.path == apitype.PathCheck: // scripts run it first, and it summarizes what a viewer can read
		return nil
	case slices.Contains(scopedByBody, rt.id), createsOwnService(rt, from): // checkBodyScope decides
		return nil
	case hasOnlyPrefixes(from) && slices.Contains(openToPrefixes, rt.id):
		return nil
	case hasOnlyPrefixes(from) && rt.id == "getService":
		return s.prefixScope(from).checkServiceRead(ctx, r.PathValue("kind"), r.PathValue("name"))
	}
	addon, source, err := s.addonsInPath(ctx, rt, r.PathValue("name"))
	if err != nil {
		return err
	}
	if source != "" {
		return checkCopyScope(from.APIToken, addon, source)
	}
	return rt.checkScope(from.APIToken, addon)
}

func createsOwnService(rt route, from auth.Caller) bool {
	return rt.id == "createService" && from.APIToken.HasPrefixes()
}

// addonsInPath returns the addon that a request's path refers to, or "". For a task that copies data, it also returns the source.
func (s *Server) addonsInPath(ctx context.Context, rt route, name string) (addon, source string, _ error) {
	if strings.HasPrefix(rt.path, apitype.PathAddonCharts+"/{name}") {
		return name, "", nil
	}
	if !strings.HasPrefix(rt.path, apitype.PathBackupTasks) || !httpx.ValidName(name) {
		return "", "", nil
	}
	if err := s.cluster.RequireAvailable(ctx); err != nil {
		return "", "", err
	}
	tasks := backups.Handlers{Cluster: s.cluster}
	return tasks.AddonsOf(ctx, name)
}

// checkBodyScope checks the operations in scopedByBody, and the limits of a prefix. body points to the decoded request.
func (s *Server) checkBodyScope(c *httpx.Call, rt route, from auth.Caller, body any) error {
	if !isScoped(from) {
		return nil
	}
	if request, isService := body.(*apitype.CreateServiceRequest); isService {
		return s.prefixScope(from).checkNewService(request)
	}
	if request, isRestore := body.(*apitype.RestoreRequest); isRestore && request.From != "" {
		return checkCopyScope(from.APIToken, request.Addon, request.From)
	}

	addon := c.Name
	if slices.Contains(scopedByBody, rt.id) {
		var err error
		if addon, err = s.targetInBody(c, body); err != nil {
			return err
		}
		if err := rt.checkScope(from.APIToken, addon); err != nil {
			return err
		}
	}

	if from.APIToken.Names(addon) {
		return nil
	}
	return s.prefixScope(from).checkChange(c.Ctx, addon, body)
}

// targetInBody returns the addon that a request changes, or "". It writes a default name into the request, so that the
// handler cannot derive another.
func (s *Server) targetInBody(c *httpx.Call, body any) (addon string, err error) {
	switch body := body.(type) {
	case *apitype.CreateRequest:
		body.Name, err = s.addons.TargetOf(c.Ctx, *body)
		return body.Name, err
	case *apitype.PreviewRequest:
		if body.Name == "" && body.Create != nil { // the handler refuses two different names
			return s.targetInBody(c, body.Create)
		}
		return body.Name, nil
	case *apitype.AddonBackupRequest:
		return body.Addon, nil
	case *apitype.AddonSelector:
		return body.Addon, nil
	case *apitype.VerifyBackupRequest:
		return body.Addon, nil
	case *apitype.RestoreRequest:
		return body.Addon, nil
	case *apitype.SilenceRequest:
		return s.addonOfProblem(c, body.ID)
	case *apitype.UnsilenceRequest:
		return s.addonOfProblem(c, body.ID)
	}
	return "", nil
}

// addonOfProblem returns "" for the problem of another object, which may have the name of an addon.
func (s *Server) addonOfProblem(c *httpx.Call, id string) (string, error) {
	if addon, ok := strings.CutPrefix(id, problem.KindNoBackup+"/"); ok { // it is not listed while it is silenced forever
		return addon, nil
	}
	list, err := s.monitor.List(c, httpx.Empty{})
	if err != nil {
		return "", err
	}
	for _, p := range list.Problems {
		if p.ID == id && p.Object.Kind == "addon" {
			return p.Object.Name, nil
		}
	}
	return "", nil
}

// checkScope refuses a limited token, unless addon is one of its own.
func (rt route) checkScope(token *store.Credential, addon string) error {
	if httpx.ValidName(addon) && token.Names(addon) {
		return nil
	}
	if token.CoversByPrefix(addon) {
		return rt.checkPrefixMayCall(token, addon)
	}
	limit := fmt.Sprintf("the API token %s may manage only %s", token.Name, fault.JoinFirst(token.Addons))
	switch {
	case httpx.ValidName(addon):
		return fault.New(fault.Forbidden, "%s, not %s", limit, addon).
			WithHint("an admin can create a token for it: zae token create %[1]s --addon %[1]s", addon)
	case rt.id == "listAddonBackups":
		return fault.New(fault.Forbidden, "%s, and cannot list all backups", limit).
			WithHint("name the addon: zae addon backups %s", token.Addons[0])
	}
	return fault.New(fault.Forbidden, "%s, so %q is refused", limit, audit.SpellOut(rt.id)).
		WithHint("ask an admin to do it")
}

// checkCopyScope refuses a limited token, unless it covers both addons of a copy. A prefix is enough, because a copy creates
// and binds no service, and overwrites only what its target already uses.
func checkCopyScope(token *store.Credential, target, source string) error {
	covers := func(addon string) bool {
		return httpx.ValidName(addon) && (token.Names(addon) || token.CoversByPrefix(addon))
	}
	if covers(target) && covers(source) {
		return nil
	}
	return fault.New(fault.Forbidden, "the API token %s may manage only %s, and a copy needs both of its addons", token.Name, fault.JoinFirst(token.Addons)).
		WithHint("ask an admin to do it, or to create a token with an --addon for each")
}

// checkPrefixMayCall refuses a restore, which can create, bind and overwrite whichever services its backup names.
func (rt route) checkPrefixMayCall(token *store.Credential, addon string) error {
	if rt.id != "planAddonRestore" && rt.id != "restoreAddon" {
		return nil
	}
	return fault.New(fault.Forbidden, "the API token %s covers %s only by a prefix, so it cannot restore it", token.Name, httpx.Sanitize(addon)).
		WithHint("ask an admin to do it")
}

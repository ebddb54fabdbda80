package addons

import (
	"cmp"
	"slices"

	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/httpx"
)

// Exec serves POST /api/portal/addon-charts/{name}/exec. The client runs the command with its own Kubernetes credentials,
// because pods/exec would also open zae's own pods to this server.
func (s *Service) Exec(c *httpx.Call, in apitype.ExecRequest) (target apitype.ExecTarget, _ error) {
	r, err := s.Cluster.Get(c.Ctx, c.Name)
	if err != nil {
		return target, err
	}

	addon := &r.Addon
	for _, current := range operation.Current(addon) {
		if current.Kind == operation.Stopped { // a command could change the data that is being copied
			return target, fault.New(fault.Conflict, "addon %s %s", addon.Name, current.State).
				WithHint("%s", current.Exit)
		}
	}

	var names []string
	for _, component := range addon.Status.Components {
		names = append(names, component.Name)
	}

	name := cmp.Or(in.Component, addon.Name)
	if in.Component == "" && len(names) == 1 {
		name = names[0]
	}

	switch {
	case len(names) == 0:
		return target, fault.New(fault.Conflict, "addon %s has no deployed component", addon.Name).
			WithHint("see: zae addon status %s", addon.Name)
	case !slices.Contains(names, name):
		return target, httpx.Invalid("addon %s has no component %s", addon.Name, httpx.Sanitize(name)).
			WithHint("name one of: %s", fault.JoinFirst(names))
	}

	audit.From(c.WriteCtx).SetWorkloads([]string{name})
	return apitype.ExecTarget{Namespace: addon.Namespace, AddonUID: string(addon.UID), Component: name}, nil
}

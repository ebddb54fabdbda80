package previews

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/carryover"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
)

// inherited answers the request's Inherit. It fails if the server is too busy to check a kept version, because the caller
// would otherwise upgrade the kept data.
func (h *Handlers) inherited(c *httpx.Call, in apitype.PreviewRequest, planned *apitype.AddonChart, status *v1alpha1.PreviewStatus) (*apitype.Inherited, error) {
	var busy error
	out := carryover.Inherit(in, planned, status, func(candidate apitype.PreviewRequest) (*apitype.AddonChart, error) {
		preview, _, err := h.plan(c.Ctx, c.WriteCtx, c.Caller, candidate)
		if code := fault.CodeOf(err); code == fault.NotReady || code == fault.RateLimited || code == fault.Cluster {
			busy = err
		}
		return &preview.Addon, err
	})
	return out, busy
}

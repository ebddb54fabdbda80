package nodetest

import (
	"net/http"
	"time"
)

// openMinifluxAs returns the status of Miniflux's start page for a user whose name at the provider is now name.
func (h *harness) openMinifluxAs(user, name string) int {
	h.Helper()
	claims, err := h.Node.Identity.Claims(user, "zae")
	h.must(err)
	claims["preferred_username"], claims["iat"] = name, time.Now().Unix()+1
	token, err := h.Node.Identity.Sign(claims)
	h.must(err)
	req, err := http.NewRequestWithContext(h.ctx, http.MethodGet, h.AddonURL("miniflux"), nil)
	h.must(err)
	req.Header.Set("Authorization", "Bearer "+token)
	resp, err := h.HTTP.Transport.RoundTrip(req)
	h.must(err)
	defer resp.Body.Close()
	return resp.StatusCode
}

// blockViewer needs the user auditor to have opened Miniflux. viewer claims that name, so Miniflux creates no account.
func (h *harness) blockViewer() {
	h.Helper()
	if status := h.openMinifluxAs("viewer", "auditor"); status != http.StatusForbidden {
		h.Errorf("a second auditor got status %d", status)
	}
	h.run(0, "user block viewer@zaentrum.test")
}

// checkNamesAndBlocks must send the first requests to a restored Miniflux, because those would assign new names.
func (h *harness) checkNamesAndBlocks() {
	h.Helper()
	renamed, blocked := h.openMinifluxAs("auditor", "audrey"), h.openMinifluxAs("viewer", "viewer")
	accounts := h.psql("miniflux", "select username from users")
	if renamed != http.StatusFound || blocked != http.StatusForbidden || accounts != "auditor" {
		h.Errorf("the renamed user got status %d and the blocked one %d; Miniflux has the accounts %q", renamed, blocked, accounts)
	}
}

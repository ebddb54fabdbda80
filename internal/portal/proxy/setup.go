package proxy

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/telemetry/trace"
)

const (
	maxSetup         = 64 << 10
	maxSetupSections = 16
	maxSetupSummary  = 300 // characters
)

// setupStatus is the addon's response at its setup path.
type setupStatus struct {
	State    string `json:"state"`
	Sections []struct {
		Key     string `json:"key"`
		State   string `json:"state"`
		Summary string `json:"summary"`
	} `json:"sections"`
}

// Setup serves GET /api/portal/addons/{name}/setup.
func (p *Proxy) Setup(c *httpx.Call, _ httpx.Empty) (apitype.Setup, error) {
	out := apitype.Setup{Name: c.Name, State: apitype.SetupUnknown, Sections: []apitype.SetupSection{}}
	addon, err := p.Store.Addon(c.Ctx, c.Name)
	if err != nil {
		return out, err
	}
	if addon == nil {
		return out, fault.New(fault.NotFound, "addon %s is not registered", c.Name).
			WithHint("run zae addon list to see installed addons")
	}

	var manifest appmanifest.Manifest
	if err := json.Unmarshal(addon.Manifest, &manifest); err != nil {
		return out, errors.New("cannot decode the manifest of addon " + addon.Key)
	}
	if manifest.Setup == nil {
		return out, fault.New(fault.NotFound, "addon %s has no setup checklist", c.Name).
			WithHint("it needs no setup, or is set up in its own console")
	}

	app, err := p.Store.App(c.Ctx, addon.Key)
	if err != nil {
		return out, err
	}
	if app == nil {
		return out, appNotFound(c.Name)
	}

	status, err := p.fetchSetup(c.Ctx, c.Request, c.Caller, app, manifest.Setup.Path)
	if err != nil {
		out.Note = err.Error()
	}
	out.State, out.Sections = setupState(status.State), setupSections(addon.Key, manifest.Setup.Sections, status)
	return out, nil
}

// fetchSetup requests an addon's checklist with the caller's token. Errors never quote the response.
func (p *Proxy) fetchSetup(ctx context.Context, r *http.Request, from string, app *store.App, path string) (status setupStatus, _ error) {
	ex := &exchange{mount: mountAPI, app: app, base: mountAPI.base(app.Key), origin: p.Origin}
	var err error
	if ex.target, err = targetOf(app); err != nil {
		return status, err
	}
	if ex.token, err = auth.BearerToken(r); err != nil {
		return status, err
	}

	// An admin sees the checklist even without a role that the addon admits.
	if err := p.replaceToken(ctx, ex, r.Header, func(*v1alpha1.ZaentrumAddon, []string) bool { return true }); err != nil {
		return status, err
	}

	release, err := p.acquire(ex, from)
	if err != nil {
		return status, err
	}
	defer release()

	ctx, cancel := context.WithTimeout(ctx, p.Timing.Timeouts.Setup)
	defer cancel()

	span, end := p.Tracing.Call(trace.From(ctx), "setup")
	ex.trace = span
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, strings.TrimSuffix(ex.target.String(), "/")+path, nil)
	if err != nil || appmanifest.PathProblem(path) != "" { // do not trust the stored path
		return status, fault.New(fault.AddonFailed, "%s is registered with an invalid setup path", displayName(app))
	}
	p.rewriteRequestHeaders(ex, &http.Request{RemoteAddr: r.RemoteAddr}, request.Header)
	request.Header.Set("Accept", "application/json")

	response, err := p.transport.RoundTrip(request) // does not follow redirects
	if err != nil {
		result, err := setupFault(app, ex, request, err)
		end(0, result)
		return status, err
	}
	defer func() { _ = response.Body.Close() }()

	status, err = readSetup(app, response)
	result := telemetry.ProxyAnswered
	if err != nil {
		result = telemetry.ProxyFailed
	}
	end(response.StatusCode, result)
	return status, err
}

func setupFault(app *store.App, ex *exchange, request *http.Request, err error) (string, error) {
	if errors.Is(err, context.DeadlineExceeded) {
		return telemetry.ProxyLate, fault.New(fault.AddonFailed, "%s timed out", displayName(app))
	}
	return upstreamFault(ex, request, err)
}

// readSetup decodes a checklist. It returns nothing on error, since a partial checklist would look complete.
func readSetup(app *store.App, response *http.Response) (status setupStatus, _ error) {
	failure := func(reason string, args ...any) error {
		return fault.New(fault.AddonFailed, "%s "+reason, append([]any{displayName(app)}, args...)...)
	}
	if response.StatusCode != http.StatusOK {
		return status, failure("returned HTTP %d for its setup checklist", response.StatusCode)
	}
	raw, err := io.ReadAll(io.LimitReader(response.Body, maxSetup+1))
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return status, failure("timed out")
	case err != nil:
		return status, failure("returned a truncated setup checklist")
	case len(raw) > maxSetup:
		return status, failure("returned a setup checklist larger than %d KiB", maxSetup>>10)
	}
	if err := json.Unmarshal(raw, &status); err != nil {
		return setupStatus{}, failure("returned an invalid setup checklist")
	}
	if setupState(status.State) == apitype.SetupUnknown {
		return setupStatus{}, failure("returned a setup checklist with an unknown state")
	}
	return status, nil
}

func setupState(state string) string {
	switch state {
	case apitype.SetupReady, apitype.SetupDegraded, apitype.SetupNeedsSetup:
		return state
	}
	return apitype.SetupUnknown
}

// setupSections merges the reported states into the declared sections. If none are declared, it uses the reported ones.
func setupSections(addon string, declared []appmanifest.SetupSection, status setupStatus) []apitype.SetupSection {
	declared = slices.Clone(declared)
	if len(declared) == 0 {
		for _, reported := range status.Sections {
			if len(declared) < maxSetupSections && appmanifest.IsKey(reported.Key) && !slices.ContainsFunc(declared, func(s appmanifest.SetupSection) bool { return s.Key == reported.Key }) {
				declared = append(declared, appmanifest.SetupSection{Key: reported.Key})
			}
		}
	}

	slices.SortStableFunc(declared, func(a, b appmanifest.SetupSection) int { return cmp.Compare(a.Ord, b.Ord) })
	out := make([]apitype.SetupSection, 0, len(declared))
	for _, d := range declared {
		item := apitype.SetupSection{
			Key:         d.Key,
			Title:       cmp.Or(d.Title, d.Key),
			Description: d.Description,
			Required:    d.Required,
			Target:      appmanifest.Target(addon, appmanifest.BaseURL(addon), d.Target),
			State:       apitype.SetupUnknown,
		}

		for _, reported := range status.Sections {
			if reported.Key == d.Key {
				item.State, item.Summary = setupState(reported.State), appmanifest.PlainText(reported.Summary, maxSetupSummary)
				break
			}
		}

		out = append(out, item)
	}

	return out
}

package portal

import (
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"sync"

	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/docs"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/httpx"
)

const mediaYAML = "application/yaml"

var openAPIJSON = sync.OnceValues(func() (pageFile, error) {
	document, err := yaml.YAMLToJSON(docs.OpenAPI)
	if err != nil {
		return pageFile{}, err
	}
	return newPageFile(document, "application/json", false), nil
})

// The OpenAPI document is public, because it contains nothing specific to this server.
func (s *Server) serveOpenAPIJSON(w http.ResponseWriter, r *http.Request) {
	document, err := openAPIJSON()
	if err != nil {
		httpx.WriteProblem(s.log, w, r, err)
		return
	}

	body := document.plain.body
	if acceptsGzip(r.Header) { // the CLI downloads it to identify the server
		w.Header().Set("Content-Encoding", "gzip")
		body = document.gzipped.body
	}
	w.Header().Add("Vary", "Accept-Encoding")
	w.Header().Set("Content-Type", document.media)
	_, _ = w.Write(body)
}

func serveOpenAPIYAML(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", mediaYAML)
	_, _ = w.Write(docs.OpenAPI)
}

// discovery serves GET /api/portal/cli/discovery. It is public, because the CLI uses it to find out where to sign in.
func (s *Server) discovery(c *httpx.Call, _ httpx.Empty) (apitype.Discovery, error) {
	out := apitype.Discovery{CapabilityVersion: 1, Services: []map[string]any{}}
	if a := s.auth.Config; a.Issuer != "" {
		out.Auth = &apitype.DiscoveryAuth{
			Issuer:      a.Issuer,
			ClientID:    a.ClientID,
			Scope:       strings.Join(a.Scopes, " "),
			ClaimsFrom:  a.ClaimsFrom,
			RedirectURI: a.CLIRedirectURI,
		}
	}
	all, err := s.o.Store.Addons(c.Ctx)
	if err != nil {
		return out, err
	}
	for _, a := range all {
		var doc map[string]any
		if err := json.Unmarshal(a.Manifest, &doc); err != nil {
			return out, errors.New("cannot decode the manifest of addon " + a.Key)
		}
		out.Services = append(out.Services, doc)
	}
	return out, nil
}

package portal

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io/fs"
	"mime"
	"net/http"
	"net/url"
	"path"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/compress"
	"zaentrum.io/zae/internal/base/netguard"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/httpx"
)

const (
	pageIndex  = "index.html"
	pageConfig = "config.json"
	// pageAssets holds files with content-hashed names.
	pageAssets = "assets/"
)

// page serves the settings page from memory, so no request path can reach the file system.
type page struct {
	s     *Server
	files map[string]pageFile
	// appOrigins matches the hosts of isolated addons, or is "".
	appOrigins string
}

type pageFile struct {
	media string
	plain representation
	// gzipped is empty if compression saves too little.
	gzipped   representation
	immutable bool
}

type representation struct {
	body []byte
	tag  string
}

// newPage loads the page. files is nil if the binary was built without it.
func newPage(s *Server, files fs.FS) (*page, error) {
	p := &page{s: s, files: map[string]pageFile{}}
	if s.o.Apps.Enabled() {
		p.appOrigins = s.o.Apps.URL("*")
	}

	config, err := json.Marshal(apitype.PageConfig{
		Issuer:     s.auth.Config.Issuer,
		ClientID:   s.o.WebClient,
		Scope:      strings.Join(s.auth.Config.Scopes, " "),
		ClaimsFrom: s.auth.Config.ClaimsFrom,
		AppOrigins: p.appOrigins,
		Bundled:    s.o.Dex != "",
	})
	if err != nil {
		return nil, fmt.Errorf("the settings page: %w", err)
	}

	p.files[pageConfig] = newPageFile(append(config, '\n'), "application/json", false)
	if files == nil {
		return p, nil
	}

	err = fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.HasPrefix(path.Base(name), ".") || name == pageConfig {
			return err
		}
		body, err := fs.ReadFile(files, name)
		if err != nil {
			return err
		}
		p.files[name] = newPageFile(body, pageMedia(name), strings.HasPrefix(name, pageAssets))
		return nil
	})
	if err == nil && len(p.files[pageIndex].plain.body) == 0 {
		err = errors.New("missing " + pageIndex)
	}
	if err != nil {
		return nil, fmt.Errorf("the settings page: %w", err)
	}

	return p, nil
}

func newPageFile(body []byte, media string, immutable bool) pageFile {
	sum := sha256.Sum256(body)
	tag := base64.RawURLEncoding.EncodeToString(sum[:15])
	f := pageFile{media: media, plain: representation{body, `"` + tag + `"`}, immutable: immutable}
	gzipped := compress.Bytes(body)
	if len(gzipped) < len(body)*9/10 {
		f.gzipped = representation{gzipped, `"` + tag + `-gzip"`}
	}
	return f
}

// commonMedia fixes the usual media types, so that they do not depend on the host's MIME table.
var commonMedia = map[string]string{
	".css":         "text/css; charset=utf-8",
	".html":        "text/html; charset=utf-8",
	".js":          "text/javascript; charset=utf-8",
	".json":        "application/json",
	".map":         "application/json",
	".mjs":         "text/javascript; charset=utf-8",
	".svg":         "image/svg+xml",
	".txt":         textPlain,
	".webmanifest": "application/manifest+json",
	".woff2":       "font/woff2",
}

func pageMedia(name string) string {
	extension := path.Ext(name)
	if media, common := commonMedia[extension]; common {
		return media
	}
	return cmp.Or(mime.TypeByExtension(extension), "application/octet-stream")
}

// pagePolicy returns a Content-Security-Policy that allows only the page's own files, the API and these origins. It
// forbids inline code, eval and building DOM from strings.
func pagePolicy(origins []string) string {
	connect := strings.Join(append([]string{"'self'"}, origins...), " ")
	return strings.Join([]string{
		"default-src 'none'", "script-src 'self'", "style-src 'self'", "img-src 'self' data:", "font-src 'self'", "manifest-src 'self'",
		"connect-src " + connect, "base-uri 'none'", "form-action 'none'", "frame-ancestors 'none'",
		"require-trusted-types-for 'script'", "trusted-types 'none'",
	}, "; ")
}

func (p *page) register(mux *http.ServeMux) {
	for _, path := range []string{"/{$}", "/portal", "/portal/{$}", "/portal/app", "/portal/app/{$}"} {
		mux.HandleFunc("GET "+path, p.redirectHome)
	}
	for _, pattern := range []string{apitype.PathSettingsPage, apitype.PathSettingsPage + "/{file...}"} {
		mux.HandleFunc("GET "+pattern, p.get)
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			httpx.Reject(p.s.log, w, r, httpx.MethodNotAllowed("GET, HEAD"))
		})
	}
}

// redirectHome names the public origin if that is under localhost. kubectl port-forward prints the address 127.0.0.1, at
// which the page cannot sign in.
func (p *page) redirectHome(w http.ResponseWriter, r *http.Request) {
	home := apitype.PathHomePage
	origin, _ := url.Parse(p.s.o.PublicOrigin) // trustPublicOrigin has checked it
	if netguard.IsLocalhost(origin.Hostname()) {
		home = origin.JoinPath(home).String()
	}
	http.Redirect(w, r, home, http.StatusFound)
}

// get serves a file, falling back to index.html for client-side routes.
func (p *page) get(w http.ResponseWriter, r *http.Request) {
	name := r.PathValue("file")
	f, found := p.files[name]
	if !found {
		if strings.HasPrefix(name, pageAssets) {
			httpx.WriteProblem(p.s.log, w, r, fault.New(fault.NotFound, "file not found").
				WithHint("reload the page; it has been updated since you opened it"))
			return
		}
		name = pageIndex
		if f, found = p.files[name]; !found {
			p.missing(w)
			return
		}
	}

	w.Header().Set("Cache-Control", "no-cache")
	if name == pageIndex {
		w.Header().Set("Content-Security-Policy", pagePolicy(append(strings.Fields(p.appOrigins), p.s.auth.BrowserOrigins(r.Context())...)))
		w.Header().Set("Cache-Control", "no-store") // so that Back after signing out reloads the page
		if token := auth.PageToken(r); token != "" {
			writeSignedInPage(w, f, token)
			return
		}
	}

	if f.immutable {
		w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	}

	send := f.plain
	if len(f.gzipped.body) > 0 {
		w.Header().Set("Vary", "Accept-Encoding")
		if acceptsGzip(r.Header) {
			send = f.gzipped
		}
	}

	w.Header().Set("ETag", send.tag)
	if httpx.NoneMatch(r.Header, send.tag) {
		w.WriteHeader(http.StatusNotModified)
		return
	}
	if len(f.gzipped.body) > 0 && send.tag == f.gzipped.tag {
		w.Header().Set("Content-Encoding", "gzip")
	}

	w.Header().Set("Content-Type", f.media)
	w.Header().Set("Content-Length", strconv.Itoa(len(send.body)))
	w.WriteHeader(http.StatusOK)
	_, _ = w.Write(send.body)
}

// writeSignedInPage writes index.html with the token of the browser's sign-in.
func writeSignedInPage(w http.ResponseWriter, index pageFile, token string) {
	meta := `<meta name="zae-sign-in" content="` + html.EscapeString(token) + `">`
	w.Header().Set("Content-Type", index.media)
	_, _ = w.Write(bytes.Replace(index.plain.body, []byte("<title>"), []byte(meta+"<title>"), 1))
}

const pageMissing = `<!doctype html>
<html lang="en">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>addons</title></head>
<body>
<h1>This binary was built without the page</h1>
<p>Use a release binary or image, or run <code>make build</code> with Node.js 26 or newer and without
<code>PAGE=no</code>.</p>
<p>You can also manage addons from a terminal with <code>zae addon list</code>, <code>zae addon add</code> and related commands.</p>
</body>
</html>
`

func (p *page) missing(w http.ResponseWriter) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(http.StatusNotImplemented)
	_, _ = w.Write([]byte(pageMissing))
}

// acceptsGzip evaluates Accept-Encoding (RFC 9110, §12.5.3).
func acceptsGzip(header http.Header) bool {
	others := false // the * entry
	for item := range strings.SplitSeq(strings.Join(header.Values("Accept-Encoding"), ","), ",") {
		coding, weight, weighed := strings.Cut(item, ";")
		_, value, _ := strings.Cut(weight, "=")
		quality, err := strconv.ParseFloat(strings.TrimSpace(value), 64)
		accepted := !weighed || (err == nil && quality > 0)
		switch strings.ToLower(strings.TrimSpace(coding)) {
		case "gzip":
			return accepted
		case "*":
			others = accepted
		}
	}
	return others
}

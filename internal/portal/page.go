package portal

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"mime"
	"net/http"
	"path"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

const (
	// pageIndex is the document of every address of the page that is no file of it.
	pageIndex = "index.html"
	// pageConfig is what the page is told of this instance.
	pageConfig = "config.json"
	// pageAssets is where files are whose names change with what is in them.
	pageAssets = "assets/"
)

// page is the settings page: the files that the binary was built with, each in the forms in which it is sent. They are all
// in memory, so that no path leads anywhere else.
type page struct {
	s     *Server
	files map[string]pageFile // none when the binary was built without the page
}

// pageFile is one file of the page.
type pageFile struct {
	media string
	plain representation
	// packed is the file compressed; empty where that gains nothing.
	packed representation
	// lasting tells that what is at this address never changes.
	lasting bool
}

// representation is one form of a file.
type representation struct {
	body []byte
	tag  string
}

// newPage reads the files of the page; nil is none.
func newPage(s *Server, files fs.FS) (*page, error) {
	p := &page{s: s, files: map[string]pageFile{}}
	config, err := json.Marshal(apitype.PageConfig{Issuer: s.auth.auth.Issuer, ClientID: s.o.WebClient})
	if err != nil {
		return nil, fmt.Errorf("portal: the settings page: %w", err)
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
		return nil, fmt.Errorf("portal: the settings page: %w", err)
	}
	return p, nil
}

func newPageFile(body []byte, media string, lasting bool) pageFile {
	sum := sha256.Sum256(body)
	tag := base64.RawURLEncoding.EncodeToString(sum[:15])
	f := pageFile{media: media, plain: representation{body, `"` + tag + `"`}, lasting: lasting}
	packed := &bytes.Buffer{}
	w, _ := gzip.NewWriterLevel(packed, gzip.BestCompression) // a level that there is
	_, _ = w.Write(body)                                      // a buffer takes all
	_ = w.Close()
	if packed.Len() < len(body)*9/10 {
		f.packed = representation{packed.Bytes(), `"` + tag + `-gzip"`}
	}
	return f
}

// pageMedia is the type of a file by its name. The types that a page is made of do not depend on what the machine knows.
func pageMedia(name string) string {
	switch path.Ext(name) {
	case ".html":
		return "text/html; charset=utf-8"
	case ".js", ".mjs":
		return "text/javascript; charset=utf-8"
	case ".css":
		return "text/css; charset=utf-8"
	case ".svg":
		return "image/svg+xml"
	case ".json", ".map":
		return "application/json"
	case ".webmanifest":
		return "application/manifest+json"
	case ".woff2":
		return "font/woff2"
	case ".txt":
		return textPlain
	}
	if media := mime.TypeByExtension(path.Ext(name)); media != "" {
		return media
	}
	return "application/octet-stream"
}

// pagePolicy is the Content-Security-Policy of the page: its own files, the API, and where it calls the issuer that it signs in at.
// Nothing inline and nothing evaluated; no document is put together from text.
func pagePolicy(callable []string) string {
	connect := strings.Join(append([]string{"'self'"}, callable...), " ")
	return strings.Join([]string{
		"default-src 'none'", "script-src 'self'", "style-src 'self'", "img-src 'self' data:", "font-src 'self'", "manifest-src 'self'",
		"connect-src " + connect, "base-uri 'none'", "form-action 'none'", "frame-ancestors 'none'",
		"require-trusted-types-for 'script'", "trusted-types 'none'",
	}, "; ")
}

// serve adds the page to the mux.
func (p *page) serve(mux *http.ServeMux) {
	for _, pattern := range []string{apitype.PathSettingsPage, apitype.PathSettingsPage + "/{file...}"} {
		mux.HandleFunc("GET "+pattern, p.get)
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			drain(r)
			p.s.problem(w, r, notAllowed("GET, HEAD"))
		})
	}
}

// get answers with a file, or with the document of the page: which of its views an address stands for, the page knows.
func (p *page) get(w http.ResponseWriter, r *http.Request) {
	name := r.PathValue("file")
	f, found := p.files[name]
	if !found {
		if strings.HasPrefix(name, pageAssets) {
			p.s.problem(w, r, &httpFault{
				Fault: fault.New(fault.NotFound, "file not found").
					WithHint("reload the page; it has been updated since you opened it"),
				status: http.StatusNotFound,
			})
			return
		}
		name = pageIndex
		if f, found = p.files[name]; !found {
			p.missing(w)
			return
		}
	}
	w.Header().Set("Cache-Control", "no-cache") // kept, and asked each time whether it is still right
	if name == pageIndex {
		w.Header().Set("Content-Security-Policy", pagePolicy(p.s.auth.issuer.callable(r.Context())))
		w.Header().Set("Cache-Control", "no-store") // a browser that goes back to it after a sign-out asks for it anew
	}
	if f.lasting {
		w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	}
	send := f.plain
	if len(f.packed.body) > 0 {
		w.Header().Set("Vary", "Accept-Encoding")
		if takesGzip(r.Header) {
			send = f.packed
		}
	}
	w.Header().Set("ETag", send.tag)
	if noneMatch(r.Header, send.tag) {
		w.WriteHeader(http.StatusNotModified)
		return
	}
	if len(f.packed.body) > 0 && send.tag == f.packed.tag {
		w.Header().Set("Content-Encoding", "gzip")
	}
	w.Header().Set("Content-Type", f.media)
	w.Header().Set("Content-Length", strconv.Itoa(len(send.body)))
	w.WriteHeader(http.StatusOK)
	_, _ = w.Write(send.body) // a caller that has gone misses nothing
}

// pageMissing is what a binary without the page says in its place. It has no script and no style.
const pageMissing = `<!doctype html>
<html lang="en">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>addons</title></head>
<body>
<h1>The settings page is not part of this binary</h1>
<p>Use a release binary or image, or run <code>make build</code> with Node.js 20.19 or newer and without
<code>PAGE=no</code>.</p>
<p>You can also manage addons from a terminal with <code>zae addon list</code>, <code>zae addon add</code> and related commands.</p>
</body>
</html>
`

func (p *page) missing(w http.ResponseWriter) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(http.StatusNotImplemented)
	_, _ = w.Write([]byte(pageMissing)) // a caller that has gone misses nothing
}

// takesGzip tells whether a caller reads gzip (RFC 9110, §12.5.3).
func takesGzip(header http.Header) bool {
	others := false // what * says
	for one := range strings.SplitSeq(strings.Join(header.Values("Accept-Encoding"), ","), ",") {
		coding, weight, weighed := strings.Cut(one, ";")
		_, value, _ := strings.Cut(weight, "=")
		quality, err := strconv.ParseFloat(strings.TrimSpace(value), 64)
		wanted := !weighed || err == nil && quality > 0
		switch strings.ToLower(strings.TrimSpace(coding)) {
		case "gzip":
			return wanted
		case "*":
			others = wanted
		}
	}
	return others
}

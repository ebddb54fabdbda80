package main

import (
	_ "embed"
	"fmt"
	"html/template"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"zaentrum.io/zae/testbed"
)

// The section guideHeading of guidePage explains how to run real applications.
const (
	guidePage    = "docs/start/laptop.md"
	guideHeading = "## Install\n"
)

// markupLine matches the page's comments and code fences, which the plain-text guide omits.
var markupLine = regexp.MustCompile("(?m)^(<!--.*-->|```.*)\n")

var (
	//go:embed placeholder.html
	placeholderHTML string
	placeholderPage = template.Must(template.New("placeholder").Parse(placeholderHTML))
)

// servePlaceholder answers in place of the applications whose pods are simulated.
func servePlaceholder(w http.ResponseWriter, r *http.Request) {
	if strings.HasPrefix(r.URL.Path, "/.well-known/") {
		http.NotFound(w, r) // zae looks for a manifest there
		return
	}
	if r.URL.Query().Has("guide") {
		serveGuide(w)
		return
	}
	page := struct{ Addon, User string }{Addon: addonOf(r), User: r.Header.Get("Remote-User")}
	_ = placeholderPage.Execute(w, page) // fails only if the client has left
}

// addonOf returns the name in the path of a shared addon, or in the host of an isolated one.
func addonOf(r *http.Request) string {
	if prefix := r.Header.Get("X-Forwarded-Prefix"); prefix != "" {
		return path.Base(prefix)
	}
	name, _, _ := strings.Cut(r.Header.Get("X-Forwarded-Host"), ".")
	return name
}

func serveGuide(w http.ResponseWriter) {
	page, err := os.ReadFile(filepath.Join(testbed.Root(), guidePage))
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	_, rest, _ := strings.Cut(string(page), guideHeading)
	section, _, _ := strings.Cut(rest, "\n##")
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	fmt.Fprintf(w, "From %s in the checkout:\n%s", guidePage, markupLine.ReplaceAllString(section, ""))
}

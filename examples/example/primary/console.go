package main

import (
	"bytes"
	_ "embed"
	"html/template"
	"net/http"
)

var (
	//go:embed console.html
	consoleHTML string
	//go:embed console.js
	consoleScript []byte

	// console uses only relative URLs, so that it works under any path that the portal serves it at.
	console = template.Must(template.New("console").Parse(consoleHTML))
)

func writeConsole(w http.ResponseWriter, r *http.Request, o Options) {
	notes, dbErr := o.store().list(r.Context())
	var page bytes.Buffer
	err := console.Execute(&page, map[string]any{
		"Service": o.Service, "Version": o.Version, "Issuer": o.Issuer, "MaxLength": maxNoteLength,
		"Notes": notes, "Available": dbErr == nil, "Status": status(o, dbErr), "Sections": manifest(o).Setup.Sections,
	})
	if err != nil {
		http.Error(w, "internal error", http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	_, _ = w.Write(page.Bytes())
}

func writeConsoleScript(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "text/javascript; charset=utf-8")
	_, _ = w.Write(consoleScript)
}

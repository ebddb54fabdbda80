package main

import (
	"cmp"
	"encoding/json"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
)

// Options configures the handler.
type Options struct {
	Service, Version string
	Database         *Database // nil for none
	Memory           *Memory   // replaces Database if set
	Issuer           string
	Log              *slog.Logger
	ConfigKey        string // secret
	Data             string // directory; empty for none
}

func (o Options) store() noteStore {
	if o.Memory != nil {
		return o.Memory
	}
	return o.Database
}

// Manifest is the addon's capability document.
type Manifest struct {
	Service    string      `json:"service"`
	Kind       string      `json:"kind"`
	Version    string      `json:"version"`
	Commands   []Command   `json:"commands"`
	Checks     []Check     `json:"checks"`
	Topics     []string    `json:"topics"`
	UI         UI          `json:"ui"`
	Components []Component `json:"components"`
	Setup      Setup       `json:"setup"`
}

// Command describes an endpoint that the CLI can call.
type Command struct {
	Name    string `json:"name"`
	Summary string `json:"summary"`
	Method  string `json:"method"`
	Path    string `json:"path"`
	Role    string `json:"role"`
}

// Check describes a health endpoint that returns 200 when healthy.
type Check struct {
	Name string `json:"name"`
	Path string `json:"path"`
}

// UI describes how the addon appears in the portal.
type UI struct {
	App     App  `json:"app"`
	Console bool `json:"console"`
}

// App holds the addon's display metadata.
type App struct {
	Title       string `json:"title"`
	Description string `json:"description"`
	Icon        string `json:"icon"`
}

// Component is a part of the addon; Workload names its Deployment.
type Component struct {
	Name     string   `json:"name"`
	Workload string   `json:"workload"`
	Role     string   `json:"role"`
	Summary  string   `json:"summary"`
	Topics   []string `json:"topics,omitempty"`
}

// Setup declares the setup status endpoint and its sections.
type Setup struct {
	Path     string    `json:"path"`
	Sections []Section `json:"sections"`
}

// Section is a step of the setup.
type Section struct {
	Key         string `json:"key"`
	Title       string `json:"title"`
	Description string `json:"description"`
	Required    bool   `json:"required"`
	Target      string `json:"target"`
	Ord         int    `json:"ord"`
}

// Status is the response of the setup status endpoint.
type Status struct {
	State    string          `json:"state"`
	Sections []SectionStatus `json:"sections"`
}

// SectionStatus is the state of one section; Summary is plain text and never holds a secret.
type SectionStatus struct {
	Key     string `json:"key"`
	State   string `json:"state"`
	Summary string `json:"summary"`
}

// Setup states.
const (
	stateReady      = "ready"
	stateDegraded   = "degraded"
	stateNeedsSetup = "needs-setup"
)

const (
	manifestPath = "/.well-known/zaentrum-capability.json"
	setupPath    = "/api/setup"
	notesPath    = "/api/notes"
)

// NewHandler serves the manifest, the setup status, the notes, the console and a health check.
func NewHandler(o Options) http.Handler {
	notes := &notesAPI{db: o.store(), auth: &authenticator{issuer: o.Issuer}, log: cmp.Or(o.Log, slog.Default())}
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+manifestPath, func(w http.ResponseWriter, _ *http.Request) { writeJSON(w, http.StatusOK, manifest(o)) })
	mux.HandleFunc("GET "+setupPath, func(w http.ResponseWriter, r *http.Request) {
		_, err := o.store().list(r.Context())
		writeJSON(w, http.StatusOK, status(o, err))
	})
	mux.HandleFunc("GET "+notesPath, notes.list)
	mux.HandleFunc("POST "+notesPath, notes.add)
	mux.HandleFunc("GET /healthz", healthy)
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) { writeConsole(w, r, o) })
	mux.HandleFunc("GET /console.js", writeConsoleScript)
	return securityHeaders(mux)
}

// healthy ignores the database, because restarting the pod would not end an outage.
func healthy(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	_, _ = w.Write([]byte("ok\n"))
}

// securityHeaders blocks inline scripts and everything from other origins.
func securityHeaders(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Content-Security-Policy", "default-src 'none'; script-src 'self'; connect-src 'self'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'")
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Referrer-Policy", "no-referrer")
		h.Set("Cache-Control", "no-store")
		next.ServeHTTP(w, r)
	})
}

func manifest(o Options) Manifest {
	m := Manifest{
		Service:  o.Service,
		Kind:     "addon",
		Version:  o.Version,
		Commands: []Command{{Name: "setup", Summary: "show what is left to set up", Method: http.MethodGet, Path: setupPath, Role: "zaentrum-admin"}},
		Checks:   []Check{{Name: "health", Path: "/healthz"}},
		Topics:   []string{},
		UI: UI{
			App:     App{Title: o.Service, Description: "An example addon with a worker", Icon: "puzzle"},
			Console: true,
		},
		Components: []Component{
			{Name: "primary", Workload: o.Service, Role: "primary", Summary: "manifest, console and API"},
		},
		Setup: Setup{Path: setupPath, Sections: []Section{
			{Key: "database", Title: "Database", Description: "Where the addon keeps its records", Required: true, Target: "#/database", Ord: 1},
			{Key: "encryption", Title: "Encryption", Description: "The key that settings are encrypted with", Required: true, Target: "#/encryption", Ord: 2},
			{Key: "storage", Title: "Storage", Description: "Where the addon keeps its files", Target: "#/storage", Ord: 3},
		}},
	}
	if o.Service == "example" {
		m.Topics = []string{"example.item.done"}
		m.Components = append(m.Components, Component{
			Name: "worker", Workload: "example-worker", Role: "required",
			Summary: "processes the items that the primary component accepts", Topics: m.Topics,
		})
	}
	return m
}

// status reports the setup state. dbErr is the result of reading the notes.
func status(o Options, dbErr error) Status {
	s := Status{State: stateReady}
	add := func(key, state, summary string) {
		s.Sections = append(s.Sections, SectionStatus{key, state, summary})
		if state == stateNeedsSetup || (state == stateDegraded && s.State == stateReady) {
			s.State = state
		}
	}
	state, summary := diagnose(dbErr)
	if o.Memory != nil {
		summary = "notes are kept in memory, until this server stops"
	}
	add("database", state, summary)
	if o.ConfigKey == "" {
		add("encryption", stateNeedsSetup, "no encryption key is set")
	} else {
		add("encryption", stateReady, "an encryption key is set")
	}
	switch {
	case o.Data == "":
		add("storage", stateReady, "no data directory is configured")
	case !writable(o.Data):
		add("storage", stateDegraded, "the data directory is not writable")
	default:
		add("storage", stateReady, "the data directory is writable")
	}
	return s
}

func writable(dir string) bool {
	f, err := os.CreateTemp(dir, ".probe-*")
	if err != nil {
		return false
	}
	_ = f.Close()
	return os.Remove(filepath.Clean(f.Name())) == nil
}

func writeJSON(w http.ResponseWriter, status int, v any) {
	text, err := json.Marshal(v)
	if err != nil {
		http.Error(w, "internal error", http.StatusInternalServerError)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_, _ = w.Write(append(text, '\n'))
}

package oidc

import (
	_ "embed"
	"html/template"
	"maps"
	"net/http"
	"slices"
)

//go:embed pages.css
var style string

// The pages are plain forms, so that tests can submit them without a browser.
var pages = template.Must(template.New("").Parse(`
{{define "head"}}<!DOCTYPE html>
<html lang="en">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>{{.}}</title>
<style>` + style + `</style></head>
<body><main>
<h1>{{.}}</h1>{{end}}

{{define "message"}}{{template "head" .Title}}
<p role="status">{{.Text}}</p>
</main></body></html>
{{end}}

{{define "login"}}{{template "head" "Sign in to zae"}}
<p>This is a stand-in for your identity provider, so its users have no passwords.</p>
<form method="post" action="/login">
<input type="hidden" name="id" value="{{.ID}}">
{{range .Users}}<p class="user"><button name="user" value="{{.Name}}">Sign in as {{.Name}}</button> {{.Description}}</p>
{{end}}</form>
</main></body></html>
{{end}}

{{define "device"}}{{template "head" "Connect a device"}}
<form method="post" action="/device">
<p><label>Code the device shows: <input name="user_code" value="{{.Code}}" autocomplete="off" required></label></p>
<p><label>You are: <select name="user">{{range .Users}}<option>{{.}}</option>{{end}}</select></label></p>
<p><button name="action" value="approve">Approve</button> <button name="action" value="deny">Deny</button></p>
</form>
</main></body></html>
{{end}}`))

func (p *Provider) render(w http.ResponseWriter, status int, name string, data any) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	// Prevent clickjacking.
	w.Header().Set("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'")
	w.WriteHeader(status)
	_ = pages.ExecuteTemplate(w, name, data) // the browser may have disconnected
}

// page shows a message.
func (p *Provider) page(w http.ResponseWriter, status int, title, text string, n logEntry) logEntry {
	p.render(w, status, "message", struct{ Title, Text string }{title, text})
	return n
}

func (p *Provider) userNames() []string { return slices.Sorted(maps.Keys(p.users)) }

func (p *Provider) loginPage(w http.ResponseWriter, r *http.Request) logEntry {
	id := r.FormValue("id")
	p.mu.Lock()
	l := p.logins[id]
	p.mu.Unlock()
	if l == nil {
		return p.page(w, http.StatusNotFound, "Sign in", "The sign-in has expired.", logEntry{})
	}
	p.render(w, http.StatusOK, "login", struct {
		ID    string
		Users map[string]User
	}{id, p.users})
	return logEntry{client: l.client.ID}
}

func (p *Provider) devicePage(w http.ResponseWriter, r *http.Request) logEntry {
	p.render(w, http.StatusOK, "device", struct {
		Code  string
		Users []string
	}{r.FormValue("user_code"), p.userNames()})
	return logEntry{}
}

func (p *Provider) deviceDecision(w http.ResponseWriter, r *http.Request) logEntry {
	userCode, user := r.PostFormValue("user_code"), r.PostFormValue("user")
	var err error
	text := "The device is connected. You can close this page."
	switch r.PostFormValue("action") {
	case "deny":
		text = "The device was refused."
		err = p.DenyDevice(userCode)
	default:
		err = p.ApproveDevice(userCode, user)
	}
	if err != nil {
		return p.page(w, http.StatusBadRequest, "Connect a device", "Nothing was connected: "+err.Error()+".", logEntry{err: err})
	}
	return p.page(w, http.StatusOK, "Connect a device", text, logEntry{user: user})
}

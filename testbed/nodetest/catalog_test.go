package nodetest

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// catalogApp describes how to use the application of a built-in chart.
type catalogApp struct {
	name string
	// slow is set unless the image is on every node.
	slow       bool
	adminsOnly bool
	// client returns the program that web/e2e/clients.test.ts runs with a password, if any. It is for the slow tier.
	client func(context.Context, io.Writer) (string, error)
	save   func(v *appVisit, text string)
	// login is the application's own step of a sign-in, and adminPath is for its admins only. Both are optional.
	login     func(*appVisit)
	adminPath string
	// read is the path whose response has the text.
	read string
	// routes are those that the manual suggests besides the chart's own. Each builds on the one before.
	routes []suggestedRoute
	// private lists paths besides read that a stranger must not see.
	private []string
}

var catalogApps = []catalogApp{
	{
		name: "miniflux", read: "/categories", adminPath: "/users", private: []string{"/v1/categories"},
		routes: []suggestedRoute{passThrough("/healthz")},
		login:  func(v *appVisit) { v.do(http.MethodGet, "/oauth2/oidc/redirect", "") },
		save: func(v *appVisit, text string) {
			form := url.Values{"title": {text}, "csrf": {v.find("/category/create", `name="csrf" value="([^"]+)"`)}}
			v.do(http.MethodPost, "/category/save", form.Encode(), "Content-Type", "application/x-www-form-urlencoded")
		},
	},
	{
		name: "gitea", slow: true, read: "/auditor/notes/raw/branch/main/README.md", adminPath: "/-/admin",
		private: []string{"/admin/shared/raw/branch/main/README.md", "/admin/shared.git/info/refs?service=git-upload-pack", "/explore/users", "/api/v1/repos/search"},
		routes: []suggestedRoute{
			passThrough("/api/healthz"),
			{flags: "--pass-through=false --access public --sign-in-path /user/login", open: "/api/healthz"},
			{flags: "--set anonymousAccess=true", open: "/admin/shared/raw/branch/main/README.md", publishes: true},
		},
		client: func(context.Context, io.Writer) (string, error) { return exec.LookPath("git") },
		login:  func(v *appVisit) { v.do(http.MethodGet, "/user/oauth2/zae", "") },
		save: func(v *appVisit, text string) {
			token := []string{"Authorization", "Bearer " + v.Token}
			v.do(http.MethodPost, "/api/v1/orgs", `{"username": "auditor"}`, token...)
			repository := `{"name": "notes", "private": true, "auto_init": true, "description": "` + text + `"}`
			v.do(http.MethodPost, "/api/v1/orgs/auditor/repos", repository, token...)
			v.do(http.MethodPost, "/api/v1/user/repos", `{"name": "shared", "auto_init": true}`, token...)
			namesake := visitApp(v.harness, "gitea", "auditor")
			if status, _, err := namesake.requestURL(http.MethodGet, v.origin+"/api/v1/repos/auditor/notes", ""); status != http.StatusUnauthorized {
				v.Errorf("a user with the organization's name gets %d %v for its repository, want 401", status, err)
			}
		},
	},
	{
		name: "actual", slow: true, adminsOnly: true, read: "/sync/download-user-file",
		routes: []suggestedRoute{passThrough("/health")}, private: []string{"/sync/list-user-files", "/admin/users"},
		client: func(context.Context, io.Writer) (string, error) { return "", nil },
		login: func(v *appVisit) {
			var started struct{ Data struct{ ReturnURL string } }
			v.must(json.Unmarshal([]byte(v.do(http.MethodPost, "/account/login", `{"returnUrl": "`+v.origin+`"}`)), &started))
			v.headers = []string{"X-Actual-Token", v.follow(started.Data.ReturnURL).Query().Get("token"), "X-Actual-File-Id", "budget"}
			v.find("/account/validate", `"userName":"admin","permission":"ADMIN"`)
		},
		save: func(v *appVisit, text string) {
			v.do(http.MethodPost, "/sync/upload-user-file", text, "X-Actual-Name", "budget", "Content-Type", "application/encrypted-file")
		},
	},
	{
		name: "webdav", client: images.RcloneProgram, read: "/note.txt", private: []string{"/"},
		routes: []suggestedRoute{passThrough(""), {flags: "--pass-through=false --access public"}},
		save:   func(v *appVisit, text string) { v.do(http.MethodPut, "/note.txt", text) },
	},
	{
		name: "radicale", slow: true, client: images.VdirsyncerProgram, read: "/admin/tasks/a.ics",
		routes: []suggestedRoute{passThrough("/.web/")},
		save: func(v *appVisit, text string) {
			v.do("MKCALENDAR", "/admin/tasks/", "")
			v.do(http.MethodPut, "/admin/tasks/a.ics", "BEGIN:VCALENDAR\nBEGIN:VTODO\nUID:a\nSUMMARY:"+text+"\nEND:VTODO\nEND:VCALENDAR\n")
			other := visitApp(v.harness, "radicale", "viewer")
			status, _, err := other.send(http.MethodGet, v.origin+"/admin/tasks/a.ics", "", "X-Remote-User", "admin")
			if status != http.StatusForbidden {
				v.Errorf("another user gets %d %v for the task, want 403", status, err)
			}
		},
	},
	{
		name: "node-red", slow: true, adminsOnly: true, read: "/flows", private: []string{"/", "/hooks/../flows"},
		routes: []suggestedRoute{{flags: "--public-path /hooks"}, refusedPassThrough},
		save: func(v *appVisit, text string) {
			v.do(http.MethodPost, "/flows", `[{"id": "a", "type": "tab", "label": "`+text+`"}]`)
		},
	},
	{
		name: "code-server", slow: true, adminsOnly: true,
		read: "/vscode-remote-resource?path=/home/coder/note.txt", routes: []suggestedRoute{refusedPassThrough},
		// The editor saves through a protocol of its own, so this writes the file as its terminal would.
		save: func(v *appVisit, text string) { v.exec("deploy/code-server", "echo "+text+" > ~/note.txt") },
	},
	{
		name: "jupyterlab", slow: true, adminsOnly: true, read: "/api/contents/note.txt",
		routes: []suggestedRoute{refusedPassThrough},
		save: func(v *appVisit, text string) {
			file := `{"type": "file", "format": "text", "content": "` + text + `"}`
			v.do(http.MethodPut, "/api/contents/note.txt", file, "X-XSRFToken", v.cookie("_xsrf"))
			v.do(http.MethodPost, "/api/kernels", "{}", "X-XSRFToken", v.cookie("_xsrf"))
		},
	},
}

func TestCatalog_KeepsDataThroughRestore(t *testing.T) {
	charts, err := os.ReadDir(filepath.Join(testbed.Root(), "catalog"))
	if err != nil {
		t.Fatal(err)
	}
	for _, dir := range charts {
		if dir.IsDir() && !slices.ContainsFunc(catalogApps, func(app catalogApp) bool { return app.name == dir.Name() }) {
			t.Errorf("the built-in chart %s has no test", dir.Name())
		}
	}
	b := withBackups(newNode(t), seededStorage(t))
	run := func(name string, test func(*harness)) {
		t.Run(name, func(t *testing.T) { test(wrap(t, b.Real, nil)) })
	}
	for _, app := range catalogApps {
		run(app.name, func(h *harness) { app.check(h, app.chart()) })
	}
	run("init", func(h *harness) {
		image, _, err := images.Rclone(h.ctx, nil)
		h.must(err)
		image.Config.Cmd = strings.Fields("serve webdav /srv/files --addr=:3000 --config=")
		ref, err := h.PushImage(h.ctx, "files:1", image)
		h.must(err)
		dir := h.TempDir()
		h.zae(0, "addon", "init", "files", "--dir", dir, "--image", ref, "--port", "3000", "--data", "/srv/files",
			"--oidc-callback", "/callback")
		save := func(v *appVisit, text string) { v.do(http.MethodPut, "/a.txt", text) }
		catalogApp{name: "files", save: save, read: "/a.txt"}.check(h, dir)
	})
}

// chart returns the argument of zae addon add. The node's registry also has the charts whose images are on every node.
func (app catalogApp) chart() string {
	if !app.slow {
		return "builtin/" + app.name
	}
	return app.name
}

// check installs the application, saves something, and reads it after a backup, a removal and a restore.
func (app catalogApp) check(h *harness, chart string) {
	h.extendTimeout(time.Hour)
	browses := app.client != nil && tier.All()
	if !browses {
		h.Parallel()
	}
	if app.slow {
		tier.Slow(h.T)
		version, err := h.PushBuiltinImage(h.ctx, app.name)
		h.must(err)
		h.Log("the image has version", version)
	}
	h.Cleanup(func() {
		if h.Failed() {
			h.Log(h.Kubectl(h.ctx, "", "logs", "--tail=30", "--all-containers", "deploy/"+app.name))
		}
	})
	h.zae(0, "addon", "add", chart, "--create-services", "--yes", "--wait", "--timeout", "15m")
	if browses {
		program, err := app.client(h.ctx, os.Stderr)
		h.must(err)
		h.browse("clients.test.ts", "ZAE_E2E_ADDON="+app.name, "ZAE_E2E_CLIENT="+program)
		h.Parallel() // only now, so that one browser runs at a time
	}
	text := rand.Text()
	admin := app.signIn(h)
	app.save(admin, text)
	admin.find(app.read, text)
	h.Log("saved and read")
	app.checkRestore(h, text)
}

// checkRestore reads the saved text after a backup, a removal and a restore.
func (app catalogApp) checkRestore(h *harness, text string) {
	// An earlier addon of this name may have left backups, so the restore must name this one.
	created := regexp.MustCompile(`backup (\w+) of`).FindStringSubmatch(h.run(0, "addon backup "+app.name).String())
	if created == nil {
		h.Fatal("zae addon backup printed no ID")
	}
	h.run(0, "addon remove "+app.name+" --yes")
	if h.get("postgresclusters/"+app.name, ".metadata.uid") != "" {
		h.run(0, "service delete postgres/"+app.name+" --yes --wait")
	}
	h.kubectl("delete", "configmap", "-l", "zaentrum.io/stored-chart,zaentrum.io/addon="+app.name)
	wait.For(h, "the data is deleted", func() error {
		return wait.Len(append(h.list("pvc", "zaentrum.io/addon="+app.name), h.list("pvc", "cnpg.io/cluster="+app.name)...), 0)
	})
	h.run(0, "addon restore "+app.name+" --yes --backup "+created[1])
	app.signIn(h).find(app.read, text)
}

// signIn checks who can open the application, and returns an admin's visit. Another user arrives first.
func (app catalogApp) signIn(h *harness) *appVisit {
	h.Helper()
	if user := visitApp(h, app.name, "viewer"); (user == nil) != app.adminsOnly {
		h.Errorf("a user who is not an admin is admitted: %t", user != nil)
	} else if user != nil {
		app.open(user, http.StatusForbidden)
	}
	if status, _, err := h.send(http.MethodGet, h.AddonURL(app.name)+app.read, "", "Remote-User", "admin"); status != http.StatusUnauthorized {
		h.Errorf("an anonymous request gets %d %v, want 401", status, err)
	}
	admin := visitApp(h, app.name, "admin")
	if admin == nil {
		h.Fatal("an admin is not admitted")
	}
	app.open(admin, http.StatusOK)
	return admin
}

func (app catalogApp) open(v *appVisit, adminStatus int) {
	v.Helper()
	if app.login != nil {
		app.login(v)
	}
	v.do(http.MethodGet, "/", "")
	if app.adminPath == "" {
		return
	}
	if status, _, err := v.send(http.MethodGet, v.origin+app.adminPath, "", v.headers...); status != adminStatus {
		v.Errorf("GET %s: %d %v, want %d", app.adminPath, status, err, adminStatus)
	}
}

// appVisit sends one user's requests to an application, with a browser's cookies.
type appVisit struct {
	*harness
	origin  string
	headers []string
}

// visitApp signs in as a browser and the portal's page do. It returns nil if the user is not admitted.
func visitApp(h *harness, addon, user string) *appVisit {
	h.Helper()
	return visitAppWithToken(h, addon, h.userToken(user))
}

func visitAppWithToken(h *harness, addon, token string) *appVisit {
	h.Helper()
	client, installation, own := *h.HTTP, *h.Real, *h
	var err error
	client.Jar, err = cookiejar.New(nil)
	h.must(err)
	installation.HTTP = &client
	own.Real = &installation
	installation.Token = token
	v := &appVisit{harness: &own, origin: h.AddonURL(addon)}
	challenge := v.follow(v.origin + "/.zae/sign-in").Query().Get("challenge")
	status, answer, err := v.request(http.MethodPost, "/api/portal/sessions", `{"addon": "`+addon+`", "challenge": "`+challenge+`"}`)
	h.must(err)
	if status == http.StatusForbidden {
		return nil
	}
	var link struct{ URL string }
	if json.Unmarshal([]byte(answer), &link) != nil || link.URL == "" {
		h.Fatalf("signing in: %d %s", status, answer)
	}
	v.follow(link.URL)
	return v
}

// follow returns the URL at which the redirects from an address end.
func (v *appVisit) follow(address string) *url.URL {
	v.Helper()
	req, err := http.NewRequestWithContext(v.ctx, http.MethodGet, address, nil)
	v.must(err)
	resp, err := v.HTTP.Do(req)
	v.must(err)
	defer resp.Body.Close()
	return resp.Request.URL
}

// do returns the body of a successful response.
func (v *appVisit) do(method, path, body string, headers ...string) string {
	v.Helper()
	status, answer, err := v.send(method, v.origin+path, body, append(headers, v.headers...)...)
	if status/100 != 2 {
		v.Fatalf("%s %s: %d %.500s %v", method, path, status, answer, err)
	}
	return answer
}

// find returns the last group of a pattern that a page must match.
func (v *appVisit) find(path, pattern string) string {
	v.Helper()
	page := v.do(http.MethodGet, path, "")
	match := regexp.MustCompile(pattern).FindStringSubmatch(page)
	if match == nil {
		v.Fatalf("GET %s lacks %s: %.2000s", path, pattern, page)
	}
	return match[len(match)-1]
}

func (v *appVisit) cookie(name string) string {
	origin, err := url.Parse(v.origin)
	v.must(err)
	for _, cookie := range v.HTTP.Jar.Cookies(origin) {
		if cookie.Name == name {
			return cookie.Value
		}
	}
	return ""
}

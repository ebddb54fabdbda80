package nodetest

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/oauth2"

	"zaentrum.io/zae/testbed/dex"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/oidcprovider"
	"zaentrum.io/zae/testbed/stack"
)

const dexAdmin, dexDev, dexGuest = "admin@example.org", "dev@example.org", "guest@example.org"

// dexHarness is an installation with the bundled provider and backups. Its CLI uses the session of zae login.
type dexHarness struct {
	*backupHarness
	issuer      string
	installArgs string
}

// prepareDexNode gives Dex the host of an addon named login, which zae's pods resolve to themselves, as without hairpin NAT.
func prepareDexNode(h *harness, storage string) *dexHarness {
	h.extendTimeout(time.Hour)
	d := &dexHarness{backupHarness: &backupHarness{harness: h, storage: storage, stopS3: func() {}}, issuer: h.AddonURL("login")}
	apps, err := h.PushApplications(h.ctx)
	h.must(err)
	d.restic, err = h.PushRestic(h.ctx)
	h.must(err)
	d.startS3Server()
	h.Cleanup(d.stopS3)
	h.kubectl("create", "namespace", h.Namespace)
	h.kubectl("label", "namespace", h.Namespace, "pod-security.kubernetes.io/enforce=restricted")
	h.kubectl("create", "secret", "generic", "zae-backups", "--from-literal=RESTIC_PASSWORD="+resticPassword,
		"--from-literal=AWS_ACCESS_KEY_ID="+s3AccessKey, "--from-literal=AWS_SECRET_ACCESS_KEY="+s3SecretKey)
	d.installArgs = strings.Join(slices.Concat(h.InstallArgs(), smallInstallation, apps), " ") + " --issuer " + d.issuer +
		" --set dex.enabled=true,dex.adminEmail=" + dexAdmin + ",apps.sessionLifetime=90s,addonBackups.repository=" + repository +
		",hostAliases[0].ip=127.0.0.1,hostAliases[0].hostnames={login." + h.Node.AppsDomain() + "}"
	return d
}

func (d *dexHarness) pushDex() string {
	used, err := d.PushDex(d.ctx)
	d.must(err)
	d.Log("counterpart:", used)
	return used
}

// cli is like run, without the token of the node's own provider.
func (d *dexHarness) cli(exit int, args string, want ...string) stack.Result {
	d.Helper()
	r, err := d.Zae(d.ctx, stack.Call{Args: strings.Fields(args), Env: []string{"ZAE_TOKEN="}})
	d.must(err)
	output := strings.Join(strings.Fields(r.Stderr+" "+r.Stdout), " ")
	if r.Exit != exit {
		d.Fatalf("exit %d, want %d\n%s", r.Exit, exit, r)
	} else if slices.ContainsFunc(want, func(part string) bool { return !strings.Contains(output, part) }) {
		d.Errorf("want %q in %s", want, r)
	}
	return r
}

var printedSignInURL = regexp.MustCompile(`(?m)^  (?:or open )?(https://\S+\?\S+)`)

// signInOpener is called with each sign-in URL that is written to it.
type signInOpener func(address string)

func (open signInOpener) Write(text []byte) (int, error) {
	if match := printedSignInURL.FindSubmatch(text); match != nil {
		open(string(match[1]))
	}
	return len(text), nil
}

func (d *dexHarness) loginAsAdmin(password string, flags ...string) {
	d.Helper()
	ctx, cancel := context.WithTimeout(d.ctx, 2*time.Minute)
	defer cancel()
	browser := signInOpener(func(address string) {
		if err := dex.SignIn(ctx, d.HTTP, address, dexAdmin, password); err != nil {
			d.Error(err)
			cancel()
		}
	})
	r, err := d.Zae(ctx, stack.Call{Args: append([]string{"login"}, flags...), Env: []string{"ZAE_TOKEN=", "BROWSER=true"}, Echo: browser})
	if err != nil || r.Exit != 0 {
		d.Fatalf("%v\n%s", err, r)
	}
}

// expireLogin makes the next command of a released CLI use the refresh token.
func (d *dexHarness) expireLogin() {
	d.Helper()
	file, expiry := filepath.Join(d.Home, ".config/zae/sessions.json"), regexp.MustCompile(`"expiry":\s*"[^"]*"`)
	text, err := os.ReadFile(file)
	if err != nil || !expiry.Match(text) {
		d.Fatal("there is no session:", err)
	}
	d.must(os.WriteFile(file, expiry.ReplaceAll(text, []byte(`"expiry":"2001-01-01T00:00:00Z"`)), 0o600))
}

func (d *dexHarness) tokenOf(email, password string) string {
	d.Helper()
	token, err := dex.Token(d.ctx, d.HTTP, d.issuer, email, password)
	d.must(err)
	return token
}

func (d *dexHarness) expectWrongPassword(email, password string) {
	d.Helper()
	if _, err := dex.Token(d.ctx, d.HTTP, d.issuer, email, password); err == nil || !strings.Contains(err.Error(), "Invalid Email Address") {
		d.Errorf("the sign-in of %s: %v", email, err)
	}
}

// awaitAccess waits for the statuses that a token gets from the addon webdav and from an admin's endpoint.
func (d *dexHarness) awaitAccess(token string, addon, api int) {
	d.Helper()
	for url, want := range map[string]int{d.AddonURL("webdav"): addon, d.URL + "/api/portal/users": api} {
		wait.Within(d, 30*time.Second, url+" responds with "+http.StatusText(want), func() error {
			status, _, _ := d.send(http.MethodGet, url, "", "Authorization", "Bearer "+token)
			return wait.Equal(status, want)
		})
	}
}

// awaitDex waits until only the newest pod remains, and answers.
func (d *dexHarness) awaitDex() {
	d.Helper()
	d.kubectl("rollout", "status", "deploy/zae-dex")
	wait.For(d, "Dex answers", func() error {
		pods := d.list("pod", "app.kubernetes.io/name=zae-dex")
		status, _, _ := d.send(http.MethodGet, d.issuer+"/keys", "")
		return errors.Join(wait.Len(pods, 1), wait.Equal(status, http.StatusOK))
	})
}

func (d *dexHarness) checkBrowser(admin, dev string) {
	text, err := oidcprovider.VisitPage(d.ctx, oidcprovider.Visit{PortalURL: d.URL, User: dexAdmin, Password: admin, Enter: d.Node.Enter})
	if err != nil || !strings.Contains(text, "adminSign out") {
		d.Errorf("the page: %v\n%s", err, text)
	}
	out, err := d.browse("dex-renewal.mjs", d.AddonURL("webdav")+"/", dexDev, dev)
	if err != nil || out != "new tab: renewed\nfirst tab: renewed\n" {
		d.Errorf("the session's renewal: %v\n%s", err, out)
	}
}

// checkConnector uses the connector that Dex has for its own tests, whose one user has a password in its configuration.
func (d *dexHarness) checkConnector() {
	const secret = "c4n4ry-$connector"
	d.kubectl("create", "secret", "generic", "connectors", "--from-literal=TEAM="+secret)
	d.cli(0, `install --yes --set dex.connectorSecret=connectors --set-json `+
		`dex.connectors=[{"type":"mockPassword","id":"team","name":"Team","config":{"username":"u","password":"$TEAM"}}]`)
	d.awaitDex()
	token, err := dex.Token(d.ctx, d.HTTP, d.issuer, "u", secret, oauth2.SetAuthURLParam("connector_id", "team"))
	d.must(err)
	d.awaitAccess(token, http.StatusForbidden, http.StatusForbidden)
	d.cli(0, "user list", "kilgore@kilgore.trout active")
}

func TestBundledProvider(t *testing.T) {
	tier.Slow(t)
	storage := t.TempDir()
	d := prepareDexNode(newNode(t), storage)

	t.Log("the first run fails, because Dex's image is missing")
	failed := d.cli(1, d.installArgs+" --timeout 15s")
	used := d.pushDex()
	d.kubectl("delete", "pod", "-l", "app.kubernetes.io/name=zae-dex") // ends the backoff
	installed := d.cli(0, d.installArgs)
	t.Log(installed)
	admin := dex.Password(installed.Stdout)
	again := d.cli(0, "install --yes", "zae unchanged")
	stored := d.kubectl("get", "configmaps,passwords", "-o", "yaml")
	if dex.Password(failed.Stdout+again.Stdout) != "" || strings.Contains(installed.Stderr+stored, admin) {
		t.Fatalf("the password must appear exactly once:\n%s\n%s", failed, again)
	}
	d.cli(2, "install --yes --issuer "+d.Node.Identity.Issuer(), "dex.enabled=false")
	d.awaitDex()
	for _, flags := range [][]string{{"--device"}, nil} {
		d.loginAsAdmin(admin, flags...)
		d.cli(0, "whoami", "user admin ", "roles zaentrum-admin admin yes")
	}
	t.Log(d.cli(0, "doctor"))
	d.cli(0, "addon add webdav --role family --yes --wait")
	d.cli(1, "addon add webdav --name login --dry-run", "the identity provider's host")

	t.Log("roles, a reset and a removal apply to tokens that were already issued")
	first := dex.Password(d.cli(0, "user add Dev@example.org --role zaentrum-admin").Stdout)
	token := d.tokenOf(dexDev, first)
	d.cli(0, "user set-roles dev family,zaentrum-admin")
	d.awaitAccess(token, http.StatusOK, http.StatusOK)
	d.cli(0, "user set-roles dev family")
	d.awaitAccess(token, http.StatusOK, http.StatusForbidden)
	dev := dex.Password(d.cli(0, "user reset-password dev").Stdout)
	d.awaitAccess(token, http.StatusUnauthorized, http.StatusUnauthorized)
	d.expectWrongPassword(dexDev, first)
	guest := dex.Password(d.cli(0, "user add "+dexGuest+" --role family").Stdout)
	token = d.tokenOf(dexGuest, guest)
	d.awaitAccess(token, http.StatusOK, http.StatusForbidden)
	d.cli(0, "user remove guest --yes")
	d.awaitAccess(token, http.StatusUnauthorized, http.StatusUnauthorized)
	d.expectWrongPassword(dexGuest, guest)
	d.cli(0, "audit", "set-roles dev family", "remove guest")

	t.Log("sign-ins survive a restart")
	d.kubectl("rollout", "restart", "deploy/zae-dex")
	d.awaitDex()
	d.cli(0, "user set-roles admin family,zaentrum-admin")
	d.checkBrowser(admin, dev)

	t.Log("a kubeconfig recovers the admin, and ends their sign-in")
	admin = dex.Password(d.cli(0, "user reset-password "+dexAdmin+" --direct").Stdout)
	wait.For(d, "the sign-in ends", func() error {
		r, err := d.Zae(d.ctx, stack.Call{Args: []string{"whoami"}, Env: []string{"ZAE_TOKEN="}})
		if err != nil {
			return err
		}
		return wait.That(r.Exit != 0, "%s", r)
	})
	d.cli(5, "user list", "zae login")
	d.loginAsAdmin(admin)

	t.Log("the cluster is lost")
	ids := d.cli(0, "user list -o name").Stdout
	d.cli(0, "addon backup webdav")
	d.awaitSavedUsers()
	d.stopS3()
	d.must(d.Node.Stop())
	d.dumped = true
	n, err := startNode(t.Context(), node.Options{})
	d.must(err)
	t.Cleanup(func() { d.must(n.Stop()) })
	r, err := onNode(t.Context(), n, "zaentrum")
	d = prepareDexNode(wrap(t, r, err), storage)
	d.pushDex()
	admin = dex.Password(d.cli(0, d.installArgs).Stdout)
	d.awaitDex()
	d.loginAsAdmin(admin)
	d.cli(0, "addon restore --all --yes")
	d.awaitAccess(d.tokenOf(dexDev, dev), http.StatusOK, http.StatusForbidden)
	d.expectWrongPassword(dexGuest, guest)
	d.cli(0, "whoami", "roles family, zaentrum-admin")
	t.Log(d.cli(0, "user list", "dev dev@example.org active", "guest guest@example.org removed"))
	if after := d.cli(0, "user list -o name").Stdout; after != ids {
		t.Errorf("the users' IDs changed from %q to %q", ids, after)
	}
	d.cli(1, "user add guest@example.com", "the name guest is or was used")

	t.Log("users and sign-ins survive a reinstallation")
	d.cli(0, "uninstall --yes", "the bundled provider's users")
	if r := d.cli(0, "install --yes"); dex.Password(r.Stdout) != "" {
		t.Errorf("a new password:\n%s", r)
	}
	d.awaitDex()
	d.cli(0, "user list", "dev dev@example.org active")
	if used != stack.FakeDex {
		d.checkConnector()
	}
}

// savedUsers returns the entries of a backup of people, with their hashes apart.
func savedUsers(data []byte) (entries []map[string]any, hashes []any) {
	r, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil || json.NewDecoder(r).Decode(&entries) != nil {
		return nil, nil
	}
	for _, entry := range entries {
		if account, ok := entry["dex"].(map[string]any); ok {
			hashes = append(hashes, account["hash"])
			delete(account, "hash")
		}
	}
	return entries, hashes
}

func (d *dexHarness) awaitSavedUsers() {
	wait.For(d, "the repository has the current users", func() error {
		mirror, err := base64.StdEncoding.DecodeString(d.get("configmap/zae-people", ".binaryData.people"))
		d.must(err)
		current, hashes := savedUsers(mirror)
		if len(slices.Compact(hashes)) != 1 {
			d.Fatal("the ConfigMap must have the same unusable hash for every user")
		}
		dump, _ := d.resticCommand("dump", "--no-lock", "--tag", "part=installation", "latest", "/users").Output()
		saved, _ := savedUsers(dump)
		return wait.That(reflect.DeepEqual(saved, current), "got %v, want %v", saved, current)
	})
}

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"

	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/stack"
)

const (
	notesPath = "/api/portal/apps/example/api/notes"
	demoNote  = "Stored in PostgreSQL before the upgrade"
)

// realDemo runs the example addon and Miniflux on a node with a real kubelet.
type realDemo struct {
	demo
	real *stack.Real
}

func runReal(ctx context.Context, zae string, keep bool) (err error) {
	if err := node.Supported(); err != nil {
		return err
	}
	title("Start a one-node cluster")
	n, err := node.Start(ctx, node.Options{Progress: os.Stdout, Publish: keep, Users: demoUsers()})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, n.Stop()) }()
	r, err := stack.OnNode(n, stack.Options{Zae: zae, Namespace: namespace, Progress: os.Stdout})
	if err != nil {
		return err
	}

	title("Push the example addon, Miniflux, Apache, CloudNativePG and PostgreSQL to the cluster's registry")
	chart, err := r.PushExample(ctx)
	if err != nil {
		return err
	}
	services, err := r.PushCloudNativePG(ctx)
	if err != nil {
		return err
	}
	apps, err := r.PushApplications(ctx)
	if err != nil {
		return err
	}

	title("Install zae")
	if err := r.Install(ctx, slices.Concat(services, apps, []string{"--set", "operator.replicas=1,services.replicas=1"})...); err != nil {
		return err
	}
	d := &realDemo{ctx: ctx, stack: r.Stack, tour: tourOutput(keep), real: r}
	d.storeNote(chart)
	d.step("Install Miniflux from the catalog, with a database of its own")
	// Pods cannot reach an issuer under localhost, so Miniflux reads its user from a header.
	d.zae("addon", "add", "miniflux", "--set", "admin.username=admin", "--oidc-callback=", "--create-services", "--yes", "--wait")
	if keep && d.err == nil {
		return d.keepRunning()
	}
	d.step("Remove the addons and their databases")
	for _, pair := range [][2]string{{"example", "postgres/main"}, {"miniflux", "postgres/miniflux"}} {
		d.zae("addon", "remove", pair[0], "--yes")
		d.waitFor("delete", "zaddon/"+pair[0])
		d.zae("service", "delete", pair[1], "--yes", "--wait")
	}
	if d.err == nil {
		fmt.Println("\ndemo: done; make demo REAL=1 KEEP=1 leaves the addons running for a browser")
	}
	return d.err
}

// storeNote installs the addon with a database, and shows that a note survives an upgrade.
func (d *realDemo) storeNote(chart string) {
	d.step("Create a PostgreSQL database")
	fmt.Fprintln(d.tour, "(CloudNativePG and PostgreSQL are real; cert-manager is a stand-in)")
	d.zae("service", "create", "postgres/main", "--yes", "--wait")

	d.step("Install the example addon and bind it to the database")
	d.zae("addon", "add", chart, "--version", "1.2.0", "--bind", "database.url=postgres/main", "--yes", "--wait")
	d.kubectl("get", "pods")

	d.step("Store a note through the proxy")
	body, _ := json.Marshal(map[string]string{"text": demoNote})
	fmt.Fprint(d.tour, d.request(http.MethodPost, d.real.URL+notesPath, string(body)))

	d.step("Upgrade to 1.3.0")
	d.zae("addon", "upgrade", "example", "--version", "1.3.0", "--yes", "--wait")

	d.step("Read the note from the database and from the addon's console")
	d.kubectl("exec", "main-1", "-c", "postgres", "--", "psql", "-d", "app", "-c", "TABLE notes")
	page := d.request(http.MethodGet, d.real.AddonURL("example"), "")
	if d.err != nil {
		return
	}
	if !strings.Contains(page, demoNote) {
		d.err = errors.New("the console does not show the note")
		return
	}
	fmt.Fprintf(d.tour, "the page shows %q\n", demoNote)
}

func (d *realDemo) step(text string) {
	if d.err == nil {
		title(text)
	}
}

// request sends a request as the admin and returns the body of a successful response.
func (d *realDemo) request(method, url, body string) string {
	if d.err != nil {
		return ""
	}
	fmt.Fprintln(d.tour, "\n"+strings.TrimSpace(method+" "+url+" "+body))
	req, err := http.NewRequestWithContext(d.ctx, method, url, strings.NewReader(body))
	if err != nil {
		d.err = err
		return ""
	}
	req.Header.Set("Authorization", "Bearer "+d.real.Token)
	resp, err := d.real.HTTP.Do(req)
	if err != nil {
		d.err = err
		return ""
	}
	defer resp.Body.Close()
	answer, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode >= http.StatusMultipleChoices {
		err = fmt.Errorf("%s %s: %s: %s", method, url, resp.Status, answer)
	}
	d.err = err
	return string(answer)
}

// keepRunning prints connection details and blocks until the demo is interrupted.
func (d *realDemo) keepRunning() error {
	title("The demo keeps running until Ctrl-C. Open in a browser on this machine:")
	if err := printPageURL(d.ctx, d.real.HTTP, d.stack); err != nil {
		return err
	}
	fmt.Println("home page:     " + d.stack.Page() + "/home")
	fmt.Println("Miniflux:      " + d.real.AddonURL("miniflux") + "  (sign in as " + ordinaryUser + ", an ordinary user)")
	fmt.Println("example addon: " + d.real.AddonURL("example"))
	fmt.Println("Chromium and Firefox resolve names under localhost to this machine, so nothing needs to be set up.")
	fmt.Println("From another machine, forward the same port with ssh -L.")
	fmt.Println("\nTo continue manually, run as root in another terminal:")
	fmt.Printf("alias zae=%s\n", d.stack.Binary())
	fmt.Printf("alias kubectl='%s -n %s'\n", d.stack.Bed.Binaries.Kubectl, d.stack.Namespace)
	fmt.Println("registry: " + d.real.Registry + "  logs: " + d.stack.Bed.LogDir)
	<-d.ctx.Done()
	return nil
}

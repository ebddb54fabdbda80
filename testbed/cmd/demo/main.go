// Command demo installs, upgrades and removes an addon on a local control plane, and shows services and tenant
// templates. Pods are simulated, so only the example addon, whose server runs as a local process, really runs.
// With REAL=1 in the environment, the example addon and its database run on a real node instead.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/oidc"
	"zaentrum.io/zae/testbed/stack"
)

func main() {
	zae := flag.String("zae", "", "path of the zae binary")
	chart := flag.String("chart", "", "chart directory or archive to install after the example")
	values := flag.String("values", "", "values file for -chart")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	err := run(ctx, *zae, *chart, *values, os.Getenv("KEEP") != "")
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "demo:", err)
		os.Exit(1)
	}
}

const namespace = "zaentrum"

// secret must not appear in any output.
const secret = "postgres://example:demo-p4ssw0rd@postgres:5432/example"

func run(ctx context.Context, zae, chart, values string, keep bool) (err error) {
	if zae == "" {
		return errors.New("-zae is missing: run make demo")
	}
	for _, path := range []string{chart, values} {
		if _, err := os.Stat(path); path != "" && err != nil {
			return err
		}
	}
	if os.Getenv("REAL") != "" {
		if chart != "" {
			return errors.New("CHART cannot be combined with REAL=1: the node has no route out, so it cannot pull your images")
		}
		return runReal(ctx, zae, keep)
	}
	title("Start a local control plane")
	options := testbed.Full()
	options.Progress = os.Stdout
	options.Identity.Users = demoUsers()
	options.Identity.RefreshTokenLifetime = 24 * time.Hour // the second terminal stays signed in while it is idle
	bed, err := testbed.Start(ctx, options)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, bed.Stop()) }()

	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // stops the fake operator before the control plane

	title("Start the operator and the API")
	primary, err := stack.BuildPrimary(ctx, bed.Dir)
	if err != nil {
		return err
	}
	if err := stack.InstallCRDs(ctx, bed); err != nil {
		return err
	}
	placeholder := httptest.NewServer(http.HandlerFunc(servePlaceholder))
	defer placeholder.Close()
	s, err := stack.Start(ctx, stack.Options{
		Bed: bed, Zae: zae, Namespace: namespace, Primary: primary, SetUpPrimary: true, Apps: true, Progress: os.Stdout,
		APIArgs: []string{"--backups-off", "--resolve", "*=" + placeholder.Listener.Addr().String()},
	})
	if err != nil {
		return err
	}
	if _, err := s.Kubectl(ctx, "", "config", "set", "contexts.testbed.namespace", namespace); err != nil {
		return err
	}
	d := &demo{ctx: ctx, stack: s, tour: tourOutput(keep)}
	ref := d.push("1.2.0")
	d.push("1.3.0")

	title("Sign in (the demo approves the device code for you)")
	d.login()

	title("Plan and install the example addon")
	fmt.Fprintln(d.tour, "(the secret input comes from the environment variable DATABASE_URL)")
	d.zae("addon", "add", ref, "--version", "1.2.0", "--set", "worker.replicas=2",
		"--set-secret", "database.url=env:DATABASE_URL", "--yes", "--wait")
	d.zae("addon", "status", "example")
	d.kubectl("get", "zaddon")
	d.kubectl("get", "deploy,job,secret,configmap,pvc,svc", "-l", "zaentrum.io/addon=example")

	title("Upgrade to 1.3.0")
	d.zae("addon", "upgrade", "example", "--version", "1.3.0", "--yes", "--wait")
	d.zae("addon", "list")

	d.services()
	d.templates()
	if keep {
		d.prepareExtensions()
	}

	if keep && chart != "" {
		d.tour = os.Stdout // the user wants to see this plan
		d.installChart(chart, values)
	}
	if keep && d.err == nil {
		return keepRunning(ctx, s)
	}
	title("Remove the addon and keep its values")
	d.zae("addon", "remove", "example", "--keep-values", "--yes")
	d.waitDeleted("example")
	if d.err != nil {
		return d.err
	}
	title("Check that only the kept Secrets and the addon's record remain")
	d.kubectl("get", "deploy,job,svc,configmap,pvc,serviceaccount", "-l", "zaentrum.io/addon=example")
	kept := d.kubectl("get", "secret", "-l", "zaentrum.io/addon=example,zaentrum.io/keep=true", "-o", "custom-columns=KEPT:.metadata.name,OWNERS:.metadata.ownerReferences")
	if d.err == nil && strings.Count(kept, "zaentrum-addon-example-") != 2 {
		d.err = errors.New("the values Secret and the generated one should have been kept")
	}
	if d.err == nil && strings.Contains(d.output.String(), secret) {
		d.err = errors.New("the secret input leaked")
	}
	if chart != "" {
		name := d.installChart(chart, values)
		d.zae("addon", "remove", name, "--yes")
		d.waitDeleted(name)
	}
	if d.err == nil {
		fmt.Println("\ndemo: done; make demo KEEP=1 leaves zae and its page running")
	}
	return d.err
}

func title(text string) { fmt.Printf("\n== %s\n", text) }

// tourOutput returns where the commands of the tour are printed. A user who keeps the demo running only waits for its end.
func tourOutput(keep bool) io.Writer {
	if keep {
		return io.Discard
	}
	return os.Stdout
}

// ordinaryUser has no role in zae.
const ordinaryUser = "member"

// demoUsers returns the testbed's users. Its ordinary user is renamed, because "viewer" suggests zae's viewer role.
func demoUsers() []oidc.User {
	users := oidc.DefaultUsers()
	for i := range users {
		if user := &users[i]; user.Name == "viewer" {
			user.Name = ordinaryUser
			user.Email = ordinaryUser + "@zaentrum.test"
			user.FullName = "Max Member"
		}
	}
	return users
}

// demo prints and runs commands. After the first error it skips the rest.
type demo struct {
	ctx    context.Context
	stack  *stack.Stack
	tour   io.Writer // gets the commands and their output
	output strings.Builder
	err    error
}

func (d *demo) push(version string) string {
	if d.err != nil {
		return ""
	}
	ref, _, err := d.stack.PushChart(d.ctx, "examples/example/"+version, "example", version)
	if err != nil {
		d.err = err
		return ""
	}
	fmt.Fprintf(d.tour, "pushed %s %s\n", ref, version)
	return ref
}

func (d *demo) login() {
	if d.err != nil {
		return
	}
	fmt.Fprintf(d.tour, "\n$ zae login --device --url %s\n", d.stack.URL)
	r, err := d.stack.Login(d.ctx, "admin", d.tour)
	d.record(r, err)
}

func (d *demo) zae(args ...string) string {
	if d.err != nil {
		return ""
	}
	fmt.Fprintf(d.tour, "\n$ zae %s\n", strings.Join(args, " "))
	r, err := d.stack.Zae(d.ctx, stack.Call{Args: args, Env: []string{"DATABASE_URL=" + secret, "KUBECONFIG=" + d.stack.Bed.Kubeconfig}, Echo: d.tour})
	d.record(r, err)
	return r.Stdout
}

func (d *demo) record(r stack.Result, err error) {
	d.output.WriteString(r.Stdout + r.Stderr)
	switch {
	case err != nil:
		d.err = err
	case r.Exit != 0:
		d.err = fmt.Errorf("zae %s: exit %d", strings.Join(r.Args, " "), r.Exit)
		if d.tour == io.Discard {
			d.err = fmt.Errorf("%w\n%s%s", d.err, r.Stdout, r.Stderr)
		}
	}
}

func (d *demo) kubectl(args ...string) string {
	if d.err != nil {
		return ""
	}
	fmt.Fprintf(d.tour, "\n$ kubectl -n %s %s\n", d.stack.Namespace, strings.Join(args, " "))
	out, err := d.stack.Kubectl(d.ctx, "", args...)
	if out == "" && err == nil {
		out = "(nothing)\n"
	}
	fmt.Fprint(d.tour, out)
	d.err = err
	return out
}

// waitFor runs kubectl wait without printing it.
func (d *demo) waitFor(condition string, objects ...string) {
	for _, object := range objects {
		if d.err == nil {
			_, d.err = d.stack.Kubectl(d.ctx, "", "wait", "--timeout=3m", "--for="+condition, object)
		}
	}
}

// printPageURL prints the settings page's URL, if the binary includes the page.
func printPageURL(ctx context.Context, client *http.Client, s *stack.Stack) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, s.Page(), nil)
	if err != nil {
		return err
	}
	resp, err := client.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	switch resp.StatusCode {
	case http.StatusOK:
		fmt.Println("settings page: " + s.Page() + "  (sign in as admin)")
	case http.StatusNotImplemented:
		fmt.Println("settings page: not included in this binary; install Node.js and run make build without PAGE=no")
	default:
		return fmt.Errorf("GET %s: %s", s.Page(), resp.Status)
	}
	return nil
}

// waitDeleted waits until the garbage collector has deleted an addon's objects.
func (d *demo) waitDeleted(addon string) {
	if d.err != nil {
		return
	}
	fmt.Println("\nwaiting for the garbage collector …")
	deadline := time.Now().Add(90 * time.Second)
	for {
		left, err := d.stack.Kubectl(d.ctx, "", "get", "deploy,job,svc,configmap,pvc,serviceaccount,pod,secret", "-o", "name",
			"-l", "zaentrum.io/addon="+addon+",zaentrum.io/keep!=true", "--field-selector", "metadata.name!=zaentrum-addon-record."+addon)
		if err != nil || left == "" {
			d.err = err
			return
		}
		if time.Now().After(deadline) {
			d.err = fmt.Errorf("objects remain after 90 s:\n%s", left)
			return
		}
		time.Sleep(200 * time.Millisecond)
	}
}

package nodetest

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
	"unicode/utf8"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/dex"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/oidcprovider"
	"zaentrum.io/zae/testbed/stack"
)

const (
	laptopGuide    = "docs/start/laptop.md"
	laptopAdmin    = "admin@zae.localhost"
	laptopMiniflux = "http://miniflux.apps.localhost:8080"
	laptopCategory = "Saved on a laptop"
	narrowColumns  = 80
)

// TestLaptop runs the guide's commands for a laptop's cluster. On the node, whose DNS resolves the names under localhost to
// other addresses, make and kind are fakes that do the same work. The workflow kind runs it with the real ones.
func TestLaptop(t *testing.T) {
	l := newLaptop(t)
	var commands []string
	for _, block := range shellBlock.FindAllStringSubmatch(l.takeSection("Install"), -1) {
		commands = append(commands, strings.Split(strings.TrimSpace(block[1]), "\n")...)
	}
	if len(commands) != 6 {
		t.Fatalf("the guide has these commands, want six: %q", commands)
	}
	build, load, install, forward, login, add := commands[0], commands[1], commands[2], commands[3], commands[4], commands[5]

	l.shell(build + "\n" + load)
	installed := l.runWithin(36, install, "for trying zae", forward)
	l.password = dex.Password(installed)
	l.shell(login+" || echo exit $?", forward, "exit 4")
	l.startPortForward(forward)
	l.shell(login, "signed in to http://zae.localhost:8080")
	added := l.runOnTerminal(add, narrowColumns)
	l.wantOutput(added, []string{"open it at " + laptopMiniflux})
	plan, _, _ := strings.Cut(added, "[Y/n]")
	l.wantRows("Miniflux's first plan", plan, 22)
	if strings.Contains(plan, "host-aliases") {
		t.Error("the plan warns about the alias that zae provides")
	}
	l.wantNoRestart("miniflux")
	l.visitCategories(laptopMiniflux, "/category/create", laptopCategory)
	devPassword := dex.Password(l.shell("zae user add dev@example.org; zae check"))
	if routes := l.kubectl("get", "ingress", "-o", "name"); routes != "" {
		t.Errorf("the installation has %s", routes)
	}

	t.Log("a second installation restarts the API server")
	l.runWithin(10, "zae install --set apps.sessionLifetime=4h", "apps.sessionLifetime: 4h", "Downtime")
	l.visitCategories(laptopMiniflux, "/categories", "")
	if existing {
		return
	}

	t.Log("a rebuilt image of the same version")
	_, rebuilt, _ := strings.Cut(strings.TrimSpace(l.shell(build)), "has the image ")
	l.shell(install+" --yes || echo exit $?", rebuilt+" is not loaded", "so all applications are unavailable",
		"images import bin/zae.image.tar", "exit 1")
	l.shell(load + "\n" + install + " --yes")
	if got := l.kubectl("get", "pods", "-l", "app.kubernetes.io/name=zae-api", "-o", "jsonpath={..containers[0].image}"); got != rebuilt {
		t.Errorf("the API server runs %s, want %s", got, rebuilt)
	}

	t.Log("the move to a real domain")
	const moved = "https://miniflux." + appsDomain
	l.shell(fmt.Sprintf("zae install --domain %s --email admin@%[1]s --yes", node.Domain),
		laptopMiniflux+" -> "+moved, portalHost+" is reachable", "sign in as before")
	l.confirm = func(address string) error { return dex.SignIn(l.ctx, l.HTTP, address, "dev@example.org", devPassword) }
	l.shell("zae login", "signed in to https://"+portalHost+" as dev")
	wait.For(l, "only a pod with the new address remains", func() error {
		return wait.Equal(l.kubectl("get", "pods", "-l", "app=miniflux", "-o", `jsonpath={..env[?(@.name=="BASE_URL")].value}`), moved)
	})
	l.visitCategories(moved, "/categories", "")
	l.checkStorageCredentials()
}

// laptop is a shell in a checkout.
type laptop struct {
	*tutorial
	dial     func(ctx context.Context, network, address string) (net.Conn, error)
	password string
}

func newLaptop(t *testing.T) *laptop {
	t.Helper()
	if existing {
		return newLaptopWithKind(t)
	}
	h, values := newTutorialNode(t)
	l := &laptop{tutorial: newTutorial(h, laptopGuide, "--domain localhost", "--domain localhost -f "+values), dial: h.Node.Dial}
	build := exec.CommandContext(h.ctx, "go", "-C", testbed.Root(), "build", "-o", filepath.Join(l.dir, "bin/image"), "./hack/image")
	build.Stderr = t.Output()
	h.must(build.Run())
	l.writeProgram("make", `[ "$*" = image ] && SOURCE_DATE_EPOCH=$(date +%s) bin/image -unique zae bin/zae.image.tar "$(zae version -o json | jq -r .version)"`)
	l.writeProgram("kind", `[ "$1 $2" = "load image-archive" ] && ctr --namespace=k8s.io images import --all-platforms --digests - <"$3"`)
	return l
}

func newLaptopWithKind(t *testing.T) *laptop {
	t.Helper()
	if os.Getenv("ZAE_TEST_KIND") == "" {
		t.Skip("needs ZAE_TEST_KIND=1, and an empty kind cluster in KUBECONFIG")
	}
	r, err := stack.OnExisting(stack.Existing{Kubeconfig: os.Getenv("KUBECONFIG"), Dir: scratch}, stack.Options{Zae: zae, Namespace: "zaentrum"})
	h := wrap(t, r, err)
	h.extendTimeout(40 * time.Minute)
	l := &laptop{tutorial: newTutorial(h, laptopGuide), dial: new(net.Dialer).DialContext}
	h.must(os.Symlink(filepath.Join(testbed.Root(), "bin"), filepath.Join(l.dir, "bin")))
	l.writeProgram("make", fmt.Sprintf(`HOME=%q PATH=%q make -C %q "$@"`, os.Getenv("HOME"), os.Getenv("PATH"), testbed.Root()))
	return l
}

func (l *laptop) writeProgram(name, script string) {
	l.must(os.WriteFile(filepath.Join(l.dir, name), []byte("#!/bin/sh\n"+script+"\n"), 0o700))
}

// startPortForward is the user's second terminal. Sign-ins are then confirmed through it.
func (l *laptop) startPortForward(command string) {
	cmd := l.bash("set +e; " + command)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	l.must(cmd.Start())
	l.Cleanup(func() {
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) // it may have exited
		_ = cmd.Wait()
	})
	dial := func(ctx context.Context, network, _ string) (net.Conn, error) {
		return l.dial(ctx, network, "127.0.0.1:8080")
	}
	browser := &http.Client{Transport: &http.Transport{DialContext: dial, DisableKeepAlives: true}}
	ready := testbed.HTTPReady(browser, "http://zae.localhost:8080/api/portal/cli/discovery")
	wait.For(l, "the port is forwarded", func() error { return ready(l.ctx) })
	l.confirm = func(address string) error { return dex.SignIn(l.ctx, browser, address, laptopAdmin, l.password) }
}

// visitCategories signs in with a new browser, opens a page, submits the input if any, and expects the category.
func (l *laptop) visitCategories(address, path, input string) {
	l.Helper()
	text, err := oidcprovider.VisitPage(l.ctx, oidcprovider.Visit{
		ApplicationURL: address, Path: path, Input: input, User: laptopAdmin, Password: l.password, Enter: l.Enter,
	})
	l.must(err)
	if !strings.Contains(text, laptopCategory) {
		l.Errorf("%s%s shows:\n%s", address, path, text)
	}
}

func (l *laptop) checkStorageCredentials() {
	l.Log("zae install tests the backup storage")
	for name, key := range map[string]string{"zae-backups": "wrong", "corrected": s3SecretKey} {
		l.kubectl("create", "secret", "generic", name, "--from-literal=RESTIC_PASSWORD="+resticPassword,
			"--from-literal=AWS_ACCESS_KEY_ID="+s3AccessKey, "--from-literal=AWS_SECRET_ACCESS_KEY="+key)
	}
	l.shell("zae install --yes --set addonBackups.repository=s3:"+l.serveS3()+"/backups", "backups will fail", "rejected the credentials")
	l.runWithin(10, "zae install --set addonBackups.secretName=corrected", "zae-backups → corrected", "take a first backup")
	wait.For(l, "no task reports that the repository does not exist", func() error {
		return wait.NotContains(l.kubectl("get", "zaentrumbackuptasks"), "the repository does not exist")
	})
}

// runWithin runs a command on a narrow terminal, and checks the length and the content of its output.
func (l *laptop) runWithin(rows int, command string, want ...string) string {
	l.Helper()
	output := l.runOnTerminal(command, narrowColumns)
	l.wantOutput(output, want)
	l.wantRows(command, output, rows)
	return output
}

// wantRows checks how many rows the output fills on a narrow terminal.
func (h *harness) wantRows(what, output string, limit int) {
	h.Helper()
	rows := 0
	for line := range strings.SplitSeq(strings.TrimSuffix(output, "\n"), "\n") {
		rows += 1 + max(0, utf8.RuneCountInString(line)-1)/narrowColumns
	}
	h.Logf("%d rows: %s", rows, what)
	if rows > limit {
		h.Errorf("%s fills %d rows, want at most %d", what, rows, limit)
	}
}

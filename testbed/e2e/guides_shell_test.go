package e2e

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"time"

	"k8s.io/client-go/tools/clientcmd"

	"zaentrum.io/zae/testbed/internal/pty"
)

// shell runs the manual's commands as a signed-in admin would: in bash, on a terminal and in an empty directory.
type shell struct {
	*harness
	dir string
	// state is a file that carries the variables and the working directory from one command to the next.
	state string
	env   []string
	// settle, if set, runs after each zae install.
	settle func()
}

// newShell returns a shell whose kubeconfig selects zae's namespace.
func newShell(h *harness) *shell {
	h.Helper()
	return newShellIn(h, h.Namespace)
}

// newGuideShell returns a shell whose kubeconfig selects the namespace default, as a reader's does.
func newGuideShell(h *harness) *shell {
	h.Helper()
	return newShellIn(h, "default")
}

func newShellIn(h *harness, namespace string) *shell {
	h.Helper()
	bin := h.TempDir()
	h.must(os.Symlink(zae, filepath.Join(bin, "zae")))
	h.must(os.Symlink(h.Bed.Binaries.Kubectl, filepath.Join(bin, "kubectl")))
	if helm := os.Getenv("ZAE_HELM"); helm != "" {
		h.must(os.Symlink(helm, filepath.Join(bin, "helm")))
	}
	config, err := clientcmd.LoadFromFile(h.Bed.Kubeconfig)
	h.must(err)
	config.Contexts[config.CurrentContext].Namespace = namespace
	kubeconfig := filepath.Join(bin, "kubeconfig")
	h.must(clientcmd.WriteToFile(*config, kubeconfig))

	s := &shell{harness: h, dir: h.TempDir(), state: filepath.Join(bin, "state")}
	h.must(os.WriteFile(s.state, nil, 0o600))
	s.env = append(h.Env(), "PATH="+bin+":"+os.Getenv("PATH"), "KUBECONFIG="+kubeconfig, "TERM=dumb",
		"DATABASE_URL="+h.canary, "REGISTRY="+h.Bed.Registry)
	return s
}

var (
	// contactsRegistry matches the commands that push or pull a chart without the server.
	contactsRegistry = regexp.MustCompile(`(?m)^ *zae (addon push|addon lint|extension push) `)
	localApplication = regexp.MustCompile(`http://([\w-]+)\.apps\.localhost:\d+`)
	zaeNamespace     = regexp.MustCompile(`(?m)(-n |--namespace[ =]|namespace: )zaentrum($|[\s,})])`)
	address          = regexp.MustCompile(`(?:oci|https?)://([\w.-]+)|([\w.-]*example\.org)`)
)

// localize replaces the manual's example addresses and namespace with the testbed's. Any other address fails the test,
// except those that are only stored in an object.
func (s *shell) localize(text string) string {
	s.Helper()
	allow := "--allow-loopback-registry " + s.Bed.Registry + " "
	if strings.Contains(text, "registry.example.org/charts") {
		text = contactsRegistry.ReplaceAllString(text, "${0}"+allow)
	}
	text = zaeNamespace.ReplaceAllString(text, "${1}"+s.Namespace+"${2}")
	text = strings.NewReplacer(
		"--push-image registry.example.org", allow+"--push-image "+s.Bed.Registry,
		"registry.example.org", s.Bed.Registry,
		"https://zae.example.org", s.URL,
		"/tmp/bed.env", s.path("bed.env"),
	).Replace(text)
	for _, match := range address.FindAllStringSubmatch(text, -1) {
		switch host := match[1] + match[2]; host {
		case "127.0.0.1", "localhost", "db.example.org", "git.example.org", "vault.example.org":
		default:
			s.Fatalf("%s is not on the testbed; use registry.example.org, or mark the block as not run:\n%s", host, text)
		}
	}
	return text
}

// withExampleNames replaces the testbed's addresses and namespace with those of the manual.
func (s *shell) withExampleNames(output string) string {
	output = localApplication.ReplaceAllString(output, "https://$1.apps.example.org")
	return strings.NewReplacer(
		s.Bed.Registry, "registry.example.org",
		s.URL, "https://zae.example.org",
		strings.TrimPrefix(s.URL, "http://"), "zae.example.org",
		s.Namespace, "zaentrum",
	).Replace(output)
}

// wideColumns keeps the lines of output that is searched from wrapping.
const wideColumns = 200

// run runs a command that must succeed.
func (s *shell) run(command string) string {
	s.Helper()
	return s.runOnTerminal(command, wideColumns, 0)
}

// runOnTerminal runs a command, answers its prompts, checks its exit status and returns what the terminal showed.
func (s *shell) runOnTerminal(command string, columns uint16, exit int) string {
	s.Helper()
	ctx, cancel := context.WithTimeout(s.ctx, 5*time.Minute)
	defer cancel()
	script := fmt.Sprintf(". %q\ncd \"$PWD\"\nset -aeo pipefail\n%s\nexport -p > %[1]q", s.state, s.localize(command))
	cmd := exec.CommandContext(ctx, "bash", "-c", script)
	cmd.Dir, cmd.Env = s.dir, s.env
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	master, err := pty.Start(cmd, columns)
	s.must(err)
	defer master.Close()

	screen := strings.ReplaceAll(s.converse(master), "\r\n", "\n")
	s.record(screen)
	_ = cmd.Wait() // ProcessState has the result
	if cmd.ProcessState.ExitCode() != exit {
		s.Fatalf("$ %s\n%s%v, want %d", command, screen, cmd.ProcessState, exit)
	}
	s.Logf("$ %s\n%s", command, screen)
	if s.settle != nil && strings.HasPrefix(command, "zae install") {
		s.settle()
	}
	return screen
}

var (
	confirmPrompt = regexp.MustCompile(`\[(y/N|Y/n)\] $`)
	namePrompt    = regexp.MustCompile(`Type "([^"]+)" to confirm: $`)
	secretPrompt  = regexp.MustCompile(`(?i)(database[ .]url|Connection URL|SMTP ?password)[^\n]*: $`)
	deviceCode    = regexp.MustCompile(`\b[A-Z0-9]{4}-[A-Z0-9]{4}\b`)
)

// converse reads a terminal until the command exits. It agrees to every prompt, enters the canary as each secret input,
// and approves a device code as the admin.
func (s *shell) converse(terminal io.ReadWriter) string {
	var screen []byte
	buffer, answered, approved := make([]byte, 4096), 0, false
	for {
		n, err := terminal.Read(buffer)
		screen = append(screen, buffer[:n]...)
		if err != nil { // EIO, once the command has exited
			return string(screen)
		}
		unread, answer := string(screen[answered:]), ""
		switch {
		case confirmPrompt.MatchString(unread):
			answer = "y"
		case namePrompt.MatchString(unread):
			answer = namePrompt.FindStringSubmatch(unread)[1]
		case secretPrompt.MatchString(unread):
			answer = s.canary
		case !approved && s.Bed.Issuer != "" && strings.Contains(unread, s.Bed.Issuer) && deviceCode.MatchString(unread):
			approved = true
			s.must(s.Bed.ApproveDevice(s.ctx, deviceCode.FindString(unread), "admin"))
		}
		if answer != "" {
			answered = len(screen)
			_, err := io.WriteString(terminal, answer+"\r")
			s.must(err)
		}
	}
}

func (s *shell) path(name string) string { return filepath.Join(s.dir, name) }

func (s *shell) write(name, text string) {
	s.Helper()
	s.must(os.WriteFile(s.path(name), []byte(text), 0o600))
}

func (s *shell) read(name string) string {
	s.Helper()
	text, err := os.ReadFile(s.path(name))
	s.must(err)
	return string(text)
}

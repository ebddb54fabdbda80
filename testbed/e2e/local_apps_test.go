package e2e

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/images"
)

// localProgram is a real application that runs as a process, with a directory and a loopback port.
type localProgram struct {
	*testing.T
	dir, address, port string
}

func newLocalProgram(t *testing.T) *localProgram {
	t.Helper()
	p := &localProgram{T: t}
	p.dir = p.value(os.MkdirTemp("", "zae-local-")) //nolint:usetesting // other users cannot enter t.TempDir
	t.Cleanup(func() { _ = os.RemoveAll(p.dir) })
	p.address = p.value(bed.FreeAddr())
	_, p.port, _ = net.SplitHostPort(p.address)
	return p
}

func (p *localProgram) value(value string, err error) string {
	p.Helper()
	if err != nil {
		p.Fatal(err)
	}
	return value
}

// run runs a shell script until the test ends. PostgreSQL and Gitea refuse to run as root, so root copies the program
// to the directory, as ./program, and runs the script as nobody.
func (p *localProgram) run(program, script string, ready func(context.Context) error, env ...string) {
	p.Helper()
	const launcher = `cp "$0" program && if [ "$(id -u)" != 0 ]; then exec sh -c "$1"; fi &&
chown -R nobody . && USER=nobody exec setpriv --reuid nobody --regid nogroup --clear-groups --pdeathsig QUIT sh -c "$1"`
	process, err := bed.Run(p.Context(), testbed.Program{
		Name: filepath.Base(program) + "-" + p.port, Path: "/bin/sh", Args: []string{"-c", launcher, program, script},
		Dir: p.dir, Env: append(env, "HOME="+p.dir), Ready: ready,
	})
	if err != nil {
		p.Fatal(err)
	}
	p.Cleanup(func() { _ = process.Stop() })
}

func startPostgres(t *testing.T) (url string) {
	t.Helper()
	servers, _ := filepath.Glob("/usr/lib/postgresql/*/bin/postgres")
	if len(servers) == 0 {
		t.Fatal("needs PostgreSQL: run through make test")
	}
	p, bin := newLocalProgram(t), filepath.Dir(servers[0])
	url = "postgres://app@" + p.address + "/postgres?sslmode=disable"
	const script = `"$BIN/initdb" -D data -U app -A trust -E UTF8 --no-locale --no-sync && exec "$BIN/postgres" -D data -F -k '' -h 127.0.0.1`
	ready := func(ctx context.Context) error { return exec.CommandContext(ctx, bin+"/pg_isready", "-d", url).Run() }
	p.run(servers[0], script, ready, "BIN="+bin, "PGPORT="+p.port)
	return url
}

// startMiniflux has the sign-in settings of Miniflux's chart, and the administrator sam.
func startMiniflux(t *testing.T, publicURL string) string {
	t.Helper()
	p := newLocalProgram(t)
	p.run(p.value(images.MinifluxProgram(t.Context(), io.Discard)), "exec ./program",
		testbed.HTTPReady(http.DefaultClient, "http://"+p.address+"/healthcheck"),
		"DATABASE_URL="+startPostgres(t), "RUN_MIGRATIONS=1", "LISTEN_ADDR="+p.address, "BASE_URL="+publicURL,
		"AUTH_PROXY_HEADER=Remote-User", "AUTH_PROXY_USER_CREATION=1", "TRUSTED_REVERSE_PROXY_NETWORKS=127.0.0.0/8",
		"CREATE_ADMIN=1", "ADMIN_USERNAME=sam", "ADMIN_PASSWORD=unused-password")
	return p.address
}

const giteaConfig = `[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = %s
ROOT_URL = %s
DISABLE_SSH = true
OFFLINE_MODE = true
[database]
DB_TYPE = sqlite3
[cron.update_checker]
ENABLED = false
[security]
INSTALL_LOCK = true
REVERSE_PROXY_AUTHENTICATION_USER = Remote-User
[service]
ENABLE_REVERSE_PROXY_AUTHENTICATION = true
ENABLE_REVERSE_PROXY_AUTO_REGISTRATION = true
`

func startGitea(t *testing.T, publicURL string) string {
	t.Helper()
	p := newLocalProgram(t)
	p.run(p.value(images.GiteaProgram(t.Context(), io.Discard)), `echo "$CONFIG" > app.ini && exec ./program web -w "$HOME" -c "$HOME/app.ini"`,
		testbed.HTTPReady(http.DefaultClient, "http://"+p.address+"/api/healthz"), "CONFIG="+fmt.Sprintf(giteaConfig, p.port, publicURL))
	return p.address
}

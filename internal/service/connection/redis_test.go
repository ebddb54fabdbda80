package connection

import (
	"bufio"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"net"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/internal/test/tier"
)

func listen(t *testing.T) net.Listener {
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	return listener
}

// startRedis runs redis-server with a configuration, in which PORT stands for a free port.
func startRedis(t *testing.T, config string) (address string) {
	t.Helper()
	free := listen(t)
	address = free.Addr().String()
	_, port, _ := net.SplitHostPort(address)
	server := exec.CommandContext(t.Context(), "redis-server", "-")
	server.Dir = t.TempDir()
	server.Stdin = strings.NewReader(strings.ReplaceAll("bind 127.0.0.1\nport PORT\nsave \"\"\nrepl-diskless-sync-delay 0\n"+config, "PORT", port))
	output, err := server.StdoutPipe()
	if err == nil {
		_ = free.Close()
		err = server.Start()
	}
	if err != nil {
		t.Fatalf("cannot start redis-server; run make need: %v", err)
	}
	t.Cleanup(func() { _ = server.Wait() })
	defer time.AfterFunc(2*time.Minute, func() { _ = server.Process.Kill() }).Stop()
	ready := "Ready to accept connections"
	if strings.Contains(config, "replicaof") {
		ready = "Finished with success"
	}
	var log strings.Builder
	for lines := bufio.NewScanner(output); lines.Scan(); {
		if log.WriteString(lines.Text() + "\n"); strings.Contains(lines.Text(), ready) {
			return address
		}
	}
	t.Fatalf("redis-server exited:\n%s", &log)
	return ""
}

func TestVerify_Redis(t *testing.T) {
	tier.Integration(t, "redis-server")
	if _, err := exec.LookPath("redis-server"); err != nil {
		tier.Missing(t, "redis-server")
	}
	t.Parallel()
	n := fakeNetwork{
		"old": startRedis(t, ""), "open": startRedis(t, ""),
		"new": startRedis(t, "requirepass "+canary+"\nuser app on >app-"+canary+" +@all\nuser limited on >limited +ping"),
		"tls": startRedis(t, "port 0\ntls-port PORT\ntls-auth-clients no\n"+redisCertificate(t)),
	}
	n["alias"], n["replica"] = n["old"], startRedis(t, "replicaof "+strings.Replace(n["old"], ":", " ", 1))
	checkVerify(t, n, Redis, "redis://old", map[string]string{
		"redis://open":                       "ok",
		"redis://:unneeded@open":             "ok",
		"redis://:" + canary + "@new/15":     "ok",
		"redis://app:app-" + canary + "@new": "ok",
		"rediss://tls?skip_verify=true":      "ok",
		"redis://alias":                      "same",
		"redis://replica":                    "same",
		"redis://new":                        ReasonAuthenticationFailed,
		"redis://:wrong-" + canary + "@new":  ReasonAuthenticationFailed,
		"redis://app:" + canary + "@new":     ReasonAuthenticationFailed,
		"redis://limited:limited@new":        ReasonConnectionFailed,
		"redis://:" + canary + "@new?db=16":  ReasonConnectionFailed,
		"rediss://tls":                       ReasonConnectionFailed,
		"redis://tls":                        ReasonConnectionFailed,
		"redis://unknown":                    ReasonUnreachable,
	})
}

// redisCertificate returns the configuration for a certificate that is not trusted.
func redisCertificate(t *testing.T) string {
	server := httptest.NewTLSServer(nil)
	server.Close()
	certificate := server.TLS.Certificates[0]
	key, err := x509.MarshalPKCS8PrivateKey(certificate.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "redis.pem")
	data := append(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate.Certificate[0]}), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})...)
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("tls-cert-file %q\ntls-key-file %[1]q", path)
}

// fakeRedis5 imitates a server without users, and repeats a rejected password.
func fakeRedis5(t *testing.T, info string) (address string) {
	listener := listen(t)
	replies := map[string]string{
		"*1 $4 PING ": "+PONG", "*1 $4 INFO ": fmt.Sprintf("$%d\r\n%s", len(info), info),
		"*3 $4 AUTH $7 default $5 right ": "-ERR wrong number of arguments for 'auth' command", "*2 $4 AUTH $5 right ": "+OK",
		"*3 $4 AUTH $7 default $6 " + canary + " ": "-ERR wrong number of arguments for 'auth' command",
		"*2 $4 AUTH $6 " + canary + " ":            "-ERR invalid password " + canary,
	}
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			go func() {
				defer func() { _ = conn.Close() }()
				command := ""
				for lines := bufio.NewScanner(conn); lines.Scan(); {
					if command += lines.Text() + " "; replies[command] != "" {
						_, _ = fmt.Fprint(conn, replies[command], "\r\n")
						command = ""
					}
				}
			}()
		}
	}()
	return listener.Addr().String()
}

func TestVerify_OtherRedisServers(t *testing.T) {
	t.Parallel()
	n := fakeNetwork{"old": fakeRedis5(t, "run_id:1\r\nmaster_replid:a"), "new": fakeRedis5(t, "run_id:2\r\nmaster_replid:b"), "proxy": fakeRedis5(t, "")}
	checkVerify(t, n, Redis, "redis://old", map[string]string{
		"redis://:right@new":          "ok",
		"redis://:" + canary + "@new": ReasonAuthenticationFailed,
		"redis://proxy":               ReasonConnectionFailed,
	})
}

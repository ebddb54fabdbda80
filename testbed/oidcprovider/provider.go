// Package oidcprovider runs oidc-provider, a certified OpenID provider from npm. Its login form takes any name: admin has
// the admin role, many has it and 200 other groups, and all others have no role.
package oidcprovider

import (
	"bufio"
	"context"
	"crypto/sha256"
	"embed"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"

	"zaentrum.io/zae/testbed"
)

//go:embed .npmrc package.json package-lock.json provider.mjs
var files embed.FS

// Options configure a provider. By default, it has zae's two clients, and its access tokens are JWTs with the audience
// zae-api and the claim realm_access.roles.
type Options struct {
	// PortalURL is the origin of the settings page. It is required.
	PortalURL string
	// Issuer is the URL of a proxy in front of the provider. It defaults to the provider's own.
	Issuer string
	// ClientID and RedirectURI replace those of the CLI's client.
	ClientID, RedirectURI string
	// Algorithm signs access tokens: RS256, ES384 or HS256.
	Algorithm string
	AdminRole string
	// Opaque makes access tokens opaque. Roles are then available only from the userinfo endpoint.
	Opaque bool
	// RolesInIDToken moves the roles from the access token to the ID token.
	RolesInIDToken bool
	// Groups lists the roles in the claim groups.
	Groups       bool
	NoRefresh    bool
	TokenSeconds int
}

// Provider is a running oidc-provider.
type Provider struct {
	// Addr is its host:port on loopback.
	Addr string

	stop func()
	mu   sync.Mutex
	log  strings.Builder
}

// Start installs oidc-provider into the testbed's cache if needed, and starts it.
func Start(ctx context.Context, o Options) (*Provider, error) {
	dir, err := install(ctx)
	if err != nil {
		return nil, err
	}
	options, _ := json.Marshal(o)                                // plain data always encodes
	cmd := exec.Command("node", "provider.mjs", string(options)) //nolint:noctx // it exits when its stdin is closed
	cmd.Dir = dir
	stdin, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	output, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	cmd.Stderr = cmd.Stdout
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	address, done := make(chan string, 1), make(chan struct{})
	p := &Provider{stop: func() {
		_ = stdin.Close()
		<-done
	}}
	go func() {
		defer close(done)
		p.record(output, address)
		_ = cmd.Wait() // the log has the reason
	}()
	select {
	case p.Addr = <-address:
		return p, nil
	case <-done:
		return nil, fmt.Errorf("oidc-provider exited:\n%s", p.Log())
	case <-ctx.Done():
		_ = cmd.Process.Kill() // it does not read its stdin yet
		<-done
		return nil, fmt.Errorf("start oidc-provider: %w", ctx.Err())
	}
}

func (p *Provider) record(output io.Reader, address chan<- string) {
	for lines := bufio.NewScanner(output); lines.Scan(); {
		if found, ok := strings.CutPrefix(lines.Text(), "listening on "); ok {
			address <- found
		}
		p.mu.Lock()
		p.log.WriteString(lines.Text() + "\n")
		p.mu.Unlock()
	}
}

// Log returns the provider's output, which has a line "grant=TYPE client=ID" for each token response.
func (p *Provider) Log() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.log.String()
}

// Stop stops the provider and waits for it to exit.
func (p *Provider) Stop() { p.stop() }

func install(ctx context.Context) (string, error) {
	lock, _ := files.ReadFile("package-lock.json") // embedded
	script, _ := files.ReadFile("provider.mjs")
	return testbed.Cached(ctx, fmt.Sprintf("oidc-provider-%.4x", sha256.Sum256(append(lock, script...))), io.Discard, func(dir string) error {
		if err := os.CopyFS(dir, files); err != nil {
			return err
		}
		cmd := exec.CommandContext(ctx, "npm", "ci")
		cmd.Dir = dir
		if output, err := cmd.CombinedOutput(); err != nil {
			return fmt.Errorf("npm ci: %w\n%s", err, output)
		}
		return nil
	})
}

package registry

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/test/tartest"
)

func dockerConfig(key, password string) string {
	return fmt.Sprintf(`{"auths":{%q:{"username":"u","password":%q}}}`, key, password)
}

func configFile(t *testing.T, text string) string {
	t.Helper()
	return filepath.Join(tartest.Tree(t, map[string]string{"config.json": text}), "config.json")
}

func passwordFor(t *testing.T, keychain authn.Keychain, repository string) string {
	t.Helper()
	repo, err := name.NewRepository(repository)
	if err != nil {
		t.Fatal(err)
	}
	auth, err := keychain.Resolve(repo)
	if err != nil {
		t.Fatal(err)
	}
	cfg, err := auth.Authorization()
	if err != nil {
		t.Fatal(err)
	}
	return cfg.Password
}

func (r *ociRegistry) requirePassword(scheme, want string) {
	r.intercept(func(w http.ResponseWriter, req *http.Request) bool {
		switch _, got, _ := req.BasicAuth(); {
		case got == want && req.URL.Path == "/token":
			_, _ = fmt.Fprintf(w, `{"token":%q}`, want)
		case got == want || req.Header.Get("Authorization") == "Bearer "+want:
			return false
		default:
			w.Header().Set("WWW-Authenticate", fmt.Sprintf(`%s realm="%s/token"`, scheme, r.URL))
			w.WriteHeader(http.StatusUnauthorized)
		}
		return true
	})
}

func TestRegistryConfig_PullsAndRotates(t *testing.T) {
	for _, scheme := range []string{"Basic", "Bearer"} {
		t.Run(scheme, func(t *testing.T) {
			reg, one := newRegistry(t, false), tartest.Example(t, "one")
			reg.push("example", "1.2.0", one)
			src, path := reg.source("example", "1.2.0", ""), configFile(t, dockerConfig(reg.host(), "unused"))
			f := fetcher(t, FetcherOptions{RegistryConfig: path}, reg.server)
			for _, password := range []string{"first", "hunter2"} {
				reg.requirePassword(scheme, password)
				if err := os.WriteFile(path, []byte(dockerConfig(reg.host(), password)), 0o600); err != nil {
					t.Fatal(err)
				}
				if a := mustFetch(t, f, src, one); a.Stale != "" {
					t.Error(a.Stale)
				}
				if versions, _, err := f.ListVersions(t.Context(), src.Ref); err != nil || len(versions) != 1 {
					t.Errorf("got %v, %v", versions, err)
				}
			}
			reg.requirePassword(scheme, "other")
			_, err := f.Fetch(t.Context(), src)
			tartest.WantFault(t, err, fault.ChartMissing, "access denied")
			if err := os.Remove(path); err != nil {
				t.Fatal(err)
			}
			if a := mustFetch(t, f, src, one); !strings.Contains(a.Stale, "registry config") {
				t.Errorf("without the file: warning %q", a.Stale)
			}
		})
	}
}

func TestRegistryConfig_MatchesKeys(t *testing.T) {
	keychain := registryConfig(configFile(t, "\ufeff"+`{"auths": {
		"https://index.docker.io/v1/": {"auth": "dTpodWI="},
		"https://R.example": {"password": "host"}, "r.example/team": {"password": "team"}}}`))
	for repo, want := range map[string]string{
		"registry-1.docker.io/a/b": "hub", "r.example/team/a": "team", "r.example/teams/a": "host",
		"r.example:5000/aa": "", "r.example.test/aa": "", "sub.r.example/aa": "",
	} {
		if got := passwordFor(t, keychain, repo); got != want {
			t.Errorf("%s: got %q, want %q", repo, got, want)
		}
	}
}

func TestRegistryConfig_Errors(t *testing.T) {
	for text, want := range map[string]string{
		"": "no credentials",
		`{"auths":{"r.example":{}},"credsStore":"x"}`:  "helpers are not supported",
		`{"auths":{"r.example":{"auth":"u:hunter2"}}}`: "base64",
		"password: hunter2":                            "invalid JSON near line 1",
	} {
		_, err := NewFetcher(FetcherOptions{RegistryConfig: configFile(t, text)})
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}

func TestLoginKeychain_PrefersHelm(t *testing.T) {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("DOCKER_AUTH_CONFIG", "")
	t.Setenv("HELM_REGISTRY_CONFIG", "")
	t.Setenv("HELM_CONFIG_HOME", tartest.Tree(t, map[string]string{"registry/config.json": dockerConfig("both.example", "helm")}))
	t.Setenv("DOCKER_CONFIG", filepath.Dir(configFile(t,
		`{"auths": {"both.example": {"password": "docker"}, "https://index.docker.io/v1/": {"password": "hub"}}}`)))
	for repo, want := range map[string]string{"both.example/aa": "helm", "registry-1.docker.io/a/b": "hub", "other.example/aa": ""} {
		if got := passwordFor(t, loginKeychain{}, repo); got != want {
			t.Errorf("%s: got %q, want %q", repo, got, want)
		}
	}
	t.Setenv("HELM_REGISTRY_CONFIG", filepath.Join(t.TempDir(), "missing"))
	if got := passwordFor(t, loginKeychain{}, "both.example/aa"); got != "docker" {
		t.Errorf("without a Helm login: got %q", got)
	}
}

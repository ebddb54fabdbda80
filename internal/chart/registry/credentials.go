package registry

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/docker/cli/cli/config"
	"github.com/docker/cli/cli/config/configfile"
	"github.com/docker/cli/cli/config/types"
	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	"helm.sh/helm/v3/pkg/helmpath"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// registryConfig is a keychain backed by the Docker config.json at this path. An empty path means anonymous access. It
// never runs credential helpers or reads the environment.
type registryConfig string

// Resolve implements authn.Keychain.
func (path registryConfig) Resolve(target authn.Resource) (authn.Authenticator, error) {
	auths, err := path.load()
	return authenticator(findAuth(auths, target)), err
}

func (path registryConfig) load() (map[string]types.AuthConfig, error) {
	if path == "" {
		return map[string]types.AuthConfig{}, nil
	}
	file, err := readDockerConfig(string(path))
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(file.AuthConfigs, func(_ string, auth types.AuthConfig) bool { return authenticator(auth) == authn.Anonymous })
	if len(file.AuthConfigs) == 0 {
		return nil, configError(string(path), `no credentials under "auths" (credential helpers are not supported)`)
	}
	return file.AuthConfigs, nil
}

// loginKeychain finds the credentials saved by helm registry login, or else by docker login.
type loginKeychain struct{}

// Resolve implements authn.Keychain.
func (loginKeychain) Resolve(target authn.Resource) (authn.Authenticator, error) {
	server := target.RegistryStr()
	if normalizeRegistry(server) == name.DefaultRegistry+"/" {
		hub, _ := name.NewRegistry(name.DefaultRegistry) // cannot fail: the name is a valid constant
		server, target = authn.DefaultAuthKey, hub
	}
	path := cmp.Or(os.Getenv("HELM_REGISTRY_CONFIG"), helmpath.ConfigPath("registry", "config.json"))
	file, err := readDockerConfig(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	if err == nil {
		auth := findAuth(file.AuthConfigs, target)
		if authenticator(auth) == authn.Anonymous {
			auth, _ = file.GetAuthConfig(server) // if the credential helper fails, fall back to Docker
		}
		if found := authenticator(auth); found != authn.Anonymous {
			return found, nil
		}
	}
	return authn.DefaultKeychain.Resolve(target)
}

// optionalLogin is loginKeychain for pulls. A broken login or credential helper must not block a public chart.
type optionalLogin struct{}

// Resolve implements authn.Keychain.
func (optionalLogin) Resolve(target authn.Resource) (authn.Authenticator, error) {
	if found, err := (loginKeychain{}).Resolve(target); err == nil {
		return found, nil
	}
	return authn.Anonymous, nil
}

func hasLogin(host string) bool {
	target, err := name.NewRegistry(host)
	if err != nil {
		return false
	}
	found, _ := optionalLogin{}.Resolve(target) // it returns no error
	return found != authn.Anonymous
}

func readDockerConfig(path string) (*configfile.ConfigFile, error) {
	data, err := os.ReadFile(path)
	if err == nil {
		data, err = values.ToUTF8(data)
	}
	if err != nil {
		return nil, configError(path, cmp.Or(errors.Unwrap(err), err).Error()).WithCause(err)
	}
	file, err := config.LoadFromReader(bytes.NewReader(data))
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		return nil, configError(path, fmt.Sprintf("invalid JSON near line %d", 1+bytes.Count(data[:min(int(syntax.Offset), len(data))], []byte("\n"))))
	}
	if err != nil { // the error may quote a credential
		return nil, configError(path, `invalid JSON, or an "auth" that is not the base64 of USER:PASSWORD`)
	}
	return file, nil
}

func configError(path, why string) *fault.Fault {
	return fault.New(fault.Registry, "registry config %s: %s", path, why).
		WithHint("use a Docker config.json, such as the one in a kubernetes.io/dockerconfigjson Secret")
}

// findAuth returns the most specific entry for a repository. As in image pull secrets, a key may include a path.
func findAuth(auths map[string]types.AuthConfig, target authn.Resource) (found types.AuthConfig) {
	longest := 0
	for _, key := range slices.Sorted(maps.Keys(auths)) {
		if prefix := normalizeRegistry(key); len(prefix) > longest && strings.HasPrefix(normalizeRegistry(target.String()), prefix) {
			found, longest = auths[key], len(prefix)
		}
	}
	return found
}

// normalizeRegistry converts a config key or repository to "host/" or "host/path/".
func normalizeRegistry(key string) string {
	if _, rest, isURL := strings.Cut(key, "://"); isURL {
		key = rest
	}
	host, path, _ := strings.Cut(strings.ToLower(strings.TrimRight(key, "/"))+"/", "/")
	if host = strings.TrimSuffix(host, ":443"); host == "docker.io" || host == "registry-1.docker.io" {
		host = name.DefaultRegistry
	}
	if path == "v1/" || path == "v2/" {
		path = ""
	}
	return host + "/" + path
}

func authenticator(auth types.AuthConfig) authn.Authenticator {
	cfg := authn.AuthConfig{Username: auth.Username, Password: auth.Password, IdentityToken: auth.IdentityToken, RegistryToken: auth.RegistryToken}
	if cfg == (authn.AuthConfig{}) {
		return authn.Anonymous
	}
	return authn.FromConfig(cfg)
}

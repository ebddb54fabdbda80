package registry

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"time"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

// RequiresLogin reports whether the registry refuses an anonymous pull of an image that is known to exist.
func RequiresLogin(ctx context.Context, ref chart.Reference, allowLoopback []string) bool {
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	target, err := newPushTarget(ctx, ref, PushOptions{AllowLoopback: allowLoopback, Keychain: authn.NewMultiKeychain()})
	if err != nil {
		return false
	}
	defer target.close()
	_, err = remote.Head(target.tag, target.options...)
	return slices.Contains([]int{http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound}, statusOf(err))
}

// PullConfig returns the user's login for one registry as the content of a pull Secret.
func PullConfig(ref chart.Reference) ([]byte, error) {
	repository, err := name.NewRepository(ref.Host + "/" + ref.Path)
	if err != nil {
		return nil, err
	}
	authenticator, err := loginKeychain{}.Resolve(repository)
	if err != nil {
		return nil, err
	}
	login, err := authenticator.Authorization()
	if err != nil {
		return nil, err
	}
	if login.Password == "" { // the kubelet cannot use an identity token
		return nil, fault.New(fault.Usage, "no user name and password are saved for %s", ref.Host).
			WithHint("run helm registry login or docker login, or set imagePullSecrets")
	}
	return json.Marshal(map[string]any{"auths": map[string]authn.AuthConfig{ref.Host: {Username: login.Username, Password: login.Password}}})
}

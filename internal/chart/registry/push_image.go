package registry

import (
	"context"
	"errors"
	"net/http"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

// PushImage uploads a container image to a tagged reference, with the user's registry login.
func PushImage(ctx context.Context, image v1.Image, ref chart.Reference, allowLoopback []string) error {
	target, err := newPushTarget(ctx, ref, PushOptions{AllowLoopback: allowLoopback})
	if err != nil {
		return err
	}
	defer target.close()
	if err = remote.Write(target.tag, image, target.options...); err == nil {
		return nil
	}
	err = explainPush(request{ref: ref, image: ref.Host + "/" + ref.Path + ":" + ref.Tag}, err)
	if f, ok := errors.AsType[*fault.Fault](err); ok {
		switch statusOf(err) {
		case http.StatusRequestEntityTooLarge:
			f.Hint = "raise the request body limit of the proxy in front of the registry (nginx: client_max_body_size 0)"
		case http.StatusConflict, http.StatusPreconditionFailed:
			f.Hint = "the tag may be immutable; to deploy the existing image, pass it with --image"
		}
	}
	return err
}

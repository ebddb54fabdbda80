package chart

import (
	"context"
	"errors"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"zaentrum.io/zae/internal/fault"
)

// PushImage uploads a container image to a tagged reference, with the user's registry login.
func PushImage(ctx context.Context, image v1.Image, ref Reference, allowLoopback []string) error {
	target, err := newPushTarget(ctx, ref, PushOptions{AllowLoopback: allowLoopback})
	if err != nil {
		return err
	}
	defer target.close()
	if err = remote.Write(target.tag, image, target.options...); err == nil {
		return nil
	}
	err = explainPush(ref, err)
	if f, ok := errors.AsType[*fault.Fault](err); ok {
		f.Message = strings.Replace(f.Message, "chart "+SchemeOCI+"://", "image ", 1)
	}
	return err
}

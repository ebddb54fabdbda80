package apply

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/manifest"
)

// replaces turns an update that was refused with err into a replacement, if Cluster.Replaceable allows that and the new
// object would be accepted.
func (c *Cluster) replaces(ctx context.Context, o Owner, s *step, err error) bool {
	if c.Replaceable == nil || s.live == nil || classify(err) != refused {
		return false
	}
	refusal := c.refusal(s.want, s.live, err)
	if !refusal.Immutable || !c.Replaceable(s.want, manifest.Object{Tree: s.live.Object}) {
		return false
	}
	// The API server reports that the name is taken only after authorization, validation and admission have passed.
	u := s.want.Clone().Unstructured()
	u.SetNamespace(c.namespace(o, s.id))
	err = c.Client.Create(ctx, u, client.DryRunAll, client.FieldOwner(c.FieldManager))
	if !apierrors.IsAlreadyExists(err) {
		return false
	}
	s.rerun = true
	s.fields = refusal.Paths
	return true
}

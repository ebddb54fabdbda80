package service

import (
	"context"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// keeperIdentity is the key of the operator's Secret with which ClickHouse authenticates to Keeper.
const keeperIdentity = "keeper-identity"

// keepKeeperIdentity saves the identity that Keeper's stored access lists name, and passes it to a recreated
// ClickHouseCluster. The operator keeps the volumes, but its Secret is deleted with the cluster.
func keepKeeperIdentity(ctx context.Context, p *scope.Scope, in *input) error {
	name := in.Name + "-clickhouse"
	current, err := p.GetSecret(ctx, name)
	if err != nil {
		return err
	}
	saved, err := p.GetSecret(ctx, serviceplan.KeeperIdentity(in.Name))
	if err != nil {
		return err
	}
	create := func(name string, from *corev1.Secret) error {
		return p.Live.Create(ctx, &corev1.Secret{
			Namespace: p.Service.Namespace, Name: name,
			Data: scope.SecretData{keeperIdentity: from.Data[keeperIdentity]},
		})
	}
	switch {
	case in.live == nil && saved != nil && current == nil:
		return create(name, saved)
	case in.live == nil && saved != nil && len(current.OwnerReferences) > 0:
		return pending.Waiting(pending.ReasonWaitingForDeletion, "waiting for Secret %s of the previous ClickHouseCluster to be deleted", name)
	case in.live != nil && saved == nil && current != nil && len(current.Data[keeperIdentity]) > 0:
		return create(serviceplan.KeeperIdentity(in.Name), current)
	}
	return nil
}

package service

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/serviceplan"
)

const (
	kindDeployment = "Deployment"
	labelName      = "app.kubernetes.io/name"
	// These name zae's API server and the CronJob that copies its database, and are the labelName of their pods.
	apiServerName = "zae-api"
	apiBackupName = "zae-backup"
)

// apiServerUse is how zae's API server uses a service as its database.
type apiServerUse struct {
	configured bool // its Deployment names the service
	scaledUp   bool // that Deployment has replicas
	draining   bool // it does not, but an earlier pod still names the service
}

func (u apiServerUse) isConsumer() bool { return u.configured || u.draining }

func (u apiServerUse) mayWrite() bool { return u.scaledUp || u.draining }

// findAPIServer reads the workload itself, so that the result does not depend on how zae was installed.
func (p *pass) findAPIServer(ctx context.Context) (use apiServerUse, _ error) {
	if p.Service.Kind != servicesv1.KindPostgres {
		return use, nil
	}

	wasConsumer := slices.Contains(p.Service.Status.UsedBy, serviceplan.APIServer)
	err := p.shard.Cache.Get(ctx, p.Track(kindDeployment, apiServerName), metadataOnly("apps/v1", kindDeployment))
	if apierrors.IsNotFound(err) && !wasConsumer {
		return use, nil
	}

	var deployment appsv1.Deployment
	if err := p.Get(ctx, apiServerName, &deployment); err != nil {
		return use, err
	}
	use.configured = serviceplan.IsDatabaseOf(p.Service, &deployment.Spec.Template.Spec)
	use.scaledUp = use.configured && ptr.Deref(deployment.Spec.Replicas, 1) > 0

	unrelated := !use.configured && !wasConsumer
	if use.scaledUp || unrelated {
		return use, nil
	}

	pods, err := p.ActivePods(ctx, labels.Set{labelName: apiServerName})
	if err != nil {
		return use, err
	}

	use.draining = slices.ContainsFunc(pods, func(pod corev1.Pod) bool {
		return pod.Labels[v1alpha1.LabelAddon] == "" && serviceplan.IsDatabaseOf(p.Service, &pod.Spec)
	})
	if use.draining {
		p.RequeueWithin(scope.RolloutPoll)
	}
	return use, nil
}

// checkAPIServerMigration holds a switch to another datastore while the API server runs, or if its data is not copied.
func (p *pass) checkAPIServerMigration() error {
	use := p.consumers.apiServer
	if !use.isConsumer() || serviceplan.Applied(p.Service).Ref == serviceplan.Target(p.Service).Ref {
		return nil
	}
	if !use.mayWrite() && p.Service.Spec.CopyData {
		return nil
	}
	refusal := serviceplan.RefuseOwnMigration(p.Service)
	return pending.Blocked(servicesv1.ReasonDatastoreInUse, "%v; %s", refusal, refusal.Hint)
}

package install

import (
	"context"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/datacopy"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/values"
)

// checkDatabase plans a move, and reports a database that the API server would refuse at its start.
func (p *preflight) checkDatabase(ctx context.Context) error {
	if p.apiTarget() == nil {
		return nil
	}

	desired := databaseOf(p.spec.Values)
	if desired.url != "" {
		p.warnNotCopied()
		return nil
	}

	var claim corev1.PersistentVolumeClaim
	if err := p.getLocal(ctx, store.SQLiteClaim, &claim); err != nil {
		return err
	}
	if desired.isSQLite() {
		return p.checkSQLite(ctx, &claim)
	}

	moves := claim.UID != "" && p.usedSQLite()
	keepsRunning := !moves && p.apiTarget().live != nil && desired == databaseOf(p.Stored.Values)
	if keepsRunning { // an upgrade must be possible in any state of the service
		return nil
	}

	service, err := p.databaseService(ctx)
	if err != nil {
		return err
	}

	switch {
	case service == nil || service.DeletionTimestamp != nil:
		p.failWithoutService("postgres/" + desired.service)
	case moves:
		return p.planMove(ctx, service)
	case desired != databaseOf(p.Stored.Values):
		p.warn("nothing is copied to "+service.Ref().String()+", so it must already have zae's data",
			"a restored backup loses its sessions, tokens and client passwords")
	}

	return nil
}

func (p *preflight) warnNotCopied() {
	hadAPI := deploys(p.Stored, apiName) || (p.resumed && values.Lookup(p.Stored.Values, "api.enabled") != false)
	if hadAPI && databaseOf(p.Stored.Values) != databaseOf(p.spec.Values) {
		p.warn("the API server's database changes, and its data is not copied", "to keep the audit log and manual registrations, run zae registry copy first")
	}
}

func (p *preflight) failWithoutService(ref string) {
	fixes := []string{"create it: zae service create " + ref + " --instances 2"}
	if p.apiTarget().live == nil {
		fixes = slices.Insert(fixes, 0, "first install zae without postgresql.service and api.replicas")
	}
	p.fail("service "+ref+" does not exist, or is being deleted", fixes...)
}

func (p *preflight) checkSQLite(ctx context.Context, claim *corev1.PersistentVolumeClaim) error {
	if service := claim.Annotations[annotationMovedTo]; service != "" {
		p.fail("the SQLite file was moved, and would revive revoked credentials",
			"pass --set postgresql.service="+service,
			"or, to start empty: kubectl -n "+p.Namespace+" delete pvc "+store.SQLiteClaim)
		return nil
	}
	var job batchv1.Job
	if err := p.getLocal(ctx, moveJobName, &job); ignoreForbidden(err) != nil {
		return err
	}
	if job.UID != "" && job.Status.Failed == 0 {
		p.fail("a move to PostgreSQL was interrupted (Job "+moveJobName+")", "to finish it, pass --set postgresql.service="+job.Labels[datacopy.LabelCopy])
		return nil
	}
	p.warnNotCopied()
	return nil
}

// planMove finds what it can before the API server stops. Only the Job can read the database.
func (p *preflight) planMove(ctx context.Context, service *servicesv1.Service) error {
	others := slices.DeleteFunc(service.Status.UsedBy, func(user string) bool { return user == serviceplan.APIServer })
	if len(others) > 0 {
		p.fail("service "+service.Ref().String()+" is in use by "+strings.Join(others, ", "), "create a service for zae alone")
		return nil
	}
	job, err := p.moveJob(service)
	if err != nil {
		return err
	}
	p.move = &databaseMove{installation: p.installation, app: p.app, service: service.Ref(), job: job}
	err = p.Kube.Create(ctx, job.DeepCopy(), client.DryRunAll)
	if apierrors.IsInvalid(err) || apierrors.IsForbidden(err) {
		p.fail("the cluster rejects Job " + moveJobName + ": " + err.Error())
		return nil
	}
	return client.IgnoreAlreadyExists(err)
}

package service

import (
	"cmp"
	"context"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/serviceplan"
)

const reasonExtensionFailed = "ExtensionFailed"

// extensionManager maintains the Database resource through which CloudNativePG creates managed.extensions. Unlike the SQL
// in bootstrap.initdb, that resource also works for an existing database.
type extensionManager struct {
	*scope.Scope
	// restoresAddon is true while the restore of an addon replaces the database.
	restoresAddon bool
}

// sync requests the extensions, and marks d as not ready until they exist. For a service that has not published a
// connection yet, it also returns an error until then, so that no consumer starts without them.
func (p extensionManager) sync(ctx context.Context, d *datastore) error {
	if d.Kind != serviceplan.KindCluster || d.adopted {
		return nil
	}
	ref := servicesv1.ObjectReference{Kind: serviceplan.KindDatabase, Name: d.Name + "-extensions"}
	names := servicesv1.ResolveExtensions(p.Service.Spec.Managed.ExtensionNames())
	// CloudNativePG applies a Database only once, so a restored database needs a new resource.
	if len(names) == 0 || p.restoresAddon {
		return p.removeDatabase(ctx, ref)
	}
	if d.notReady == nil {
		d.waitFor(p.apply(ctx, d, ref, names))
	}
	if p.Service.Status.Binding == nil {
		return d.notReady
	}
	return nil
}

func (p extensionManager) apply(ctx context.Context, d *datastore, ref servicesv1.ObjectReference, names []string) error {
	var extensions []any
	for _, name := range names {
		extensions = append(extensions, tree{"name": name})
	}

	database := upstream.DatabaseOf(d.object)
	live, err := p.Attach(ctx, d.object, ref, tree{
		"cluster":               tree{"name": d.Name},
		"name":                  database.Name,
		"owner":                 database.Owner,
		"databaseReclaimPolicy": "retain",
		"extensions":            extensions,
	})
	if apierrors.IsNotFound(err) {
		return pending.Blocked(reasonExtensionFailed, "managed.extensions needs the Database resource of CloudNativePG 1.26 or later")
	}
	if err != nil {
		return err
	}

	// CloudNativePG updates observedGeneration only after a success, so a failure may be that of an earlier list.
	status, _ := live.Object["status"].(tree)
	if status["applied"] == true && status["observedGeneration"] == live.GetGeneration() {
		return nil
	}

	results, _ := status["extensions"].([]any)
	for _, result := range results {
		result, _ := result.(tree)
		if name := upstream.StringAt(result, "name"); result["applied"] == false && slices.Contains(names, name) {
			return pending.Blocked(reasonExtensionFailed, "cannot create extension %s: %s; use an image that has it, or remove it with --extensions",
				name, upstream.StringAt(result, "message"))
		}
	}

	return notReady(ref, cmp.Or(upstream.StringAt(status, "message"), "creating the extensions "+strings.Join(names, ", ")))
}

// removeDatabase deletes the Database resource, which leaves the database itself in place. Only an earlier spec or
// a restore can have left such a resource, so it sends no request otherwise.
func (p extensionManager) removeDatabase(ctx context.Context, o servicesv1.ObjectReference) error {
	hasEarlierSpec := p.Service.Generation > 1 || p.Service.Status.TakenBack
	if !hasEarlierSpec && !p.restoresAddon {
		return nil
	}
	live, err := p.ActiveObject(ctx, o)
	if err != nil {
		return err
	}
	if live == nil {
		return nil
	}
	return client.IgnoreNotFound(p.DeleteObject(ctx, live))
}

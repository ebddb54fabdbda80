package service

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/base/imageref"
	"zaentrum.io/zae/internal/kube/fieldset"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/values"
)

// fallbackPostgresImage supplies the repository and flavor if CloudNativePG's webhook does not.
const fallbackPostgresImage = "ghcr.io/cloudnative-pg/postgresql:0-system-trixie"

// postgresInput holds the parts of a Cluster's spec that depend on the state of the cluster.
type postgresInput struct {
	image string
	// unreachableSize is the Cluster's size if its volumes failed to grow to it and the user has reverted the change.
	unreachableSize string
	archive         string
	restore         *servicesv1.RestoreStatus
	// defaults describe the database and limit its WAL. managed.overrides takes precedence over them.
	defaults tree
	// superuserAccess is true while the restore of an addon replaces the database.
	superuserAccess bool
}

// clusterPreparer reads what the spec of a managed Cluster depends on.
type clusterPreparer struct{ *scope.Scope }

func preparePostgres(ctx context.Context, s *scope.Scope, in *input) error {
	return clusterPreparer{s}.prepare(ctx, in)
}

// prepare fills in in.postgres. During and after a restore, it also takes the default version and size from the archive.
func (p clusterPreparer) prepare(ctx context.Context, in *input) (err error) {
	live := in.live
	if live != nil && !p.Owns(live) {
		return pending.NameConflict(serviceplan.Primary(p.Service))
	}

	out := &in.postgres
	if err := p.prepareContent(ctx, in); err != nil {
		return err
	}

	published, err := p.GetSecret(ctx, p.Service.Ref().ConnectionSecretName())
	if err != nil {
		return err
	}
	out.superuserAccess = published != nil && metav1.HasAnnotation(published.ObjectMeta, servicesv1.AnnotationSuperuserAccess)

	image := upstream.StringAt(in.overrides, "imageName")
	overridesImage := image != "" || in.overrides["imageCatalogRef"] != nil
	if out.restore != nil && out.restore.Database != nil && !overridesImage {
		image = out.restore.Database.Image
		out.image = out.restore.Database.Image
	}

	switch {
	case in.overrides["imageCatalogRef"] != nil:
		if in.Version != "" {
			return pending.Rejected(serviceplan.ErrVersionWithImageCatalog)
		}
	case image == "" && live != nil:
		image = upstream.StringAt(live.Object, "spec.imageName")
		if applied(live, "imageName") { // leaving the field out would reset it to the operator's current default
			out.image = image
		}
	case image == "" && (in.Version != "" || p.Service.Spec.Backup != nil):
		if image, err = p.defaultPostgresImage(ctx, in.Name); err != nil {
			return err
		}
	}

	if in.Version != "" {
		if image, err = postgresImage(cmp.Or(image, fallbackPostgresImage), in.Version); err != nil {
			return err
		}
		out.image = image
	}

	if r := p.Service.Status.Restore; r != nil && r.Storage != "" && cmp.Or(p.Service.Spec.Managed, &servicesv1.Managed{}).Storage == "" {
		in.Storage = r.Storage
	}
	if out.unreachableSize, err = p.unreachableSize(ctx, *in); err != nil {
		return err
	}
	if p.Service.Spec.Backup != nil {
		if out.archive, err = archives(p.Scope).ChooseArchive(ctx, in.Name, live, image); err != nil {
			return err
		}
	}

	out.defaults = values.Overlay(out.defaults, walDefaults(*in))
	if live == nil && out.archive != "" && p.Service.Status.Applied.Ref == "" {
		return archives(p.Scope).CheckNoNewerArchive(ctx, in.Name)
	}
	return nil
}

// applied reports whether zae has set the field at a path below the Cluster's spec.
func applied(cluster *unstructured.Unstructured, path ...string) bool {
	return slices.ContainsFunc(cluster.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Manager == LeaderElectionID && ownsInSpec(entry, path)
	})
}

// appliedInBootstrap reports whether zae has set a field of any bootstrap method. A restored Cluster names its database
// under recovery, and managed.overrides can select any method.
func appliedInBootstrap(cluster *unstructured.Unstructured, field string) bool {
	return applied(cluster, "bootstrap", "initdb", field) ||
		applied(cluster, "bootstrap", "recovery", field) ||
		applied(cluster, "bootstrap", "pg_basebackup", field)
}

// setByOthers reports whether another client has set the field at a path below the spec of the Cluster, which may be nil.
// A default from the CRD does not count, because it has no manager.
func setByOthers(cluster *unstructured.Unstructured, path ...string) bool {
	return cluster != nil && slices.ContainsFunc(cluster.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Manager != LeaderElectionID && ownsInSpec(entry, path)
	})
}

func ownsInSpec(entry metav1.ManagedFieldsEntry, path []string) bool {
	return fieldset.Of(entry).Owns(append([]string{"spec"}, path...)...)
}

// defaultPostgresImage asks CloudNativePG for its default image, which an admin may have pointed to a mirror.
func (p clusterPreparer) defaultPostgresImage(ctx context.Context, name string) (string, error) {
	u := upstream.New(serviceplan.KindCluster, name, tree{"instances": int64(1), "storage": tree{"size": serviceplan.DefaultStorage}})
	u, err := p.Resource(serviceplan.KindCluster).Create(ctx, u, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
	if err != nil {
		return "", fmt.Errorf("dry-run Cluster/%s: %w", name, err)
	}
	return upstream.StringAt(u.Object, "spec.imageName"), nil
}

// postgresImage returns the image of a version, with the repository and flavor of base. The flavor includes the
// operating system, whose collations must not change under existing indexes.
func postgresImage(base, version string) (string, error) {
	baseVersion := upstream.ImageVersion(base)
	if err := serviceplan.CheckPinned(baseVersion, version); err != nil {
		return "", pending.Rejected(err)
	}
	if serviceplan.MatchesVersion(baseVersion, version) {
		return base, nil
	}
	_, tag, _ := imageref.Split(base)
	isBuildNumber := func(part string) bool { return strings.Trim(part, "0123456789") == "" }
	flavor := slices.DeleteFunc(strings.Split(tag, "-")[1:], isBuildNumber)
	return upstream.WithTag(base, strings.Join(append([]string{version}, flavor...), "-")), nil
}

// unreachableSize returns the size that a Cluster requests if its volumes never grew to it, and the user has reverted the
// service to their actual size. Otherwise it returns "". The Cluster must keep that request with resizing turned off,
// because CloudNativePG rejects a smaller size, and stops reconciling for as long as the resize fails.
func (p clusterPreparer) unreachableSize(ctx context.Context, in input) (string, error) {
	applied := upstream.StringAt(in.deployed, "storage.size")
	desired := cmp.Or(upstream.StringAt(in.overrides, "storage.size"), in.Storage)
	if applied == "" || !serviceplan.Smaller(desired, applied) {
		return "", nil
	}
	volumes, err := describeVolumes(ctx, p.Scope, postgresVolumes(in.Name), "")
	if err != nil {
		return "", err
	}
	if v := volumes.summary; v == nil || serviceplan.Smaller(desired, v.Size) || serviceplan.Smaller(v.Size, desired) {
		return "", nil
	}
	return applied, nil
}

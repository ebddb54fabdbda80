package install

import (
	"context"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/values"
)

const (
	sqliteDir  = "/var/lib/zae"
	sqliteFile = sqliteDir + "/registry.db"
)

// database is the API server's database. The zero value is SQLite.
type database struct{ url, service string }

func databaseOf(tree map[string]any) database {
	url, _, _ := strings.Cut(text(tree, "postgresql.url"), "?")
	return database{url: url, service: text(tree, "postgresql.service")}
}

func (d database) isSQLite() bool { return d == database{} }

// defaultReplicas sets two replicas of the API server for a service, and unsets them for a return to SQLite.
func defaultReplicas(previous, tree map[string]any) {
	path := []string{"api", "replicas"}
	replicas := values.Lookup(tree, "api.replicas")
	if databaseOf(tree).service != "" && replicas == nil {
		values.Set(tree, path, int64(2))
	}
	returnsToSQLite := databaseOf(previous).service != "" && databaseOf(tree).isSQLite()
	if returnsToSQLite && encode(replicas) == encode(values.Lookup(previous, "api.replicas")) {
		values.Delete(tree, path)
	}
}

// usedSQLite reports whether the API server last ran on SQLite. Its Deployment takes precedence, because the stored values
// can be those of a failed upgrade.
func (in *installation) usedSQLite() bool {
	live := in.apiTarget().live
	if live == nil {
		return databaseOf(in.Stored.Values).isSQLite()
	}
	return servesSQLite(live.Object)
}

func servesSQLite(deployment map[string]any) bool {
	flags := serverFlags(deployment)["--database"]
	return len(flags) > 0 && flags[len(flags)-1] == sqliteFile
}

// getLocal reads an object in the release's namespace. It leaves into unchanged if there is none.
func (in *installation) getLocal(ctx context.Context, name string, into client.Object) error {
	return client.IgnoreNotFound(in.Kube.Get(ctx, client.ObjectKey{Namespace: in.Namespace, Name: name}, into))
}

// databaseService returns the service that postgresql.service names, or nil if it does not exist.
func (in *installation) databaseService(ctx context.Context) (*servicesv1.Service, error) {
	name := databaseOf(in.spec.Values).service
	live, err := get(ctx, in.Kube, manifest.ID{APIVersion: servicesVersion, Kind: string(servicesv1.KindPostgres), Namespace: in.Namespace, Name: name})
	if live == nil {
		return nil, err
	}
	return servicesv1.FromUnstructured(live)
}

func podTemplate(deployment map[string]any) (*corev1.PodTemplateSpec, error) {
	var typed appsv1.Deployment
	err := runtime.DefaultUnstructuredConverter.FromUnstructured(deployment, &typed)
	return &typed.Spec.Template, err
}

// databaseEffects describes a move or, at a first installation, why to make one.
func (in *installation) databaseEffects(ctx context.Context) ([]effect.Effect, error) {
	if in.move != nil {
		return in.move.effects(), nil
	}
	if in.Record != nil || in.apiTarget() == nil || !databaseOf(in.spec.Values).isSQLite() {
		return nil, nil
	}
	nodes, err := list(ctx, in.Kube, corev1.SchemeGroupVersion.WithKind("Node"), client.Limit(2))
	if len(nodes) < 2 {
		return nil, ignoreForbidden(err)
	}
	return []effect.Effect{{Kind: effect.Warning, Message: "all applications depend on one node; see postgresql.service in --help"}}, nil
}

func (m *databaseMove) effects() []effect.Effect {
	effects := []effect.Effect{
		{Kind: effect.Kept, Message: "sessions, API tokens, client passwords and the audit log"},
		{Kind: effect.Kept, Message: "the SQLite file in PVC " + store.SQLiteClaim + ", which is never served again"},
	}
	if encode(values.Lookup(m.spec.Values, "api.replicas")) == "1" {
		effects = append(effects, effect.Effect{Kind: effect.Warning, Message: "api.replicas is 1, so a drain still interrupts all applications"})
	}
	return effects
}

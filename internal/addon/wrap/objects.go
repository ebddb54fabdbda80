package wrap

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// outcome is one render.
type outcome struct{ *engine.Checked }

// refusals returns those of the objects. The wrapper itself satisfies the rules for the chart.
func (o outcome) refusals() []guard.Finding {
	return slices.DeleteFunc(guard.Refused(o.Findings), func(f guard.Finding) bool { return f.Kind == guard.ChartKind })
}

// refusedObjects returns their kinds and names.
func (o outcome) refusedObjects() sets.Set[manifest.ID] {
	refused := sets.New[manifest.ID]()
	for _, f := range o.refusals() {
		refused.Insert(manifest.ID{Kind: f.Kind, Name: f.Name})
	}
	return refused
}

func (o outcome) refuses(w workload) bool {
	return o.refusedObjects().Has(manifest.ID{Kind: w.ID().Kind, Name: w.name()})
}

// workload is an object with a pod template. Its name identifies it across renders, because a value can change its kind.
type workload struct{ manifest.Object }

func (o outcome) workloads() (all []workload) {
	for _, object := range o.Objects {
		if w := (workload{object}); w.pod() != nil {
			all = append(all, w)
		}
	}
	return all
}

// servers returns the workloads that keep running.
func (o outcome) servers() []workload {
	return slices.DeleteFunc(o.workloads(), func(w workload) bool { return w.ID().Kind == "Job" })
}

func (o outcome) server(name string) (workload, bool) {
	for _, w := range o.servers() {
		if w.name() == name {
			return w, true
		}
	}
	return workload{}, false
}

func (w workload) name() string { return w.ID().Name }

func (w workload) pod() map[string]any {
	return values.At[map[string]any](w.Tree, "spec", "template", "spec")
}

func (w workload) containers() []any { return values.At[[]any](w.pod(), "containers") }

var databaseImage = lazy.Regexp(`(?:^|/)(postgres|postgresql|postgis|pgvector|mysql|mariadb|mongo|mongodb|redis|valkey|clickhouse|clickhouse-server)(?:[:@][^/]*)?$`)

// database returns the database server that the workload's first container runs, or "".
func (w workload) database() string {
	if len(w.containers()) == 0 {
		return ""
	}
	match := databaseImage().FindStringSubmatch(values.At[string](w.containers()[0], "image"))
	if match == nil {
		return ""
	}
	return match[1]
}

func (w workload) isSelectedBy(selector map[string]any) bool {
	for key, value := range selector {
		if label := values.At[string](w.Tree, "spec", "template", "metadata", "labels", key); label != value {
			return false
		}
	}
	return len(selector) > 0
}

// chartDepth is 0 for an object of the wrapper, 1 for one of the dependency, and more for one of its subcharts.
func chartDepth(o manifest.Object) int {
	dir, _, _ := strings.Cut("/"+o.Source, "/templates/")
	return strings.Count(dir, "/") / 2
}

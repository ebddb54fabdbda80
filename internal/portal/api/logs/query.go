package logs

import (
	"cmp"
	"math"
	"net/http"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
)

// query holds the parameters of a request for logs.
type query struct {
	workload, pod, container string
	previous, failing        bool
	tail                     int64
	// At most one of these is set.
	sinceSeconds *int64
	sinceTime    *metav1.Time
}

// parseQuery accepts the parameters that both endpoints share, and the extra ones.
func parseQuery(r *http.Request, extra ...string) (q query, err error) {
	if err := httpx.CheckQuery(r, append([]string{"workload", "pod", "container", "since", "tail"}, extra...)...); err != nil {
		return q, err
	}

	values := r.URL.Query()
	previous, err := httpx.BoolParam(values, "previous")
	if err != nil {
		return q, err
	}

	failing, err := httpx.BoolParam(values, "failing")
	if err != nil {
		return q, err
	}

	q = query{
		workload:  values.Get("workload"),
		pod:       values.Get("pod"),
		container: values.Get("container"),
		tail:      apitype.DefaultLogTail,
		previous:  ptr.Deref(previous, false),
		failing:   ptr.Deref(failing, false),
	}

	if values.Has("since") {
		q.tail = apitype.MaxLogTail
		if at, err := time.Parse(time.RFC3339, values.Get("since")); err == nil {
			q.sinceTime = &metav1.Time{Time: at}
		} else if age, err := time.ParseDuration(values.Get("since")); err == nil && age > 0 {
			q.sinceSeconds = new(int64(math.Ceil(age.Seconds())))
		} else {
			return q, httpx.Malformed("since must be a positive duration such as 10m, or an RFC 3339 time")
		}
	}

	if values.Has("tail") {
		if q.tail, err = strconv.ParseInt(values.Get("tail"), 10, 64); err != nil || q.tail < 0 || q.tail > apitype.MaxLogTail {
			return q, httpx.Malformed("tail must be a number from 0 to %d", apitype.MaxLogTail)
		}
	}
	return q, nil
}

// check rejects a workload or container that the addon does not have.
func (q query) check(a *v1alpha1.ZaentrumAddon, pods []pod) error {
	if names := workloadNames(a); q.workload != "" && !slices.Contains(names, q.workload) {
		return fault.New(fault.NotFound, "addon %s has no component or Job %s", a.Name, httpx.Sanitize(q.workload)).
			WithHint("components and Jobs: %s", cmp.Or(fault.JoinFirst(names), "none"))
	}
	var names []string
	for _, c := range (query{workload: q.workload}).selectContainers(a, pods) {
		names = append(names, c.Name)
	}
	if q.container != "" && len(names) > 0 && !slices.Contains(names, q.container) {
		slices.Sort(names)
		return fault.New(fault.NotFound, "%s has no container %s", cmp.Or(q.workload, "addon "+a.Name), httpx.Sanitize(q.container)).
			WithHint("containers: %s", fault.JoinFirst(slices.Compact(names)))
	}
	return nil
}

func (q query) selectContainers(a *v1alpha1.ZaentrumAddon, pods []pod) []container {
	var out []container
	for _, p := range pods {
		if q.pod != "" && q.pod != p.Name {
			continue
		}
		for _, c := range p.containers() {
			if cmp.Or(q.workload, p.workload) == p.workload && cmp.Or(q.container, c.Name) == c.Name {
				out = append(out, c)
			}
		}
	}
	if q.failing {
		return failingContainer(a, q.workload, out)
	}
	return out
}

func (q query) options(c container) corev1.PodLogOptions {
	// A crashed container that is running again may not have printed the cause yet.
	previous := q.previous || (q.failing && c.crashed() && c.State.Running != nil)
	return corev1.PodLogOptions{Previous: previous, TailLines: &q.tail, SinceSeconds: q.sinceSeconds, SinceTime: q.sinceTime}
}

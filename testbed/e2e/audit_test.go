package e2e

import (
	"maps"
	"slices"
	"sync"
	"time"

	"zaentrum.io/zae/testbed/internal/audit"
)

// auditLog incrementally reads one namespace's entries from the API server's audit log.
type auditLog struct {
	mu        sync.Mutex
	offset    int64
	operators []audit.Event
	apis      []audit.Event
	created   map[string]int // count by resource/name
}

// read consumes the entries written since the last call.
func (a *auditLog) read(namespace string) error {
	events, next, err := audit.Read(bed.AuditLog, a.offset, namespace)
	if err != nil {
		return err
	}
	a.offset = next
	if a.created == nil {
		a.created = map[string]int{}
	}
	for _, r := range events {
		if r.User.Username == "system:serviceaccount:"+namespace+":zae-operator" {
			a.operators = append(a.operators, r)
		}
		if r.User.Username == "system:serviceaccount:"+namespace+":zae-api" {
			a.apis = append(a.apis, r)
		}
		if r.ObjectRef.Namespace == namespace && r.ObjectRef.Subresource == "" && r.ResponseStatus.Code == 201 && !r.DryRun() {
			a.created[r.ObjectRef.Resource+"/"+r.ObjectRef.Name]++
		}
	}
	return nil
}

// requestsOf returns the operator requests made with any of the credentials, in order of completion.
func (h *harness) requestsOf(credentials ...string) []audit.Event {
	h.Helper()
	h.audit.mu.Lock()
	defer h.audit.mu.Unlock()
	h.must(h.audit.read(h.Namespace))
	var out []audit.Event
	for _, r := range h.audit.operators {
		if slices.Contains(credentials, r.Credential()) {
			out = append(out, r)
		}
	}
	return out
}

// apiRequests returns the requests of zae's API to the cluster, in order of completion.
func (h *harness) apiRequests() []audit.Event {
	h.Helper()
	h.audit.mu.Lock()
	defer h.audit.mu.Unlock()
	h.must(h.audit.read(h.Namespace))
	return slices.Clone(h.audit.apis)
}

// operatorWrites returns the first operator's successful writes.
func (h *harness) operatorWrites() []audit.Event {
	h.Helper()
	return slices.DeleteFunc(h.requestsOf(h.Credential), func(r audit.Event) bool { return !r.IsWrite() })
}

// createCounts returns the number of creates by resource/name.
func (h *harness) createCounts() map[string]int {
	h.Helper()
	h.audit.mu.Lock()
	defer h.audit.mu.Unlock()
	h.must(h.audit.read(h.Namespace))
	return maps.Clone(h.audit.created)
}

// countCreates returns the total number of creates of the matching objects.
func (h *harness) countCreates(match func(object string) bool) int {
	h.Helper()
	n := 0
	for object, times := range h.createCounts() {
		if match(object) {
			n += times
		}
	}
	return n
}

// checkOneDryRunPerObject checks the operator's dry runs since its last preview. An accepted dry run expires after five
// seconds, so an overloaded machine may repeat one. The audit log records when a request ended,
// hence the shorter limit here.
func (h *harness) checkOneDryRunPerObject(objects int) {
	h.Helper()
	last, total := map[string]time.Time{}, 0
	for _, r := range h.requestsOf(h.Credential) {
		if r.IsWrite() && r.ObjectRef.Resource == "zaentrumaddonpreviews" && r.ObjectRef.Subresource == "status" {
			clear(last) // the values are checked on a preview, before the addon is created
		}
		if !r.DryRun() {
			continue
		}
		if age := r.StageTimestamp.Sub(last[r.String()]); age < 3*time.Second {
			h.Errorf("the dry run %q was repeated after %s", r, age)
		}
		last[r.String()] = r.StageTimestamp
		total++
	}
	h.Logf("%d dry runs of %d objects", total, len(last))
	if len(last) != objects {
		h.Errorf("got dry runs of %q, want %d objects", slices.Sorted(maps.Keys(last)), objects)
	}
}

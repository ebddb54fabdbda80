package e2e

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
	"time"
)

// auditLog incrementally reads one namespace's entries from the API server's audit log.
type auditLog struct {
	mu        sync.Mutex
	offset    int64
	operators []auditEvent
	apis      []auditEvent
	created   map[string]int // count by resource/name
}

// auditEvent is a completed request.
type auditEvent struct {
	Verb           string
	RequestURI     string
	Stage          string
	StageTimestamp time.Time
	User           struct {
		Username string
		Extra    map[string][]string
	}
	ObjectRef      struct{ Resource, Namespace, Name, Subresource string }
	ResponseStatus struct{ Code int }
}

func (r auditEvent) credential() string {
	return strings.Join(r.User.Extra["authentication.kubernetes.io/credential-id"], "")
}

func (r auditEvent) String() string {
	return strings.TrimSuffix(r.Verb+" "+r.ObjectRef.Resource+"/"+r.ObjectRef.Name+"/"+r.ObjectRef.Subresource, "/")
}

func (r auditEvent) dryRun() bool { return strings.Contains(r.RequestURI, "dryRun=") }

// isWrite reports whether the request changed an object, ignoring leader election.
func (r auditEvent) isWrite() bool {
	switch r.Verb {
	case "get", "list", "watch":
		return false
	}
	switch r.ObjectRef.Resource {
	case "leases", "selfsubjectaccessreviews":
		return false
	case "events": // leader election events
		if strings.HasPrefix(r.ObjectRef.Name, "zae-operator.") {
			return false
		}
	}
	return !r.dryRun() && r.ResponseStatus.Code < 300
}

// read consumes the entries written since the last call.
func (a *auditLog) read(namespace string) error {
	f, err := os.Open(bed.AuditLog)
	if err != nil {
		return err
	}
	defer f.Close()
	if _, err := f.Seek(a.offset, io.SeekStart); err != nil {
		return err
	}
	if a.created == nil {
		a.created = map[string]int{}
	}
	lines := bufio.NewReaderSize(f, 1<<20)
	for {
		line, err := lines.ReadBytes('\n')
		if errors.Is(err, io.EOF) {
			return nil // a partial line is read again next time
		}
		if err != nil {
			return err
		}
		a.offset += int64(len(line))
		if !bytes.Contains(line, []byte(namespace)) {
			continue
		}
		var r auditEvent
		if json.Unmarshal(line, &r) != nil || r.Stage != "ResponseComplete" {
			continue
		}
		if r.User.Username == "system:serviceaccount:"+namespace+":zae-operator" {
			a.operators = append(a.operators, r)
		}
		if r.User.Username == "system:serviceaccount:"+namespace+":zae-api" {
			a.apis = append(a.apis, r)
		}
		if r.ObjectRef.Namespace == namespace && r.ObjectRef.Subresource == "" && r.ResponseStatus.Code == 201 && !r.dryRun() {
			a.created[r.ObjectRef.Resource+"/"+r.ObjectRef.Name]++
		}
	}
}

// requestsOf returns the operator requests made with any of the credentials, in order of completion.
func (h *harness) requestsOf(credentials ...string) []auditEvent {
	h.Helper()
	h.audit.mu.Lock()
	defer h.audit.mu.Unlock()
	h.must(h.audit.read(h.Namespace))
	var out []auditEvent
	for _, r := range h.audit.operators {
		if slices.Contains(credentials, r.credential()) {
			out = append(out, r)
		}
	}
	return out
}

// apiRequests returns the requests of zae's API to the cluster, in order of completion.
func (h *harness) apiRequests() []auditEvent {
	h.Helper()
	h.audit.mu.Lock()
	defer h.audit.mu.Unlock()
	h.must(h.audit.read(h.Namespace))
	return slices.Clone(h.audit.apis)
}

// operatorWrites returns the first operator's successful writes.
func (h *harness) operatorWrites() []auditEvent {
	h.Helper()
	return slices.DeleteFunc(h.requestsOf(h.Credential), func(r auditEvent) bool { return !r.isWrite() })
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

// checkOneDryRunPerObject checks the operator's dry runs so far. An accepted dry run expires after five seconds, so an
// overloaded machine may repeat one. The audit log records when a request ended, hence the shorter limit here.
func (h *harness) checkOneDryRunPerObject(objects int) {
	h.Helper()
	last, total := map[string]time.Time{}, 0
	for _, r := range h.requestsOf(h.Credential) {
		if !r.dryRun() {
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

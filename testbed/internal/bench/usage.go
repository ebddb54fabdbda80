package bench

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/audit"
)

// Requests counts API requests by verb. Dry runs, subresources and events have their own keys.
type Requests map[string]int

// Since returns the requests that were sent after an earlier count.
func (r Requests) Since(earlier Requests) Requests {
	out := Requests{}
	for verb, n := range r {
		if n > earlier[verb] {
			out[verb] = n - earlier[verb]
		}
	}
	return out
}

// Totals sums the requests. Dry runs count as reads.
func (r Requests) Totals() (reads, writes int) {
	for verb, n := range r {
		if verb == "get" || verb == "list" || strings.Contains(verb, "dry run") {
			reads += n
		} else {
			writes += n
		}
	}
	return reads, writes
}

// CountRequests counts a ServiceAccount's requests in the audit log, except watches, discovery and Leases.
func CountRequests(bed *testbed.Bed, serviceAccount string) (Requests, error) {
	user := "system:serviceaccount:" + Namespace + ":" + serviceAccount
	events, _, err := audit.Read(bed.AuditLog, 0, user)
	if err != nil {
		return nil, err
	}
	requests := Requests{}
	for _, e := range events {
		if e.User.Username != user {
			continue
		}
		if e.Verb == "watch" || e.ObjectRef.Resource == "leases" || e.ObjectRef.Resource == "" {
			continue
		}
		verb := e.Verb
		switch {
		case e.DryRun():
			verb += " (dry run)"
		case e.ObjectRef.Subresource != "":
			verb += " " + e.ObjectRef.Subresource
		case e.ObjectRef.Resource == "events":
			verb += " event"
		}
		requests[verb]++
	}
	return requests, nil
}

// CPUTime returns the CPU time of a process and of its running and exited children.
func CPUTime(pid int) (own, children time.Duration, err error) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0, 0, err
	}
	_, rest, ok := strings.Cut(string(text), ") ")
	fields := strings.Fields(rest)
	if !ok || len(fields) < 15 {
		return 0, 0, errors.New("unexpected format of /proc/PID/stat")
	}
	ticks := func(i int) time.Duration { // i is the field number in proc(5); fields[0] is field 3
		n, _ := strconv.ParseInt(fields[i-3], 10, 64)
		return time.Duration(n) * time.Second / 100
	}
	own, children = ticks(14)+ticks(15), ticks(16)+ticks(17)
	for _, child := range testbed.Children(pid) {
		if c, _, err := CPUTime(child); err == nil {
			children += c
		}
	}
	return own, children, nil
}

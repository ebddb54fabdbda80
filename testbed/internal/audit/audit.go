// Package audit configures and reads the audit log of a Kubernetes API server.
package audit

import (
	"bufio"
	"bytes"
	_ "embed"
	"encoding/json"
	"errors"
	"io"
	"os"
	"strings"
	"time"
)

// Policy logs the metadata of every completed request.
//
//go:embed policy.yaml
var Policy []byte

// APIServerArgs returns the flags that make an API server write the log. policyFile must contain [Policy].
func APIServerArgs(policyFile, logFile string) []string {
	return []string{
		"--audit-policy-file=" + policyFile,
		"--audit-log-path=" + logFile,
		"--audit-log-mode=blocking", // tests read the log right after a request
		"--audit-log-maxsize=1024",
	}
}

// Event is a completed request.
type Event struct {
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

// Credential returns the ID of the token that authenticated the request.
func (e Event) Credential() string {
	return strings.Join(e.User.Extra["authentication.kubernetes.io/credential-id"], "")
}

func (e Event) String() string {
	return strings.TrimSuffix(e.Verb+" "+e.ObjectRef.Resource+"/"+e.ObjectRef.Name+"/"+e.ObjectRef.Subresource, "/")
}

// DryRun reports whether the request asked the API server to store nothing.
func (e Event) DryRun() bool { return strings.Contains(e.RequestURI, "dryRun=") }

// IsWrite reports whether the request wrote an object, ignoring leader election and reviews.
func (e Event) IsWrite() bool {
	switch e.Verb {
	case "get", "list", "watch":
		return false
	}
	switch e.ObjectRef.Resource {
	case "leases", "selfsubjectaccessreviews", "selfsubjectreviews":
		return false
	case "events": // leader election events
		if strings.HasPrefix(e.ObjectRef.Name, "zae-operator.") {
			return false
		}
	}
	return !e.DryRun() && e.ResponseStatus.Code < 300
}

// Read returns the events after offset whose line contains text, and the offset at which to continue.
func Read(logFile string, offset int64, text string) (events []Event, next int64, err error) {
	file, err := os.Open(logFile)
	if err != nil {
		return nil, offset, err
	}
	defer file.Close()
	if _, err := file.Seek(offset, io.SeekStart); err != nil {
		return nil, offset, err
	}

	next = offset
	lines := bufio.NewReaderSize(file, 1<<20)
	for {
		line, err := lines.ReadBytes('\n')
		if errors.Is(err, io.EOF) {
			return events, next, nil // a partial line is read again next time
		}
		if err != nil {
			return nil, offset, err
		}
		next += int64(len(line))
		if !bytes.Contains(line, []byte(text)) {
			continue
		}
		var e Event
		if json.Unmarshal(line, &e) == nil && e.Stage == "ResponseComplete" {
			events = append(events, e)
		}
	}
}

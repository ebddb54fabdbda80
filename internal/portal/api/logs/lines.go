package logs

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"io"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/apply/object"
)

// errNoTimestamp means that the kubelet sent an error message in place of a log, which it does with status 200.
var errNoTimestamp = errors.New("the line has no timestamp")

// read calls emit with each line of a container's log.
func (s *Service) read(ctx context.Context, c container, options corev1.PodLogOptions, emit func(apitype.LogLine)) error {
	options.Container, options.Timestamps = c.Name, true
	body, err := s.Pods.Pods(c.pod.Namespace).GetLogs(c.pod.Name, &options).Stream(ctx)
	if err != nil {
		return err
	}
	defer func() { _ = body.Close() }()
	return scanLines(body, func(at time.Time, text string) {
		emit(apitype.LogLine{Time: at, Workload: c.pod.workload, Pod: c.pod.Name, Container: c.Name, Text: text})
	})
}

// scanLines parses lines that start with a timestamp, and truncates them to maxLineBytes.
func scanLines(from io.Reader, emit func(at time.Time, text string)) error {
	lines := bufio.NewReaderSize(from, maxLineBytes)
	for {
		start, err := lines.ReadSlice('\n')
		line := string(start)
		truncated := errors.Is(err, bufio.ErrBufferFull)
		for errors.Is(err, bufio.ErrBufferFull) {
			_, err = lines.ReadSlice('\n')
		}
		if line != "" {
			stamp, text, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
			at, invalid := time.Parse(time.RFC3339Nano, stamp)
			if invalid != nil {
				return errNoTimestamp
			}
			if text = printable(text); truncated {
				text += "…"
			}
			emit(at.UTC(), text)
		}
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
	}
}

// printable removes escape sequences, invalid UTF-8, and all control characters except tabs.
func printable(text string) string {
	text = strings.ToValidUTF8(ansi.Strip(strings.ToValidUTF8(text, "\uFFFD")), "\uFFFD")
	return display.Remove(text, func(r rune) bool { return r != '\t' && display.IsControl(r) })
}

func encodedSize(line apitype.LogLine) int {
	raw, _ := json.Marshal(line) // a parsed time and strings always encode
	return len(raw) + len(",")
}

// notStartedNote explains why a container has no logs yet.
func notStartedNote(c container) string {
	note := c.String() + " has not started"
	if w := c.State.Waiting; w != nil && object.SafeReason(w.Reason) != "" {
		note += " (" + w.Reason + ")"
	}
	return note
}

// errorNote explains a failed read, without the server's message.
func errorNote(c container, err error) string {
	cause := "the node did not return it"
	switch {
	case errors.Is(err, errNoTimestamp), apierrors.IsNotFound(err):
		cause = "it no longer exists"
	case errors.Is(err, context.DeadlineExceeded):
		cause = "the request timed out"
	}
	return "cannot read the log of " + c.String() + ": " + cause
}

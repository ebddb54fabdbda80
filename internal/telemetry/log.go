package telemetry

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/apply"
)

// Log keys shared by several packages.
const (
	KeyAddon      = "addon"
	KeyNamespace  = "namespace"
	KeyGeneration = "generation"
	KeyTrace      = "trace"
	KeyError      = "error"
)

// NewLog returns a JSON logger that is also safe for libraries to use: it strips Kubernetes API server messages, which
// can quote secret values.
func NewLog(w io.Writer, debug bool) *slog.Logger {
	level := slog.LevelInfo
	if debug {
		level = slog.LevelDebug
	}
	return slog.New(&handler{slog.NewJSONHandler(w, &slog.HandlerOptions{Level: level})})
}

// handler sanitizes records and adds the trace ID that an error carries.
type handler struct{ slog.Handler }

func (h *handler) Handle(ctx context.Context, r slog.Record) error {
	if r.Level < slog.LevelInfo { // logr's verbosity levels
		r.Level = slog.LevelDebug
	}
	out := slog.NewRecord(r.Time, r.Level, sanitizeMessage(r.Message), r.PC)
	id, has := "", false
	r.Attrs(func(a slog.Attr) bool {
		has = has || a.Key == KeyTrace
		if t, ok := errors.AsType[*traced](errorOf(a)); ok {
			id = t.id
		}
		out.AddAttrs(sanitize(a))
		return true
	})
	if id != "" && !has {
		out.AddAttrs(slog.String(KeyTrace, id))
	}
	return h.Handler.Handle(ctx, out)
}

func (h *handler) WithAttrs(attrs []slog.Attr) slog.Handler {
	sanitized := make([]slog.Attr, len(attrs))
	for i, a := range attrs {
		sanitized[i] = sanitize(a)
	}
	return &handler{h.Handler.WithAttrs(sanitized)}
}

func (h *handler) WithGroup(name string) slog.Handler { return &handler{h.Handler.WithGroup(name)} }

// unsolicited is the prefix of a net/http log message that quotes untrusted response data.
const unsolicited = "Unsolicited response received on idle HTTP channel"

func sanitizeMessage(message string) string {
	if strings.HasPrefix(message, unsolicited) {
		return "received an unsolicited HTTP response"
	}
	return message
}

func errorOf(a slog.Attr) error {
	value := a.Value.Resolve()
	if value.Kind() != slog.KindAny { // Any would allocate
		return nil
	}
	err, _ := value.Any().(error)
	return err
}

// sanitize replaces an error attribute with its ErrorText, and renames the key "err" to KeyError.
func sanitize(a slog.Attr) slog.Attr {
	err := errorOf(a)
	if err == nil {
		return a
	}
	if a.Key == "err" {
		a.Key = KeyError
	}
	a.Value = slog.StringValue(ErrorText(err))
	return a
}

// ErrorText returns err's message with any API server message replaced by a safe summary: the reason, resource and
// field names, or the missing permission.
func ErrorText(err error) string {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return err.Error()
	}
	all, apiMessage := err.Error(), ""
	if e, ok := status.(error); ok {
		apiMessage = e.Error()
	}
	prefix, found := strings.CutSuffix(all, apiMessage)
	if !found || apiMessage == "" {
		if !strings.Contains(all, apiMessage) || apiMessage == "" {
			return all // the API error is a cause that the message does not quote
		}
		prefix = ""
	}
	return prefix + summarizeStatus(err, status)
}

func summarizeStatus(err error, status apierrors.APIStatus) string {
	s := status.Status()
	summary := "the API server returned " + wordOf(string(s.Reason), fmt.Sprint(s.Code))
	if permission, ok := apply.MissingPermission(err); ok {
		return summary + ": missing permission to " + permission.String()
	}
	if s.Details == nil {
		return summary
	}
	if s.Details.Kind != "" {
		summary += " for " + wordOf(apply.ResourceName(s.Details.Group, s.Details.Kind), "an object")
	}
	if s.Details.Group == v1alpha1.GroupVersion.Group { // the name of a rendered object could contain a secret
		summary += " " + wordOf(s.Details.Name, "")
	}
	var fields []string
	for _, c := range s.Details.Causes {
		if f := strings.Map(dropKeys(), c.Field); c.Field != "" {
			fields = append(fields, wordOf(f, "a field"))
		}
	}
	if len(fields) > 0 {
		summary += ": " + strings.Join(fields, ", ")
	}
	return strings.TrimSpace(summary)
}

// plainWord matches identifiers and field paths, but not free text.
var plainWord = lazy.Regexp(`^[A-Za-z0-9_./\[\]-]{1,256}$`)

func wordOf(s, otherwise string) string {
	if plainWord().MatchString(s) {
		return s
	}
	return otherwise
}

// dropKeys returns a strings.Map function that removes the text between square brackets, because map and list keys can
// contain secrets.
func dropKeys() func(rune) rune {
	inside := false
	return func(r rune) rune {
		switch {
		case r == ']':
			inside = false
		case inside:
			return -1
		case r == '[':
			inside = true
		}
		return r
	}
}

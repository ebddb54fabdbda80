package apply

import (
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/manifest"
)

const maxServerMessage = 400

var (
	// messagePrefix matches the parts of a message that only repeat the object.
	messagePrefix = lazy.Regexp(`^(\S+ "[^"]*" is (invalid|forbidden): |.*unable to convert unstructured object to [^:]*: |` +
		`failed to create typed patch object \([^)]*\): |.*?strict decoding error: )`)
	undeclaredField = lazy.Regexp(`(?m)(?:\): |^  )(\.\S+): field not declared in schema$`)
)

// secretError is the failure of a request for a Secret.
type secretError struct{ error }

func (e secretError) Unwrap() error { return e.error }

func isSecretID(arg any) bool {
	id, _ := arg.(manifest.ID)
	return id.Kind == "Secret"
}

// ServerMessage returns the API server's message in err on one line, or "". It can quote values, so it is empty for a
// RequestError about a Secret.
func ServerMessage(err error) string {
	var status apierrors.APIStatus
	if !errors.As(err, &status) || errors.As(err, &secretError{}) {
		return ""
	}
	message := display.OneLine(status.Status().Message)
	message = messagePrefix().ReplaceAllString(message, "")
	return display.Truncate(message, maxServerMessage)
}

// addMalformed adds the fields that our copy of the schema does not find: unknown fields of a custom kind, and values
// with a format of their own, such as quantities, for which the API server names neither the field nor the value.
func (r *Refusal) addMalformed(want manifest.Object, err error) {
	for _, match := range undeclaredField().FindAllStringSubmatch(err.Error(), -1) {
		if path := fieldPath(match[1]); path != "" {
			r.Paths = append(r.Paths, path)
		}
	}
	kind := want.ID().GVK()
	if !scheme.Scheme.Recognizes(kind) {
		return
	}
	decodes := func(tree any) bool {
		into, _ := scheme.Scheme.New(kind) // the kind is registered
		return runtime.DefaultUnstructuredConverter.FromUnstructured(tree.(map[string]any), into) == nil
	}
	findUndecodable("", want.Tree, decodes, func(path string, value any) {
		if path := fieldPath(path); path != "" {
			r.Paths = append(r.Paths, path)
		}
		if r.Message != "" && len(r.Paths) == 1 {
			r.Message = fmt.Sprintf("invalid value %.80q: %s", fmt.Sprint(value), r.Message)
		}
	})
}

// findUndecodable calls found for each scalar beneath value that does not decode on its own.
func findUndecodable(path string, value any, decodes func(any) bool, found func(path string, value any)) {
	if decodes(value) {
		return
	}
	switch value := value.(type) {
	case map[string]any:
		for _, key := range keys(value, nil) {
			findUndecodable(fieldAt(path, key), value[key], func(v any) bool { return decodes(map[string]any{key: v}) }, found)
		}
	case []any:
		for i, entry := range value {
			findUndecodable(fmt.Sprintf("%s[%d]", path, i), entry, func(v any) bool { return decodes([]any{v}) }, found)
		}
	default:
		found(path, value)
	}
}

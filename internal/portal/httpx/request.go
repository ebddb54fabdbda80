// Package httpx holds the request decoding, response and error helpers that the API handlers share.
package httpx

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/big"
	"mime"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/util/validation"
	kjson "sigs.k8s.io/json"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

const maxBody = 1 << 20

// Call is an authorized API request.
type Call struct {
	Request *http.Request
	// Caller is the caller's auth.Caller.Key.
	Caller string
	// Viewer is true if the caller may not read values. Their response is redacted afterwards.
	Viewer bool
	// Limited is true if the caller's API token is limited to some addons.
	Limited bool
	// PersonRoles are the caller's roles, or nil if the caller is not a person.
	PersonRoles []string
	// Name is the resource name in the path.
	Name string
	// Header holds the response headers.
	Header http.Header
	// Status is the status of a successful response. It defaults to the route's.
	Status int
	// Ctx is cancelled when the client disconnects.
	Ctx context.Context
	// WriteCtx outlives a disconnect, so that a write is not left half done.
	WriteCtx context.Context
}

// Empty is the body type of endpoints that take none.
type Empty struct{}

// DecodeBody checks the size and content type of a request body and decodes it with DecodeStrict.
func DecodeBody(w http.ResponseWriter, r *http.Request, into any) error {
	if r.Method == http.MethodGet || r.Method == http.MethodDelete || r.Method == http.MethodHead {
		return nil
	}

	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBody))
	if err != nil {
		if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
			return fault.New(fault.TooLarge, "the body is larger than %d KiB", maxBody>>10)
		}
		return fault.New(fault.Malformed, "cannot read the request body")
	}

	switch into.(type) {
	case *Empty, *apitype.InstallRequest: // the body is optional
		if len(body) == 0 {
			return nil
		}
	}

	if coding := r.Header.Values("Content-Encoding"); len(coding) > 0 && !strings.EqualFold(strings.Join(coding, ","), "identity") {
		return fault.New(fault.NotJSON, "unsupported Content-Encoding").WithHint("send the body uncompressed")
	}

	media, params, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if charset := strings.ToLower(params["charset"]); err != nil || media != "application/json" || (charset != "" && charset != "utf-8") {
		return fault.New(fault.NotJSON, "unsupported Content-Type").
			WithHint("send Content-Type: application/json")
	}
	if usesPlatformShapes(w) {
		body = nullValuesToEmpty(body)
	}
	if r.Method == http.MethodPost {
		return decodeObject(body, into, nullIsAbsent)
	}

	return DecodeStrict(body, into)
}

// DecodeStrict decodes one JSON object. It rejects unknown, duplicate and wrongly cased fields, so that a typo such as
// secretValue is not ignored. Errors quote field names, never values.
func DecodeStrict(body []byte, into any) error { return decodeObject(body, into, nullIsRefused) }

// nullPolicy is what a top-level null means.
type nullPolicy int

const (
	// nullIsRefused is for a patch, whose sender may expect null to clear a field.
	nullIsRefused nullPolicy = iota
	nullIsAbsent
)

func decodeObject(body []byte, into any, nulls nullPolicy) error {
	switch trimmed := bytes.TrimSpace(body); {
	case len(trimmed) == 0:
		return fault.New(fault.Malformed, "the body is empty")
	case !utf8.Valid(body):
		return fault.New(fault.Malformed, "the body is not valid UTF-8")
	case trimmed[0] != '{':
		return fault.New(fault.Malformed, "the body is not a JSON object")
	}

	strict, err := kjson.UnmarshalStrict(body, into)
	if err != nil {
		if is, at := kjson.SyntaxErrorOffset(err); is {
			return fault.New(fault.Malformed, "the body is not valid JSON: syntax error at byte %d", at)
		}
		if typed, ok := errors.AsType[*json.UnmarshalTypeError](err); ok && typed.Field != "" {
			return fault.New(fault.Malformed, "%s has the wrong type", Sanitize(typed.Field))
		}
		return fault.New(fault.Malformed, "the body has a field of the wrong type")
	}

	if len(strict) == 0 {
		return rejectLossyValues(body, nulls)
	}

	var messages []string
	for _, e := range strict {
		messages = append(messages, Sanitize(e.Error()))
	}

	slices.Sort(messages)
	return fault.New(fault.Malformed, "%s", strings.Join(slices.Compact(messages), "; ")).
		WithHint("field names are case-sensitive")
}

// rejectLossyValues rejects input that decoding would change: a null field would be treated as absent, and a huge
// integer would be rounded.
func rejectLossyValues(body []byte, nulls nullPolicy) error {
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()
	var fields map[string]any
	if err := decoder.Decode(&fields); err != nil {
		return Malformed("the body is not a JSON object")
	}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if fields[name] == nil && nulls == nullIsRefused {
			return Malformed("%s is null", Sanitize(name)).WithHint("omit the field or set a value")
		}
	}
	if at := firstInexact("", fields); at != "" {
		return Malformed("%s is an integer too large to store exactly", Sanitize(at)).WithHint("send it as a string")
	}
	return nil
}

// firstInexact returns the path of the first integer that fits neither int64 nor float64 exactly, or "".
func firstInexact(at string, value any) string {
	switch value := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			if found := firstInexact(strings.TrimPrefix(at+"."+key, "."), value[key]); found != "" {
				return found
			}
		}
	case []any:
		for i, item := range value {
			if found := firstInexact(fmt.Sprintf("%s[%d]", at, i), item); found != "" {
				return found
			}
		}
	case json.Number:
		whole, ok := new(big.Int).SetString(value.String(), 10)
		if !ok || whole.IsInt64() {
			return ""
		}
		float, _ := value.Float64() // overflow was rejected during decoding
		if kept, _ := big.NewFloat(float).Int(nil); kept == nil || kept.Cmp(whole) != 0 {
			return at
		}
	}
	return ""
}

// ValidName reports whether a resource can have this name. It is looser than the rule for new addons, so that a badly
// named addon created with kubectl can still be read and deleted.
func ValidName(name string) bool { return len(validation.IsDNS1123Subdomain(name)) == 0 }

// CheckQuery rejects unknown and repeated query parameters, so that a typo is not ignored.
func CheckQuery(r *http.Request, allowed ...string) error {
	query := r.URL.Query()
	for _, name := range slices.Sorted(maps.Keys(query)) {
		switch {
		case !slices.Contains(allowed, name):
			return Malformed("unknown parameter %s", Sanitize(name)).WithHint("%s", queryHint(allowed))
		case len(query[name]) > 1:
			return Malformed("duplicate parameter %s", name)
		}
	}
	return nil
}

func queryHint(allowed []string) string {
	if len(allowed) == 0 {
		return "this endpoint has no query parameters"
	}
	return "supported parameters: " + strings.Join(allowed, ", ")
}

// PositiveParam parses an optional query parameter as a number from 1 to limit.
func PositiveParam(query map[string][]string, name string, otherwise, limit int64) (int64, error) {
	values, ok := query[name]
	if !ok {
		return otherwise, nil
	}
	n, err := strconv.ParseInt(values[0], 10, 64)
	if err != nil || n < 1 || n > limit || strconv.FormatInt(n, 10) != values[0] {
		return 0, Malformed("%s must be a number from 1 to %d", name, limit)
	}
	return n, nil
}

// BoolParam parses an optional query parameter. It returns nil if the parameter is absent.
func BoolParam(query url.Values, name string) (*bool, error) {
	switch value := query.Get(name); {
	case !query.Has(name):
		return nil, nil
	case value == "true" || value == "false":
		return new(value == "true"), nil
	}
	return nil, Malformed("%s must be true or false", name)
}

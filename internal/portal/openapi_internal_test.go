package portal

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"net/http"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/invopop/jsonschema"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/store"
)

var update = flag.Bool("update", false, "regenerate docs/openapi.yaml")

const openAPIFile = "../../docs/openapi.yaml"

// docs/openapi.yaml and the error table in docs/reference/api.md are generated from the routes and types.
func TestOpenAPI_IsUpToDate(t *testing.T) {
	t.Parallel()
	db, err := store.Open(t.Context(), store.InMemory)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	s, err := New(Options{Store: db})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	d := newOpenAPIGenerator(t)
	got, err := yaml.Marshal(d.document(s.routes()))
	if err != nil {
		t.Fatal(err)
	}
	checkGolden(t, openAPIFile, func(string) string { return string(got) })
	checkGolden(t, "../../docs/reference/api.md", func(text string) string {
		const begin, end = "<!-- codes: begin -->\n", "<!-- codes: end -->\n"
		before, rest, found := strings.Cut(text, begin)
		_, after, ends := strings.Cut(rest, end)
		if !found || !ends {
			t.Fatal("docs/reference/api.md has no markers for the error table")
		}
		return before + begin + tableOfCodes(s.routes()) + end + after
	})
}

// checkGolden compares a file with its expected content, or rewrites it with -update.
func checkGolden(t *testing.T, file string, want func(there string) string) {
	t.Helper()
	there, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	wanted := want(string(there))
	if *update {
		if err := os.WriteFile(file, []byte(wanted), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	if string(there) != wanted {
		t.Errorf("%s is not current: go test ./internal/portal -run TestOpenAPI -update", file)
	}
}

// tableOfCodes renders the API's error codes as a Markdown table.
func tableOfCodes(routes []route) string {
	var all []fault.Code
	for _, r := range routes {
		all = append(all, r.problems()...)
	}
	slices.SortFunc(all, func(a, b fault.Code) int {
		return cmp.Or(cmp.Compare(a.Meaning().HTTP, b.Meaning().HTTP), cmp.Compare(a, b))
	})
	out := "| Status | Code | Title | Retryable |\n|---|---|---|---|\n"
	for _, code := range slices.Compact(all) {
		again := ""
		if code.Meaning().Retry {
			again = "yes"
		}
		out += fmt.Sprintf("| %d | `%s` | %s | %s |\n", code.Meaning().HTTP, code, code.Meaning().Title, again)
	}
	return out
}

type openAPIGenerator struct {
	t       *testing.T
	reflect *jsonschema.Reflector
	schemas map[string]any
	names   map[string]reflect.Type
}

func newOpenAPIGenerator(t *testing.T) *openAPIGenerator {
	t.Helper()
	d := &openAPIGenerator{t: t, schemas: map[string]any{}, names: map[string]reflect.Type{}}
	d.reflect = &jsonschema.Reflector{Anonymous: true, Mapper: d.special, Namer: d.name}
	for _, dir := range []string{"../apitype", "../base/effect", "../values/inputs", "../addon/plan", "../addon/operation", "../service/serviceplan", "../../api/v1alpha1", "../../api/services/v1alpha1"} {
		if err := d.reflect.AddGoComments("zaentrum.io/zae/internal/portal", dir, jsonschema.WithFullComment()); err != nil {
			t.Fatal(err)
		}
	}
	// Strip kubebuilder markers.
	for key, text := range d.reflect.CommentMap {
		text, _, _ = strings.Cut(text, "\n+")
		if strings.HasPrefix(text, "+") {
			text = ""
		}
		d.reflect.CommentMap[key] = strings.Join(strings.Fields(text), " ")
	}
	return d
}

// name returns a type's schema name, which must be unique.
func (d *openAPIGenerator) name(t reflect.Type) string {
	if t.Name() == "" || t == reflect.TypeFor[time.Time]() {
		return "" // inlined
	}
	name := t.Name()
	if strings.Contains(t.PkgPath(), "/service") && !strings.HasPrefix(name, "Capability") { // addons also have a Plan and a Phase
		name = "Service" + strings.TrimPrefix(name, "Service")
	}
	if strings.HasSuffix(t.PkgPath(), "/plan") {
		name = "Plan" + name
	}
	if strings.HasSuffix(t.PkgPath(), "/effect") {
		name = "Effect" + strings.TrimPrefix(name, "Effect")
	}
	if other, taken := d.names[name]; taken && other != t {
		d.t.Errorf("two types are named %s: %s and %s", name, other, t)
	}
	d.names[name] = t
	return name
}

// special returns schemas for types that reflection would get wrong.
func (d *openAPIGenerator) special(t reflect.Type) *jsonschema.Schema {
	enum := func(values ...any) *jsonschema.Schema { return &jsonschema.Schema{Type: "string", Enum: values} }
	switch t {
	case reflect.TypeFor[json.Number]():
		return &jsonschema.Schema{Type: "number"}
	case reflect.TypeFor[runtime.RawExtension]():
		return &jsonschema.Schema{Type: "object"}
	case reflect.TypeFor[metav1.Time]():
		return &jsonschema.Schema{Type: "string", Format: "date-time"}
	case reflect.TypeFor[v1alpha1.Phase]():
		s := enum("", string(v1alpha1.PhasePlanned), string(v1alpha1.PhasePlanFailed), string(v1alpha1.PhaseInstalling),
			string(v1alpha1.PhaseReady), string(v1alpha1.PhaseDegraded), string(v1alpha1.PhaseFailed))
		s.Description = "Empty before the first reconcile."
		return s
	case reflect.TypeFor[v1alpha1.DiffAction]():
		return enum("create", "update", "delete")
	case reflect.TypeFor[apitype.EndReason]():
		return enum(string(apitype.EndShutdown), string(apitype.EndExpired), string(apitype.EndSlow), string(apitype.EndFinished), string(apitype.EndLimit))
	}
	return nil
}

// ref adds a type's schema and returns a reference to it. Request schemas forbid unknown fields; responses allow them.
func (d *openAPIGenerator) ref(t reflect.Type, sent bool) map[string]any {
	d.reflect.AllowAdditionalProperties = !sent
	raw, err := json.Marshal(d.reflect.ReflectFromType(t))
	if err != nil {
		d.t.Fatal(err)
	}
	var root struct {
		Ref  string         `json:"$ref"`
		Defs map[string]any `json:"$defs"`
	}
	if err := json.Unmarshal([]byte(strings.ReplaceAll(string(raw), "#/$defs/", "#/components/schemas/")), &root); err != nil {
		d.t.Fatal(err)
	}
	for name, schema := range root.Defs {
		if _, there := d.schemas[name]; there && !sent {
			continue // a type used in both directions keeps the stricter request schema
		}
		d.schemas[name] = schema
	}
	return map[string]any{"$ref": root.Ref}
}

var inPath = regexp.MustCompile(`\{([^}]+)\}`)

func (d *openAPIGenerator) document(routes []route) map[string]any {
	paths := map[string]any{}
	ids := map[string]bool{}
	for _, r := range routes {
		if r.summary == "" || !strings.HasSuffix(r.summary, ".") || r.id == "" || ids[r.id] || r.status == 0 || r.handler == nil {
			d.t.Errorf("%s %s needs a unique id, a status, a handler and a one-sentence summary", r.method, r.path)
		}
		ids[r.id] = true
		item, _ := paths[r.path].(map[string]any)
		if item == nil {
			item = map[string]any{}
			paths[r.path] = item
		}
		item[strings.ToLower(r.method)] = d.operation(r)
	}
	d.ref(reflect.TypeFor[apitype.Problem](), false)
	d.ref(reflect.TypeFor[apitype.Deleted](), false)
	d.ref(reflect.TypeFor[apitype.StreamEnd](), false)
	return map[string]any{
		"openapi": "3.1.0",
		"info": map[string]any{
			"title": "portal-api", "version": "1",
			"summary": "Manage the addons, services and registered apps of a zaentrum platform.",
			"description": "Requests to /api/portal/apps/{key}/… are proxied to the app and are not described here. " +
				"See docs/reference/api.md for events, idempotency and limits.",
			"license": map[string]any{"name": "Apache-2.0", "identifier": "Apache-2.0"},
		},
		"servers": []any{map[string]any{"url": "/", "description": "This server."}},
		"paths":   paths,
		"components": map[string]any{
			"schemas": d.schemas,
			"securitySchemes": map[string]any{"bearer": map[string]any{
				"type": "http", "scheme": "bearer", "bearerFormat": "JWT", "description": "An access token from the issuer that the discover operation returns.",
			}},
		},
	}
}

func (d *openAPIGenerator) operation(r route) map[string]any {
	op := map[string]any{"operationId": r.id, "summary": r.summary, "responses": d.responses(r), "security": []any{}}
	if r.detail != "" {
		op["description"] = r.detail
	}
	switch r.access {
	case public:
	case signedIn:
		op["security"] = []any{map[string]any{"bearer": []any{}}}
		op["x-access"] = "any valid token"
	default:
		op["security"] = []any{map[string]any{"bearer": []any{}}}
		op["x-access"] = "an admin's token"
	}
	var params []any
	param := func(in, name, about string, required bool) {
		p := map[string]any{"in": in, "name": name, "schema": map[string]any{"type": "string"}, "description": about}
		if required {
			p["required"] = true
		}
		params = append(params, p)
	}
	for _, m := range inPath.FindAllStringSubmatch(r.path, -1) {
		param("path", m[1], "The resource's "+m[1]+".", true)
	}
	for _, q := range r.query {
		param("query", q.name, q.description, false)
	}
	for _, h := range r.header {
		param("header", h.name, h.description, false)
	}
	if r.idempotent() {
		param("header", apitype.HeaderIdempotencyKey, "A unique key for this request. Retries with the same key are applied only once.", false)
	}
	if params != nil {
		op["parameters"] = params
	}
	if r.in != nil {
		op["requestBody"] = map[string]any{
			"required": r.in != reflect.TypeFor[apitype.InstallRequest](),
			"content":  map[string]any{"application/json": map[string]any{"schema": d.ref(r.in, true)}},
		}
	}
	return op
}

func mediaOnly(media string) string {
	only, _, _ := strings.Cut(media, ";")
	return only
}

func (d *openAPIGenerator) responses(r route) map[string]any {
	out := map[string]any{}
	headers := map[string]any{}
	header := func(to map[string]any, name, about string) {
		to[name] = map[string]any{"schema": map[string]any{"type": "string"}, "description": about}
	}
	for _, h := range r.responseHeaders {
		header(headers, h.name, h.description)
	}
	if r.idempotent() {
		header(headers, apitype.HeaderReplayed, "Set to true when the response is replayed from an earlier request with the same key.")
	}
	answer := func(about string) map[string]any {
		media := cmp.Or(r.media, "application/json")
		schema := map[string]any{}
		switch {
		case r.out != nil:
			schema = d.ref(r.out, false)
		case media == apitype.EventStreamType:
			schema = map[string]any{
				"type": "string",
				"description": "Server-sent events. The data is an AddonChart for addon, Addons for addons, Logs for logs, Deleted for deleted and StreamEnd for end. " +
					"The stream closes after deleted or end.",
			}
		case strings.HasPrefix(media, "text/"), media == mediaYAML:
			schema["type"] = "string"
		default:
			schema["type"] = "object"
		}
		content := map[string]any{mediaOnly(media): map[string]any{"schema": schema}}
		if r.out != nil && r.media != "" { // also available as JSON
			content = map[string]any{
				mediaOnly(media): map[string]any{"schema": map[string]any{"type": "string"}}, "application/json": map[string]any{"schema": schema},
			}
		}
		a := map[string]any{"description": about, "content": content}
		if len(headers) > 0 {
			a["headers"] = headers
		}
		return a
	}
	out[strconv.Itoa(r.status)] = answer(cmp.Or(map[int]string{
		http.StatusAccepted: "Accepted.",
	}[r.status], "OK."))
	for status, about := range r.otherStatuses {
		if status == http.StatusNotModified {
			out[strconv.Itoa(status)] = map[string]any{"description": about, "headers": headers}
			continue
		}
		out[strconv.Itoa(status)] = answer(about)
	}
	byStatus := map[int][]string{}
	for _, code := range r.problems() {
		byStatus[code.Meaning().HTTP] = append(byStatus[code.Meaning().HTTP], string(code))
	}
	for _, status := range slices.Sorted(maps.Keys(byStatus)) {
		out[strconv.Itoa(status)] = d.problem(status, byStatus[status], header)
	}
	return out
}

func (d *openAPIGenerator) problem(status int, codes []string, header func(map[string]any, string, string)) map[string]any {
	var means []string
	for _, code := range codes {
		means = append(means, fmt.Sprintf("%s: %s", code, fault.Code(code).Meaning().Title))
	}
	p := map[string]any{
		"description": strings.Join(means, "; "),
		"content": map[string]any{apitype.ProblemType: map[string]any{"schema": map[string]any{
			"allOf":      []any{map[string]any{"$ref": "#/components/schemas/Problem"}},
			"properties": map[string]any{"code": map[string]any{"enum": codes}, "status": map[string]any{"const": status}},
		}}},
	}
	headers := map[string]any{}
	switch status {
	case http.StatusUnauthorized, http.StatusForbidden:
		header(headers, "WWW-Authenticate", "The authentication challenge (RFC 6750).")
	case http.StatusTooManyRequests, http.StatusServiceUnavailable, http.StatusConflict:
		header(headers, "Retry-After", "Seconds to wait before retrying.")
	}
	if len(headers) > 0 {
		p["headers"] = headers
	}
	return p
}

// problems returns the sorted error codes that the endpoint can return.
func (r route) problems() []fault.Code {
	if isProbe(r.path) {
		return r.codes
	}
	all := append([]fault.Code{fault.Internal}, r.codes...)
	if r.access != public {
		all = append(all, fault.Unauthenticated, fault.Forbidden, fault.SignIn, fault.Database)
	}
	if r.access >= admin {
		all = append(all, fault.Cluster)
	}
	if r.access >= inClusterAdmin {
		all = append(all, fault.Unavailable)
	}
	if strings.Contains(r.path, "{name}") {
		all = append(all, fault.NotFound)
	}
	if isWriteMethod(r.method) {
		all = append(all, fault.RateLimited, fault.Malformed)
	}
	if r.in != nil {
		all = append(all, fault.Malformed, fault.Invalid, fault.TooLarge, fault.NotJSON)
	}
	if r.idempotent() {
		all = append(all, fault.KeyReused, fault.InFlight)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

package portal

import (
	"encoding/json"
	"net/http/httptest"
	"reflect"
	"slices"
	"testing"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// scopeCase is a request with an admin's API token.
type scopeCase struct {
	name      string
	operation string
	// pathName is the value of {name} in the operation's path.
	pathName, body string
	// want is the result for a token that is limited to the addons own and second.
	want fault.Code
}

const (
	admitted fault.Code = ""
	refused             = fault.Forbidden
)

var scopeCases = []scopeCase{
	{"change its addon", "patchAddonChart", "own", `{}`, admitted},
	{"change its second addon", "patchAddonChart", "second", `{}`, admitted},
	{"change another addon", "patchAddonChart", "other", `{}`, refused},
	{"change an addon with the same prefix", "patchAddonChart", "own-2", `{}`, refused},
	{"install its addon", "installAddonChart", "own", `{}`, admitted},
	{"install another addon", "installAddonChart", "other", `{}`, refused},
	{"read its resource", "getAddonResource", "own", "", admitted},
	{"read another resource", "getAddonResource", "other", "", refused},

	{"create its addon", "createAddonChart", "", `{"name": "own"}`, admitted},
	{"create another addon", "createAddonChart", "", `{"name": "other"}`, refused},
	{"preview its addon", "previewAddonChart", "", `{"name": "own"}`, admitted},
	{"preview another addon", "previewAddonChart", "", `{"name": "other"}`, refused},
	{"preview the creation of its addon", "previewAddonChart", "", `{"create": {"name": "own"}}`, admitted},
	{"preview the creation of another addon", "previewAddonChart", "", `{"create": {"name": "other"}}`, refused},
	{"preview without a name", "previewAddonChart", "", `{}`, refused},

	{"back up its addon", "backUpAddon", "", `{"addon": "own"}`, admitted},
	{"back up another addon", "backUpAddon", "", `{"addon": "other"}`, refused},
	{"skip its backup", "skipAddonBackup", "", `{"addon": "own"}`, admitted},
	{"skip another backup", "skipAddonBackup", "", `{"addon": "other"}`, refused},
	{"list its backups", "listAddonBackups", "", `{"addon": "own"}`, admitted},
	{"list other backups", "listAddonBackups", "", `{"addon": "other"}`, refused},
	{"list all backups", "listAddonBackups", "", `{}`, refused},
	{"verify its backup", "verifyAddonBackup", "", `{"addon": "own"}`, admitted},
	{"verify another backup", "verifyAddonBackup", "", `{"addon": "other"}`, refused},
	{"restore its addon", "planAddonRestore", "", `{"addon": "own"}`, admitted},
	{"restore another addon", "planAddonRestore", "", `{"addon": "other"}`, refused},
	{"copy between its addons", "planAddonRestore", "", `{"addon": "own", "from": "second"}`, admitted},
	{"copy from another addon", "planAddonRestore", "", `{"addon": "own", "from": "other"}`, refused},
	{"copy into another addon", "planAddonRestore", "", `{"addon": "other", "from": "own"}`, refused},
	{"delete its backup", "deleteAddonBackup", "", `{"addon": "own"}`, refused},

	{"silence its problem", "silenceProblem", "", `{"id": "no-backup/own"}`, admitted},
	{"silence another problem", "silenceProblem", "", `{"id": "no-backup/other"}`, refused},
	{"unsilence its problem", "unsilenceProblem", "", `{"id": "no-backup/own"}`, admitted},
	{"unsilence another problem", "unsilenceProblem", "", `{"id": "no-backup/other"}`, refused},

	{"register an address", "addAddon", "", `{}`, refused},
	{"unregister an address with its addon's name", "removeAddon", "own", "", refused},
	{"read a template instance with its addon's name", "getTemplateInstance", "own", "", refused},
}

func TestTokenScope(t *testing.T) {
	t.Parallel()
	s := newServerWithoutCluster(t)
	for _, test := range scopeCases {
		t.Run(test.name, func(t *testing.T) {
			rt := findRoute(t, s, test.operation)
			if got := test.check(t, s, rt, "own", "second"); got != test.want {
				t.Errorf("a limited token got %q, want %q", got, test.want)
			}
			if got := test.check(t, s, rt); got != admitted {
				t.Errorf("a token for all addons got %q, want no error", got)
			}
		})
	}
}

// The path check admits these operations, so each needs proof that the body check refuses it.
func TestTokenScope_CoversEveryBody(t *testing.T) {
	t.Parallel()
	for _, operation := range scopedByBody {
		if !slices.ContainsFunc(scopeCases, func(c scopeCase) bool { return c.operation == operation && c.want == refused }) {
			t.Errorf("scopeCases has no refused request for %s", operation)
		}
	}
}

func TestTokenScope_CannotManageCredentials(t *testing.T) {
	t.Parallel()
	s := newServerWithoutCluster(t)
	for _, operation := range []string{"createToken", "revokeToken"} {
		request := scopeCase{body: `{}`}
		if got := request.check(t, s, findRoute(t, s, operation)); got != refused {
			t.Errorf("%s with a token for all addons got %q, want %q", operation, got, refused)
		}
	}
}

// check applies both scope checks in the order of invoke, for a token that is limited to addons, if any.
func (c scopeCase) check(t *testing.T, s *Server, rt route, addons ...string) fault.Code {
	t.Helper()
	from := auth.Caller{APIToken: &store.Credential{Name: "ci", Addons: addons}}
	r := httptest.NewRequestWithContext(t.Context(), rt.method, "/", nil)
	r.SetPathValue("name", c.pathName)
	if err := s.admitAPIToken(t.Context(), rt, r, from); err != nil {
		return fault.CodeOf(err)
	}
	var body any = &httpx.Empty{}
	if rt.in != nil {
		body = reflect.New(rt.in).Interface()
		if err := json.Unmarshal([]byte(c.body), body); err != nil {
			t.Fatal(err)
		}
	}
	return fault.CodeOf(s.checkBodyScope(&httpx.Call{Request: r, Ctx: t.Context()}, rt, from, body))
}

func newServerWithoutCluster(t *testing.T) *Server {
	t.Helper()
	db, err := store.Open(t.Context(), store.InMemory)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	s, err := New(Options{Store: db})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.Close)
	return s
}

func findRoute(t *testing.T, s *Server, operation string) route {
	t.Helper()
	for _, rt := range s.routes() {
		if rt.id == operation {
			return rt
		}
	}
	t.Fatalf("no route has the operation %s", operation)
	return route{}
}

package portal_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/tier"
)

// manyInputs returns a secretValues field with n entries.
func manyInputs(n int) string {
	var out []string
	for i := range n {
		out = append(out, fmt.Sprintf(`"input.i%d":%q`, i, canary))
	}
	return `"secretValues":{` + strings.Join(out, ",") + `}`
}

func TestCreate_RejectsInvalidRequests(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	body := func(rest string) string { return `{"chart":"` + exampleRef + `:1.2.0",` + rest + `}` }
	secret := func(path string) string { return body(`"secretValues":{"` + path + `":"` + canary + `"}`) }
	for name, tc := range map[string]struct {
		body, code, want string
	}{
		"no chart":                    {`{"version":"1.2.0"}`, "invalid", "chart is required"},
		"a repository and a URL":      {body(`"repo":"https://charts.example.org"`), "invalid", "chart name"},
		"an invalid adoption":         {body(`"adopt":"helm:"`), "invalid", "adopt must be"},
		"a tag and another version":   {body(`"version":"1.3.0"`), "invalid", "1.3.0"},
		"a digest in the reference":   {`{"chart":"` + exampleRef + `@` + digestA + `"}`, "invalid", ""},
		"a digest that is invalid":    {body(`"digest":"sha256:abc"`), "invalid", "digest"},
		"another scheme":              {`{"chart":"http://example.org/example.tgz"}`, "invalid", ""},
		"credentials":                 {`{"chart":"oci://u:` + canary + `@example.org/example:1.0.0"}`, "invalid", ""},
		"a name that is invalid":      {body(`"name":"Example"`), "invalid", "name"},
		"a name too long":             {body(`"name":"` + strings.Repeat("a", 41) + `"`), "invalid", "40"},
		"no usable default name":      {`{"chart":"oci://example.org/a_b:1.0.0"}`, "invalid", "name"},
		"the platform's values":       {body(`"values":{"zaentrum":{"hostname":"x"}}`), "invalid", "zaentrum"},
		"the platform's path":         {secret("zaentrum.hostname"), "invalid", "zaentrum.hostname"},
		"an empty secret value":       {body(`"secretValues":{"a.b":""}`), "invalid", "a.b is empty"},
		"half a surrogate pair":       {body(`"secretValues":{"a":"` + canary + `\ud800"}`), "invalid", "not valid Unicode"},
		"an empty segment":            {secret("a..b"), "invalid", "empty segment"},
		"a path that starts with dot": {secret(".a"), "invalid", "empty segment"},
		"an empty path":               {secret(""), "invalid", "letters"},
		"a path with a slash":         {secret("a/" + canary), "invalid", "letters"},
		"a path too long":             {secret(strings.Repeat("a", 251)), "invalid", "250"},
		"a path in two places": {body(`"secretValues":{"a":"` + canary + `"},"secretRefs":{"a":{"name":"zaentrum-addon-example-x"}}`),
			"invalid", "a is in both secretValues and secretRefs"},
		"a secret inside another": {body(`"secretValues":{"a.b":"` + canary + `","a-b":"` + canary + `"},"secretRefs":{"a":{"name":"zaentrum-addon-example-x"}}`),
			"invalid", "a.b is nested inside secret input a"},
		"another addon's Secret":  {body(`"secretRefs":{"a":{"name":"zaentrum-addon-other-values"}}`), "invalid", "does not belong to the addon"},
		"a platform Secret":       {body(`"secretRefs":{"a":{"name":"platform-credentials"}}`), "invalid", "does not belong to the addon"},
		"the bare prefix":         {body(`"secretRefs":{"a":{"name":"zaentrum-addon-example-"}}`), "invalid", "does not belong to the addon"},
		"a key that is invalid":   {body(`"secretRefs":{"a":{"name":"zaentrum-addon-example-x","key":"a/b"}}`), "invalid", "key for a"},
		"65 secret inputs":        {body(manyInputs(65)), "invalid", "64"},
		"values nested too deep":  {body(`"values":{"a":` + strings.Repeat(`[`, 101) + strings.Repeat(`]`, 101) + `}`), "invalid", "deeper"},
		"an unknown field":        {body(`"secretValue":{"a":"` + canary + `"}`), "malformed", `unknown field "secretValue"`},
		"a field in capitals":     {body(`"SecretValues":{"a":"` + canary + `"}`), "malformed", `unknown field "SecretValues"`},
		"an unknown field below":  {body(`"secretRefs":{"a":{"name":"x","keys":"` + canary + `"}}`), "malformed", "keys"},
		"a field of PATCH":        {body(`"suspend":false`), "malformed", `unknown field "suspend"`},
		"a field twice":           {body(`"version":"1.2.0","version":"1.2.0"`), "malformed", `duplicate field "version"`},
		"an input twice":          {body(`"secretValues":{"a":"` + canary + `","a":"` + canary + `"}`), "malformed", "duplicate field"},
		"a value twice":           {body(`"values":{"a":{"b":1,"b":2}}`), "malformed", "duplicate field"},
		"a secret as a number":    {body(`"secretValues":{"a":12345678}`), "malformed", ""},
		"values as a list":        {body(`"values":[1]`), "malformed", "values"},
		"two documents":           {`{"chart":"` + exampleRef + `:1.2.0"} {"x":"` + canary + `"}`, "malformed", "not valid JSON"},
		"half a document":         {`{"secretValues":{"a":"` + canary, "malformed", "not valid JSON"},
		"a number beyond 64 bits": {body(`"values":{"a":{"b":[1,18446744073709551617]}}`), "malformed", "values.a.b[1] is an integer too large"},
		"a null as the chart":     {`{"chart":null}`, "invalid", "chart is required"},
		"a null as a secret":      {body(`"secretValues":{"a":null}`), "invalid", "a is empty"},
		"a list":                  {`["` + canary + `"]`, "malformed", "not a JSON object"},
		"null":                    {`null`, "malformed", "not a JSON object"},
		"nothing":                 {``, "malformed", "empty"},
		"not UTF-8":               {body(`"secretValues":{"a":"` + "\xff" + `"}`), "malformed", "UTF-8"},
	} {
		t.Run(name, func(t *testing.T) {
			b := *b
			b.t = t
			p := b.expectRejected(http.MethodPost, apitype.PathAddonCharts, tc.body, http.StatusBadRequest, tc.code)
			if !strings.Contains(p.Detail, tc.want) || strings.Contains(p.Detail, "12345678") {
				t.Errorf("detail %q", p.Detail)
			}
		})
	}
}

func TestPatch_RejectsInvalidRequests(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), ValuesFrom: []v1alpha1.ValuesSource{
		secretEntry("zaentrum-addon-example-a", "", "set"),
		{Kind: v1alpha1.ValuesFromConfigMap, Name: "zaentrum-addon-example-b", TargetPath: "plain"},
	}})
	for name, tc := range map[string]struct{ body, code, want string }{
		"nothing":                               {`{}`, "invalid", "patch is empty"},
		"no body":                               {``, "malformed", "empty"},
		"a null":                                {`{"version":"1.3.0","values":null}`, "malformed", "values is null"},
		"a null in a reference":                 {`{"secretRefs":{"a":null}}`, "invalid", "does not belong to the addon"},
		"empty lists":                           {`{"secretValues":{},"clearSecrets":[]}`, "invalid", "patch is empty"},
		"clearing what is not set":              {`{"clearSecrets":["sett"]}`, "invalid", "sett is not set"},
		"clearing a plain value":                {`{"clearSecrets":["plain"]}`, "invalid", "plain is not set"},
		"clearing twice":                        {`{"clearSecrets":["set","set"]}`, "invalid", "twice"},
		"clearing and setting":                  {`{"clearSecrets":["set"],"secretValues":{"set":"` + canary + `"}}`, "invalid", "both secretValues and clearSecrets"},
		"one inside what is set":                {`{"secretValues":{"set.more":"` + canary + `"}}`, "invalid", "set.more is nested inside secret input set"},
		"clearing the platform's":               {`{"clearSecrets":["zaentrum.x"]}`, "invalid", "zaentrum"},
		"the platform's values":                 {`{"values":{"zaentrum":null}}`, "invalid", "zaentrum"},
		"a version that is invalid":             {`{"version":"a b"}`, "invalid", "version"},
		"an oci chart without one":              {`{"version":""}`, "invalid", "version"},
		"a digest that is invalid":              {`{"digest":"md5:0"}`, "invalid", "digest"},
		"too many inputs in all":                {`{` + manyInputs(64) + `}`, "invalid", "64"},
		"a name":                                {`{"name":"other"}`, "malformed", `unknown field "name"`},
		"suspend as a string":                   {`{"suspend":"true"}`, "malformed", "suspend"},
		"a reference to another addon's Secret": {`{"secretRefs":{"a":{"name":"zaentrum-addon-exampletwo-x"}}}`, "invalid", "does not belong to the addon"},
	} {
		t.Run(name, func(t *testing.T) {
			b := *b
			b.t = t
			p := b.expectRejected(http.MethodPatch, chartPath("example"), tc.body, http.StatusBadRequest, tc.code)
			if !strings.Contains(p.Detail, tc.want) {
				t.Errorf("detail %q", p.Detail)
			}
		})
	}
	for _, name := range []string{"missing", "Bad_Name", "a%2fb", "..%2f..%2fsecrets"} {
		b.expectRejected(http.MethodPatch, chartPath(name), `{"suspend":true}`, http.StatusNotFound, "not-found")
		b.expectRejected(http.MethodGet, chartPath(name), nil, http.StatusNotFound, "not-found")
		b.expectRejected(http.MethodPost, chartPath(name)+"/install", nil, http.StatusNotFound, "not-found")
		b.expectRejected(http.MethodDelete, chartPath(name), nil, http.StatusNotFound, "not-found")
	}
	for _, query := range []string{"?keepvalues=true", "?keepValues=yes", "?keepValues=", "?keepValues", "?keepValues=true&keepValues=false", "?keepValues=true&x=1",
		"?keepValues=true;x=1", "?keepValues=true%", "?keepValues=true&%zz=1"} {
		b.expectRejected(http.MethodDelete, chartPath("example")+query, nil, http.StatusBadRequest, "malformed")
	}
}

func TestCreate_NameTaken(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	b.must(b.db.Register(t.Context(), store.Registration{
		Source: store.SourceAddress, Manifest: &appmanifest.Manifest{Service: "byaddress", ProxyKey: "byproxy"}, Place: appmanifest.Place{ProxyURL: "http://byaddress", Workload: "byaddress"},
	}))
	b.must(b.db.PutApp(t.Context(), appmanifest.App{Key: "byhand", ProxyURL: "http://somewhere"}))
	for _, name := range []string{"byaddress", "byhand", "byproxy", "kafka"} {
		p := b.expectRejected(http.MethodPost, apitype.PathAddonCharts, `{"name":"`+name+`","chart":"`+exampleRef+`:1.2.0","secretValues":{"a":"`+canary+`"}}`, http.StatusConflict, "name-taken")
		if !strings.Contains(p.Detail, name) {
			t.Errorf("detail %q", p.Detail)
		}
		// The rows do not belong to a chart addon, so there is nothing to delete.
		b.expectRejected(http.MethodDelete, chartPath(name), nil, http.StatusNotFound, "not-found")
	}
	if owner, err := b.db.Owner(t.Context(), "byaddress"); err != nil || owner != store.OwnedByAddress {
		t.Errorf("owner %s, %v", owner, err)
	}
}

func TestWrite_FailedDryRunCreatesNoSecret(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	var documents []v1alpha1.ValuesSource
	for i := range 256 { // the CRD's maximum
		documents = append(documents, v1alpha1.ValuesSource{Kind: v1alpha1.ValuesFromConfigMap, Name: fmt.Sprintf("zaentrum-addon-example-%d", i)})
	}
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), ValuesFrom: documents})
	p := b.expectRejected(http.MethodPatch, chartPath("example"), `{"secretValues":{"a":"`+canary+`"}}`, http.StatusUnprocessableEntity, "refused-by-cluster")
	if !strings.Contains(p.Detail, "spec.valuesFrom") || !strings.Contains(p.Detail, "Invalid") {
		t.Errorf("detail %q", p.Detail)
	}
}

func TestWrite_ClusterErrorNamesOnlyFields(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.transport.intercept(func(r *http.Request) *http.Response {
		if r.Method != http.MethodPut {
			return nil
		}
		return statusResponse(metav1.Status{Code: http.StatusUnprocessableEntity, Reason: metav1.StatusReasonInvalid, Details: &metav1.StatusDetails{
			Name: "example", Causes: []metav1.StatusCause{
				{Type: metav1.CauseTypeFieldValueInvalid, Field: "spec.values", Message: "Invalid value: " + canary},
				{Type: metav1.CauseTypeFieldValueInvalid, Field: "spec.chart.ref", Message: canary},
				{Type: metav1.CauseTypeFieldValueInvalid, Field: "<nil>", Message: canary},
			},
		}})
	})
	p := b.expectRejected(http.MethodPatch, chartPath("example"), `{"values":{"a":1}}`, http.StatusUnprocessableEntity, "refused-by-cluster")
	if !strings.HasSuffix(p.Detail, "(Invalid: spec.chart.ref, spec.values)") {
		t.Errorf("detail %q", p.Detail)
	}
}

func TestWrite_FailureKeepsExistingInputs(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	var out apitype.WriteAnswer
	b.expect(http.MethodPost, apitype.PathAddonCharts, `{"chart":"`+exampleRef+`:1.2.0","secretValues":{"a":"`+canary+`"}}`, http.StatusAccepted, &out)
	before := b.addon("example")
	b.transport.intercept(func(r *http.Request) *http.Response {
		if isWrite(r) && r.Method == http.MethodPut {
			return failure(http.StatusInternalServerError, metav1.StatusReasonInternalError)
		}
		return nil
	})
	b.expectProblem(b.do(http.MethodPatch, chartPath("example"), `{"secretValues":{"a":"`+canary+`"}}`), http.StatusBadGateway, "cluster-failed")
	after := b.addon("example")
	if diff := cmp.Diff(before.Spec, after.Spec); diff != "" || before.ResourceVersion != after.ResourceVersion {
		t.Errorf("changed:\n%s", diff)
	}
	if n := len(b.secrets()); n != 2 {
		t.Errorf("got %d Secrets, want the original and one orphan", n)
	}
}

func TestWrite_RetriesOnConflict(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	var raced atomic.Bool
	b.transport.intercept(func(r *http.Request) *http.Response {
		if isWrite(r) && r.Method == http.MethodPut && raced.CompareAndSwap(false, true) {
			a := b.addon("example")
			a.Spec.ValuesFrom = []v1alpha1.ValuesSource{secretEntry("zaentrum-addon-example-git", "k", "raced")}
			b.must(b.cluster.Update(b.t.Context(), a))
		}
		return nil
	})
	var out apitype.WriteAnswer
	b.expect(http.MethodPatch, chartPath("example"), `{"secretValues":{"a":"`+canary+`"}}`, http.StatusAccepted, &out)
	from := b.addon("example").Spec.ValuesFrom
	if len(from) != 2 || from[0].TargetPath != "raced" || from[1].TargetPath != "a" {
		t.Errorf("values from %+v", from)
	}
	if secrets := b.secrets(); len(secrets) != 1 || secrets[0].Name != from[1].Name {
		t.Errorf("%d Secrets", len(secrets))
	}
	if !raced.Load() {
		t.Error("there was no race")
	}
}

func TestWrite_ConcurrentDeletionConflicts(t *testing.T) {
	t.Parallel()
	for name, recreated := range map[string]bool{"deleted": false, "deleted and recreated": true} {
		for method, path := range map[string]string{http.MethodPost: apitype.PathAddonCharts, http.MethodPatch: chartPath("example")} {
			t.Run(method+" "+name, func(t *testing.T) {
				t.Parallel()
				b := newFixture(t)
				first := b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
				var raced atomic.Bool
				b.transport.intercept(func(r *http.Request) *http.Response {
					if isWrite(r) && r.Method == http.MethodPut && raced.CompareAndSwap(false, true) {
						b.must(b.cluster.Delete(b.t.Context(), first))
						if recreated {
							b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
						}
					}
					return nil
				})
				body := `{"chart":"` + exampleRef + `:1.3.0","secretValues":{"a":"` + canary + `"}}`
				b.expectProblem(b.do(method, path, body), http.StatusConflict, "conflict")
				var list v1alpha1.ZaentrumAddonList
				b.must(b.cluster.List(t.Context(), &list, client.InNamespace(b.namespace)))
				for _, a := range list.Items {
					if a.Spec.Chart.Version != "1.2.0" {
						t.Errorf("the new resource was changed: %+v", a.Spec)
					}
				}
				if (len(list.Items) == 1) != recreated {
					t.Errorf("%d resources", len(list.Items))
				}
			})
		}
	}
}

func TestInstall_RejectsConcurrentSpecChange(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Suspend: true})
	b.setStatus("example", planned)
	var raced atomic.Bool
	b.transport.intercept(func(r *http.Request) *http.Response {
		if isWrite(r) && r.Method == http.MethodPut && raced.CompareAndSwap(false, true) {
			a := b.addon("example")
			a.Spec.Chart.Version = "6.6.6"
			b.must(b.cluster.Update(b.t.Context(), a))
			b.setStatus("example", planned)
		}
		return nil
	})
	b.expectProblem(b.do(http.MethodPost, chartPath("example")+"/install", nil), http.StatusConflict, "conflict")
	if !b.addon("example").Spec.Suspend {
		t.Error("installed a plan that was never reviewed")
	}
}

func TestInstall_ToleratesStatusUpdate(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Suspend: true})
	b.setStatus("example", planned)
	var raced atomic.Bool
	b.transport.intercept(func(r *http.Request) *http.Response {
		if isWrite(r) && r.Method == http.MethodPut && raced.CompareAndSwap(false, true) {
			b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.Message = "planned again" })
		}
		return nil
	})
	var out apitype.WriteAnswer
	b.expect(http.MethodPost, chartPath("example")+"/install", nil, http.StatusAccepted, &out)
	if b.addon("example").Spec.Suspend {
		t.Error("still suspended")
	}
}

func TestDelete_KeepValuesSurvivesRace(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	a := b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	a.Finalizers = []string{"example.org/hold"}
	b.must(b.cluster.Update(t.Context(), a))
	var raced atomic.Bool
	b.transport.intercept(func(r *http.Request) *http.Response {
		if isWrite(r) && r.Method == http.MethodDelete && raced.CompareAndSwap(false, true) {
			a := b.addon("example")
			a.Annotations, a.Finalizers = nil, []string{"example.org/hold"} // removed between the update and the delete
			b.must(b.cluster.Update(b.t.Context(), a))
		}
		return nil
	})
	var out apitype.DeleteAnswer
	b.expect(http.MethodDelete, chartPath("example")+"?keepValues=true", nil, http.StatusOK, &out)
	a = b.addon("example")
	if a.Annotations[v1alpha1.AnnotationKeepValues] != "true" || !slices.Contains(a.Finalizers, v1alpha1.FinalizerValues) || a.DeletionTimestamp == nil {
		t.Errorf("annotations %v, finalizers %v", a.Annotations, a.Finalizers)
	}
}

func TestClusterError_Is502AndNotQuoted(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.setStatus("example", planned)
	calls := []struct{ method, path, body string }{
		{http.MethodGet, chartPath("example"), ""},
		{http.MethodPost, apitype.PathAddonCharts, `{"chart":"` + exampleRef + `:1.2.0","secretValues":{"a":"` + canary + `"}}`},
		{http.MethodPatch, chartPath("example"), `{"version":"1.3.0"}`},
		{http.MethodPost, chartPath("example") + "/install", `{}`},
		{http.MethodDelete, chartPath("example"), ""},
		{http.MethodGet, apitype.PathAddons, ""},
	}
	allCalls := calls
	for name, broken := range map[string]func(*http.Request) *http.Response{
		"internal error": func(*http.Request) *http.Response {
			return failure(http.StatusInternalServerError, metav1.StatusReasonInternalError)
		},
		"own credentials refused": func(*http.Request) *http.Response {
			return failure(http.StatusUnauthorized, metav1.StatusReasonUnauthorized)
		},
		"no answer": func(r *http.Request) *http.Response {
			<-r.Context().Done()
			return failure(http.StatusGatewayTimeout, metav1.StatusReasonTimeout)
		},
	} {
		target := b
		if name == "no answer" { // each call waits for the request timeout
			b.transport.intercept(nil)
			target = b.replica(func(o *portal.Options) { o.RequestTimeout = 2 * time.Second })
			b.eventually("the replica has cached the issuer's keys and its availability", func() error {
				return target.do(http.MethodGet, chartPath("example"), nil).wantStatus(http.StatusOK)
			})
			calls = allCalls[:tier.Pick(1, len(allCalls))]
		} else {
			calls = allCalls
		}
		b.transport.intercept(func(r *http.Request) *http.Response {
			if strings.Contains(r.URL.Path, "/zaentrumaddons") {
				return broken(r)
			}
			return nil
		})
		for _, c := range calls {
			start := time.Now()
			var body any
			if c.body != "" {
				body = c.body
			}
			target.expectRejected(c.method, c.path, body, http.StatusBadGateway, "cluster-failed")
			if took := time.Since(start); took > 40*time.Second { // the 2s timeout, plus a margin for load
				t.Errorf("%s: %s %s took %s", name, c.method, c.path, took)
			}
		}
	}
}

func TestAvailability_FollowsRole(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	rules := shippedRole(t)
	var without []rbacv1.PolicyRule
	for _, r := range rules {
		if r.Resources[0] != "secrets" {
			without = append(without, r)
		}
	}
	b.setRole(without)
	// The write discovers the missing permission itself, after only a dry run.
	body := `{"secretValues":{"a":"` + canary + `"}}`
	b.eventually("the Role takes effect", func() error {
		if r := b.do(http.MethodPatch, chartPath("example"), body); r.status != http.StatusServiceUnavailable {
			return fmt.Errorf("got %s", r)
		}
		return nil
	})
	before := b.state()
	p := b.expectRejected(http.MethodPatch, chartPath("example"), body, http.StatusServiceUnavailable, "unavailable")
	if !strings.Contains(p.Note, "create secrets") || !strings.Contains(p.Note, b.namespace) {
		t.Errorf("note %q", p.Note)
	}
	if before != b.state() {
		t.Error("something was written")
	}
	var out apitype.Availability
	b.expect(http.MethodGet, apitype.PathAddonCharts, nil, http.StatusOK, &out)
	if out.Available || out.Note != p.Note {
		t.Errorf("%+v", out)
	}
	for _, c := range [][2]string{{http.MethodGet, chartPath("example")}, {http.MethodDelete, chartPath("example")}, {http.MethodPost, chartPath("example") + "/install"}} {
		if got := b.expectRejected(c[0], c[1], nil, http.StatusServiceUnavailable, "unavailable"); got.Note != p.Note {
			t.Errorf("%v: note %q", c, got.Note)
		}
	}
	b.setRole(nil)
	b.eventually("every missing permission is listed", func() error {
		var out apitype.Availability
		b.expect(http.MethodGet, apitype.PathAddonCharts, nil, http.StatusOK, &out)
		if !strings.Contains(out.Note, "list zaentrumaddons") || !strings.Contains(out.Note, "delete zaentrumaddons") {
			return fmt.Errorf("note %q", out.Note)
		}
		return nil
	})
	b.setRole(rules)
	b.eventually("it recovers by itself", func() error {
		if r := b.do(http.MethodGet, chartPath("example"), nil); r.status != http.StatusOK {
			return fmt.Errorf("got %s", r)
		}
		return nil
	})
}

func TestWrite_AdmissionDenial(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	// Simulate a quota or an admission policy.
	b.transport.intercept(func(r *http.Request) *http.Response {
		if isWrite(r) && strings.HasSuffix(r.URL.Path, "/secrets") {
			return failure(http.StatusForbidden, metav1.StatusReasonForbidden)
		}
		return nil
	})
	b.expectProblem(b.do(http.MethodPost, apitype.PathAddonCharts, `{"chart":"`+exampleRef+`:1.2.0","secretValues":{"a":"`+canary+`"}}`), http.StatusUnprocessableEntity, "refused-by-cluster")
	var list v1alpha1.ZaentrumAddonList
	b.must(b.cluster.List(t.Context(), &list, client.InNamespace(b.namespace)))
	if len(list.Items) != 0 {
		t.Error("the resource was made without its Secret")
	}
}

func TestRole_CannotReadSecrets(t *testing.T) {
	t.Parallel()
	for _, rule := range shippedRole(t) {
		for _, resource := range rule.Resources {
			if resource == "secrets" {
				if diff := cmp.Diff([]string{"create"}, rule.Verbs); diff != "" {
					t.Errorf("secrets: %s", diff)
				}
			}
		}
	}
}

func TestRequest_RejectsUnsupportedOptions(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	b.setStatus("example", planned)
	tag := b.do(http.MethodGet, chartPath("example"), nil).header.Get("ETag")
	install := chartPath("example") + "/install"
	good := `{"chart":"` + exampleRef + `:1.3.0"}`
	for name, tc := range map[string]struct {
		method, path, body string
		edit               func(*http.Request)
		status             int
		code, want         string
	}{
		"a dry run in the query":            {"POST", apitype.PathAddons + "?dryRun=true", `{"proxyUrl":"http://my-addon"}`, nil, 400, "malformed", "unknown parameter dryRun"},
		"a generation in the query":         {"POST", install + "?generation=7", "", nil, 400, "malformed", "unknown parameter generation"},
		"a generation that is null":         {"PATCH", chartPath("example"), `{"suspend":true,"generation":null}`, nil, 400, "malformed", "generation is null"},
		"a query that cannot be read":       {"POST", install + "?a=1;b=2", "", nil, 400, "malformed", "query"},
		"one of a reading call":             {"GET", apitype.PathSlots + "?slot=a;b", "", nil, 400, "malformed", "query"},
		"a query of PATCH":                  {"PATCH", chartPath("example") + "?suspend=false", `{"suspend":true}`, nil, 400, "malformed", "unknown parameter suspend"},
		"a condition of PATCH":              {"PATCH", chartPath("example"), `{"version":"1.3.0"}`, header("If-Match", `"other"`), 400, "malformed", "does not support If-Match"},
		"a condition of PATCH that holds":   {"PATCH", chartPath("example"), `{"version":"1.3.0"}`, header("If-Match", tag), 400, "malformed", "does not support If-Match"},
		"create, and do not update":         {"POST", apitype.PathAddonCharts, good, header("If-None-Match", "*"), 400, "malformed", "does not support If-None-Match"},
		"a condition of DELETE":             {"DELETE", chartPath("example"), "", header("If-Match", `"other"`), 400, "malformed", "does not support If-Match"},
		"another condition of an install":   {"POST", install, "", header("If-Unmodified-Since", "Sat, 29 Oct 1994 19:43:31 GMT"), 400, "malformed", "If-Unmodified-Since"},
		"keepValues in the body":            {"DELETE", chartPath("example"), `{"keepValues":true}`, nil, 400, "malformed", "does not accept a body"},
		"a body to remove an address":       {"DELETE", apitype.PathAddons + "/example", `{}`, nil, 400, "malformed", "does not accept a body"},
		"keepValues of an address":          {"DELETE", apitype.PathAddons + "/example?keepValues=true", "", nil, 400, "malformed", "unknown parameter keepValues"},
		"a body that is compressed":         {"POST", apitype.PathAddonCharts, "\x1f\x8b\x08", header("Content-Encoding", "gzip"), 415, "not-json", "Content-Encoding"},
		"a body declared as compressed":     {"POST", apitype.PathAddonCharts, good, header("Content-Encoding", "gzip"), 415, "not-json", "Content-Encoding"},
		"a body that is encoded twice over": {"PATCH", chartPath("example"), `{"suspend":true}`, header("Content-Encoding", "identity", "Content-Encoding", "br"), 415, "not-json", "Content-Encoding"},
	} {
		t.Run(name, func(t *testing.T) {
			b := *b
			b.t = t
			var edits []func(*http.Request)
			if tc.edit != nil {
				edits = append(edits, tc.edit)
			}
			p := b.expectRejected(tc.method, tc.path, tc.body, tc.status, tc.code, edits...)
			if !strings.Contains(p.Detail, tc.want) {
				t.Errorf("detail %q", p.Detail)
			}
		})
	}
	if r := b.do(http.MethodPost, install, "", header("If-Match", tag, "Content-Encoding", "identity")); r.status != http.StatusAccepted {
		t.Errorf("what it takes: %s", r)
	}
}

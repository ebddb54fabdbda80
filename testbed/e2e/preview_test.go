package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

const previewsPath = "/api/portal/addon-previews"

// postPreview previews a patch of the example addon and checks that it is planned.
func postPreview(ctx context.Context, url, token, patch string) (string, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, url+previewsPath, strings.NewReader(`{"name":"example","patch":`+patch+`}`))
	if err != nil {
		return "", err
	}
	req.Header.Set("Authorization", "Bearer "+token)
	req.Header.Set("Content-Type", "application/json")
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return "", err
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err == nil && !strings.Contains(string(body), `"phase":"Planned"`) {
		err = fmt.Errorf("%s: %s", res.Status, body)
	}
	return string(body), err
}

func (h *harness) previewsAndSecrets() string {
	return strings.Join(h.list("zaentrumaddonpreviews,secrets", ""), "\n")
}

func TestPreview_HasNoSideEffects(t *testing.T) {
	h := newHarness(t, "--leader-elect=false")
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)
	token := h.token("admin", "zae")
	const state = ".metadata.generation} {.spec} {.status.valuesSecrets"
	addon, objects := h.get("zaddon/example", state), h.previewsAndSecrets()
	patch := fmt.Sprintf(`{"values":{"worker":{"replicas":0}},"secretValues":{"database.url":%q}}`, h.canary+"2")

	// Previews continue until the drift is repaired.
	deadline := time.Now().Add(2 * wait.Timeout)
	for i := 0; i < 50 || h.get("deploy/example-worker", ".spec.replicas") != "2"; i++ {
		if i == 10 {
			h.kubectl("scale", "deploy/example-worker", "--replicas=3")
		}
		body, err := postPreview(h.ctx, h.URL, token, patch)
		h.must(err)
		h.record(body)
		if time.Now().After(deadline) {
			t.Fatalf("no drift repair during %d previews", i)
		}
	}

	// Abandon a request, which cannot finish without the operator.
	h.must(h.Operator.Kill())
	wait.For(h, "finished previews are deleted", func() error { return wait.Equal(h.previewsAndSecrets(), objects) })
	ctx, abandon := context.WithCancel(h.ctx)
	defer abandon()
	go func() { _, _ = postPreview(ctx, h.URL, token, patch) }()
	wait.For(h, "the preview's Secret exists", func() error { return wait.Contains(h.previewsAndSecrets(), "-preview-") })
	abandon()
	wait.For(h, "the abandoned preview is deleted", func() error { return wait.Equal(h.previewsAndSecrets(), objects) })
	h.must(h.Operator.Start(h.ctx))
	if got := h.get("zaddon/example", state); got != addon {
		t.Errorf("the addon changed from %s to %s", addon, got)
	}
	h.checkDiffCommand()
	h.checkPreviewErrors(token)
}

func (h *harness) checkDiffCommand() {
	file := filepath.Join(h.TempDir(), "addon.yaml")
	committed := strings.ReplaceAll(h.kubectl("get", "zaddon/example", "-o", "yaml"), "replicas: 2", "replicas: 4")
	h.must(os.WriteFile(file, []byte(committed), 0o600))
	for _, tt := range []struct {
		exit       int
		args, want string
	}{
		{0, "example --exit-code", "diff: no changes"},
		{1, "example --version 1.3.0 --exit-code", "@@ delete ConfigMap/example-legacy @@"},
		{0, "example --set-secret config.key=env:DATABASE_URL", "! data.config-key: changed (masked)"},
		{0, "example --set worker.replicas=3 -o json", `"changed": true`},
		{0, "--file " + file + " -o markdown", "- spec.replicas: 2\n+ spec.replicas: 4\n"},
		{1, "example --clear-secret database.url", "--set-secret database.url"},
		{2, "--file " + file + " --version 1.3.0", "cannot be combined"},
		{3, "missing", "not found"},
	} {
		if r := h.zae(tt.exit, strings.Fields("addon diff "+tt.args)...); !strings.Contains(r.Stdout+r.Stderr, tt.want) {
			h.Errorf("no %q in %s", tt.want, r)
		}
	}
}

func (h *harness) checkPreviewErrors(token string) {
	const valid = `{"name":"example","patch":{}}`
	want := func(token, body, code string) {
		h.Helper()
		if got := h.request(token, http.MethodPost, previewsPath, body); got.code() != code {
			h.Errorf("%s: got %v, want %s", body, got.doc, code)
		}
	}
	want("", valid, "no-bearer")
	want(token, `{"name":"example"}`, "invalid")
	want(token, `{"patch":{}}`, "invalid")
	want(token, `{"name":"missing","patch":{}}`, "not-found")
	want(token, `{"name":"example","patch":{"generation":99}}`, "conflict")
	want(token, `{"name":"example","patch":{"secretRefs":{"database.url":{"name":"example-env"}}}}`, "invalid")
	want(token, fmt.Sprintf(`{"name":"example","patch":{"values":{"database":{"url":%q}}}}`, h.canary), "invalid")

	var previews strings.Builder
	for i := range 20 {
		fmt.Fprintf(&previews, "---\napiVersion: zaentrum.io/v1alpha1\nkind: ZaentrumAddonPreview\nmetadata: {name: p%d}\n"+
			"spec: {addon: tiny, proposed: {chart: {ref: %q, version: 1.0.0}}}\n", i, h.ref("tiny"))
	}
	h.apply(previews.String())
	want(token, valid, "rate-limited")

	// Roles of the previous release.
	h.apply(strings.ReplaceAll(h.kubectl("get", "roles", "-o", "json"), "zaentrumaddonpreviews", "unused"))
	wait.For(h, "previews are unavailable", func() error {
		return wait.Equal(h.request(token, http.MethodPost, previewsPath, valid).code(), "unavailable")
	})
	h.restart(h.Operator)
	h.zae(0, "addon", "upgrade", "example", "--set", "worker.replicas=1", "--yes")
}

func TestPreview_CRDIsOptional(t *testing.T) {
	slow(t)
	h := newHarnessWith(t, options{serial: true, operatorArgs: []string{"--leader-elect=false"}})
	h.login()
	h.kubectl("delete", "crd", "zaentrumaddonpreviews.zaentrum.io")
	defer func() { h.must(stack.InstallCRDs(h.ctx, bed)) }()
	h.restart(h.Operator)
	h.zae(0, h.addArgs("--yes", "--wait")...)
	if r := h.zae(3, "addon", "diff", "example"); !strings.Contains(r.Stderr, "ZaentrumAddonPreview CRD is not installed") {
		t.Error(r)
	}
	h.must(stack.InstallCRDs(h.ctx, bed))
	wait.For(h, "previews work without a restart", func() error {
		_, err := postPreview(h.ctx, h.URL, h.token("admin", "zae"), "{}")
		return err
	})
}

// BenchmarkPreview measures warm previews through the API. Each one has new values, as when an admin types.
func BenchmarkPreview(b *testing.B) {
	ctx := b.Context()
	must := func(err error) {
		b.Helper()
		if err != nil {
			b.Fatal(err)
		}
	}
	s, err := stack.Start(ctx, stack.Options{Bed: bed, Zae: zae, Primary: primary, Namespace: fmt.Sprint("preview-", namespaceCount.Add(1))})
	must(err)
	defer func() { must(s.Stop()) }()
	token, err := bed.Token("admin", "zae")
	must(err)
	r, err := s.Zae(ctx, stack.Call{Env: []string{"ZAE_TOKEN=" + token, "DATABASE_URL=postgres://db/example"}, Args: []string{
		"addon", "add", "oci://" + bed.Registry + "/charts/example:1.2.0", "--set-secret", "database.url=env:DATABASE_URL", "--yes", "--wait",
	}})
	if must(err); r.Exit != 0 {
		b.Fatal(r)
	}
	var times []time.Duration
	for b.Loop() {
		patch, err := json.Marshal(map[string]any{
			"values":       map[string]any{"worker": map[string]any{"replicas": 2 + len(times)%2}},
			"secretValues": map[string]string{"database.url": fmt.Sprint("postgres://db/example", len(times))},
		})
		must(err)
		start := time.Now()
		_, err = postPreview(ctx, s.URL, token, string(patch))
		must(err)
		times = append(times, time.Since(start))
	}
	slices.Sort(times)
	b.ReportMetric(times[len(times)/2].Seconds()*1000, "median-ms")
	b.ReportMetric(times[len(times)*95/100].Seconds()*1000, "p95-ms")
}

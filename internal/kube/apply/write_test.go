package apply_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/applytest"
)

// example covers every kind, with defaulted fields, normalized values and keyed lists.
const example = `
apiVersion: v1
kind: ServiceAccount
metadata: {name: example}
imagePullSecrets: [{name: a}, {name: b}]
---
apiVersion: v1
kind: Secret
metadata: {name: env}
type: Opaque
stringData: {url: "postgres://c4n4ry", key: k}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: config}
data: {a: "1", b: "2"}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1024Mi}}
---
apiVersion: v1
kind: Service
metadata: {name: example}
spec:
  selector: {app: example}
  ports: [{name: http, port: 80, targetPort: http}, {name: dns, port: 53, protocol: UDP}, {name: dns-tcp, port: 53}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: example}
spec:
  replicas: 2
  strategy: null
  selector: {matchLabels: {app: example}}
  template:
    metadata: {labels: {app: example}}
    spec:
      initContainers: [{name: init, image: example/init, resources: {limits: {cpu: 1000m, memory: 0.5Gi}}}]
      containers:
      - name: example
        image: example/example:1
        env: [{name: A, value: "1"}, {name: B, value: ""}, {name: A, value: "2"}]
        ports: [{name: http, containerPort: 8080}, {containerPort: 8080, protocol: UDP}]
        livenessProbe: {httpGet: {path: /, port: http}}
        volumeMounts: [{name: tmp, mountPath: /tmp}]
      volumes: [{name: tmp, emptyDir: null}, {name: config, configMap: {name: config}}]
      tolerations: [{key: x, operator: Exists}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: setup}
spec:
  ttlSecondsAfterFinished: 10
  template:
    spec:
      restartPolicy: Never
      containers: [{name: setup, image: "example/setup:1", resources: {requests: {cpu: 0.1}}}]
`

var everything = []string{
	"ServiceAccount/example", "Secret/env", "ConfigMap/config", "PersistentVolumeClaim/data", "Service/example", "Deployment/example", "Job/setup",
}

func TestApply_CreatesOwnedObjects(t *testing.T) {
	b := newFixture(t)
	r := b.mustApply(example)
	if d := cmp.Diff(everything, names(r.Applied)); d != "" {
		t.Error(d)
	}
	if d := cmp.Diff(everything, names(r.Live.IDs())); d != "" {
		t.Error(d)
	}
	if n := len(b.requests.writes()); n != len(everything) {
		t.Errorf("%d writes for %d objects: %q", n, len(everything), b.requests.writes())
	}
	for _, o := range r.Live {
		u := o.Unstructured()
		refs := u.GetOwnerReferences()
		if o.ID().IsData() {
			if len(refs) > 0 || !b.owner.Controls(o.ID(), u) {
				t.Errorf("%s: owner references %v and annotations %v, want only the owner annotation", o.ID(), refs, u.GetAnnotations())
			}
		} else if len(refs) != 1 || refs[0].UID != b.owner.UID || !*refs[0].Controller || !*refs[0].BlockOwnerDeletion {
			t.Errorf("%s: owner references %v", o.ID(), refs)
		}
		for k, v := range applytest.Options(b.owner).Labels {
			if u.GetLabels()[k] != v {
				t.Errorf("%s: label %s is %q", o.ID(), k, u.GetLabels()[k])
			}
		}
		if m := u.GetManagedFields(); len(m) != 1 || m[0].Manager != v1alpha1.FieldManager || m[0].Operation != "Apply" {
			t.Errorf("%s: managed fields %v", o.ID(), m)
		}
		if u.GetResourceVersion() == "" || u.GetUID() == "" {
			t.Errorf("%s is not as the API server has it", o.ID())
		}
	}
	pod := b.get("apps/v1", "Deployment", "example")
	if got := at(t, pod, "spec", "template", "spec", "containers").([]any)[0].(map[string]any)["env"]; !cmp.Equal(got, []any{
		map[string]any{"name": "B"}, map[string]any{"name": "A", "value": "2"},
	}) {
		t.Errorf("env %v", got)
	}
	if got := at(t, b.get("batch/v1", "Job", "setup"), "spec", "ttlSecondsAfterFinished"); got != nil {
		t.Errorf("the Job has a TTL: %v", got)
	}
}

func TestApply_NoWritesWhenUnchanged(t *testing.T) {
	b := newFixture(t)
	b.mustApply(example)
	check := func(t *testing.T) {
		t.Helper()
		b.requests.reset()
		r := b.mustApply(example)
		if d := cmp.Diff(everything, names(r.Unchanged)); d != "" {
			t.Error(d)
		}
		for _, line := range b.requests.all() {
			if !strings.HasPrefix(line, "GET ") {
				t.Errorf("sent %s", line)
			}
		}
	}
	check(t)

	b.cluster = b.newCluster(b.cluster.Client) // as after a restart of the process
	check(t)

	// Foreign fields and status updates are not drift.
	b.patch(b.get("apps/v1", "Deployment", "example"), `{"metadata":{"annotations":{"theirs":"1"}},"spec":{"revisionHistoryLimit":3}}`)
	b.patch(b.get("v1", "Secret", "env"), `{"data":{"theirs":"eA=="}}`)
	d := b.get("apps/v1", "Deployment", "example")
	d.Object["status"] = map[string]any{"observedGeneration": int64(1), "replicas": int64(2)}
	if err := b.other.Status().Update(b.ctx, d); err != nil {
		t.Fatal(err)
	}
	check(t)
	if got := at(t, b.get("apps/v1", "Deployment", "example"), "spec", "revisionHistoryLimit"); got != int64(3) {
		t.Errorf("a foreign field was changed to %v", got)
	}
}

// handEdits modify fields that we own.
var handEdits = map[string]struct {
	apiVersion, kind, name, patch string
	path                          []string
	want                          any
}{
	"a changed value":       {"apps/v1", "Deployment", "example", `{"spec":{"replicas":5}}`, []string{"spec", "replicas"}, int64(2)},
	"a removed value":       {"v1", "ConfigMap", "config", `{"data":{"a":null}}`, []string{"data", "a"}, "1"},
	"a changed secret":      {"v1", "Secret", "env", `{"data":{"key":"eA=="}}`, []string{"data", "key"}, "aw=="},
	"a removed secret":      {"v1", "Secret", "env", `{"data":null}`, []string{"data", "key"}, "aw=="},
	"a label":               {"v1", "Service", "example", `{"metadata":{"labels":{"app.kubernetes.io/part-of":"x"}}}`, []string{"metadata", "labels", "app.kubernetes.io/part-of"}, "zaentrum-addons"},
	"the addon label":       {"v1", "Service", "example", `{"metadata":{"labels":{"zaentrum.io/addon":null}}}`, []string{"metadata", "labels", "zaentrum.io/addon"}, "example"},
	"the digest annotation": {"batch/v1", "Job", "setup", `{"metadata":{"annotations":{"zaentrum.io/applied":"x"}}}`, nil, nil},
	"the pod's security": {"apps/v1", "Deployment", "example", `{"spec":{"template":{"spec":{"securityContext":{"runAsNonRoot":false}}}}}`,
		[]string{"spec", "template", "spec", "securityContext", "runAsNonRoot"}, true},
	"managedFields": {"v1", "ConfigMap", "config", `{"metadata":{"managedFields":[{}]}}`, nil, nil},
}

func TestApply_RevertsHandEdits(t *testing.T) {
	for name, tc := range handEdits {
		t.Run(name, func(t *testing.T) {
			b := newFixture(t)
			b.mustApply(example)
			u := b.get(tc.apiVersion, tc.kind, tc.name)
			b.patch(u, tc.patch)
			b.requests.reset()
			r := b.mustApply(example)
			if d := cmp.Diff([]string{tc.kind + "/" + tc.name}, names(r.Applied)); d != "" {
				t.Error(d)
			}
			if len(tc.path) > 0 {
				if got := at(t, b.get(tc.apiVersion, tc.kind, tc.name), tc.path...); got != tc.want {
					t.Errorf("got %v, want %v", got, tc.want)
				}
			}
			wantWrites := 1
			if name == "managedFields" {
				wantWrites = 2 // the API server assigns existing fields to before-first-apply, which needs a takeover
			}
			if n := len(b.requests.writes()); n != wantWrites {
				t.Errorf("%d writes: %q", n, b.requests.writes())
			}
			b.requests.reset()
			b.mustApply(example)
			if got := b.requests.writes(); len(got) > 0 {
				t.Errorf("still writing: %q", got)
			}
		})
	}
}

func TestApply_RemovesDroppedFields(t *testing.T) {
	b := newFixture(t)
	b.mustApply(`
{apiVersion: v1, kind: Secret, metadata: {name: env}, stringData: {a: x, b: z}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: config, labels: {l: x}}, data: {a: x, b: z}}
`)
	b.patch(b.get("v1", "ConfigMap", "config"), `{"data":{"theirs":"1"}}`)
	b.mustApply(`
{apiVersion: v1, kind: Secret, metadata: {name: env}, stringData: {b: z}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: config}, data: {b: z}}
`)
	if d := cmp.Diff(map[string]any{"b": "eg=="}, at(t, b.get("v1", "Secret", "env"), "data")); d != "" {
		t.Error(d)
	}
	config := b.get("v1", "ConfigMap", "config")
	if d := cmp.Diff(map[string]any{"b": "z", "theirs": "1"}, at(t, config, "data")); d != "" {
		t.Error(d)
	}
	if _, ok := config.GetLabels()["l"]; ok {
		t.Error("the label is still there")
	}
}

func TestApply_WritesOnlyChangedObjects(t *testing.T) {
	b := newFixture(t)
	b.mustApply(example)
	b.requests.reset()
	r := b.mustApply(strings.Replace(example, "postgres://c4n4ry", "postgres://other", 1))
	if d := cmp.Diff([]string{"Secret/env"}, names(r.Applied)); d != "" {
		t.Error(d)
	}
	if n := len(b.requests.writes()); n != 1 {
		t.Errorf("%d writes: %q", n, b.requests.writes())
	}
}

// An object created or replaced between Observe and Apply is not overwritten.
func TestApply_DetectsRaces(t *testing.T) {
	const desiredText = `{apiVersion: v1, kind: ConfigMap, metadata: {name: config}, data: {a: ours}}`
	const foreign = `{apiVersion: v1, kind: ConfigMap, metadata: {name: config}, data: {a: theirs}}`
	const two = desiredText + "\n---\n{apiVersion: v1, kind: Secret, metadata: {name: first}}"

	for name, tc := range map[string]struct {
		text    string
		existed bool
	}{
		"one appears":                {desiredText, false},
		"one of several appears":     {two, false},
		"one is replaced":            {desiredText, true},
		"one of several is replaced": {two, true},
	} {
		t.Run(name, func(t *testing.T) {
			b := newFixture(t)
			if tc.existed {
				b.mustApply(desiredText)
			}
			desired := b.decorate(strings.Replace(tc.text, "ours", "newer", 1))
			obs := b.observe(desired)
			if tc.existed {
				if err := b.other.Delete(b.ctx, b.get("v1", "ConfigMap", "config")); err != nil {
					t.Fatal(err)
				}
			}
			b.create(foreign)
			r, err := b.applyObserved(b.ctx, desired, obs)
			if fault.CodeOf(err) != fault.Conflict {
				t.Errorf("got %v and %+v, want a conflict", err, r)
			}
			if got := at(t, b.get("v1", "ConfigMap", "config"), "data", "a"); got != "theirs" {
				t.Errorf("overwritten: %v", got)
			}
		})
	}

	t.Run("one is gone", func(t *testing.T) {
		b := newFixture(t)
		b.mustApply(desiredText)
		desired := b.decorate(strings.Replace(desiredText, "ours", "newer", 1))
		obs := b.observe(desired)
		if err := b.other.Delete(b.ctx, b.get("v1", "ConfigMap", "config")); err != nil {
			t.Fatal(err)
		}
		if _, err := b.applyObserved(b.ctx, desired, obs); fault.CodeOf(err) != fault.Conflict {
			t.Errorf("got %v, want a conflict", err)
		}
		b.mustApply(desiredText)
	})

	t.Run("one appears after the dry run", func(t *testing.T) {
		b := newFixture(t)
		desired := b.decorate(two)
		obs := b.observe(desired)
		done := false
		b.requests.before = func(req *http.Request) {
			if !done && req.Method == http.MethodPatch && !req.URL.Query().Has("dryRun") {
				done = true
				b.create(foreign)
			}
		}
		r, err := b.applyObserved(b.ctx, desired, obs)
		if fault.CodeOf(err) != fault.Conflict || !slices.Equal(names(r.Applied), []string{"Secret/first"}) {
			t.Errorf("got %v and %+v", err, r)
		}
		if got := at(t, b.get("v1", "ConfigMap", "config"), "data", "a"); got != "theirs" {
			t.Errorf("overwritten: %v", got)
		}
	})
}

func TestApply_RefusedUpgradeWritesNothing(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(string) string
		want   []string
	}{
		"a selector that changes": {
			func(s string) string {
				return strings.NewReplacer("{matchLabels: {app: example}}", "{matchLabels: {app: other}}",
					"metadata: {labels: {app: example}}", "metadata: {labels: {app: other}}", "postgres://c4n4ry", "new").Replace(s)
			},
			[]string{"Deployment/example: spec.selector cannot be changed on the existing object" + recreateHint},
		},
		"a PVC that shrinks and a service that is wrong": {
			func(s string) string {
				return strings.NewReplacer("1024Mi", "512Mi", "port: 80,", "port: 80000,", "postgres://c4n4ry", "new").Replace(s)
			},
			[]string{
				"PersistentVolumeClaim/data: spec.resources.requests.storage cannot be changed on the existing object; the PVC was created with or expanded to 1Gi and cannot shrink: set the size in the values to 1Gi",
				"Service/example: spec.ports[0].port not accepted by the cluster (Invalid)",
			},
		},
		"a Secret's type": {
			func(s string) string {
				return strings.NewReplacer("type: Opaque", "type: example.org/c4n4ry", "example/example:1", "example/example:2").Replace(s)
			},
			[]string{"Secret/env: type cannot be changed on the existing object" + recreateHint},
		},
		"a value of the wrong type": {
			func(s string) string { return strings.Replace(s, "replicas: 2", "replicas: c4n4ry", 1) },
			[]string{"Deployment/example: spec.replicas not accepted by the cluster (Malformed)"},
		},
		"a field that does not exist": {
			func(s string) string { return strings.Replace(s, "replicas: 2", "replicaz: c4n4ry", 1) },
			[]string{"Deployment/example: spec.replicaz not accepted by the cluster (Malformed)"},
		},
		"two ports with the same merge key": {
			func(s string) string {
				return strings.Replace(s, "{containerPort: 8080, protocol: UDP}", "{containerPort: 8080, name: c4n4ry}", 1)
			},
			[]string{"Deployment/example: spec.template.spec.containers[*].ports not accepted by the cluster (Malformed)"},
		},
		"a name that is invalid": {
			func(s string) string {
				return s + "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: C4N4RY}}\n"
			},
			[]string{"ConfigMap/C4N4RY: metadata.name not accepted by the cluster (Invalid)"},
		},
		"an invalid label": {
			func(s string) string {
				return strings.Replace(s, "metadata: {name: data}", "metadata: {name: data, labels: {x: c4n4ry c4n4ry}}", 1)
			},
			[]string{"PersistentVolumeClaim/data: metadata.labels not accepted by the cluster (Invalid)"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			b := newFixture(t)
			b.mustApply(example)
			b.requests.reset()
			r := b.apply(tc.change(example))
			var got []string
			for _, x := range r.Refused {
				got = append(got, x.String())
			}
			if d := cmp.Diff(tc.want, got); d != "" {
				t.Error(d)
			}
			if w := b.requests.writes(); len(w) > 0 {
				t.Errorf("wrote %q", w)
			}
			if strings.Contains(fmt.Sprint(got), "c4n4ry") {
				t.Errorf("the refusal quotes a value: %q", got)
			}
			if r.Complete() || len(r.Applied) > 0 {
				t.Errorf("complete %v, applied %v", r.Complete(), r.Applied)
			}
			if d := cmp.Diff(everything, names(r.Live.IDs())); d != "" && !strings.HasPrefix(name, "a name") {
				t.Errorf("live objects are not reported: %s", d)
			}
			b.requests.reset()
			b.mustApply(example)
			if w := b.requests.writes(); len(w) > 0 {
				t.Errorf("something had been written: %q", w)
			}
		})
	}
}

func TestApply_RefusesUnmanagedObjects(t *testing.T) {
	b := newFixture(t)
	set := b.decorate(`
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: x}}
---
{apiVersion: v1, kind: Secret, metadata: {name: zaentrum-addon-example-values-1}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: fine}}
`)
	set = append(set, applytest.Parse(t, `{apiVersion: v1, kind: ConfigMap, metadata: {name: bare}}`)...)
	r, err := b.applyObserved(b.ctx, set, b.observe(set))
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, x := range r.Refused {
		got = append(got, x.String())
	}
	if d := cmp.Diff([]string{
		"Secret/zaentrum-addon-example-values-1: not accepted by the cluster (NameReserved)",
		"ClusterRole/x: not accepted by the cluster (KindNotAllowed)",
		"ConfigMap/bare: not accepted by the cluster (NotOwned)",
	}, got); d != "" || len(b.requests.writes()) > 0 {
		t.Error(d, b.requests.writes())
	}
}

func TestApply_ErrorOmitsServerMessage(t *testing.T) {
	b := newFixture(t)
	desired := b.decorate(example)
	obs := b.observe(desired)
	c := *b
	c.cluster = b.newCluster(failingClient{b.cluster.Client, apierrors.NewInternalError(io.ErrUnexpectedEOF)})
	_, err := c.applyObserved(b.ctx, desired, obs)
	if fault.CodeOf(err) != fault.Cluster || err.Error() != "failed to dry-run ServiceAccount/example: InternalError" {
		t.Errorf("got %v", err)
	}
	ctx, cancel := context.WithCancel(b.ctx)
	cancel()
	if _, err := b.applyObserved(ctx, desired, obs); fault.CodeOf(err) != fault.Cluster {
		t.Errorf("got %v", err)
	}
	if _, err := b.cluster.Observe(ctx, b.owner, nil); fault.CodeOf(err) != fault.Cluster {
		t.Errorf("got %v", err)
	}
}

func TestApply_CreatesNothingForDeletedOwner(t *testing.T) {
	const text = `{apiVersion: v1, kind: ConfigMap, metadata: {name: config}, data: {a: ours}}` + "\n---\n" + `{apiVersion: v1, kind: Secret, metadata: {name: env}}`
	b := newFixture(t)
	asked := 0
	b.cluster.OwnerExistsCached = func(_ context.Context, o apply.Owner) (bool, error) {
		asked++
		return o.UID == b.owner.UID && asked == 1, nil // the owner is deleted after the first object
	}
	desired := b.decorate(text)
	r, err := b.applyObserved(b.ctx, desired, b.observe(desired))
	if fault.From(err).Code != fault.Conflict {
		t.Errorf("got %v, want a conflict", err)
	}
	if len(r.Applied) != 1 || asked != 2 {
		t.Errorf("%d objects were applied, asked %d times", len(r.Applied), asked)
	}
	if _, err := b.find("v1", "ConfigMap", "config"); !apierrors.IsNotFound(err) {
		t.Errorf("the second object was created: %v", err)
	}
	b.cluster.OwnerExistsCached = nil
	b.mustApply(text)
	b.cluster.OwnerExistsCached = func(context.Context, apply.Owner) (bool, error) {
		return false, errors.New("must not be called for an update")
	}
	b.mustApply(strings.Replace(text, "ours", "newer", 1))
}

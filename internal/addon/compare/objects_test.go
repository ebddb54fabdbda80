package compare_test

import (
	"strings"
	"testing"

	"zaentrum.io/zae/internal/addon/compare"
	"zaentrum.io/zae/internal/guard"
)

func TestVersions_Objects(t *testing.T) {
	t.Parallel()
	object := func(kind string) func(string) string {
		return func(fields string) string {
			return "{apiVersion: v1, kind: " + kind + ", metadata: {name: a}, " + fields + "}"
		}
	}
	pvc, service, configMap := object("PersistentVolumeClaim"), object("Service"), object("ConfigMap")
	secret, deployment := object("Secret"), object("Deployment")
	size := func(storage string) string { return pvc("spec: {resources: {requests: {storage: " + storage + "}}}") }
	const differs = ": immutable field differs from the previous version"
	for name, tc := range map[string]struct{ before, after, want string }{
		"an added object":  {"", service(""), "object-added: Service/a: is added"},
		"a removed object": {service(""), "", "object-removed: Service/a: is no longer rendered"},
		"a removed PVC":    {pvc(""), "", "claim-deleted: PersistentVolumeClaim/a: the PVC is no longer rendered, so upgrading deletes it"},

		"an added key":   {configMap(""), configMap("data: {k: x}"), "field-changed: ConfigMap/a: data[k]: is added"},
		"a removed key":  {configMap("data: {k: x}"), configMap(""), "field-changed: ConfigMap/a: data[k]: is removed"},
		"a changed key":  {configMap("data: {k: x}"), configMap("data: {k: z}"), "field-changed: ConfigMap/a: data[k]: changes"},
		"a dotted field": {service("spec: {selector: {a.b: x}}"), service("spec: {selector: {a.b: z}}"), "field-changed: Service/a: spec.selector[a.b]: changes"},
		"an unnamed item": {
			service("spec: {ports: [{port: 80}]}"), service("spec: {ports: [{port: 81}]}"), "field-changed: Service/a: spec.ports[0].port: changes",
		},
		"an added unnamed item": {
			service("spec: {ports: [{name: web}]}"), service("spec: {ports: [{name: web}, {port: 81}]}"), "field-changed: Service/a: spec.ports: changes",
		},
		"a removed unnamed item": {
			service("spec: {ports: [{name: web}, {port: 81}]}"), service("spec: {ports: [{name: web}]}"), "field-changed: Service/a: spec.ports: changes",
		},
		"a replaced named item": {
			service("spec: {ports: [{name: a}, {name: web}]}"), service("spec: {ports: [{name: web}, {name: b}]}"),
			"field-changed: Service/a: spec.ports[a]: is removed\nfield-changed: Service/a: spec.ports[b]: is added",
		},
		"a default that is added":   {secret(""), secret("type: Opaque"), ""},
		"a default that is removed": {deployment("spec: {replicas: 1}"), deployment("spec: {}"), ""},

		"a Secret's type":  {secret(""), secret("type: kubernetes.io/tls"), "immutable-field: Secret/a: type" + differs},
		"a Service's type": {service("type: a"), service("type: b"), "field-changed: Service/a: type: changes"},
		"two labels of a selector": {
			deployment("spec: {selector: {matchLabels: {a: x, b: x}}}"), deployment("spec: {selector: {matchLabels: {a: z, b: z}}}"),
			"immutable-field: Deployment/a: spec.selector" + differs,
		},
		"an access mode": {
			pvc("spec: {accessModes: [ReadWriteOnce]}"), pvc("spec: {accessModes: [ReadWriteMany]}"),
			"immutable-field: PersistentVolumeClaim/a: spec.accessModes" + differs,
		},
		"immutable data": {
			configMap("immutable: true, data: {k: x}"), configMap("immutable: true, data: {k: z}"),
			"immutable-field: ConfigMap/a: data: differs from the previous version, which is marked immutable",
		},
		"data that becomes mutable":   {configMap("immutable: true"), configMap(""), "immutable-field: ConfigMap/a: immutable: cannot be unset"},
		"data that becomes immutable": {configMap(""), configMap("immutable: true"), "field-changed: ConfigMap/a: immutable: is added"},
		"another field of immutable data": {
			configMap("immutable: true"), configMap("immutable: true, future: x"), "field-changed: ConfigMap/a: future: is added",
		},
		"a Service that becomes headless": {service("spec: {}"), service("spec: {clusterIP: None}"), "immutable-field: Service/a: spec.clusterIP" + differs},
		"a Service that was headless":     {service("spec: {clusterIP: None}"), service("spec: {}"), "immutable-field: Service/a: spec.clusterIP" + differs},
		"no session affinity":             {service("spec: {}"), service("spec: {sessionAffinity: None}"), "field-changed: Service/a: spec.sessionAffinity: is added"},
		"a smaller PVC": {
			size("1Gi"), size("512Mi"),
			"immutable-field: PersistentVolumeClaim/a: spec.resources.requests.storage: is smaller than in the previous version; a PVC cannot shrink",
		},
		"a larger PVC":    {size("1Gi"), size("2Gi"), "field-changed: PersistentVolumeClaim/a: spec.resources.requests.storage: changes"},
		"the same size":   {size("1Gi"), size("1024Mi"), "field-changed: PersistentVolumeClaim/a: spec.resources.requests.storage: changes"},
		"an invalid size": {size("1Gi"), size("large"), "field-changed: PersistentVolumeClaim/a: spec.resources.requests.storage: changes"},
	} {
		if got := findingLines(rendered(t, "1.0.0", tc.before), rendered(t, "1.0.1", tc.after)); got != tc.want {
			t.Errorf("%s:\n got %q\nwant %q", name, got, tc.want)
		}
	}
}

// The operator keeps the data of another chart.
func TestVersions_AnotherChartDeletesNoPVC(t *testing.T) {
	t.Parallel()
	other := version("1.0.1")
	other.Chart.Name = "wiki"
	got := findingLines(rendered(t, "1.0.0", "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}}"), other)
	if !strings.HasSuffix(got, "PersistentVolumeClaim/a: the PVC is no longer rendered") {
		t.Errorf("got %q, want no mention of a deletion", got)
	}
}

func TestVersions_Replicas(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		from, to string
		secret   []int64
		want     string
	}{
		"more":                     {"2", "3", nil, "changes from 2 to 3"},
		"none":                     {"2", "0", nil, "changes from 2 to 0, which stops its pods"},
		"the default":              {"2", "null", nil, "changes from 2 to 1"},
		"a previous secret number": {"2", "3", []int64{2}, "changes"},
		"a new secret number":      {"2", "3", []int64{3}, "changes"},
		"a previous string":        {"two", "3", nil, "changes"},
		"a new string":             {"2", "three", nil, "changes"},
	} {
		scaled := func(number, replicas string) *compare.Version {
			v := rendered(t, number, "{kind: Deployment, metadata: {name: a}, spec: {replicas: "+replicas+"}}")
			v.SecretNumbers = tc.secret
			return v
		}
		got := findingLines(scaled("1.0.0", tc.from), scaled("1.0.1", tc.to))
		if want := "replicas-changed: Deployment/a: spec.replicas: " + tc.want; got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

func TestVersions_GuardrailWarnings(t *testing.T) {
	t.Parallel()
	type warnings = []guard.Finding
	warning := func(kind, name, rule string) guard.Finding {
		return guard.Finding{Kind: kind, Name: name, Rule: rule, Message: "a problem"}
	}
	web := warning("Deployment", "web", "limits")
	const isNew = "new-warning: Deployment/web: a problem (limits)"
	for name, tc := range map[string]struct {
		before, after warnings
		want          string
	}{
		"a new warning":              {nil, warnings{web}, isNew},
		"the same warning":           {warnings{web}, warnings{web}, ""},
		"a resolved warning":         {warnings{web}, nil, ""},
		"two more of the same":       {warnings{web}, warnings{web, web, web}, isNew},
		"another rule before":        {warnings{warning("Deployment", "web", "probes")}, warnings{web}, isNew},
		"another name before":        {warnings{warning("Deployment", "worker", "limits")}, warnings{web}, isNew},
		"another kind before":        {warnings{warning("Job", "web", "limits")}, warnings{web}, isNew},
		"a warning about the chart":  {nil, warnings{warning(guard.ChartKind, "", "hooks")}, "new-warning: a problem (hooks)"},
		"a warning of a renamed Job": {warnings{warning("Job", "setup-1.0.0", "limits")}, warnings{warning("Job", "setup-1.0.1", "limits")}, ""},
	} {
		objects := workload("Deployment", "web", "") + workload("Deployment", "worker", "") + workload("Job", "web", "") +
			workload("Job", "setup-<version>", "")
		before, after := rendered(t, "1.0.0", objects), rendered(t, "1.0.1", objects)
		before.Warnings = tc.before
		after.Warnings = tc.after
		if got := linesWithID(compare.NewWarning, before, after); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestVersions_Mounts(t *testing.T) {
	t.Parallel()
	const volumes = "volumes: [{name: data, persistentVolumeClaim: {claimName: files}}, " +
		"{name: other, persistentVolumeClaim: {claimName: other}}, {name: tmp, emptyDir: {}}], "
	const data, srv = "{name: data, mountPath: /data}", "{name: data, mountPath: /srv}"
	container := func(name, mounts string) string { return "{name: " + name + ", volumeMounts: [" + mounts + "]}," }
	pod := func(kind, name, containers string) string {
		return workload(kind, name, volumes+"containers: ["+containers+"]")
	}
	web := func(mounts string) string { return pod("Deployment", "web", container("app", mounts)) }
	worker := func(mounts string) string { return pod("Deployment", "worker", container("app", mounts)) }
	job := pod("Job", "setup", container("app", data))
	withInit := func(mounts string) string {
		return workload("Deployment", "web", volumes+"initContainers: ["+container("init", data)+"], containers: ["+container("app", mounts)+"]")
	}
	const lost = "mount-changed: Deployment/web: PVC files is no longer mounted at /data"
	const moved = "mount-changed: Deployment/web: PVC files moves from /data to "
	for name, tc := range map[string]struct{ before, after, want string }{
		"the same mount":      {web(data), web(data), ""},
		"an additional mount": {web(data), web(data + "," + srv), ""},
		"a removed emptyDir":  {web("{name: tmp, mountPath: /tmp}"), web(""), ""},
		"a removed mount":     {web(data), web(""), lost},
		"one of two mounts":   {web(data + "," + srv), web(srv), lost},
		"another PVC":         {web(data), web("{name: other, mountPath: /data}"), lost},
		"another path":        {web(data), web(srv), moved + "/srv"},
		"a subPath":           {web(data), web("{name: data, mountPath: /data, subPath: v2}"), moved + "/data (subPath v2)"},

		"a renamed container": {web(data), pod("Deployment", "web", container("main", data)), ""},
		"a mount that moves to a sidecar": {
			web(data), pod("Deployment", "web", container("app", "")+container("sidecar", data)), lost,
		},
		"a removed init container":            {withInit(srv), web(srv), ""},
		"the only mount of an init container": {withInit(""), web(""), lost},

		"a removed Deployment":                   {web(data), "", lost},
		"a renamed Deployment":                   {web(data), worker(data), ""},
		"a renamed Deployment with another path": {web(data), worker(srv), lost},
		"a renamed Deployment with another PVC":  {web(data), worker("{name: other, mountPath: /data}"), lost},
		"one of two Deployments":                 {web(data) + worker(data), worker(data), lost},
		"a Job in place of a Deployment":         {web(data), job, lost},
		"a new Deployment beside the old one":    {web(data), pod("Deployment", "web", "") + worker(data), lost},
		"a removed Job":                          {job + web(srv), web(srv), ""},
		"the only mount of a Job":                {job + web(""), web(""), "mount-changed: Job/setup: PVC files is no longer mounted at /data"},
	} {
		got := linesWithID(compare.MountChanged, rendered(t, "1.0.0", tc.before), rendered(t, "1.0.1", tc.after))
		if got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

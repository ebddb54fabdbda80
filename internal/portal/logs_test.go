package portal_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	zaeclient "zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal"
)

// fakeKubelet supplies the body of log responses. The real API server still authorizes each request; its own response
// is empty, because the pods have no node.
type fakeKubelet struct {
	mu sync.Mutex
	// logs are keyed by "pod/container", with " previous" appended for the previous run.
	logs    map[string]string
	queries []url.Values
	hangs   bool // it never answers
}

// logLine formats a line like the kubelet.
func logLine(second int, text string) string {
	return time.Date(2026, 1, 1, 0, 0, second, 1, time.UTC).Format(time.RFC3339Nano) + " " + text + "\n"
}

func (k *fakeKubelet) set(key string, lines ...string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.logs[key] = strings.Join(lines, "")
}

func (k *fakeKubelet) lastQuery() string {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.queries[len(k.queries)-1].Encode()
}

func (k *fakeKubelet) wrap(next http.RoundTripper) http.RoundTripper {
	return roundTripper(func(r *http.Request) (*http.Response, error) {
		if k.hangs {
			<-r.Context().Done()
		}
		response, err := next.RoundTrip(r)
		if err != nil || response.StatusCode >= 300 {
			return response, err
		}
		_ = response.Body.Close()
		k.mu.Lock()
		defer k.mu.Unlock()
		query := r.URL.Query()
		k.queries = append(k.queries, query)
		key := path.Base(path.Dir(r.URL.Path)) + "/" + query.Get("container")
		if query.Get("previous") == "true" {
			key += " previous"
		}
		text, found := k.logs[key]
		if !found {
			return failure(http.StatusInternalServerError, metav1.StatusReasonInternalError), nil
		}
		return &http.Response{StatusCode: http.StatusOK, Header: http.Header{}, Body: io.NopCloser(strings.NewReader(text))}, nil
	})
}

// newLogsFixture starts a portal-api that can read logs.
func newLogsFixture(t *testing.T, adjust ...func(*portal.Options)) (*fixture, *fakeKubelet) {
	t.Helper()
	b, kubelet := newFixture(t), &fakeKubelet{logs: map[string]string{}}
	config := rest.CopyConfig(server.limited)
	config.QPS = -1
	config.Wrap(b.transport.wrap)
	config.Wrap(kubelet.wrap)
	pods, err := corev1client.NewForConfig(config)
	b.must(err)
	return b.replica(append(adjust, func(o *portal.Options) { o.Pods = pods })...), kubelet
}

// createExample creates a running addon with the component example and a completed Job migrate.
func (b *fixture) createExample() *v1alpha1.ZaentrumAddon {
	b.t.Helper()
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	return b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		running(a)
		a.Status.Jobs = []v1alpha1.JobRun{{Name: "migrate", State: v1alpha1.JobComplete}}
	})
}

// exampleMeta returns metadata with the label of the addon example. controller may be nil.
func (b *fixture) exampleMeta(name string, controller client.Object) metav1.ObjectMeta {
	meta := metav1.ObjectMeta{Namespace: b.namespace, Name: name, Labels: map[string]string{v1alpha1.LabelAddon: "example"}}
	if controller != nil {
		meta.OwnerReferences = []metav1.OwnerReference{{
			APIVersion: "v1", Kind: "Controller", Name: controller.GetName(), UID: controller.GetUID(), Controller: new(true),
		}}
	}
	return meta
}

func (b *fixture) createWorkload(kind, name string, controller client.Object) client.Object {
	b.t.Helper()
	labels := map[string]any{"app": name}
	podSpec := map[string]any{"containers": []any{map[string]any{"name": "app", "image": "example"}}}
	spec := map[string]any{"template": map[string]any{"metadata": map[string]any{"labels": labels}, "spec": podSpec}}
	u := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "apps/v1", "kind": kind, "spec": spec}}
	if kind == "Job" {
		u.SetAPIVersion("batch/v1")
		podSpec["restartPolicy"] = "Never"
	} else {
		spec["selector"] = map[string]any{"matchLabels": labels}
	}
	meta := b.exampleMeta(name, controller)
	u.SetNamespace(meta.Namespace)
	u.SetName(name)
	u.SetLabels(meta.Labels)
	u.SetOwnerReferences(meta.OwnerReferences)
	b.must(b.cluster.Create(b.t.Context(), u))
	return u
}

// createReplicaSet creates a Deployment and returns its ReplicaSet.
func (b *fixture) createReplicaSet(controller client.Object, deployment string) client.Object {
	return b.createWorkload("ReplicaSet", deployment+"-abc", b.createWorkload("Deployment", deployment, controller))
}

func (b *fixture) createPod(name string, controller client.Object, containers ...corev1.ContainerStatus) *corev1.Pod {
	b.t.Helper()
	pod := &corev1.Pod{ObjectMeta: b.exampleMeta(name, controller)}
	for _, c := range containers {
		pod.Spec.Containers = append(pod.Spec.Containers, corev1.Container{Name: c.Name, Image: "example"})
	}
	b.must(b.cluster.Create(b.t.Context(), pod))
	b.setContainers(pod, containers...)
	return pod
}

func (b *fixture) setContainers(pod *corev1.Pod, containers ...corev1.ContainerStatus) {
	b.t.Helper()
	pod.Status.ContainerStatuses = containers
	b.must(b.cluster.Status().Update(b.t.Context(), pod))
}

func runningContainer(name string) corev1.ContainerStatus {
	return corev1.ContainerStatus{Name: name, Ready: true, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{}}}
}

func waitingContainer(name, reason string) corev1.ContainerStatus {
	return corev1.ContainerStatus{Name: name, State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason}}}
}

func exited(code int32) corev1.ContainerState {
	return corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: code}}
}

func afterCrash(c corev1.ContainerStatus) corev1.ContainerStatus {
	c.Ready, c.RestartCount, c.LastTerminationState = false, c.RestartCount+1, exited(1)
	return c
}

func summarizeLogs(logs apitype.Logs) []string {
	var out []string
	for _, line := range logs.Lines {
		out = append(out, fmt.Sprintf("%s %s/%s %s", line.Workload, line.Pod, line.Container, line.Text))
	}
	return append(out, logs.Notes...)
}

func (b *fixture) expectLogs(query string, want ...string) {
	b.t.Helper()
	var logs apitype.Logs
	b.expect("GET", chartPath("example")+"/logs?"+query, nil, 200, &logs)
	if diff := cmp.Diff(want, summarizeLogs(logs)); diff != "" {
		b.t.Errorf("logs?%s (-want +got):\n%s", query, diff)
	}
}

func TestLogs_Selection(t *testing.T) {
	t.Parallel()
	b, kubelet := newLogsFixture(t)
	addon := b.createExample()
	b.expectLogs("", "addon example has no pods")
	pod := b.createPod("web", b.createReplicaSet(addon, "example"), runningContainer("app"), waitingContainer("proxy", "ImagePullBackOff"))
	b.createPod("job", b.createWorkload("Job", "migrate", addon), corev1.ContainerStatus{Name: "sql", State: exited(0)})
	kubelet.set("web/app", logLine(1, "\x1b[31mone\x1b[0m"), logLine(3, "three"))
	kubelet.set("job/sql", logLine(2, "two"))

	b.expectLogs("", "example web/app one", "migrate job/sql two", "example web/app three", "web/proxy has not started (ImagePullBackOff)")
	b.expectLogs("workload=migrate", "migrate job/sql two")
	b.expectLogs("pod=job", "migrate job/sql two")
	b.expectLogs("workload=example&pod=gone", "addon example has no pod gone; a pod's log is deleted with it")
	b.expectLogs("previous=true", "there are no previous logs, because no container has restarted")
	b.expectLogs("failing=true")
	for query, want := range map[string]string{
		"":                           "container=sql&tailLines=200&timestamps=true",
		"tail=0":                     "container=sql&tailLines=0&timestamps=true",
		"since=10m&tail=5":           "container=sql&sinceSeconds=600&tailLines=5&timestamps=true",
		"since=2026-01-01T00:00:00Z": "container=sql&sinceTime=2026-01-01T00%3A00%3A00Z&tailLines=10000&timestamps=true",
	} {
		b.expectLogs("container=sql&"+query, "migrate job/sql two")
		if got := kubelet.lastQuery(); got != want {
			t.Errorf("logs?%s asked the kubelet for %s, want %s", query, got, want)
		}
	}
	for _, query := range []string{"tail=-1", "tail=10001", "since=-1m", "since=today", "previous=yes", "node=web"} {
		b.expectProblem(b.do("GET", chartPath("example")+"/logs?"+query, nil), 400, "malformed")
	}
	for query, hint := range map[string]string{"workload=web": "components and Jobs: example, migrate", "workload=example&container=sql": "containers: app, proxy"} {
		if p := b.expectProblem(b.do("GET", chartPath("example")+"/logs?"+query, nil), 404, "not-found"); p.Hint != hint {
			t.Errorf("logs?%s: got the hint %q, want %q", query, p.Hint, hint)
		}
	}

	// The cause of a crash is in the current log during the backoff, and in the previous one after the restart.
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.Components[0].Reason = "CrashLoopBackOff" })
	kubelet.set("web/proxy", logLine(5, "current"))
	kubelet.set("web/proxy previous", logLine(4, "previous"))
	b.setContainers(pod, runningContainer("app"), afterCrash(waitingContainer("proxy", "CrashLoopBackOff")))
	b.expectLogs("failing=true", "example web/proxy current")
	b.setContainers(pod, runningContainer("app"), afterCrash(runningContainer("proxy")))
	b.expectLogs("failing=true", "example web/proxy previous")
	b.expectLogs("previous=true", "example web/proxy previous")

	// One unreadable log is a note. If none can be read, the request fails.
	kubelet.set("web/proxy", "unable to retrieve container logs for containerd://1")
	b.expectLogs("workload=example", "example web/app one", "example web/app three", "cannot read the log of web/proxy: it no longer exists")
	b.expectProblem(b.do("GET", chartPath("example")+"/logs?container=proxy", nil), 502, "cluster-failed")
}

func TestLogs_OnlyControlledPods(t *testing.T) {
	t.Parallel()
	b, kubelet := newLogsFixture(t)
	addon := b.createExample()
	other := b.createAddon("other", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	replicaSet := b.createReplicaSet(addon, "example")
	sameName := replicaSet.DeepCopyObject().(client.Object)
	sameName.SetUID("another-uid")
	for name, controller := range map[string]client.Object{
		"own":               replicaSet,
		"label-only":        nil,
		"same-owner-name":   sameName,
		"orphan-replicaset": b.createWorkload("ReplicaSet", "migrate", nil),
		"other-addons-job":  b.createWorkload("Job", "migrate", other),
		"redacted-name":     b.createReplicaSet(addon, "not-in-the-status"),
	} {
		b.createPod(name, controller, runningContainer("app"))
		kubelet.set(name+"/app", logLine(1, "hello"))
	}
	b.expectLogs("", "example own/app hello")
	b.expectLogs("pod=label-only", "addon example has no pod label-only; a pod's log is deleted with it")
	var pods apitype.Pods
	b.expect("GET", chartPath("example")+"/pods", nil, 200, &pods)
	if diff := cmp.Diff([]apitype.Pod{{Name: "own", Workload: "example", Containers: []string{"app"}}}, pods.Pods); diff != "" {
		t.Errorf("pods (-want +got):\n%s", diff)
	}
}

func TestLogs_AreAuditedButNotStored(t *testing.T) {
	t.Parallel()
	b, kubelet := newLogsFixture(t)
	b.createPod("web", b.createReplicaSet(b.createExample(), "example"), runningContainer("app"))
	kubelet.set("web/app", logLine(1, "printed-by-the-addon"))
	b.expectLogs("workload=example", "example web/app printed-by-the-addon")
	user := b.issuer.token(map[string]any{"realm_access": map[string]any{"roles": []string{}}})
	for _, endpoint := range []string{"/logs", "/logs/events", "/pods"} {
		b.expectProblem(b.do("GET", chartPath("example")+endpoint, nil, func(r *http.Request) { r.Header.Set("Authorization", "Bearer "+user) }), 403, "forbidden")
	}
	var audit apitype.Audit
	b.expect("GET", apitype.PathAudit, nil, 200, &audit)
	var got []string
	for _, e := range audit.Entries {
		got = append(got, fmt.Sprint(e.Verb, " ", e.Addon, " ", e.Outcome, " ", e.Workloads))
	}
	want := []string{"followAddonLogs example forbidden []", "getAddonLogs example forbidden []", "getAddonLogs example done [example]"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("audit entries (-want +got):\n%s", diff)
	}
	if strings.Contains(fmt.Sprint(audit, b.log), "printed-by-the-addon") {
		t.Error("a log line is in the audit log or the server's log")
	}
}

func TestLogs_SizeIsLimited(t *testing.T) {
	t.Parallel()
	b, kubelet := newLogsFixture(t)
	b.createPod("web", b.createReplicaSet(b.createExample(), "example"), runningContainer("app"))
	// JSON encodes "<" in six bytes.
	kubelet.set("web/app", strings.Repeat(logLine(1, strings.Repeat("<", 9000)), 100), logLine(2, "last"))
	got, err := b.zaeClient().Logs(t.Context(), "example", zaeclient.LogOptions{})
	b.must(err)
	lines := got.Doc.Lines
	if len(got.Original) > 4<<20+1024 || lines[len(lines)-1].Text != "last" || !strings.HasSuffix(lines[0].Text, "<…") || len(got.Doc.Notes) != 1 {
		t.Errorf("got %d bytes, %d lines and the notes %q; want the newest 4 MiB and a note", len(got.Original), len(lines), got.Doc.Notes)
	}
}

func TestLogs_WithoutPermission(t *testing.T) {
	t.Parallel()
	b, kubelet := newLogsFixture(t)
	b.createPod("web", b.createReplicaSet(b.createExample(), "example"), runningContainer("app"))
	kubelet.set("web/app")
	for _, without := range []string{"pods/log", "pods"} {
		b.setRole(slices.DeleteFunc(shippedRole(t), func(r rbacv1.PolicyRule) bool { return slices.Contains(r.Resources, without) }))
		b.eventually("logs are unavailable without "+without, func() error {
			if r := b.do("GET", chartPath("example")+"/logs", nil); r.status != 503 {
				return errors.New(r.String())
			}
			return nil
		})
		for _, endpoint := range []string{"/logs", "/logs/events"} {
			p := b.expectProblem(b.do("GET", chartPath("example")+endpoint, nil), 503, "unavailable")
			if want := "run kubectl logs --namespace " + b.namespace + " --selector zaentrum.io/addon=example --all-containers --prefix"; p.Hint != want {
				t.Errorf("%s without %s: got the hint %q, want %q", endpoint, without, p.Hint, want)
			}
		}
	}
}

func (b *fixture) zaeClient() *zaeclient.Client {
	instance, err := zaeclient.ParseInstance(b.url)
	b.must(err)
	c := zaeclient.New(zaeclient.Options{
		Instance:         instance,
		Bearer:           func(context.Context) (string, error) { return b.token, nil },
		FirstByteTimeout: time.Minute,
	})
	b.t.Cleanup(c.Close)
	return c
}

// followedLogs is a running FollowLogs call.
type followedLogs struct {
	b    *fixture
	text syncBuffer
	done chan error
}

func (b *fixture) followLogs(workload string) *followedLogs {
	f, c := &followedLogs{b: b, done: make(chan error, 1)}, b.zaeClient()
	go func() {
		f.done <- c.FollowLogs(b.t.Context(), "example", zaeclient.LogOptions{Workload: workload}, func(logs apitype.Logs) error {
			for _, line := range summarizeLogs(logs) {
				_, _ = fmt.Fprintln(&f.text, line)
			}
			return nil
		})
	}()
	return f
}

func (f *followedLogs) expect(lines ...string) {
	f.b.t.Helper()
	f.b.eventually("the lines are streamed", func() error {
		if got, want := f.text.String(), strings.Join(lines, "\n")+"\n"; got != want {
			return fmt.Errorf("got %q, want %q", got, want)
		}
		return nil
	})
}

func (f *followedLogs) result() error {
	select {
	case err := <-f.done:
		return err
	case <-time.After(2 * time.Minute):
		return errors.New("the stream did not end")
	}
}

func TestLogs_Follow(t *testing.T) {
	t.Parallel()
	b, kubelet := newLogsFixture(t)
	addon := b.createExample()
	replicaSet := b.createReplicaSet(addon, "example")
	b.createPod("job", b.createWorkload("Job", "migrate", addon), corev1.ContainerStatus{Name: "sql", State: exited(0)})
	kubelet.set("job/sql", logLine(1, "migrated"))
	job := b.followLogs("migrate")
	b.must(job.result())
	job.expect("migrate job/sql migrated")

	crashing := afterCrash(waitingContainer("app", "CrashLoopBackOff"))
	pod := b.createPod("old", replicaSet, crashing)
	kubelet.set("old/app", logLine(1, "first run"))
	web := b.followLogs("example")
	lines := []string{"example old/app first run"}
	web.expect(lines...)

	kubelet.set("old/app", logLine(1, "first run"), logLine(2, "second run"))
	b.setContainers(pod, afterCrash(crashing))
	lines = append(lines, "example old/app second run")
	web.expect(lines...)

	kubelet.set("new/app", logLine(3, "new pod"))
	kubelet.set("forged/app", logLine(3, "forged"))
	b.createPod("forged", nil, runningContainer("app"))
	pod = b.createPod("new", replicaSet, corev1.ContainerStatus{Name: "app"})
	lines = append(lines, "new/app has not started")
	web.expect(lines...)

	b.setContainers(pod, runningContainer("app"))
	lines = append(lines, "example new/app new pod")
	web.expect(lines...)

	b.must(b.cluster.Delete(t.Context(), addon))
	if err := web.result(); fault.CodeOf(err) != fault.NotFound {
		t.Errorf("after deleting the addon: got %v, want not-found", err)
	}
	web.expect(lines...)
}

func TestLogs_FollowMergesTheBacklog(t *testing.T) {
	t.Parallel()
	b, kubelet := newLogsFixture(t)
	replicaSet := b.createReplicaSet(b.createExample(), "example")
	b.createPod("a", replicaSet, runningContainer("app"))
	b.createPod("b", replicaSet, runningContainer("app"))
	kubelet.set("a/app", logLine(1, "one"), logLine(3, "three"))
	kubelet.set("b/app", logLine(2, "two"), logLine(4, "four"))
	web := b.followLogs("example")
	lines := []string{"example a/app one", "example b/app two", "example a/app three", "example b/app four"}
	web.expect(lines...)
	kubelet.set("a/app", logLine(1, "one"), logLine(3, "three"), logLine(5, "five"))
	web.expect(append(lines, "example a/app five")...)
}

func TestLogs_StreamsAreLimitedAndEndOnShutdown(t *testing.T) {
	t.Parallel()
	b, _ := newLogsFixture(t)
	b.createExample()
	stop := b.run()
	var streams []io.Reader
	for range 4 {
		request, err := http.NewRequestWithContext(t.Context(), "GET", b.url+chartPath("example")+"/logs/events", nil)
		b.must(err)
		request.Header.Set("Authorization", "Bearer "+b.token)
		response, err := (&http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: 2 * time.Minute}).Do(request)
		b.must(err)
		t.Cleanup(func() { _ = response.Body.Close() })
		streams = append(streams, response.Body)
	}
	b.expectProblem(b.do("GET", chartPath("example")+"/logs/events", nil), 429, "rate-limited")
	stop()
	for _, stream := range streams {
		if text, err := io.ReadAll(stream); err != nil || !strings.HasSuffix(string(text), "event: end\ndata: {\"reason\":\"shutdown\"}\n\n") {
			t.Errorf("after a shutdown: got %q, %v; want an end event", text, err)
		}
	}
	b.expectLogs("", "addon example has no pods") // the slots are free again
}

package install

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/cli/serve"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/postgrestest"
)

func TestDatabaseEffects_SeveralNodes(t *testing.T) {
	t.Parallel()
	p, _ := newPreflight(t, "url: https://media.invalid")
	p.targets = []target{{Object: desiredAPI(p.installation)}}
	for want, name := range []string{"first", "second"} {
		if err := p.Kube.Create(t.Context(), &corev1.Node{Name: name}); err != nil {
			t.Fatal(err)
		}
		if effects, err := p.databaseEffects(t.Context()); err != nil || len(effects) != want {
			t.Errorf("with the %s node: %v, %v", name, effects, err)
		}
	}
}

func desiredAPI(in *installation) manifest.Object {
	api, _ := in.desired.Objects.Find(manifest.ID{APIVersion: "apps/v1", Kind: kindDeployment, Name: apiName})
	return api
}

var errKilled = errors.New("killed")

// killedClient fails once a move has taken a number of steps. Each step reads the Job once.
type killedClient struct {
	client.Client
	steps int
}

func (c *killedClient) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	if key.Name == moveJobName {
		if c.steps == 0 {
			return errKilled
		}
		c.steps--
	}
	return c.Client.Get(ctx, key, o, opts...)
}

// moveCluster moves real databases. It stands in for the kubelet and the Job controller.
type moveCluster struct {
	*testCluster
	in         *preflight
	postgres   *postgrestest.Server
	serviceUID string
	file, url  string
}

func inOther(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "other", Name: name} }

func mergePatch(text string) client.Patch { return client.RawPatch(types.MergePatchType, []byte(text)) }

// reset runs the API server on a new SQLite file.
func (c *moveCluster) reset() {
	c.file = filepath.Join(c.TempDir(), "registry.db")
	db, err := store.Open(c.Context(), c.file)
	c.must(err)
	c.must(db.PutApp(c.Context(), appmanifest.App{Key: "earlier", ProxyURL: "http://earlier"}))
	c.must(db.Close())
	c.must(c.kube.Patch(c.Context(), &appsv1.Deployment{ObjectMeta: inOther(apiName)}, mergePatch(`{"spec": {"replicas": 1}}`)))
	c.must(c.kube.Patch(c.Context(), &corev1.PersistentVolumeClaim{ObjectMeta: inOther(store.SQLiteClaim)},
		mergePatch(`{"metadata": {"annotations": {"`+annotationMovedTo+`": null}}}`)))
	pod := &corev1.Pod{ObjectMeta: inOther(apiName), Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "api", Image: "zae"}}}}
	pod.Labels = map[string]string{nameLabel: apiName}
	c.must(c.kube.Create(c.Context(), pod))
}

func (c *moveCluster) server() *appsv1.Deployment {
	var server appsv1.Deployment
	c.must(c.in.getLocal(c.Context(), apiName, &server))
	return &server
}

func (c *moveCluster) replicas() int32 { return *c.server().Spec.Replicas }

func (c *moveCluster) wantServer(replicas int32, hasVolume bool) {
	c.Helper()
	volumes := encode(c.server().Spec.Template.Spec.Volumes)
	if c.replicas() != replicas || strings.Contains(volumes, store.SQLiteClaim) != hasVolume {
		c.Errorf("got %d replicas with the volumes %s", c.replicas(), volumes)
	}
}

// attempt runs a new move for at most a number of steps, and returns why it did not succeed.
func (c *moveCluster) attempt(steps int) error {
	service, err := c.in.databaseService(c.Context())
	c.must(err)
	c.must(c.in.planMove(c.Context(), service))
	killed := &killedClient{c.kube, steps}
	for {
		c.in.Kube = killed
		waiting, err := c.in.move.advance(c.Context())
		c.in.Kube = c.kube
		if waiting == "" {
			return errors.Join(err, c.in.move.failure)
		}
		c.runPods()
	}
}

func (c *moveCluster) runPods() {
	var job batchv1.Job
	var server corev1.Pod
	c.must(c.in.getLocal(c.Context(), moveJobName, &job))
	c.must(c.in.getLocal(c.Context(), apiName, &server))
	switch {
	case job.UID != "" && server.UID != "":
		c.Fatal("the Job runs beside the API server")
	case job.UID != "":
		c.runJob(&job)
	case c.replicas() == 0:
		c.must(c.kube.Delete(c.Context(), &server))
	}
}

func (c *moveCluster) runJob(job *batchv1.Job) {
	report := filepath.Join(c.TempDir(), "report")
	container := job.Spec.Template.Spec.Containers[0]
	a, _ := newApp()
	a.Process.Env = func(name string) (string, bool) { return map[string]string{"DATABASE_URL": c.url}[name], true }
	mounts := strings.NewReplacer(sqliteFile, c.file, corev1.TerminationMessagePathDefault, report)
	cmd := serve.NewRegistry(a)
	cmd.SilenceErrors = true
	cmd.SilenceUsage = true
	cmd.SetArgs(strings.Fields(mounts.Replace(strings.Join(container.Args[1:], " "))))
	if cmd.ExecuteContext(c.Context()) == nil {
		c.must(c.kube.Status().Patch(c.Context(), job, mergePatch(`{"status": {"succeeded": 1}}`)))
		return
	}
	message, err := os.ReadFile(report)
	c.must(err)
	pod := &corev1.Pod{ObjectMeta: inOther(string(job.UID)), Spec: job.Spec.Template.Spec}
	pod.Labels = job.Spec.Template.Labels
	c.must(c.kube.Create(c.Context(), pod))
	const failed = `{"status": {"phase": "Failed", "containerStatuses": [{"name": "move", "state": {"terminated": {"exitCode": 1, "message": %q}}}]}}`
	c.must(c.kube.Status().Patch(c.Context(), pod, mergePatch(fmt.Sprintf(failed, message))))
}

func (c *moveCluster) wantData(db store.Store, err error) {
	c.Helper()
	c.must(err)
	if app, err := db.App(c.Context(), "earlier"); app == nil {
		c.Errorf("the database lacks the earlier row: %v", err)
	}
	c.must(db.Close())
}

func (c *moveCluster) checkInterruptions() {
	for steps := 1; ; steps++ {
		c.reset()
		c.url = c.postgres.URL(c.T)
		first := c.attempt(steps)
		c.must(c.attempt(20))
		db, _, err := store.OpenService(c.Context(), c.url, c.serviceUID)
		c.wantData(db, err)
		if !errors.Is(first, errKilled) {
			c.must(first)
			c.Logf("interrupted after each of %d steps", steps)
			return
		}
	}
}

// checkMove needs an installation with SQLite in the namespace other.
func (c *testCluster) checkMove(install string) {
	install += "-n other "
	const value = "--set postgresql.service=zae"
	c.run(NewInstall, install+value, "zae service create postgres/zae --instances 2", "nothing was changed", "!Secret")
	service := parse(c.T, "apiVersion: "+servicesVersion+", kind: PostgresCluster, metadata: {namespace: other, name: zae}, spec: {}").Unstructured()
	c.must(c.kube.Create(c.Context(), service))
	m := &moveCluster{testCluster: c, postgres: postgrestest.Start(c.T), serviceUID: string(service.GetUID())}
	m.in, _ = newPreflight(c.T, "url: https://media.invalid, services: {useExisting: true}, postgresql: {service: zae}")
	m.in.Kube = c.kube
	m.in.Stored = &helmrelease.Rendered{}
	m.in.Namespace = "other"
	m.in.targets = []target{{Object: desiredAPI(m.in.installation)}}
	if err := m.attempt(3); !errors.Is(err, errKilled) || m.replicas() != 1 {
		c.Fatalf("the move does not wait for the service: %v", err)
	}
	c.must(c.kube.Status().Patch(c.Context(), service, mergePatch(`{"status": {"phase": "Ready"}}`)))
	onSQLite := m.server().Spec.Template
	m.checkInterruptions()

	c.Log("a database with other contents is refused, and zae resumes")
	m.reset()
	if err := m.attempt(20); !strings.Contains(fmt.Sprint(err), "is not empty") || m.replicas() != 1 {
		c.Fatalf("got %v and %d replicas", err, m.replicas())
	}
	m.wantData(store.Open(c.Context(), m.file))
	m.checkHelmRefuses()

	c.Log("only the same command continues an interrupted move")
	m.url = m.postgres.URL(c.T)
	_ = m.attempt(3) // until the Job has run
	c.run(NewInstall, install, "was interrupted", value, "nothing was changed")
	c.run(NewInstall, install+value, "Downtime all applications are unavailable", "api.replicas: 1 → 2", "zae upgraded", "!not copied")
	m.wantServer(2, false)
	undone := m.server() // as by kubectl rollout undo
	undone.Spec.Template = onSQLite
	c.must(c.kube.Update(c.Context(), undone))
	c.run(NewInstall, install, "zae upgraded")
	m.wantServer(2, false)
	c.run(NewInstall, install+"--unset postgresql.service", "would revive revoked credentials", "nothing was changed")
	c.run(NewUninstall, "-n other --yes --delete-services", "holds zae's own database")
	c.run(NewUninstall, "-n other --yes", "zae uninstalled")
	c.run(NewInstall, install, "zae installed", "!Downtime", "!copied")
	c.run(NewUninstall, "-n other --dry-run --delete-services --delete-data", "Data at risk deletes Cluster: zae")

	c.Log("zae returns to SQLite once the file is deleted")
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: inOther(store.SQLiteClaim)}
	c.must(c.kube.Patch(c.Context(), claim, mergePatch(`{"metadata": {"finalizers": null}}`)))
	c.must(c.kube.Delete(c.Context(), claim))
	c.run(NewInstall, install+"--unset postgresql.service", "its data is not copied", "zae upgraded")
	m.wantServer(1, true)
	c.must(c.kube.Delete(c.Context(), service))
}

func (c *moveCluster) checkHelmRefuses() {
	o := &installOptions{}
	o.Kube.Kubeconfig = c.kubeconfig
	cluster, err := o.Connect(c.in.app)
	c.must(err)
	spec := c.in.spec
	spec.Release.Namespace = "other"
	spec.Timeout = time.Minute
	spec.SkipCRD = func(string) bool { return true }
	if err := cluster.Helm.Apply(c.Context(), spec); !strings.Contains(fmt.Sprint(err), "Helm cannot move") {
		c.Fatalf("an upgrade without the move: %v", err)
	}
}

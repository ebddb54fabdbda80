package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"zaentrum.io/zae/testbed/registry"
)

// model is a house with a few addons of which it is known what they should be. Each round every addon takes a step,
// a fault comes in between, and afterwards all must be as if there had been none.
type model struct {
	*harness
	client  kubernetes.Interface
	random  *rand.Rand
	addons  []*modelAddon
	history *history
	// lossy tells that the fault lets the API server lose audit events: then nothing may be counted twice, but
	// something may be missing.
	lossy bool
	steps map[string]int // how often each was taken
}

// modelAddon is one addon, as it is asked for and as it is therefore expected to be.
type modelAddon struct {
	name string

	exists, suspended bool
	desired           state
	applied           *state // nil: nothing was applied
	uid               types.UID

	// generated are the values that were seen first, by path, which must be those that run.
	generated map[string]string
	// kept are the Secrets that were kept, and belong to nobody.
	kept map[string]bool
	// unreferenced are values Secrets that nothing references any more, and since when at the earliest.
	unreferenced map[string]time.Time
	// What must have been created by now, ever: Jobs, ReplicaSets, Secrets with generated values.
	jobs, replicaSets, generatedSecrets int
	secrets                             int            // values Secrets created
	rolled                              map[state]bool // what there is a ReplicaSet of
}

// state is what a spec says.
type state struct {
	version string
	level   string
	secret  string // the values Secret
	token   string // what is in it
}

func newModel(h *harness, names []string, seed uint64) *model {
	h.Helper()
	config, err := bed.RestConfig()
	if err != nil {
		h.Fatal(err)
	}
	config.QPS = -1
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		h.Fatal(err)
	}
	w := &model{harness: h, client: client, random: rand.New(rand.NewPCG(seed, seed)), steps: map[string]int{}}
	for _, name := range names {
		w.publishVersions(name)
		w.addons = append(w.addons, &modelAddon{name: name, kept: map[string]bool{}, unreferenced: map[string]time.Time{}})
	}
	w.history = watchHistory(w)
	return w
}

const schemaText = `{"type":"object","required":["token","key"%s],"properties":{
"token":{"type":"string","minLength":1,"writeOnly":true},
"level":{"type":"string"},
"key":{"type":"string","writeOnly":true,"x-zaentrum-generate":"random-hex-32"}%s}}`

// publishVersions pushes two versions of a chart. The second has another image, one object instead of another, and one more
// generated input.
func (w *model) publishVersions(name string) {
	w.Helper()
	for _, version := range []string{"1.0.0", "2.0.0"} {
		var required, property, second, only string
		if only = "old"; version == "2.0.0" {
			only, second = "new", "  second: {{ .Values.second | quote }}\n"
			required, property = `,"second"`, `,"second":{"type":"string","writeOnly":true,"x-zaentrum-generate":"random-base64-32"}`
		}
		pod := `      containers:
        - name: main
          image: ghcr.io/example/main:{{ .Chart.Version }}
          envFrom: [{secretRef: {name: NAME-env}}, {configMapRef: {name: NAME-settings}}]
`
		files := map[string]string{
			"Chart.yaml": "apiVersion: v2\nname: NAME\nversion: " + version +
				"\nannotations: {zaentrum.io/addon: \"true\", zaentrum.io/primary: NAME}\n",
			"values.yaml":            "level: info\n",
			"values.schema.json":     fmt.Sprintf(schemaText, required, property),
			"templates/account.yaml": "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: NAME}\n",
			"templates/secret.yaml": "apiVersion: v1\nkind: Secret\nmetadata: {name: NAME-env}\nstringData:\n" +
				"  token: {{ .Values.token | quote }}\n  key: {{ .Values.key | quote }}\n" + second,
			"templates/settings.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: NAME-settings}\ndata: {level: {{ .Values.level | quote }}}\n",
			"templates/only.yaml":     "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: NAME-" + only + "}\ndata: {a: b}\n",
			"templates/claim.yaml": "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: NAME-data}\nspec:\n" +
				"  accessModes: [ReadWriteOnce]\n  resources: {requests: {storage: 1Gi}}\n",
			"templates/service.yaml": "apiVersion: v1\nkind: Service\nmetadata: {name: NAME}\nspec: {selector: {app: NAME}, ports: [{port: 80}]}\n",
			"templates/deployment.yaml": "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: NAME}\nspec:\n  replicas: 1\n" +
				"  selector: {matchLabels: {app: NAME}}\n  template:\n    metadata: {labels: {app: NAME}}\n    spec:\n      terminationGracePeriodSeconds: 1\n" + pod,
			"templates/job.yaml": "apiVersion: batch/v1\nkind: Job\nmetadata: {name: NAME-migrate}\nspec:\n  template:\n" +
				"    metadata: {labels: {app: NAME-migrate}}\n    spec:\n      restartPolicy: Never\n" + pod,
		}
		dir := w.TempDir()
		for file, text := range files {
			path := filepath.Join(dir, file)
			if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
				w.Fatal(err)
			}
			if err := os.WriteFile(path, []byte(strings.ReplaceAll(text, "NAME", name)), 0o600); err != nil {
				w.Fatal(err)
			}
		}
		archive, err := registry.Package(dir)
		if err != nil {
			w.Fatal(err)
		}
		if _, _, err := w.PushArchive(w.ctx, archive, name, version); err != nil {
			w.Fatal(err)
		}
	}
}

// objects are what a state renders, as kind/name.
func (m *modelAddon) objects(s *state) []string {
	if s == nil {
		return nil
	}
	only := map[string]string{"1.0.0": "-old", "2.0.0": "-new"}[s.version]
	out := []string{
		"ServiceAccount/" + m.name, "Secret/" + m.name + "-env", "ConfigMap/" + m.name + "-settings", "ConfigMap/" + m.name + only,
		"PersistentVolumeClaim/" + m.name + "-data", "Service/" + m.name, "Deployment/" + m.name, "Job/" + m.name + "-migrate",
	}
	slices.Sort(out)
	return out
}

// resource is the resource of an addon, as far as the world looks at it.
type resource struct {
	Metadata metav1.ObjectMeta `json:"metadata"`
	Spec     struct {
		Suspend bool `json:"suspend"`
	} `json:"spec"`
	Status struct {
		Phase              string `json:"phase"`
		Message            string `json:"message"`
		ObservedGeneration int64  `json:"observedGeneration"`
		LastAppliedChart   struct {
			Version string `json:"version"`
		} `json:"lastAppliedChart"`
	} `json:"status"`
}

func (w *model) path(name string) string {
	return strings.TrimSuffix("/apis/zaentrum.io/v1alpha1/namespaces/"+w.Namespace+"/zaentrumaddons/"+name, "/")
}

func (w *model) rest() rest.Interface { return w.client.CoreV1().RESTClient() }

// retry does something again and again while the control plane does not answer, as a person would.
func (w *model) retry(what string, try func(context.Context) error) {
	w.Helper()
	deadline := time.Now().Add(2 * time.Minute)
	for {
		ctx, cancel := context.WithTimeout(w.ctx, 10*time.Second)
		err := try(ctx)
		cancel()
		if err == nil {
			return
		}
		if status := apierrors.APIStatus(nil); errors.As(err, &status) && (apierrors.IsInvalid(err) || apierrors.IsBadRequest(err)) || time.Now().After(deadline) {
			w.Fatalf("%s: %v", what, err)
		}
		time.Sleep(100 * time.Millisecond)
	}
}

func (w *model) createAddon(m *modelAddon) {
	w.Helper()
	body, err := json.Marshal(map[string]any{
		"apiVersion": "zaentrum.io/v1alpha1", "kind": "ZaentrumAddon", "metadata": map[string]any{"name": m.name},
		"spec": m.spec(w),
	})
	if err != nil {
		w.Fatal(err)
	}
	former := m.uid
	w.retry("create "+m.name, func(ctx context.Context) error {
		text, err := w.rest().Post().AbsPath(w.path("")).Body(body).DoRaw(ctx)
		if apierrors.IsAlreadyExists(err) { // the former one, or ours, and the answer was lost
			text, err = w.rest().Get().AbsPath(w.path(m.name)).DoRaw(ctx)
		}
		if err != nil {
			return err
		}
		var r resource
		if err := json.Unmarshal(text, &r); err != nil {
			return err
		}
		if r.Metadata.UID == former {
			return errors.New("the former one is still there")
		}
		m.uid = r.Metadata.UID
		return nil
	})
}

func (m *modelAddon) spec(w *model) map[string]any {
	return map[string]any{
		"chart":   map[string]any{"ref": w.ref(m.name), "version": m.desired.version},
		"values":  map[string]any{"level": m.desired.level},
		"suspend": m.suspended,
		"valuesFrom": []any{
			map[string]any{"kind": "Secret", "name": m.desired.secret, "valuesKey": "token", "targetPath": "token"},
		},
	}
}

// write makes the resource say what the member is asked for.
func (w *model) write(m *modelAddon) {
	w.Helper()
	w.patch(m, map[string]any{"spec": m.spec(w)})
}

func (w *model) patch(m *modelAddon, change map[string]any) {
	w.Helper()
	body, err := json.Marshal(change)
	if err != nil {
		w.Fatal(err)
	}
	w.retry("change "+m.name, func(ctx context.Context) error {
		_, err := w.rest().Patch(types.MergePatchType).AbsPath(w.path(m.name)).Body(body).DoRaw(ctx)
		return err
	})
}

func (w *model) delete(m *modelAddon, policy metav1.DeletionPropagation) {
	w.Helper()
	body, err := json.Marshal(metav1.DeleteOptions{PropagationPolicy: &policy, Preconditions: &metav1.Preconditions{UID: &m.uid}})
	if err != nil {
		w.Fatal(err)
	}
	w.retry("delete "+m.name, func(ctx context.Context) error {
		_, err := w.rest().Delete().AbsPath(w.path(m.name)).Body(body).DoRaw(ctx)
		if apierrors.IsNotFound(err) || apierrors.IsConflict(err) {
			return nil // an answer was lost
		}
		return err
	})
}

// newSecret names a values Secret with a value of its own; createSecret creates it.
func (w *model) newSecret(m *modelAddon) {
	m.secrets++
	m.desired.secret = fmt.Sprintf("zaentrum-addon-%s-values-%d", m.name, m.secrets)
	m.desired.token = w.token(m, fmt.Sprint(m.secrets))
}

// token is what is in the values Secret with this number.
func (w *model) token(m *modelAddon, number string) string {
	return w.canary + "-" + m.name + "-" + number
}

func (w *model) createSecret(m *modelAddon) {
	w.Helper()
	w.retry("create "+m.desired.secret, func(ctx context.Context) error {
		_, err := w.client.CoreV1().Secrets(w.Namespace).Create(ctx, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Name: m.desired.secret, Labels: map[string]string{"zaentrum.io/addon": m.name}},
			StringData: map[string]string{"token": m.desired.token},
		}, metav1.CreateOptions{})
		if apierrors.IsAlreadyExists(err) {
			return nil
		}
		return err
	})
}

// The steps that an addon may take, by its state.

// step takes one at random and answers with its name.
func (w *model) step(m *modelAddon) string {
	w.Helper()
	var choices map[string]func(*modelAddon)
	switch {
	case !m.exists && len(m.kept) > 0:
		choices = map[string]func(*modelAddon){"add": w.add, "plan": w.plan, "add with what was kept": w.addKept, "drop what was kept": w.dropKept}
	case !m.exists:
		choices = map[string]func(*modelAddon){"add": w.add, "add before its Secret": w.addBeforeSecret, "plan": w.plan}
	case m.suspended:
		choices = map[string]func(*modelAddon){"install": w.install, "remove": w.remove}
	default:
		choices = map[string]func(*modelAddon){
			"upgrade": w.upgrade, "other values": w.change, "another secret": w.rotate, "plan an upgrade": w.planUpgrade, "nothing": func(*modelAddon) {},
			"remove": w.remove, "remove in the foreground": w.removeForeground, "remove and keep": w.removeAndKeep, "remove and add": w.readd,
		}
	}
	names := slices.Sorted(maps.Keys(choices))
	name := names[w.random.IntN(len(names))]
	w.steps[name]++
	choices[name](m)
	return m.name + ": " + name
}

func (w *model) add(m *modelAddon) {
	w.initAddon(m, false)
	w.createSecret(m)
	w.createAddon(m)
}

func (w *model) addBeforeSecret(m *modelAddon) {
	w.initAddon(m, false)
	w.createAddon(m)
	w.createSecret(m)
}

func (w *model) plan(m *modelAddon) {
	w.initAddon(m, true)
	w.createSecret(m)
	w.createAddon(m)
}

func (w *model) addKept(m *modelAddon) {
	for _, name := range slices.Sorted(maps.Keys(m.kept)) {
		if number, ok := strings.CutPrefix(name, "zaentrum-addon-"+m.name+"-values-"); ok {
			w.initAddonWith(m, false, state{secret: name, token: w.token(m, number)})
			w.createAddon(m)
			return
		}
	}
	w.Fatalf("%s: no values Secret was kept, but %v", m.name, m.kept)
}

// initAddon is an addon that is about to be added, with a new values Secret.
func (w *model) initAddon(m *modelAddon, suspended bool) {
	w.newSecret(m)
	w.initAddonWith(m, suspended, m.desired)
}

// initAddonWith is one with the values Secret of this state.
func (w *model) initAddonWith(m *modelAddon, suspended bool, s state) {
	s.version = []string{"1.0.0", "2.0.0"}[w.random.IntN(2)]
	s.level = fmt.Sprint("level-", w.random.IntN(1000))
	m.exists, m.suspended, m.desired = true, suspended, s
	m.rolled = map[state]bool{}
	if !m.kept[m.generatedName()] {
		m.generated = map[string]string{}
		m.generatedSecrets++
	}
	w.expectApplied(m)
}

// expectApplied notes that what is asked for is applied from now on, unless the addon is suspended.
func (w *model) expectApplied(m *modelAddon) {
	if m.suspended || m.applied != nil && *m.applied == m.desired {
		return
	}
	desired := m.desired
	m.applied = &desired
	m.jobs++
	if !m.rolled[desired] {
		m.rolled[desired] = true
		m.replicaSets++
	}
}

func (m *modelAddon) generatedName() string { return "zaentrum-addon-" + m.name + "-generated" }

func (w *model) dropKept(m *modelAddon) {
	for name := range m.kept {
		w.retry("delete "+name, func(ctx context.Context) error {
			err := w.client.CoreV1().Secrets(w.Namespace).Delete(ctx, name, metav1.DeleteOptions{})
			if apierrors.IsNotFound(err) {
				return nil
			}
			return err
		})
	}
	m.kept = map[string]bool{}
}

func (w *model) install(m *modelAddon) {
	m.suspended = false
	w.expectApplied(m)
	w.write(m)
}

func (w *model) upgrade(m *modelAddon) {
	m.desired.version = map[string]string{"1.0.0": "2.0.0", "2.0.0": "1.0.0"}[m.desired.version]
	w.expectApplied(m)
	w.write(m)
}

func (w *model) planUpgrade(m *modelAddon) {
	m.suspended = true
	w.upgrade(m)
}

func (w *model) change(m *modelAddon) {
	m.desired.level += "+"
	w.expectApplied(m)
	w.write(m)
}

func (w *model) rotate(m *modelAddon) {
	if !m.kept[m.desired.secret] {
		m.unreferenced[m.desired.secret] = time.Now()
	}
	w.newSecret(m)
	w.createSecret(m)
	w.expectApplied(m)
	w.write(m)
}

func (w *model) remove(m *modelAddon) {
	w.delete(m, metav1.DeletePropagationBackground)
	w.expectDeleted(m)
}

func (w *model) removeForeground(m *modelAddon) {
	w.delete(m, metav1.DeletePropagationForeground)
	w.expectDeleted(m)
}

// expectDeleted notes that an addon and all it made goes.
func (w *model) expectDeleted(m *modelAddon) {
	m.exists, m.suspended, m.applied, m.desired = false, false, nil, state{}
	m.unreferenced = map[string]time.Time{}
}

// removeAndKeep does what the API does. What nothing references any more is not kept.
func (w *model) removeAndKeep(m *modelAddon) {
	w.patch(m, map[string]any{"metadata": map[string]any{
		"annotations": map[string]any{"zaentrum.io/keep-values": "true"}, "finalizers": []any{"zaentrum.io/addon-values"},
	}})
	w.delete(m, metav1.DeletePropagationBackground)
	m.kept[m.desired.secret], m.kept[m.generatedName()] = true, true
	w.expectDeleted(m)
}

func (w *model) readd(m *modelAddon) {
	w.remove(m)
	w.add(m)
}

// convergeTimeout is how long all addons of a world may take to be as they are asked for.
const convergeTimeout = 3 * time.Minute

// waitConverged waits until everything is as it is asked for, and compares what was done on the way.
func (w *model) waitConverged() {
	w.Helper()
	deadline := time.Now().Add(convergeTimeout)
	for {
		problem := w.diff()
		if problem == "" {
			break
		}
		if time.Now().After(deadline) || w.ctx.Err() != nil {
			w.Fatalf("not within %s: %s", convergeTimeout, problem)
		}
		time.Sleep(150 * time.Millisecond)
	}
	for _, m := range w.addons {
		if m.exists {
			w.recordGenerated(m)
		}
	}
	if problem := w.history.problem(); problem != "" {
		w.Error(problem)
	}
	w.checkCreateCounts()
}

// recordGenerated notes the generated values that run, which must be those from now on.
func (w *model) recordGenerated(m *modelAddon) {
	w.Helper()
	s, err := w.client.CoreV1().Secrets(w.Namespace).Get(w.ctx, m.generatedName(), metav1.GetOptions{})
	if err != nil {
		w.Fatal(err)
	}
	for path, v := range s.Data {
		if was, ok := m.generated[path]; ok && was != string(v) {
			w.Errorf("%s: the generated value of %s is another one", m.name, path)
		}
		m.generated[path] = string(v)
	}
}

// checkCreateCounts compares how often things were created with how often they should have been.
func (w *model) checkCreateCounts() {
	w.Helper()
	// The API server writes an event a moment after its answer, which is long on a machine that stands still meanwhile.
	for deadline := time.Now().Add(30 * time.Second); ; time.Sleep(100 * time.Millisecond) {
		problems := w.diffCreateCounts()
		if len(problems) == 0 {
			return
		}
		if time.Now().After(deadline) {
			w.Fatal(strings.Join(problems, "\n"))
		}
	}
}

// only fits one object.
func only(object string) func(string) bool { return func(o string) bool { return o == object } }

func (w *model) diffCreateCounts() []string {
	w.Helper()
	var problems []string
	for _, m := range w.addons {
		for _, c := range []struct {
			what      string
			is, wants int
		}{
			{"its Job was created", w.timesCreated(only("jobs/" + m.name + "-migrate")), m.jobs},
			{"generated values were made", w.timesCreated(only("secrets/" + m.generatedName())), m.generatedSecrets},
			{"its pods were rolled out", w.timesCreated(func(object string) bool {
				hash, ok := strings.CutPrefix(object, "replicasets/"+m.name+"-")
				return ok && !strings.Contains(hash, "-")
			}), m.replicaSets},
		} {
			if c.is > c.wants || c.is < c.wants && !w.lossy {
				problems = append(problems, fmt.Sprintf("%s: %s %d times, not %d", m.name, c.what, c.is, c.wants))
			}
		}
	}
	return problems
}

// history is what was ever seen by watching: every generated value, by the UID of its Secret and by its path, and every
// object that counts, as jobs/x, by UID.
type history struct {
	mu     sync.Mutex
	values map[string]map[string]bool
	uids   map[string]map[types.UID]bool
}

// watchHistory watches Secrets, Jobs and ReplicaSets until the test ends.
func watchHistory(w *model) *history {
	h := &history{values: map[string]map[string]bool{}, uids: map[string]map[types.UID]bool{}}
	ctx, cancel := context.WithCancel(w.ctx)
	var running sync.WaitGroup
	secrets, jobs, sets := w.client.CoreV1().Secrets(w.Namespace), w.client.BatchV1().Jobs(w.Namespace), w.client.AppsV1().ReplicaSets(w.Namespace)
	for resource, at := range map[string]lister{
		"secrets": {func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			return secrets.List(ctx, o)
		}, secrets.Watch},
		"jobs": {func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			return jobs.List(ctx, o)
		}, jobs.Watch},
		"replicasets": {func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			return sets.List(ctx, o)
		}, sets.Watch},
	} {
		running.Go(func() {
			for ctx.Err() == nil {
				h.follow(ctx, resource, at)
				select {
				case <-ctx.Done():
				case <-time.After(100 * time.Millisecond): // a control plane that is away
				}
			}
		})
	}
	w.Cleanup(func() {
		cancel()
		running.Wait()
	})
	return h
}

// lister lists and watches one kind.
type lister struct {
	list  func(context.Context, metav1.ListOptions) (runtime.Object, error)
	watch func(context.Context, metav1.ListOptions) (watch.Interface, error)
}

func (h *history) follow(ctx context.Context, resource string, at lister) {
	list, err := at.list(ctx, metav1.ListOptions{})
	if err != nil {
		return
	}
	_ = meta.EachListItem(list, func(o runtime.Object) error {
		h.record(resource, o)
		return nil
	})
	whole, err := meta.ListAccessor(list)
	if err != nil {
		return
	}
	events, err := at.watch(ctx, metav1.ListOptions{ResourceVersion: whole.GetResourceVersion()})
	if err != nil {
		return
	}
	defer events.Stop()
	for e := range events.ResultChan() {
		h.record(resource, e.Object)
	}
}

func (h *history) record(resource string, o runtime.Object) {
	m, err := meta.Accessor(o)
	if err != nil {
		return // the end of the watch
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	object := resource + "/" + m.GetName()
	if h.uids[object] == nil {
		h.uids[object] = map[types.UID]bool{}
	}
	h.uids[object][m.GetUID()] = true
	s, ok := o.(*corev1.Secret)
	if !ok || !strings.HasSuffix(s.Name, "-generated") {
		return
	}
	for path, v := range s.Data {
		key := s.Name + " " + string(s.UID) + " " + path
		if h.values[key] == nil {
			h.values[key] = map[string]bool{}
		}
		h.values[key][string(v)] = true
	}
}

// creations is how often each object was seen to begin.
func (h *history) creations() map[string]int {
	h.mu.Lock()
	defer h.mu.Unlock()
	n := map[string]int{}
	for object, uids := range h.uids {
		n[object] = len(uids)
	}
	return n
}

// timesCreated is how often objects were created. Neither source has them all: a create whose sender goes away before the answer may
// be done and yet stand in the audit log as failed (504; so it was with 56 of 202 creates whose connections were cut after a
// few milliseconds), and a watch that is cut misses what came and went meanwhile.
func (w *model) timesCreated(match func(object string) bool) int {
	w.Helper()
	n := 0
	times := w.createCounts()
	for object, seen := range w.history.creations() {
		times[object] = max(times[object], seen)
	}
	for object, is := range times {
		if match(object) {
			n += is
		}
	}
	return n
}

func (h *history) problem() string {
	h.mu.Lock()
	defer h.mu.Unlock()
	for key, values := range h.values {
		if len(values) > 1 {
			return fmt.Sprintf("Secret %s had %d values", key, len(values))
		}
	}
	return ""
}

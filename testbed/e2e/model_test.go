package e2e

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"zaentrum.io/zae/testbed/internal/wait"
)

// model tracks the expected state of a few addons. Fault tests take random steps, inject a fault, and check that the
// cluster converges to the model.
type model struct {
	*harness
	client  kubernetes.Interface
	random  *rand.Rand
	addons  []*modelAddon
	history *history
	// lossy means that audit events can be lost, so create counts are checked only for being too high.
	lossy bool
	steps map[string]int // count by step name
	// onBlocked, if set, is called while a step waits for the operator to finish a removal.
	onBlocked func()
}

// modelAddon is one addon's desired and expected state.
type modelAddon struct {
	name string

	exists, suspended bool
	desired           state
	applied           *state // nil: nothing was applied
	uid               types.UID

	// generated has the first value seen for each path. It must never change.
	generated map[string]string
	// kept has the ownerless Secrets left by a removal with keep-values.
	kept map[string]bool
	// unreferenced has the earliest time at which each replaced values Secret lost its reference.
	unreferenced map[string]time.Time
	// replaced has the Secrets that were unreferenced at a removal with keep-values. Each is kept or expires.
	replaced []string
	// Expected total creates.
	jobs, replicaSets, generatedSecrets int
	secrets                             int            // values Secrets created
	rolled                              map[state]bool // states that have a ReplicaSet
}

// state is the variable part of an addon's spec.
type state struct {
	version string
	level   string
	secret  string // the values Secret
	token   string // its content
}

func newModel(h *harness, names []string, seed uint64) *model {
	h.Helper()
	config, err := bed.RestConfig()
	h.must(err)
	config.QPS = -1
	client, err := kubernetes.NewForConfig(config)
	h.must(err)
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

// publishVersions pushes two versions of a chart. The second changes the image, replaces an object and adds a generated
// input.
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
		for file, text := range files {
			files[file] = strings.ReplaceAll(text, "NAME", name)
		}
		w.push(name, version, files)
	}
}

// objects returns the kind/name of each object that a state renders.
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

// resource is the part of a ZaentrumAddon that the model checks.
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
		History []struct {
			Ready      bool
			Chart      any
			Values     any
			ValuesFrom []struct{ Name string }
		} `json:"history"`
	} `json:"status"`
}

// restores reports whether a discard or a rollback would use a Secret: the deployed revision does, or the latest healthy
// one that differs from it.
func (r resource) restores(secret string) bool {
	for i, revision := range r.Status.History {
		deployed := r.Status.History[0]
		deployed.Ready = revision.Ready
		target := revision.Ready && !reflect.DeepEqual(revision, deployed)
		if (i == 0 || target) && slices.Contains(revision.ValuesFrom, struct{ Name string }{secret}) {
			return true
		}
		if target {
			break
		}
	}
	return false
}

func (w *model) path(name string) string {
	return strings.TrimSuffix("/apis/zaentrum.io/v1alpha1/namespaces/"+w.Namespace+"/zaentrumaddons/"+name, "/")
}

func (w *model) rest() rest.Interface { return w.client.CoreV1().RESTClient() }

// retry repeats a request while the control plane is unavailable.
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
		if status := apierrors.APIStatus(nil); (errors.As(err, &status) && (apierrors.IsInvalid(err) || apierrors.IsBadRequest(err))) || time.Now().After(deadline) {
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
	w.must(err)
	former := m.uid
	w.retry("create "+m.name, func(ctx context.Context) error {
		text, err := w.rest().Post().AbsPath(w.path("")).Body(body).DoRaw(ctx)
		if apierrors.IsAlreadyExists(err) { // the previous addon, or ours after a lost response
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
			if w.onBlocked != nil {
				w.onBlocked()
			}
			return errors.New("the previous addon still exists")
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

// write patches the addon's spec to the desired state.
func (w *model) write(m *modelAddon) {
	w.Helper()
	w.patch(m, map[string]any{"spec": m.spec(w)})
}

func (w *model) patch(m *modelAddon, change map[string]any) {
	w.Helper()
	body, err := json.Marshal(change)
	w.must(err)
	w.retry("change "+m.name, func(ctx context.Context) error {
		_, err := w.rest().Patch(types.MergePatchType).AbsPath(w.path(m.name)).Body(body).DoRaw(ctx)
		return err
	})
}

func (w *model) delete(m *modelAddon, policy metav1.DeletionPropagation) {
	w.Helper()
	body, err := json.Marshal(metav1.DeleteOptions{PropagationPolicy: &policy, Preconditions: &metav1.Preconditions{UID: &m.uid}})
	w.must(err)
	w.retry("delete "+m.name, func(ctx context.Context) error {
		_, err := w.rest().Delete().AbsPath(w.path(m.name)).Body(body).DoRaw(ctx)
		if apierrors.IsNotFound(err) || apierrors.IsConflict(err) {
			return nil // an earlier attempt succeeded
		}
		return err
	})
}

// newSecret picks the name and content of the next values Secret.
func (w *model) newSecret(m *modelAddon) {
	m.secrets++
	m.desired.secret = fmt.Sprintf("zaentrum-addon-%s-values-%d", m.name, m.secrets)
	m.desired.token = w.token(m, fmt.Sprint(m.secrets))
}

// token returns the content of the numbered values Secret.
func (w *model) token(m *modelAddon, number string) string {
	return w.canary + "-" + m.name + "-" + number
}

func (w *model) createSecret(m *modelAddon) {
	w.Helper()
	w.retry("create "+m.desired.secret, func(ctx context.Context) error {
		_, err := w.client.CoreV1().Secrets(w.Namespace).Create(ctx, &corev1.Secret{
			Name: m.desired.secret, Labels: map[string]string{"zaentrum.io/addon": m.name},
			StringData: map[string]string{"token": m.desired.token},
		}, metav1.CreateOptions{})
		if apierrors.IsAlreadyExists(err) {
			return nil
		}
		return err
	})
}

// step takes a random step that is valid in the addon's state and describes it.
func (w *model) step(m *modelAddon) string {
	w.Helper()
	var choices map[string]func(*modelAddon)
	switch {
	case !m.exists && len(m.kept) > 0:
		choices = map[string]func(*modelAddon){"add": w.add, "plan": w.plan, "add with kept values": w.addKept, "delete kept values": w.dropKept}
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
	w.Fatalf("%s: no values Secret among %v", m.name, m.kept)
}

// initAddon picks a random initial state with a new values Secret.
func (w *model) initAddon(m *modelAddon, suspended bool) {
	w.newSecret(m)
	w.initAddonWith(m, suspended, m.desired)
}

// initAddonWith picks a random initial state with the values Secret of s.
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

// expectApplied records the desired state as applied, unless the addon is suspended.
func (w *model) expectApplied(m *modelAddon) {
	if m.suspended || (m.applied != nil && *m.applied == m.desired) {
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
	for _, name := range slices.AppendSeq(m.replaced, maps.Keys(m.kept)) {
		w.retry("delete "+name, func(ctx context.Context) error {
			err := w.client.CoreV1().Secrets(w.Namespace).Delete(ctx, name, metav1.DeleteOptions{})
			if apierrors.IsNotFound(err) {
				return nil
			}
			return err
		})
	}
	m.kept, m.replaced = map[string]bool{}, nil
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

func (w *model) expectDeleted(m *modelAddon) {
	m.exists, m.suspended, m.applied, m.desired = false, false, nil, state{}
	m.unreferenced = map[string]time.Time{}
}

// removeAndKeep does what the API does for keepValues=true.
func (w *model) removeAndKeep(m *modelAddon) {
	w.patch(m, map[string]any{"metadata": map[string]any{
		"annotations": map[string]any{"zaentrum.io/keep-values": "true"}, "finalizers": []any{"zaentrum.io/addon-values"},
	}})
	w.delete(m, metav1.DeletePropagationBackground)
	m.kept[m.desired.secret], m.kept[m.generatedName()] = true, true
	m.replaced = slices.AppendSeq(m.replaced, maps.Keys(m.unreferenced))
	w.expectDeleted(m)
}

func (w *model) readd(m *modelAddon) {
	w.remove(m)
	w.add(m)
}

const convergeTimeout = 3 * time.Minute

// waitConverged waits until the cluster matches the model, then checks that no work was repeated.
func (w *model) waitConverged() {
	w.Helper()
	deadline := time.Now().Add(convergeTimeout)
	for {
		problem := w.diff()
		if problem == "" {
			break
		}
		if time.Now().After(deadline) || w.ctx.Err() != nil {
			w.Fatalf("not converged after %s: %s", convergeTimeout, problem)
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

// recordGenerated records new generated values and checks that known ones are unchanged.
func (w *model) recordGenerated(m *modelAddon) {
	w.Helper()
	s, err := w.client.CoreV1().Secrets(w.Namespace).Get(w.ctx, m.generatedName(), metav1.GetOptions{})
	w.must(err)
	for path, v := range s.Data {
		if was, ok := m.generated[path]; ok && was != string(v) {
			w.Errorf("%s: the generated value of %s changed", m.name, path)
		}
		m.generated[path] = string(v)
	}
}

func (w *model) checkCreateCounts() {
	w.Helper()
	// Audit events are written after the response, which can take a while on a busy machine.
	wait.Within(w, 30*time.Second, "the create counts match the model", func() error { return wait.Len(w.diffCreateCounts(), 0) })
}

// only matches a single object.
func only(object string) func(string) bool { return func(o string) bool { return o == object } }

func (w *model) diffCreateCounts() []string {
	w.Helper()
	var problems []string
	for _, m := range w.addons {
		for _, c := range []struct {
			what      string
			got, want int
		}{
			{"its Job was created", w.timesCreated(only("jobs/" + m.name + "-migrate")), m.jobs},
			{"generated values were made", w.timesCreated(only("secrets/" + m.generatedName())), m.generatedSecrets},
			{"its pods were rolled out", w.timesCreated(func(object string) bool {
				hash, ok := strings.CutPrefix(object, "replicasets/"+m.name+"-")
				return ok && !strings.Contains(hash, "-")
			}), m.replicaSets},
		} {
			if c.got > c.want || (c.got < c.want && !w.lossy) {
				problems = append(problems, fmt.Sprintf("%s: %s %d times, want %d", m.name, c.what, c.got, c.want))
			}
		}
	}
	return problems
}

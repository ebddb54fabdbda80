package template

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

// fieldsModel renders each name as a label, as an item of a list with keys, and as an item of an atomic list. It also
// overwrites the annotation level.
const fieldsModel = `{apiVersion: v1, kind: ServiceAccount, metadata: {name: shared,
    annotations: {templates.zaentrum.io/ownership: Fields, templates.zaentrum.io/overwrite: "true", level: rendered},
    labels: { {{ range .parameters.names }}{{ . }}: v, {{ end }} }},
  secrets: [{{ range .parameters.names }}{name: {{ . }} }, {{ end }}], imagePullSecrets: [{{ range .parameters.names }}{name: {{ . }} }, {{ end }}]}`

// Two instances, a server-side applier and an admin edit one object at random, without waiting for each other. Whenever
// they pause, the controller stops writing and every rendered field is present. After the teardown, exactly what the
// others wrote remains.
func TestPartial_MatchesModel(t *testing.T) {
	f := newFixture(t)
	f.grant("", "list watch patch", "serviceaccounts")
	seed := envInt("SEED", 1)
	t.Logf("SEED=%d", seed)
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	subset := func(names ...string) []string {
		return slices.DeleteFunc(names, func(string) bool { return random.IntN(2) == 0 })
	}
	var applied, edited []string // by the applier and the admin
	var others []string          // their entries in the atomic list, which the applier replaces
	apply := func() {
		items := strings.TrimSuffix("{name: "+strings.Join(applied, "}, {name: ")+"}", "{name: }")
		others = slices.Clone(applied)
		f.must(f.applyAs("applier", fmt.Sprintf(`{apiVersion: v1, kind: ServiceAccount, metadata: {name: shared, labels: {%s: v}},
  secrets: [%s], imagePullSecrets: [%[2]s]}`, strings.Join(applied, ": v, "), items), client.ForceOwnership))
	}
	edit := func(change func(*corev1.ServiceAccount)) {
		f.must(retry.RetryOnConflict(retry.DefaultBackoff, func() error {
			account := f.sharedAccount()
			change(account)
			return f.admin.Update(t.Context(), account)
		}))
	}
	applied = []string{"before"}
	apply()
	edit(func(a *corev1.ServiceAccount) { a.Annotations = map[string]string{"level": "admin"} })
	rendered := map[string][]string{}
	f.template("a", fieldsModel)
	f.template("b", fieldsModel)
	stop := f.start()
	settle := func() {
		names := slices.Concat(rendered["a"], rendered["b"])
		for name := range rendered {
			f.await(name, "Ready")
			f.awaitField("rendered", accountKind, "shared", "metadata", "annotations", "level")
		}
		all := sortedSet(slices.Concat(names, applied, edited))
		wait.For(f, func() error {
			return wait.Equal("names", namesIn(f.sharedAccount()), [][]string{all, all, sortedSet(slices.Concat(names, others))})
		})
		f.idle()
	}

	steps := envInt("STEPS", tier.Pick(12, 200))
	for step := range steps {
		instance := []string{"a", "b"}[random.IntN(2)]
		operation := random.IntN(8)
		t.Logf("step %d: operation %d, instance %s", step, operation, instance)
		switch operation {
		case 0:
			applied = append(subset("applied-1", "applied-2"), "before")
			apply()
		case 1:
			name := fmt.Sprint("edited-", step)
			edited, others = append(edited, name), append(others, name)
			edit(func(a *corev1.ServiceAccount) {
				a.Labels[name] = "v"
				a.Secrets = append(a.Secrets, corev1.ObjectReference{Name: name})
				a.ImagePullSecrets = slices.Insert(a.ImagePullSecrets, 0, corev1.LocalObjectReference{Name: name})
			})
		case 2: // drift
			edit(func(a *corev1.ServiceAccount) {
				delete(a.Labels, instance+"-1")
				a.Annotations["level"] = "admin"
				a.Secrets = slices.DeleteFunc(a.Secrets, func(r corev1.ObjectReference) bool { return r.Name == "both" })
				a.ImagePullSecrets = slices.DeleteFunc(a.ImagePullSecrets, func(r corev1.LocalObjectReference) bool { return r.Name == instance+"-2" })
			})
		case 3:
			f.must(client.IgnoreNotFound(f.delete(instanceKind, instance)))
			f.awaitGone(instanceKind, instance)
			delete(rendered, instance)
		default:
			rendered[instance] = subset(instance+"-1", instance+"-2", "both", "before")
			f.instance(instance, literal(rendered[instance]...))
		}
		if step%6 == 5 {
			settle()
			stop() // also resets the drift backoff
			stop = f.start()
		}
	}
	for name := range rendered {
		f.must(f.delete(instanceKind, name))
		f.awaitGone(instanceKind, name)
	}
	clear(rendered)
	settle()
	f.equal(slices.Collect(maps.Keys(f.sharedAccount().Annotations)), "[level]")
}

func (f *fixture) sharedAccount() *corev1.ServiceAccount {
	account := &corev1.ServiceAccount{}
	f.must(f.admin.Get(f.Context(), client.ObjectKey{Namespace: f.ns, Name: "shared"}, account))
	return account
}

func sortedSet(names []string) []string { return slices.Compact(slices.Sorted(slices.Values(names))) }

// namesIn returns the sorted labels, secrets and imagePullSecrets, including duplicates.
func namesIn(a *corev1.ServiceAccount) [][]string {
	names := make([][]string, 3)
	names[0] = slices.DeleteFunc(slices.Collect(maps.Keys(a.Labels)), func(key string) bool { return strings.HasPrefix(key, templatesv1.PrefixFields) })
	for _, secret := range a.Secrets {
		names[1] = append(names[1], secret.Name)
	}
	for _, secret := range a.ImagePullSecrets {
		names[2] = append(names[2], secret.Name)
	}
	for _, list := range names {
		slices.Sort(list)
	}
	return names
}

// A patch takes two requests, and the second one changes only managedFields.
func TestPartial_RestoresDriftBetweenItsRequests(t *testing.T) {
	f := newFixture(t)
	f.grant("", "list watch patch", "serviceaccounts")
	const account = `{apiVersion: v1, kind: ServiceAccount, metadata: {name: shared, labels: {a: b}}, imagePullSecrets: [{name: %s}]}`
	f.must(f.applyAs("applier", fmt.Sprintf(account, "before")))
	drift := sync.OnceValue(func() error { return f.applyAs("applier", fmt.Sprintf(account, "theirs"), client.ForceOwnership) })
	f.intercept(func(r *http.Request, next http.RoundTripper) (*http.Response, error) {
		if r.Header.Get("Content-Type") == string(types.JSONPatchType) && strings.HasSuffix(r.URL.Path, "/shared") {
			if err := drift(); err != nil {
				return nil, err
			}
		}
		return next.RoundTrip(r)
	})
	f.template("a", fieldsModel)
	f.instance("a", literal("ours"))
	f.start()
	f.awaitField("[map[name:theirs] map[name:ours]]", accountKind, "shared", "imagePullSecrets")
}

package cluster

import (
	"math/rand/v2"
	"reflect"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/internal/kube/apply/object"
)

// The file, the retained values and the emptied maps together must be exactly what Kubernetes stores.
func TestRetained_AgreesWithKubernetes(t *testing.T) {
	keys := []string{"a", "b"}
	retentions := 0
	for seed := range uint64(400) {
		random := rand.New(rand.NewPCG(seed, 1))
		addon := newManagedAddon(t)
		addon.apply("kubectl", map[string]any{"title": "a"})

		for range 6 {
			if random.IntN(2) == 0 {
				addon.patch(keys[random.IntN(2)], keys[random.IntN(2)], keys[random.IntN(2)])
			}
			file := randomValues(random, keys, 3)
			file["title"] = "a"

			predicted := map[string]any{"values": runtime.DeepCopyJSON(file)}
			for _, retained := range addon.live().Retained(file) {
				retentions++
				addMissing(predicted, retained.Fields)
			}
			for _, emptied := range addon.live().Emptied(file) {
				last := len(emptied.Path) - 1
				object.Child(predicted, emptied.Path[:last]...)[emptied.Path[last]] = nil
			}

			before := addon.values()
			addon.apply("kubectl", file)
			if !reflect.DeepEqual(predicted["values"], addon.values()) {
				t.Fatalf("seed %d: applying %v to %v stored %v, but the prediction was %v", seed, file, before, addon.values(), predicted["values"])
			}
		}
	}
	if retentions == 0 {
		t.Error("no apply retained a value")
	}
}

func addMissing(into, from map[string]any) {
	for key, value := range from {
		if existing, isSet := into[key]; isSet {
			addMissing(object.Map(existing), object.Map(value))
		} else {
			into[key] = value
		}
	}
}

// Client-side apply, or the second manager's own apply, can still remove a shared value.
func TestRetained_NeedsOneServerSideApplier(t *testing.T) {
	withSize := map[string]any{"title": "a", "size": "1"}
	withoutSize := map[string]any{"title": "a"}
	addon := newManagedAddon(t)
	addon.apply("kubectl", withoutSize)
	addon.patch("size")
	addon.apply("kubectl", withSize)
	if got := addon.live().Retained(withoutSize); len(got) != 1 {
		t.Fatalf("with one applier, got %v, want the shared value", got)
	}

	clientSide := addon.live()
	clientSide.SetAnnotation(corev1.LastAppliedConfigAnnotation, `{"spec": {}}`)
	if got := clientSide.Retained(withoutSize); got != nil {
		t.Errorf("after a client-side apply, got %v", got)
	}

	addon.apply("argocd-controller", withSize)
	if got := addon.live().Retained(withoutSize); got != nil {
		t.Errorf("with two appliers, got %v", got)
	}
}

package compat

import (
	"encoding/json"
	"maps"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/random"
	"zaentrum.io/zae/internal/test/charttest"
	"zaentrum.io/zae/internal/values"
)

// deployedFixture holds three addons of the chart ledger, with their Secrets. TestRecordRelease_KeptData records it.
// drafts has keys that were adopted from a deployed Secret, and feeds has certificates and a password hash.
const deployedFixture = "deployed-objects.yaml"

func TestRandomKeys_RenderAsDeployed(t *testing.T) {
	forEachRelease(t, deployedFixture, func(t *testing.T, path string) {
		for _, name := range []string{"ledger", "drafts", "feeds"} {
			t.Run(name, func(t *testing.T) {
				keeper, deployed := releasedKeeper(t, path, name)
				released := keeper.State.Record
				for _, live := range []map[random.Field]string{nil, keyFields(deployed)} {
					keeper.State = random.State{Record: maps.Clone(released), Live: live}
					for _, step := range []string{"migrated", "replayed"} {
						rendered := renderKept(t, keeper)
						if d := cmp.Diff(keyFields(deployed), keyFields(rendered)); d != "" {
							t.Errorf("Secrets (-deployed +%s):\n%s", step, d)
						}
						if got, want := keysChecksum(t, rendered), keysChecksum(t, deployed); got != want {
							t.Errorf("the pods would roll: their %s checksum is %s, want %s", step, got, want)
						}
					}
				}
			})
		}
	})
}

func TestRandomKeys_SurviveChangedValues(t *testing.T) {
	forEachRelease(t, deployedFixture, func(t *testing.T, path string) {
		for _, name := range []string{"ledger", "drafts"} {
			keeper, deployed := releasedKeeper(t, path, name)
			keeper.Input.Values["host"] = "other.test"
			want := keyFields(deployed)
			for field, value := range want {
				want[field] = strings.ReplaceAll(value, "books.example.org", "other.test")
			}
			if d := cmp.Diff(want, keyFields(renderKept(t, keeper))); d != "" {
				t.Errorf("Secrets of %s (-want +got):\n%s", name, d)
			}
		}
	})
}

func TestRandomKeys_RollbackGetsEarlierKey(t *testing.T) {
	forEachRelease(t, deployedFixture, func(t *testing.T, path string) {
		keeper, _ := releasedKeeper(t, path, "ledger")
		var stored struct{ Results []struct{ Output []byte } }
		must(t, json.Unmarshal([]byte(keeper.State.Record[".random.ledger-account-editor_password"]), &stored))
		keeper.Input.Values["accounts"] = "admin editor"
		got := keyFields(renderKept(t, keeper))[random.Field{Kind: "Secret", Name: "ledger-account-editor", Key: "password"}]
		if want := string(stored.Results[0].Output); got != want {
			t.Errorf("the account of the first revision has the password %q, want %q", got, want)
		}
	})
}

// A key is recalled by any one of its places, so an unchanged chart would hide the loss of the others.
func TestRandomKeys_KeepTheirPlaces(t *testing.T) {
	forEachRelease(t, deployedFixture, func(t *testing.T, path string) {
		if strings.Contains(path, "ac1d291a") {
			t.Skip("this release stores no places")
		}
		keeper, deployed := releasedKeeper(t, path, "ledger")
		released := maps.Clone(keeper.State.Record)
		renderKept(t, keeper)
		for field := range keyFields(deployed) {
			if field.Key == "encryption-key" {
				continue // random bytes can contain delimiters, so their layout differs between renders
			}
			want := placesOf(t, released, field)
			got := placesOf(t, keeper.State.Record, field)
			if len(want) == 0 || len(without(want, got)) > 0 {
				t.Errorf("the keys in %s have the places %v, but the release stored %v", field, got, want)
			}
		}
	})
}

func placesOf(t *testing.T, record random.Record, field random.Field) (places []string) {
	t.Helper()
	var stored struct{ Results []struct{ Places []string } }
	must(t, json.Unmarshal([]byte(record[".random."+field.Name+"_"+field.Key]), &stored))
	for _, result := range stored.Results {
		places = append(places, result.Places...)
	}
	return places
}

// releasedKeeper returns a keeper with an addon's record and plain values, and the objects that the release deployed. The
// keeper does not get those objects, so the record is its only source of keys.
func releasedKeeper(t *testing.T, path, name string) (keeper *random.Keeper, deployed manifest.Set) {
	t.Helper()
	dir := filepath.Join(filepath.Dir(path), "ledger")
	loaded, err := chart.Load(&chart.Archive{Bytes: charttest.Package(t, dir, "ledger")})
	must(t, err)
	tree, err := values.Decode([]byte(read(t, filepath.Join(dir, "values.yaml"))))
	must(t, err)
	keeper = &random.Keeper{Input: render.Input{Chart: loaded, Name: name, Values: tree}, State: random.State{Record: random.Record{}}}
	for _, o := range readObjects(t, path) {
		if o.GetKind() == "ZaentrumAddon" && o.GetName() == name {
			plain, _, err := unstructured.NestedMap(o.Object, "spec", "values")
			must(t, err)
			for _, leaf := range values.LeafPaths(plain) {
				value, _ := values.Get(plain, leaf)
				values.Set(tree, leaf, value)
			}
			keeper.ChartDigest = decodeAddon(t, o).Status.LastAppliedChart.Digest
			keeper.Input.Namespace = o.GetNamespace()
			keeper.Now = o.GetCreationTimestamp().Time // the certificates must not be due for renewal
		}
		if o.GetLabels()[v1alpha1.LabelAddon] == name {
			deployed = append(deployed, manifest.Object{Tree: o.Object})
		}
	}
	for field, entry := range random.Fields(deployed) {
		if field.Name == v1alpha1.GeneratedSecretName(name) && random.IsRecordKey(field.Key) {
			keeper.State.Record[field.Key] = entry
		}
	}
	return keeper, deployed
}

// renderKept renders, stores the record, and checks that no key is reported as new or replaced.
func renderKept(t *testing.T, keeper *random.Keeper) manifest.Set {
	t.Helper()
	objects, outcome, errs := keeper.Render(t.Context())
	if len(errs) > 0 {
		t.Fatal(errs)
	}
	if len(outcome.New) > 0 || len(outcome.Changes) > 0 {
		t.Errorf("the render draws %v and changes %v, want neither", outcome.New, outcome.Changes)
	}
	maps.Copy(keeper.State.Record, outcome.Record)
	return objects
}

// keyFields returns the fields of all Secrets but those with the addon's inputs.
func keyFields(objects manifest.Set) map[random.Field]string {
	fields := random.Fields(objects)
	maps.DeleteFunc(fields, func(field random.Field, _ string) bool {
		return field.Kind != "Secret" || strings.HasPrefix(field.Name, v1alpha1.ReservedPrefix) || strings.HasSuffix(field.Name, "-inputs")
	})
	return fields
}

func keysChecksum(t *testing.T, objects manifest.Set) string {
	t.Helper()
	for _, o := range objects {
		if sum, found, _ := unstructured.NestedString(o.Tree, "spec", "template", "metadata", "annotations", "checksum/keys"); found {
			return sum
		}
	}
	t.Fatal("no pod template has the checksum of the keys")
	return ""
}

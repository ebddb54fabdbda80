package charts

import (
	"cmp"
	"context"
	"errors"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

// storedObjects is a client that lists what was created.
type storedObjects struct {
	client.Client
	items []unstructured.Unstructured
}

func (s *storedObjects) Create(_ context.Context, o client.Object, _ ...client.CreateOption) error {
	object, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	s.items = append(s.items, unstructured.Unstructured{Object: object})
	return err
}

func (s *storedObjects) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	list.(*unstructured.UnstructuredList).Items = append([]unstructured.Unstructured{}, s.items...)
	return nil
}

// fakeRegistry returns a stored archive if it is passed one, and otherwise err or the archive "published".
type fakeRegistry struct{ err error }

func (f fakeRegistry) Fetch(ctx context.Context, _ v1alpha1.ChartSource) (*chart.Archive, error) {
	stored := chart.StoredIn(ctx)
	if stored == "" && f.err != nil {
		return nil, f.err
	}
	return &chart.Archive{Bytes: []byte(cmp.Or(stored, "published"))}, nil
}

func (f fakeRegistry) Resolve(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return f.Fetch(ctx, src)
}

func TestStored_FallsBackToTheOnlyArchive(t *testing.T) {
	t.Parallel()
	missing := fault.New(fault.ChartMissing, "not found")
	one := []string{"first"}
	two := []string{"first", "second"}
	for name, tc := range map[string]struct {
		ref      string
		err      error
		stored   []string
		pinned   string
		deployed string
		want     string // empty if err is returned
	}{
		"the registry is asked first": {stored: one, want: "published"},
		"missing":                     {err: missing, stored: one, want: "first"},
		"unavailable":                 {err: fault.New(fault.Registry, "status 503"), stored: one, want: "first"},
		"pending":                     {err: &engine.Waiting{Reason: "waiting"}, stored: one},
		"refused signature":           {err: fault.New(fault.Unverified, "unsigned"), stored: one},
		"not a chart":                 {err: fault.New(fault.Chart, "too large"), stored: one},
		"nothing stored":              {err: missing},
		"two stored":                  {err: missing, stored: two},
		"two stored, one deployed":    {err: missing, stored: two, deployed: "second", want: "second"},
		"another one deployed":        {err: missing, stored: one, deployed: "second"},
		"another one pinned":          {err: missing, stored: one, pinned: "second"},
		"upload without its digest":   {ref: chart.LocalRepository + "/notes", err: missing, stored: one},
		"URL":                         {ref: "https://charts.invalid/notes.tgz", err: missing, stored: one, want: "first"},
		"URL with a query":            {ref: "https://charts.invalid/notes.tgz?version=2", err: missing, stored: one},
	} {
		t.Run(name, func(t *testing.T) {
			source := func(content string) v1alpha1.ChartSource {
				src := v1alpha1.ChartSource{Ref: cmp.Or(tc.ref, "oci://charts.invalid/notes"), Version: "1.0.0"}
				if content != "" {
					src.Digest = chart.DigestOf([]byte(content))
				}
				return src
			}
			addon := &v1alpha1.ZaentrumAddon{}
			addon.Name = "notes"
			if tc.deployed != "" {
				addon.Status.LastAppliedChart = new(v1alpha1.AppliedChart(source(tc.deployed)))
			}
			objects := &storedObjects{}
			for _, content := range tc.stored {
				if err := Store(t.Context(), objects, client.ObjectKeyFromObject(addon), source(content), []byte(content)); err != nil {
					t.Fatal(err)
				}
			}

			stored := Stored{Next: fakeRegistry{tc.err}, Client: objects}
			for _, fetch := range []fetchFunc{stored.Fetch, stored.Resolve} {
				archive, err := fetch(ForAddon(t.Context(), addon), source(tc.pinned))
				switch {
				case tc.want == "":
					if !errors.Is(err, tc.err) {
						t.Errorf("got %+v, %v, want the error %v", archive, err, tc.err)
					}
				case err != nil || string(archive.Bytes) != tc.want:
					t.Errorf("got %+v, %v, want the archive %s", archive, err, tc.want)
				case (archive.Stale != "") != (tc.err != nil):
					t.Errorf("got the stale cause %q, want %v", archive.Stale, tc.err)
				}
			}
		})
	}
}

package diff

import (
	"encoding/json"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/apitype"
)

func fileWithValues(t *testing.T, line string) resourceFile {
	t.Helper()
	file, _, err := parseRequest([]byte(strings.Replace(addonFile, "values: {size: 9007199254740993}", line, 1)), "")
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func TestNullEmptied(t *testing.T) {
	values := apitype.EmptiedMap{Path: []string{"values"}}
	storage := apitype.EmptiedMap{Path: []string{"values", "storage"}}
	sharedLimits := apitype.EmptiedMap{Path: []string{"values", "resources", "limits"}, Shared: true}

	for name, tt := range map[string]struct {
		line             string
		emptied          apitype.EmptiedMap
		previews, advice string
	}{
		"an empty map":     {"values: {storage: {}}", storage, `{"storage":null}`, "defaults; to prevent that, delete it from the file"},
		"a shared map":     {"values: {a: 1}", sharedLimits, `{"a":1,"resources":{"limits":null}}`, "keep a key in it"},
		"without a parent": {"values:", sharedLimits, `{"resources":{"limits":null}}`, "keep a key in it"},
		"empty values":     {"values: {}", values, `{}`, "which the cluster refuses"},
		"deleted values":   {"", values, "null", ""},
	} {
		file := fileWithValues(t, tt.line)
		warning := strings.Join(file.nullEmptied([]apitype.EmptiedMap{tt.emptied}), "\n")
		if !strings.Contains(warning, tt.advice) || (warning == "") != (tt.advice == "") {
			t.Errorf("%s: the warning is %q, want one with %q", name, warning, tt.advice)
		}

		request, err := requestFor(file.resource)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if got, _ := json.Marshal(request.Spec.Values); string(got) != tt.previews {
			t.Errorf("%s: previews the values %s, want %s", name, got, tt.previews)
		}
	}
}

func TestDroppedNullWarnings_SkipsLists(t *testing.T) {
	file := fileWithValues(t, "values: {a: {b: null, c: {}}, list: [null, {d: null}]}")
	got := droppedNullWarnings(file.Spec.Values, "spec.values")
	if len(got) != 1 || !strings.HasPrefix(got[0], "spec.values.a.b is null") {
		t.Errorf("got the warnings %q, want one about spec.values.a.b", got)
	}
}

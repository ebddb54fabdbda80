package addons

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestLatestChanges(t *testing.T) {
	t.Parallel()
	type revision = v1alpha1.Installation
	key := []string{"key"}
	from := func(secret string) []v1alpha1.ValuesSource {
		return []v1alpha1.ValuesSource{secretSource(v1alpha1.ValuesObjectPrefix("shelf")+secret, "key", "key")}
	}
	tag := &runtime.RawExtension{Raw: []byte(`{"tag":"2"}`)}
	previous := revision{Revision: 4, ValuesFrom: from("values-a")}

	for _, tc := range []struct {
		history []revision
		want    string
	}{
		{[]revision{{Revision: 5, Values: tag, ValuesFrom: from("values-b"), UnchangedSecrets: key}, previous}, "values: tag"},
		{[]revision{{Revision: 5, Values: tag, ValuesFrom: from("values-b"), ChangedSecrets: key}, previous}, "values: tag; secrets: key"},
		{[]revision{{Revision: 5, Values: tag, ValuesFrom: from("values-b")}, previous}, "values: tag; secrets set again: key"},
		{[]revision{{Revision: 5, ValuesFrom: from("values-b"), UnchangedSecrets: key}, previous}, "secrets set to the same values: key"},
		{[]revision{{Revision: 5, ValuesFrom: from("own"), UnchangedSecrets: key}, previous}, "source of secrets: key"},
		{[]revision{{Revision: 5}, previous}, "secrets: key"},
		{[]revision{{Revision: 5, Values: tag, ValuesFrom: from("values-a"), RestoredBackup: "4f2a91c0"}, previous}, "restored backup 4f2a91c0; values: tag"},
		// The operator has compared the secret with that of revision 8.
		{[]revision{{Revision: 9, ValuesFrom: from("values-b"), UnchangedSecrets: key}, previous}, "compared with revision 4; secrets set again: key"},
		{[]revision{previous}, "cannot compare: revision 3 is no longer kept"},
		{[]revision{{Revision: 1}}, ""},
	} {
		if got := strings.Join(latestChanges("shelf", tc.history, "values"), "; "); got != tc.want {
			t.Errorf("%+v: got %q, want %q", tc.history[0], got, tc.want)
		}
	}
}

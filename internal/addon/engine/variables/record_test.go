package variables

import "testing"

func TestRecord_Next(t *testing.T) {
	changed := record{Version: "v2", Previous: "r1", PreviousVersion: "v1"}
	for name, tc := range map[string]struct {
		current  record
		observed observation
		want     record
	}{
		"no variable changes": {record{}, observation{desired: "r2", deployed: "r1"}, record{}},
		"drift":               {record{}, observation{desired: "r1", deployed: "r1", differs: true}, record{}},
		"the first change": {
			record{}, observation{desired: "r2", deployed: "r1", differs: true},
			record{Version: shortHash("", "r2"), Previous: "r1"},
		},
		"a retry": {changed, observation{desired: "r2", deployed: "r1", running: "v1"}, changed},
		"the next change": {
			changed, observation{desired: "r3", deployed: "r2", running: "v2", differs: true},
			record{Version: shortHash("v2", "r3"), Previous: "r2", PreviousVersion: "v2"},
		},
		"a change while the Deployment waits": {
			changed, observation{desired: "r3", deployed: "r2", running: "v1", differs: true},
			record{Version: shortHash("v2", "r3"), Previous: "r1", PreviousVersion: "v1"},
		},
		"a change after one that the status lacks": {
			changed, observation{desired: "r3", deployed: "r1", running: "v2", differs: true},
			record{Version: shortHash("v2", "r3"), Previous: "r1", PreviousVersion: "v1"},
		},
		"a rollback": {changed, observation{desired: "r1", deployed: "r2", running: "v1", differs: true}, record{Version: "v1"}},
		"a rollback after an old pod has restarted": {
			changed, observation{desired: "r1", deployed: "r2", running: "v1", differs: true, mixed: true},
			record{Version: shortHash("v2", "r1")},
		},
	} {
		if got := tc.current.next(tc.observed); got != tc.want {
			t.Errorf("%s: got %+v, want %+v", name, got, tc.want)
		}
	}
}

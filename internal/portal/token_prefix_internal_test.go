package portal

import "testing"

// prefixCases are the results for a token that is limited to shop-pr-*.
var prefixCases = []scopeCase{
	{"create a branch", "createAddonChart", "", `{"name": "shop-pr-1"}`, admitted},
	{"change a branch", "patchAddonChart", "shop-pr-1", `{}`, admitted},
	{"remove a branch", "deleteAddonChart", "shop-pr-1", "", admitted},
	{"remove production", "deleteAddonChart", "shop", "", refused},
	{"remove the stem of the prefix", "deleteAddonChart", "shop-pr", "", refused},
	{"remove a name that continues the stem", "deleteAddonChart", "shop-prod", "", refused},
	{"remove a name that contains the prefix", "deleteAddonChart", "my-shop-pr-1", "", refused},
	{"list production's backups", "listAddonBackups", "", `{"addon": "shop"}`, refused},
	{"list kept data", "listKeptObjects", "", "", refused},
	{"restore a branch", "planAddonRestore", "", `{"addon": "shop-pr-1"}`, refused},
	{"copy between branches", "planAddonRestore", "", `{"addon": "shop-pr-1", "from": "shop-pr-2"}`, admitted},
	{"copy from production", "planAddonRestore", "", `{"addon": "shop-pr-1", "from": "shop"}`, refused},
	{"copy into production", "planAddonRestore", "", `{"addon": "shop", "from": "shop-pr-1"}`, refused},

	{"adopt at creation", "createAddonChart", "", `{"name": "shop-pr-1", "adopt": "helm:shop"}`, refused},
	{"adopt by a patch", "patchAddonChart", "shop-pr-1", `{"adopt": "helm:shop"}`, refused},
	{"adopt in a preview", "previewAddonChart", "", `{"name": "shop-pr-1", "patch": {"adopt": "helm:shop"}}`, refused},
	{"adopt by a preview's annotation", "previewAddonChart", "", `{"name": "shop-pr-1", "annotations": {"zaentrum.io/adopt": "restored"}}`, refused},

	{"create a branch's service", "createService", "", `{"name": "shop-pr-1", "spec": {"temporaryAddon": "shop-pr-1", "managed": {"locale": "C"}}}`, admitted},
	{"create an ordinary service", "createService", "", `{"name": "shop-pr-1"}`, refused},
	{"create a service for production", "createService", "", `{"name": "shop", "spec": {"temporaryAddon": "shop"}}`, refused},
	{"create a service under another name", "createService", "", `{"name": "shop", "spec": {"temporaryAddon": "shop-pr-1"}}`, refused},
	{"adopt a datastore", "createService", "", `{"name": "shop-pr-1", "spec": {"temporaryAddon": "shop-pr-1", "mode": "adopt"}}`, refused},
	{"restore an archive", "createService", "", `{"name": "shop-pr-1", "spec": {"temporaryAddon": "shop-pr-1", "restore": {}}}`, refused},
	{"name the datastore", "createService", "", `{"name": "shop-pr-1", "spec": {"temporaryAddon": "shop-pr-1", "managed": {"name": "shop"}}}`, refused},
	{"change a branch's service", "patchService", "shop-pr-1", `{}`, refused},
	{"delete a branch's service", "deleteService", "shop-pr-1", "", refused},
	{"claim an operator", "claimCapability", "shop-pr-1", `{}`, refused},
}

func TestTokenScope_Prefix(t *testing.T) {
	t.Parallel()
	s := newServerWithoutCluster(t)
	for _, test := range prefixCases {
		t.Run(test.name, func(t *testing.T) {
			if got := test.check(t, s, findRoute(t, s, test.operation), "shop-pr-*"); got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}

func TestTokenScope_NameGainsNothingFromPrefixes(t *testing.T) {
	t.Parallel()
	s := newServerWithoutCluster(t)
	create := scopeCase{body: `{"name": "shop", "spec": {"temporaryAddon": "shop"}}`}
	for _, addons := range [][]string{{"shop"}, {"shop", "shop-pr-*"}} {
		if got := create.check(t, s, findRoute(t, s, "createService"), addons...); got != refused {
			t.Errorf("a token for %v that creates a service got %q, want %q", addons, got, refused)
		}
	}
}

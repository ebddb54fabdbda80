package node

import (
	"slices"
	"testing"
)

func TestParseCgroups(t *testing.T) {
	for name, c := range map[string]struct {
		text    string
		parents []string
	}{
		"v2":                 {"0::/user.slice/a:b.scope\n", []string{"/sys/fs/cgroup"}},
		"v2 with a named v1": {"1:name=systemd:/\n0::/init.scope\n", []string{"/sys/fs/cgroup"}},
		"hybrid": {
			"3:cpu,cpuacct:/\n2:memory:/jobs/7\n1:name=systemd:/a\n0::/\n",
			[]string{"/sys/fs/cgroup/cpu,cpuacct", "/sys/fs/cgroup/memory/jobs/7", "/sys/fs/cgroup/systemd/a"},
		},
		"none": {"", nil},
	} {
		var parents []string
		for _, h := range parseCgroups(c.text) {
			parents = append(parents, h.parent())
		}
		if !slices.Equal(parents, c.parents) {
			t.Errorf("%s: nodes run under %q, want %q", name, parents, c.parents)
		}
	}
}

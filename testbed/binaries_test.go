package testbed

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const fakeConda = `#!/bin/sh
PATH=/usr/bin:/bin
mkdir -p "$3/bin" && cd "$3/bin" || exit
for p in kube-apiserver kube-controller-manager kube-scheduler kubectl; do touch $p; chmod +x $p; done
`

func TestBuild_SelectsSource(t *testing.T) {
	for name, tc := range map[string]struct{ supplied, tool, version, want string }{
		"supplied binaries win":   {"kube-apiserver kube-controller-manager kube-scheduler kubectl", "conda", "", "kubectl: from ZAE_TESTBED_BIN"},
		"conda provides the rest": {"kubectl", "mamba", "", "kube-scheduler: from conda-forge"},
		"selected version":        {"", "micromamba", "v1.29", "kubernetes-1.29/bin"},
		"version without conda":   {"", "", "1.29", "version 1.29 needs conda-forge"},
		"invalid version":         {"", "conda", "../x", "invalid version"},
		// PATH has no go command, so the build stops at once.
		"no conda":       {"", "", "", "building kube-apiserver"},
		"pinned version": {"", "conda", "1.37", "building kube-apiserver"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			for file := range strings.FieldsSeq("etcd kwok " + tc.supplied + " " + tc.tool) {
				must(t, os.WriteFile(filepath.Join(dir, file), []byte(fakeConda), 0o755))
			}
			t.Setenv("PATH", dir)
			t.Setenv("XDG_CACHE_HOME", t.TempDir())
			t.Setenv(binEnv, dir)
			t.Setenv(versionEnv, tc.version)
			var progress strings.Builder
			_, err := Build(t.Context(), &progress)
			if got := fmt.Sprint(&progress, err); !strings.Contains(got, tc.want) {
				t.Errorf("output lacks %q:\n%s", tc.want, got)
			}
		})
	}
}

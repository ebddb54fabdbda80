package nodetest

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"zaentrum.io/zae/testbed/internal/wait"
)

// inventory lists the cluster's objects as KIND/NAMESPACE/NAME or KIND/NAME, except those that Kubernetes maintains.
func (h *harness) inventory() []string {
	resources := slices.DeleteFunc(strings.Fields(h.kubectl("api-resources", "--verbs=list,delete", "-o", "name")), func(resource string) bool {
		name, _, _ := strings.Cut(resource, ".")
		return slices.Contains([]string{"events", "leases", "apiservices", "endpoints"}, name)
	})
	all := h.kubectl("get", strings.Join(resources, ","), "-A", "-o", "jsonpath={range .items[*]}{.kind}/{.metadata.namespace}/{.metadata.name} {end}")
	ignored := regexp.MustCompile(`/kube-root-ca\.crt$|^ServiceAccount/.*/default$|/kube-system/traefik`) // the tutorial reconfigures Traefik
	return slices.DeleteFunc(strings.Fields(strings.ReplaceAll(all, "//", "/")), ignored.MatchString)
}

// awaitOnly waits until the cluster has only expected objects.
func (h *harness) awaitOnly(expected func(object string) bool) {
	h.Helper()
	var previous []string
	wait.For(h, "no other object is left", func() error {
		left := slices.DeleteFunc(h.inventory(), expected)
		if len(left) > 0 && !slices.Equal(left, previous) {
			h.Log("left:", left)
		}
		previous = left
		return wait.Len(left, 0)
	})
}

// followRemoval runs the manual's complete removal of the tutorial's installation, and compares what stays with the plan.
// original is the inventory from before the installation.
func (h *harness) followRemoval(original []string) {
	u := newTutorial(h, "docs/operate/install.md")
	commands := regexp.MustCompile(`(?m)^(zae uninstall --delete-addons.*)\n(kubectl delete namespace .*)`).FindStringSubmatch(u.text)
	if commands == nil {
		h.Fatal("the manual has no complete removal")
	}
	u.shell(commands[1]+" --yes -o json >result.json", "Cluster/zaentrum/miniflux", "https://miniflux."+appsDomain+" -> none",
		"uninstall cert-manager", "uninstall cloudnative-pg", "scheduled backups of addons stop")
	kept := h.keptObjects(filepath.Join(u.dir, "result.json"))
	dexKinds := strings.Fields(h.kubectl("get", "crds", "-o", `jsonpath={.items[?(@.spec.group=="dex.coreos.com")].spec.names.kind}`))
	h.awaitOnly(func(object string) bool {
		kind, _, _ := strings.Cut(object, "/")
		return slices.Contains(original, object) || slices.Contains(kept, object) || slices.Contains(dexKinds, kind)
	})
	left := h.inventory()
	for _, object := range kept {
		if !slices.Contains(left, object) {
			h.Errorf("the plan keeps %s, which is deleted", object)
		}
	}

	h.Log("deleting the listed namespaces and CRDs restores the original cluster")
	u.shell(commands[2] + " --timeout=3m")
	namespaced := func(object string) bool { return strings.Count(object, "/") == 2 }
	h.kubectl(append([]string{"delete", "--ignore-not-found", "--timeout=3m"}, slices.DeleteFunc(kept, namespaced)...)...)
	h.awaitOnly(func(object string) bool { return slices.Contains(original, object) })
}

// keptObjects returns the objects that stay, according to the output of zae uninstall -o json.
func (h *harness) keptObjects(file string) (kept []string) {
	var result struct {
		Plan struct {
			Effects []struct{ Kind, Subject, Message string }
		}
	}
	document, err := os.ReadFile(file)
	h.must(err)
	h.must(json.Unmarshal(document, &result))
	for _, e := range result.Plan.Effects {
		switch {
		case strings.HasPrefix(e.Message, "the CRDs of "):
			_, names, _ := strings.Cut(e.Message, ": ")
			for name := range strings.FieldsSeq(names) {
				kept = append(kept, "CustomResourceDefinition/"+name)
			}
		case e.Kind == "kept" && e.Subject != "", strings.HasPrefix(e.Message, "orphan "):
			kept = append(kept, e.Subject)
		}
	}
	return kept
}

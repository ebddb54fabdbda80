package guard

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"k8s.io/pod-security-admission/api"

	"zaentrum.io/zae/internal/addon/engine/decorate"
	applyobject "zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/test/tier"
)

var update = flag.Bool("update", false, "regenerate the list in docs/reference/rules.md")

// documented compares a generated section of docs/reference/rules.md with want.
func documented(t *testing.T, part, want string) {
	t.Helper()
	const file = "../../docs/reference/rules.md"
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	begin, end := "<!-- "+part+": begin -->\n", "<!-- "+part+": end -->\n"
	head, rest, ok := strings.Cut(string(text), begin)
	is, tail, ok2 := strings.Cut(rest, end)
	if !ok || !ok2 {
		t.Fatalf("markers for %s not found", part)
	}
	switch {
	case is == want:
	case *update:
		if err := os.WriteFile(file, []byte(head+begin+want+end+tail), 0o600); err != nil {
			t.Fatal(err)
		}
	default:
		t.Errorf("%s: section %s is out of date; run go test ./internal/guard -run Documented -update", file, part)
	}
}

// The docs list the checks of the restricted profile that an accepted, decorated pod can still fail.
func TestDocumentedRestrictions(t *testing.T) {
	p := newProfiles(t)
	fixtures := podFixtures(t)
	names := slices.Sorted(maps.Keys(fixtures))
	counts := map[string]int{}
	accepted, restricted := 0, 0
	judge := func(pod map[string]any) {
		if len(ourRefusals(pod, func(r Rule) bool { return r.ID == validity })) > 0 {
			return
		}
		accepted++
		set := decorate.Objects(asTemplate(kindJob, pod).Objects, decorate.Options{Owner: applyobject.Owner{Namespace: "zaentrum", Name: "app"}})
		job, _ := set.Find(manifest.ID{APIVersion: "batch/v1", Kind: kindJob, Name: "app"})
		typed, ok := typedPod(t, value{raw: job.Tree}.at("spec", "template").raw.(map[string]any))
		if !ok {
			t.Fatal("cannot decode the pod")
		}
		why := p.refuses(api.LevelRestricted, typed.ObjectMeta, typed.Spec)
		if len(why) > 0 {
			restricted++
		}
		for _, r := range why {
			counts[r]++
		}
		if left := p.refuses(api.LevelBaseline, typed.ObjectMeta, typed.Spec); len(left) > 0 {
			t.Errorf("as applied, baseline refuses it for %v", left)
		}
	}
	for _, name := range names {
		judge(fixtures[name])
	}
	passing := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !strings.Contains(name, "/pass/") })
	r, all := rand.New(rand.NewPCG(37, 3)), mutations()
	for range tier.Pick(300, 2000) {
		pod := manifest.Object{Tree: fixtures[passing[r.IntN(len(passing))]]}.Clone().Tree
		for range 1 + r.IntN(2) {
			all[r.IntN(len(all))](r, pod)
		}
		judge(pod)
	}
	var b strings.Builder
	for _, reason := range slices.Sorted(maps.Keys(counts)) {
		fmt.Fprintf(&b, "- %s\n", reason)
	}
	t.Logf("%d pods accepted; restricted refuses %d of them as they are applied: %v", accepted, restricted, counts)
	documented(t, "restricted", b.String())
}

func TestDocumentedAdditions(t *testing.T) {
	var ids []string
	for _, rule := range Rules() {
		if rule.ZaeOnly && rule.Level == Refuse {
			ids = append(ids, "`"+rule.ID+"`")
		}
	}
	slices.Sort(ids)
	documented(t, "additional", strings.Join(ids, ", ")+"\n")
}

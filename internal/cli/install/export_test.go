package install

import (
	"slices"
	"strings"
	"testing"
)

func TestExport_ProtectsDataFromAPrune(t *testing.T) {
	t.Parallel()
	const everything = "--export=all --issuer https://id.invalid --set dex.enabled=true,apps.domain=apps.invalid,services.enabled=true,templates.enabled=true"
	var kinds []string
	for _, flags := range []string{required + everything, "--export=tenancy-crds"} {
		out, err := export(t, flags)
		if err != nil {
			t.Fatal(err)
		}

		for document := range strings.SplitSeq("\n"+out, "\n---\n") {
			for _, kind := range []string{kindCRD, kindPVC, "Namespace"} {
				if !strings.Contains(document, "\nkind: "+kind+"\n") {
					continue
				}
				kinds = append(kinds, kind)
				forArgoCD := strings.Contains(document, "\n    argocd.argoproj.io/sync-options: Prune=false,Delete=false\n")
				forFlux := strings.Contains(document, "\n    kustomize.toolkit.fluxcd.io/prune: disabled\n")
				if !forArgoCD || !forFlux {
					t.Errorf("a prune would delete:\n%.400s", document)
				}
			}
		}
	}

	slices.Sort(kinds)
	if kinds = slices.Compact(kinds); len(kinds) != 3 {
		t.Errorf("the exports have only %q", kinds)
	}
}

package object

import "testing"

func TestDataMarks_KeepOtherArgoOptions(t *testing.T) {
	const key = "argocd.argoproj.io/sync-options"
	for rendered, want := range map[string]string{
		"":                            "Prune=false,Delete=false",
		"Prune=false,Delete=false":    "Prune=false,Delete=false",
		"Prune=confirm, Replace=true": "Replace=true,Prune=false,Delete=false",
	} {
		got := DataMarks("uid/data", func(k string) string { return map[string]string{key: rendered}[k] })[key]
		if got != want {
			t.Errorf("rendered %q: got %q, want %q", rendered, got, want)
		}
		if hidden := IsDataMark(key, got); hidden != (want == "Prune=false,Delete=false") {
			t.Errorf("rendered %q: hidden from diffs: %t", rendered, hidden)
		}
	}
}

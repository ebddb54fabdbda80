package lint_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/lint"
	"zaentrum.io/zae/internal/values/inputs"
)

// typos returns a word with one letter dropped, doubled, replaced or swapped with the next, and in another case.
func typos(random *rand.Rand, word string) []string {
	i := random.IntN(len(word) - 1)
	before, letter, after := word[:i], word[i:i+1], word[i+1:]
	all := []string{
		before + after, before + letter + letter + after, before + "q" + after, before + after[:1] + letter + after[1:],
		strings.ToLower(word), strings.ToUpper(word), word[:len(word)-1],
	}
	return slices.DeleteFunc(all, func(typo string) bool { return typo == word })
}

func TestCheck_NamesTheKeyThatWasMeant(t *testing.T) {
	t.Parallel()
	pool, random := newPool(t), rand.New(rand.NewPCG(1, 2))
	findings := func(annotation, keyword string) (messages []string) {
		src := sourceOfFiles(t, "notes", map[string]string{
			"Chart.yaml":         fmt.Sprintf("apiVersion: v2\nname: notes\nversion: 1.0.0\nannotations: {%q: x}\n", annotation),
			"values.schema.json": fmt.Sprintf(`{"properties": {"writeonly": {"type": "string", %q: true}}}`, keyword),
		})
		for _, f := range check(t, pool, src, lint.Options{MaxRenders: 1}).Findings {
			if f.Rule == "unknown-key" {
				messages = append(messages, f.Message)
			}
		}
		return messages
	}
	expect := func(typo, meant string, got []string) {
		if len(got) != 1 || !strings.HasSuffix(got[0], "did you mean "+meant+"?") {
			t.Errorf("%s: got %q, want a hint at %s", typo, got, meant)
		}
	}
	const otherAnnotation, otherKeyword = "artifacthub.io/category", "x-kubernetes-int-or-string"
	for _, key := range slices.Sorted(maps.Keys(route.Annotations)) {
		for _, typo := range typos(random, key) {
			expect(typo, key, findings(typo, otherKeyword))
		}
	}
	for _, keyword := range inputs.Keywords {
		for _, typo := range typos(random, keyword) {
			expect(typo, keyword, findings(otherAnnotation, typo))
		}
	}
	expect("minlength", "minLength", findings(otherAnnotation, "minlength"))
}

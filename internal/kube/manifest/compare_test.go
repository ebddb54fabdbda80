package manifest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestComparison_Pair(t *testing.T) {
	set := func(objects ...string) (out Set) {
		for _, o := range objects {
			parts := strings.Fields(o)
			out = append(out, Object{Source: parts[0], Tree: map[string]any{"kind": parts[1], "metadata": map[string]any{"name": parts[2]}}})
		}
		return out
	}
	first := set("a Job hash1", "a Job run-one", "b Secret moved", "c Service s", "d Service gone")
	second := set("a Job run-two", "a Job hash2", "e Secret moved", "c Job s")
	c := Comparison{Mask: strings.NewReplacer("one", "*").Replace, MaskOther: strings.NewReplacer("two", "*").Replace}
	for anyKind, want := range map[bool]string{
		false: "[Job/hash2 Job/run-two Secret/moved / /] [Job/s]",
		true:  "[Job/hash2 Job/run-two Secret/moved Job/s /] []",
	} {
		c.AnyKind = anyKind
		counterparts, left := c.Pair(first, second)
		if got := fmt.Sprint(counterparts.IDs(), left.IDs()); got != want {
			t.Errorf("AnyKind %t: got %s, want %s", anyKind, got, want)
		}
	}
}

func TestComparison_Walk(t *testing.T) {
	docs, err := Decode([]byte(`{key-one: url/one, hash: a, list: [1, 2], short: [1], only: null, type: 1}
---
{key-two: url/two, hash: b, list: [1, 3], short: [1, 2], type: {a: b}}`))
	if err != nil {
		t.Fatal(err)
	}
	c := Comparison{
		Mask: strings.NewReplacer("one", "*").Replace, MaskOther: strings.NewReplacer("two", "*").Replace,
		Join: func(path, key string) string { return path + "." + key },
	}
	tree := docs[0].(map[string]any)
	c.Walk(tree, docs[1].(map[string]any), func(f Field) bool {
		if !f.Same {
			f.Set(fmt.Sprint(f.Path, " ", f.Missing))
		}
		return f.Same
	})
	want := map[string]any{
		"key-one": "url/one", "hash": ".hash false", "list": []any{int64(1), ".list[1] false"}, "short": ".short false",
		"only": ".only true", "type": ".type false",
	}
	if d := cmp.Diff(want, tree); d != "" {
		t.Error(d)
	}
}

package manifest

import (
	"reflect"
	"testing"
)

func TestDecode_TagsMakeStrings(t *testing.T) {
	docs, err := Decode([]byte("a: NO\n---\nä: [!!str NO, ! 12, &x ! on, ! &y 1.5, 12, wow! 1, on]\n"))
	want := []any{map[string]any{"a": false}, map[string]any{"ä": []any{"NO", "12", "on", "1.5", int64(12), "wow! 1", true}}}
	if err != nil || !reflect.DeepEqual(docs, want) {
		t.Errorf("got %#v, %v; want %#v", docs, err, want)
	}
}

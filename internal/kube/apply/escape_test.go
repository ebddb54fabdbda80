package apply_test

import (
	"fmt"
	"testing"
)

func TestApply_StoresControlCharactersUnchanged(t *testing.T) {
	b := newFixture(t)
	const text = "it\u00e2\u0080\u0099s \u007f a \u0085 b \u009f \u2028 \ufeff \ufffe \uffff \U0001f600"
	object := fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: text}, data: {text: %+q}}", text)
	b.mustApply(object)
	if got := at(t, b.get("v1", "ConfigMap", "text"), "data", "text"); got != text {
		t.Errorf("stored %+q, want %+q", got, text)
	}
	if changes := b.dryRun(object, false).Changes; len(changes) > 0 {
		t.Errorf("a second apply would change %v", changes)
	}
}

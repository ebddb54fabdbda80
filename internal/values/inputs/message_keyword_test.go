package inputs

import "testing"

func TestValidate_IdentifiesPatternMismatch(t *testing.T) {
	schema := parse(t, `{"properties":{"a":{"pattern":"^x$"},"b":{"maxLength":1}}}`)
	got := schema.Validate(decode(t, `{"a":"yy","b":"yy"}`))
	if len(got) != 2 || got[0].Keyword != "pattern" || got[1].Keyword != "" {
		t.Errorf("got %#v, want the keyword pattern for a, and none for b", got)
	}
}

package addons

import (
	"bytes"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/idempotency"
)

func TestSecretSuffix_IsValidAndUnique(t *testing.T) {
	t.Parallel()
	shape := regexp.MustCompile(`^[a-z0-9]{10}$`)
	seen := map[string]bool{}
	for range 4000 {
		suffix := idempotency.NewSuffix()
		if !shape.MatchString(suffix) || seen[suffix] {
			t.Fatalf("%s is invalid or repeated", suffix)
		}
		seen[suffix] = true
	}
}

func TestSecretName_FitsLengthLimit(t *testing.T) {
	t.Parallel()
	name := v1alpha1.ValuesSecretPrefix(strings.Repeat("a", v1alpha1.MaxNameLength)) + idempotency.NewSuffix()
	if len(name) > 253 {
		t.Errorf("the name has %d characters", len(name))
	}
}

func TestCheckRef_RequiresAddonPrefix(t *testing.T) {
	t.Parallel()
	for name, good := range map[string]bool{
		"zaentrum-addon-example-values-abc": true, "zaentrum-addon-example-x": true, "zaentrum-addon-example-generated": true,
		"zaentrum-addon-example-": false, "zaentrum-addon-example": false, "zaentrum-addon-examples-x": false, "Zaentrum-addon-example-x": false,
		"zaentrum-addon-example-x/../y": false, "": false, "zaentrum-addon-example-" + strings.Repeat("x", 253): false, "zaentrum-addon-example-x\n": false,
	} {
		err := checkRef("example", "a", apitype.SecretRef{Name: name, Key: "a"})
		if (err == nil) != good {
			t.Errorf("%q: %v", name, err)
		}
	}
}

func FuzzDecodeStrict(f *testing.F) {
	for _, seed := range []string{
		`{"chart":"x"}`, `{"secretValues":{"a":1}}`, `{"secretValues":{"a":"b"}} x`, `{"values":{"a":[1,2,{"b":null}]}}`, `{"a":`, `[]`, "{\"\xff\":1}", `{"values":1e999}`,
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, body []byte) {
		const secret = "c4nary-value"
		for _, raw := range [][]byte{body, append([]byte(`{"secretValues":{"a":"`+secret+`"},`), body...), append([]byte(`{"secretValues":"`+secret+`","x":`), body...)} {
			var in apitype.CreateRequest
			err := httpx.DecodeStrict(raw, &in)
			if err != nil && strings.Contains(err.Error(), secret) && !bytes.Contains(body, []byte(secret)) {
				t.Fatalf("%q is quoted: %v", raw, err)
			}
			if err == nil {
				if _, err := checkValues(in.Values); err == nil {
					_, _ = newSecretChanges("example", in.SecretValues, in.SecretRefs, nil)
				}
			}
		}
	})
}

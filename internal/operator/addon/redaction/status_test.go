package redaction

import (
	"encoding/base64"
	"encoding/hex"
	"reflect"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/redact"
	"zaentrum.io/zae/internal/testutil/fields"
)

// notRedacted lists the status fields that are exempt from redaction, with the reason.
var notRedacted = map[string]string{
	"Phase":                         "a constant",
	"Conditions.Type":               "a constant",
	"Conditions.Status":             "a constant",
	"Conditions.Reason":             "a constant",
	"Plan.Inputs.State":             "a constant",
	"Jobs.State":                    "a constant",
	"Jobs.Run":                      "a digest; compared with others",
	"Plan.Findings.ID":              "a constant",
	"Plan.Findings.Level":           "a constant",
	"Plan.Findings.Title":           "a constant",
	"Reviewed.Ref":                  "copied from the spec for comparison",
	"Reviewed.Version":              "copied from the spec for comparison",
	"Reviewed.Digest":               "a digest; compared with others",
	"LastAppliedChart.Ref":          "copied from the spec for comparison",
	"LastAppliedChart.Version":      "copied from the spec for comparison",
	"LastAppliedChart.Digest":       "a digest; compared with others",
	"History.Chart.Ref":             "copied from the spec for comparison",
	"History.Chart.Version":         "copied from the spec for comparison",
	"History.Chart.Digest":          "a digest; compared with others",
	"History.ValuesFrom.Kind":       "copied from the spec for rollback",
	"History.ValuesFrom.Name":       "copied from the spec for rollback",
	"History.ValuesFrom.ValuesKey":  "copied from the spec for rollback",
	"History.ValuesFrom.TargetPath": "copied from the spec for rollback",
	"History.Sources.Kind":          "copied from the spec for rollback",
	"History.Sources.Name":          "copied from the spec for rollback",
	"History.Sources.Digest":        "a digest; compared with others",
	"History.Sources.State":         "a constant",
	"History.ValuesConfigMaps":      "the addon's name and a digest",
	"History.ChangedBy":             "a user name, which is not derived from values",
	"Plan.Chart.Requested.Ref":      "copied from the spec for comparison",
	"Plan.Chart.Requested.Version":  "copied from the spec for comparison",
	"Plan.Chart.Requested.Digest":   "a digest; compared with others",
	"Plan.Chart.Digest":             "a digest; compared with others",
	"Plan.Chart.Signature.Method":   "a constant",
	"Plan.Chart.Signature.Signer":   "from the trust policy or the public signature",
	"Plan.Chart.Signature.Issuer":   "from the trust policy or the public signature",
	"Plan.Chart.Signature.Message":  "about the public chart; written before values are read",
	"Plan.Adopt":                    "copied from the annotation for comparison",
	"History.ChartVersion":          "public chart content",
	"Plan.Chart.Name":               "public chart content",
	"Plan.Chart.Version":            "public chart content",
	"Plan.Chart.AppVersion":         "public chart content",
	"Plan.Chart.Description":        "public chart content",
	"Plan.Chart.Annotations":        "public chart content; names the primary",
	"Plan.ValuesSchema":             "public chart content; must remain valid JSON",
	"Plan.Inputs.Path":              "public chart content",
	"Plan.ValuesOutline":            "public chart content; must remain valid JSON",
}

func init() {
	for _, field := range []string{"Mode", "Access", "Roles", "PublicPaths", "Peers.Namespace", "Peers.PodLabels"} {
		notRedacted["Route.Route."+field] = "copied from the spec; the proxy enforces it"
		notRedacted["Plan.Route.Route."+field] = "copied from the spec for comparison"
		notRedacted["Plan.SuggestedRoute."+field] = "public chart content"
	}
	for _, path := range []string{"Route.URL", "Plan.Route.URL"} {
		notRedacted[path] = "the addon's name and the installation's domain"
	}
}

// leftOut lists the fields that are cleared if they contain a secret.
var leftOut = map[string]bool{"Plan.Inputs.ChartValue": true}

// A new status field fails this test until it is redacted or exempted.
func TestRedact_EveryStatusField(t *testing.T) {
	const secret = "c4n4ry-value"
	known := &Secrets{}
	known.Add(secret)
	s := &v1alpha1.ZaentrumAddonStatus{}
	fields.Fill(reflect.ValueOf(s).Elem(), "see c4n4ry-\x01value and "+secret)
	known.RedactStatus(s)
	seen := map[string]bool{}
	walk(reflect.ValueOf(s).Elem(), "", func(path, text string) {
		seen[path] = true
		leaks := strings.Contains(text, "c4n4ry")
		switch _, exempt := notRedacted[path]; {
		case leaks && !exempt:
			t.Errorf("%s holds the secret: %q", path, text)
		case !leaks && exempt:
			t.Errorf("%s is redacted, and should not be: %s", path, notRedacted[path])
		case path == "History.ValuesDigest": // recomputed when the values are omitted
		case leftOut[path]:
			if text != "" {
				t.Errorf("%s is %q, and should be left out", path, text)
			}
		case !exempt && !strings.Contains(text, redact.Placeholder):
			t.Errorf("%s was not filled: %q", path, text)
		}
	})
	for path := range notRedacted {
		if !seen[path] {
			t.Errorf("%s is exempt, but is not a status field", path)
		}
	}
	if len(seen) < 40 {
		t.Errorf("only %d texts were found", len(seen))
	}
}

func TestRedact_ChartDefaults(t *testing.T) {
	known := &Secrets{}
	known.Add("c4n4ry-value", "info\nline")
	s := &v1alpha1.ZaentrumAddonStatus{Plan: &v1alpha1.Plan{}}
	want := []string{`1`, `"a \u0001 b\n\u200b"`, `{"a":"…"}`, "\"\u00a0 \u202e\"", ``, ``}
	for _, text := range append(want[:4:4], `["see c4n4ry-value"]`, `"info\nline"`) {
		s.Plan.Inputs = append(s.Plan.Inputs, v1alpha1.PlanInput{Path: "a", ChartValue: text})
	}
	known.RedactStatus(s)
	for i, in := range s.Plan.Inputs {
		if in.ChartValue != want[i] {
			t.Errorf("%q, want %q", in.ChartValue, want[i])
		}
	}
}

// walk visits every string in v with its field path.
func walk(v reflect.Value, path string, visit func(path, text string)) {
	switch v.Kind() {
	case reflect.String:
		visit(path, v.String())
	case reflect.Pointer:
		walk(v.Elem(), path, visit)
	case reflect.Slice:
		for i := range v.Len() {
			walk(v.Index(i), path, visit)
		}
	case reflect.Map:
		for _, key := range v.MapKeys() {
			walk(key, path, visit)
			walk(v.MapIndex(key), path, visit)
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[metav1.Time]() {
			return
		}
		for i := range v.NumField() {
			walk(v.Field(i), strings.TrimPrefix(path+"."+v.Type().Field(i).Name, "."), visit)
		}
	}
}

func TestRedact_Encodings(t *testing.T) {
	const value = "s3cret-And/Quite=long"
	known := &Secrets{AddonName: "example"}
	known.Add(value, "example", "Service")
	known.AddTree(map[string]any{"pin": int64(8675309), "port": int64(5432), "list": []any{"in-a-list"}})
	r := known.Redactor()
	for _, text := range []string{
		value, strings.ToUpper(value), strings.ToLower(value), "x" + value + "y", "cm-8675309", "in-a-list", "see IN-A-LIST",
		"s3cret-And%2FQuite%3Dlong", hex.EncodeToString([]byte(value)),
		base64.StdEncoding.EncodeToString([]byte(value)), base64.RawURLEncoding.EncodeToString([]byte(value)),
		base64.StdEncoding.EncodeToString([]byte("user:" + value + "@host")),
		"s3cret-And/\x07Quite=long",
		"env[PPP" + value[:12] + "…]", strings.ToUpper(value[:9]) + "…", "a… " + value[:7] + "… and more…",
	} {
		got := r.Line(text)
		if !strings.Contains(got, redact.Placeholder) || strings.Contains(strings.ToLower(got), "s3cret") || strings.Contains(got, "8675309") {
			t.Errorf("%q becomes %q", text, got)
		}
	}
	for _, text := range []string{"example", "Deployment/example is waiting…", "port 5432", "s3c…", "nothing…", "…"} {
		if got := r.Line(text); got != text {
			t.Errorf("%q becomes %q", text, got)
		}
	}
	s := &v1alpha1.ZaentrumAddonStatus{Plan: &v1alpha1.Plan{Objects: []v1alpha1.ObjectRef{{Kind: "Service", Name: "Service"}}}}
	known.RedactStatus(s)
	if got := s.Plan.Objects[0]; got.Kind != "Service" || got.Name != redact.Placeholder {
		t.Errorf("want the name redacted but not the kind: %+v", got)
	}
}

func TestRedact_MultilineSecret(t *testing.T) {
	const secret = "P4ss/word+\"x\nsecond line"
	known := &Secrets{}
	known.Add(secret)
	known.AddTree(map[string]any{"a": []any{"hidden-in-a-list"}})
	for _, text := range []string{
		secret, "see p4ss/word+\"x here", "second line", "UDRzcy93b3JkKyJ4CnNlY29uZCBsaW5l",
		"P4ss%2Fword%2B%22x%0Asecond+line", `P4ss/word+\"x\nsecond line`, "hidden-in-a-list", "P4ss/word+\"x second line",
	} {
		s := &v1alpha1.ZaentrumAddonStatus{Message: text, Conditions: []metav1.Condition{{Message: text}}}
		known.RedactStatus(s)
		for _, part := range []string{"word", "second", "UDRz", "hidden"} {
			if strings.Contains(s.Message+s.Conditions[0].Message, part) {
				t.Errorf("%q became %q", text, s.Message)
			}
		}
	}
	s := &v1alpha1.ZaentrumAddonStatus{Message: "nothing to hide"}
	known.RedactStatus(s)
	if s.Message != "nothing to hide" {
		t.Errorf("%q", s.Message)
	}
}

func TestSecretSet_IgnoresDuplicates(t *testing.T) {
	known := &Secrets{}
	if known.Add("c4n4ry", "c4n4ry"); len(known.values) != 1 {
		t.Errorf("%d values", len(known.values))
	}
}

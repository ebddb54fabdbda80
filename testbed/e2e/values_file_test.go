package e2e

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// pushTill publishes a chart whose ConfigMap shows the values that it gets.
func (h *harness) pushTill() {
	h.push("till", "1.0.0", map[string]string{
		"values.yaml": "{image: {tag: '1.0'}, country: DE, guests: false, storage: {persistent: false}, flags: [a, b], round: 0, table: []}",
		"templates/app.yaml": `
{apiVersion: v1, kind: Service, metadata: {name: till}, spec: {selector: {app: till}, ports: [{port: 80}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: till}
spec:
  selector: {matchLabels: {app: till}}
  template:
    metadata: {labels: {app: till}}
    spec:
      securityContext: {runAsUser: 1000}
      containers: [{name: till, image: "example.org/till:1"}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: till}
data:
  mark: "{{ .Values.image.tag }} {{ .Values.country }} {{ not (not .Values.guests) }} {{ (.Values.storage).persistent }} {{ .Values.flags }}"
  round: "{{ .Values.round }}"
{{- if (.Values.storage).persistent }}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: till}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}} }
{{- end }}
`,
	})
}

// waitTill waits until the ConfigMap shows these values.
func (h *harness) waitTill(want string) {
	h.Helper()
	h.waitField("cm/till", ".data.mark", want)
}

func (h *harness) valuesFile(text string) string {
	name := filepath.Join(h.TempDir(), "mine.yaml")
	h.must(os.WriteFile(name, []byte(text), 0o600))
	return name
}

const encryptedValues = `{guests: "ENC[AES256_GCM,data:bm8=]", sops: {mac: "ENC[AES256_GCM,data:bWFj]"}}`

func TestValuesFile_IsCorrectedOrRefused(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.pushTill()
	add := []string{"addon", "add", h.ref("till"), "--version", "1.0.0"}
	upgrade := []string{"addon", "upgrade", "till", "--yes"}
	run := func(exit int, command []string, want string, args ...string) {
		t.Helper()
		if r := h.zae(exit, append(command, args...)...); !strings.Contains(r.Stdout+r.Stderr, want) {
			t.Errorf("missing %q in %s", want, r)
		}
	}
	deploys := h.waitTill
	mistakes := map[string]string{
		"country: NO":                "country is read as a boolean",
		"storage:":                   "storage has no value",
		"storage.persistent: true":   "storage.persistent is written as one key",
		"storag: {persistent: true}": "did you mean storage?",
		encryptedValues:              "encrypted with SOPS",
	}

	for text, want := range mistakes {
		run(2, add, want, "--yes", "-f", h.valuesFile(text))
	}
	run(2, add, "would drop flags[1]", "--plan-only", "--yes", "--set", "flags[0]=c")
	run(2, add, "did you mean storage.persistent?", "--yes", "--set", "storage.persistant=true")
	if left := h.list("zaentrumaddon", ""); len(left) > 0 {
		t.Fatalf("refused commands left %v", left)
	}

	// The page sends how its pasted document was written.
	pasted := h.api(http.StatusOK, "admin", http.MethodPost, "/api/portal/addon-previews", `{
		"create": {"chart": "`+h.ref("till")+`", "version": "1.0.0", "values": {"image": {"tag": 7.4}, "country": false, "storag": {"persistent": true}}},
		"pasted": {"written": {"image": {"tag": "7.40"}, "country": "NO"}}}`)["pasted"]
	for _, want := range []string{"tag:7.40", "country is read as a boolean", "did you mean storage?"} {
		if got := fmt.Sprint(pasted); !strings.Contains(got, want) {
			t.Errorf("missing %q in the result for pasted values: %s", want, got)
		}
	}

	run(0, add, "", "--yes", "-f", h.valuesFile("{image: {tag: 7.40}, guests: 'false', flags: [a, b, c]}"))
	deploys("7.40 DE false false [a b c]")

	h.waitPhase("till", "Ready") // without a current plan, a refused upgrade is written first, and reverted
	generation := h.get("zaentrumaddon/till", ".metadata.generation")
	for text, want := range mistakes {
		run(2, upgrade, want, "-f", h.valuesFile(text))
	}
	h.must(wait.Equal(h.get("zaentrumaddon/till", ".metadata.generation"), generation))

	run(0, upgrade, "", "-f", h.valuesFile("image: {tag: 7.50}"), "--set", "flags[0]=z")
	deploys("7.50 DE false false [z b c]")

	// A manifest is stored as YAML reads it, so diff warns. Its values render as they are, and can be passed again.
	manifest := fmt.Sprintf(`{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: till},
		spec: {chart: {ref: %q, version: 1.0.0}, values: {image: {tag: 7.60}, storag: {persistent: true}}}}`, h.ref("till"))
	diff := []string{"addon", "diff", "--file", h.valuesFile(manifest)}
	run(0, diff, "spec.values: image.tag is read as a number")
	run(0, diff, "spec.values: storag is not a key of the chart")
	h.kubectl("patch", "zaentrumaddon/till", "--type=merge", "-p", `{"spec": {"values": {"image": {"tag": 7.6}, "guests": "false", "storag": {"a": 1},
		"sops": {"mac": "ENC[AES256_GCM,data:bWFj]"}}}}`)
	deploys("7.6 DE true false [z b c]")
	run(0, upgrade, "", "--set", "country=NL")
	deploys("7.6 NL true false [z b c]")
	run(0, upgrade, "", "-f", h.valuesFile(h.zae(0, "addon", "values", "till", "-o", "yaml").Stdout))
	deploys("7.6 NL false false [z b c]")

	// The page's paste into an installed addon is not refused for what the addon already stores.
	pasted = h.api(http.StatusOK, "admin", http.MethodPost, "/api/portal/addon-previews", `{"name": "till",
		"patch": {"values": {"image": {"tag": 7.7}, "storag": {"a": 1}}}, "pasted": {"written": {"image": {"tag": "7.70"}}}}`)["pasted"]
	h.must(wait.Equal(fmt.Sprint(pasted), "map[values:map[image:map[tag:7.70] storag:map[a:1]]]"))

	// A refused valuesFrom document changes nothing that is deployed.
	aliases := "a: [&k " + strings.Repeat("x", 10_000) + strings.Repeat(", *k", 1000) + "]"
	h.kubectl("patch", "zaentrumaddon/till", "--type=merge", "-p", `{"spec": {"valuesFrom": [{"kind": "ConfigMap", "name": "zaentrum-addon-till-more"}]}}`)
	for text, want := range map[string]string{encryptedValues: "is encrypted with SOPS", aliases: "line 1: too many alias expansions"} {
		h.apply(fmt.Sprintf(`{apiVersion: v1, kind: ConfigMap, data: {values.yaml: %q},
			metadata: {name: zaentrum-addon-till-more, labels: {zaentrum.io/addon: till}}}`, text))
		wait.For(h, "the plan reports: "+want, func() error {
			if got := h.get("zaentrumaddon/till", ".status.plan.valuesErrors"); !strings.Contains(got, want) {
				return fmt.Errorf("the errors are %s", got)
			}
			return nil
		})
		deploys("7.6 NL false false [z b c]")
	}
}

func TestValuesFile_IndexEditsAKeptList(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.pushTill()
	add := []string{"addon", "add", h.ref("till"), "--version", "1.0.0", "--yes", "--set"}
	h.zae(0, append(add, "flags={a,b,c},storage.persistent=true")...)
	h.waitTill("1.0 DE false true [a b c]")
	h.waitPhase("till", "Ready")
	h.zae(0, "addon", "remove", "till", "--keep-data", "--yes")
	h.zae(0, append(add, "flags[0]=z")...)
	h.waitTill("1.0 DE false true [z b c]")
}

func TestValuesFile_IsRetypedForABlockedPlan(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.push("safe", "1.0.0", map[string]string{
		"values.yaml":        "{code: '1', owner: ''}",
		"templates/app.yaml": `{{ required "owner is required" .Values.owner }}`,
	})
	h.zae(1, "addon", "add", h.ref("safe"), "--version", "1.0.0", "--plan-only", "--yes", "-f", h.valuesFile("code: 0077"))
	h.must(wait.Equal(h.get("zaentrumaddon/safe", ".spec.values.code"), "0077"))
}

func TestValuesFile_TypoBesideAMissingInputLeavesNoAddon(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.push("safe", "1.0.0", map[string]string{
		"values.yaml":        "{storage: {persistent: false}, owner: ''}",
		"values.schema.json": `{"properties": {"owner": {"type": "string"}}}`,
		"templates/app.yaml": `{apiVersion: v1, kind: ConfigMap, metadata: {name: safe},
			data: {owner: {{ required "owner is required" .Values.owner }}, persistent: "{{ .Values.storage.persistent }}"} }`,
	})
	refused := func(exit int, want string, flags ...string) {
		t.Helper()
		add := []string{"addon", "add", h.ref("safe"), "--version", "1.0.0", "--yes"}
		h.checkOutput(h.zae(exit, append(add, flags...)...), want)
		if left := h.list("zaentrumaddon", ""); len(left) > 0 {
			t.Fatalf("with %v, the refused command left %v", flags, left)
		}
	}
	typo := h.valuesFile("storag: {persistent: true}")
	refused(2, "did you mean storage", "-f", typo)
	refused(2, "did you mean storage", "-f", typo, "--plan-only")
	refused(1, "not in the chart's schema", "--set", "unrelated=1")
	refused(1, "not in the chart's schema", "--set", "unrelated=1", "--plan-only")
}

func TestHistory_OfLargeValuesFitsTheMemoryLimit(t *testing.T) {
	slow(t)
	const revisions, limitMiB = 50, 300
	h := newHarness(t)
	h.login()
	h.pushTill()
	var table strings.Builder
	table.WriteString("table:\n-\n") // outside a list, kube-apiserver would track the manager of each key
	for i := range 42_000 {
		fmt.Fprintf(&table, "  k%d: {v: 1}\n", i)
	}
	h.zae(0, "addon", "add", h.ref("till"), "--version", "1.0.0", "--yes", "-f", h.valuesFile(table.String()))
	h.waitPhase("till", "Ready")
	for round := 1; round <= 2; round++ {
		h.kubectl("patch", "zaentrumaddon/till", "--type=merge", "-p", fmt.Sprintf(`{"spec": {"values": {"round": %d}}}`, round))
		h.waitField("zaentrumaddon/till", ".status.history[0].revision", fmt.Sprint(round+1))
	}
	h.must(h.Operator.Kill())
	h.extendHistory("till", revisions)

	h.restart(h.API) // resets its peak
	history := h.zae(0, "addon", "history", "till").Stdout
	if got := strings.Count(history, "values: round"); got != revisions-1 {
		t.Errorf("the history describes %d changes, want %d:\n%s", got, revisions-1, history)
	}
	peak := peakMemory(h.API.PID()) >> 20
	t.Logf("the API server's peak is %d MiB", peak)
	if peak > limitMiB {
		t.Errorf("that is over its limit of %d MiB", limitMiB)
	}
}

// extendHistory fills an addon's history with copies of its second and third entries, in turn. Creating each revision would
// take ten minutes, because every write of a large addon costs kube-apiserver seconds. The API server reads the values of
// each entry from its ConfigMaps either way.
func (h *harness) extendHistory(name string, revisions int) {
	h.Helper()
	var recorded []map[string]any
	h.must(json.Unmarshal([]byte(h.get("zaentrumaddon/"+name, ".status.history")), &recorded))

	history := recorded[:1:1]
	for i := range revisions - 1 {
		history = append(history, maps.Clone(recorded[1+i%2]))
	}
	for i, entry := range history {
		entry["revision"] = revisions - i
	}
	patch, err := json.Marshal(map[string]any{"status": map[string]any{"history": history}})
	h.must(err)
	h.kubectl("patch", "zaentrumaddon/"+name, "--subresource=status", "--type=merge", "-p", string(patch))
}

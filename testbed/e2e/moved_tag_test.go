package e2e

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// contentChanged returns the messages of ContentChanged events.
func (h *harness) contentChanged() []string {
	h.Helper()
	out := h.get("events", `range .items[?(@.reason=="ContentChanged")]}{.message}{"\n"}{end`)
	return strings.FieldsFunc(out, func(r rune) bool { return r == '\n' })
}

func TestMovedTag_WaitsForReview(t *testing.T) {
	h := newHarness(t)
	h.login()
	const name = "moving-read"
	one := h.publish(name, "1.0.0", "one")
	h.api(http.StatusAccepted, "admin", http.MethodPost, "/api/portal/addon-charts", map[string]any{"chart": h.ref(name), "version": "1.0.0"})
	h.waitPhase(name, "Planned")

	// The tag moves between plan and install. The planned content is installed.
	two := h.publish(name, "1.0.0", "two")
	h.api(http.StatusAccepted, "admin", http.MethodPost, "/api/portal/addon-charts/"+name+"/install", nil)
	h.waitPhase(name, "Ready")
	if got := h.mark(name); got != "one" {
		t.Errorf("installed %q, which was not planned", got)
	}
	wait.For(h, "an event is recorded", func() error { return wait.AtLeast(len(h.contentChanged()), 1) })
	if events := h.contentChanged(); len(events) != 1 || !strings.Contains(events[0], one) || !strings.Contains(events[0], two) {
		t.Errorf("events: %q", events)
	}
	for _, field := range []string{".status.message", `.status.conditions[?(@.type=="Planned")].message`, ".status.plan.warnings"} {
		// Poll, because a slow registry temporarily replaces the message.
		wait.For(h, field+" names the new content", func() error { return wait.Contains(h.get("zaddon/"+name, field), two) })
	}
	wait.For(h, "zae addon status reports the new content", func() error {
		r := h.zae(0, "addon", "status", name)
		return wait.Contains(r.Stdout+r.Stderr, "published again")
	})

	// A new plan and install apply the new content.
	h.api(http.StatusAccepted, "admin", http.MethodPatch, "/api/portal/addon-charts/"+name, map[string]any{"suspend": true})
	h.waitPhase(name, "Planned")
	if got := h.get("zaddon/"+name, ".status.plan.chart.digest"); got != two {
		t.Errorf("planned digest = %s, want %s", got, two)
	}
	if got := h.mark(name); got != "one" {
		t.Errorf("%q was deployed before the install", got)
	}
	h.api(http.StatusAccepted, "admin", http.MethodPost, "/api/portal/addon-charts/"+name+"/install", nil)
	h.waitPhase(name, "Ready")
	wait.For(h, "the new content is applied", func() error { return wait.Equal(h.mark(name), "two") })
	if events := h.contentChanged(); len(events) != 1 {
		t.Errorf("events: %q", events)
	}
}

func TestMovedTag_RollsOutWithoutReview(t *testing.T) {
	h := newHarness(t)
	const name = "moving-unread"
	one := h.publish(name, "1.0.0", "one")
	h.apply("apiVersion: zaentrum.io/v1alpha1\nkind: ZaentrumAddon\nmetadata: {name: " + name + "}\nspec: {chart: {ref: \"" + h.ref(name) + "\", version: 1.0.0}}\n")
	h.waitPhase(name, "Ready")
	if got := h.get("zaddon/"+name, ".status.reviewed"); got != "" && got != "false" {
		t.Errorf("reviewed = %s for an addon that was never suspended", got)
	}
	two := h.publish(name, "1.0.0", "two")
	h.kubectl("annotate", "zaddon", name, "reconcile=again")
	wait.For(h, "the new content is applied", func() error { return wait.Equal(h.mark(name), "two") })
	wait.For(h, "an event is recorded", func() error { return wait.AtLeast(len(h.contentChanged()), 1) })
	h.kubectl("annotate", "--overwrite", "zaddon", name, "reconcile=once-more")
	h.waitPhase(name, "Ready")
	if events := h.contentChanged(); len(events) != 1 || !strings.Contains(events[0], one) || !strings.Contains(events[0], two) {
		t.Errorf("events: %q", events)
	}
	if got := h.get("zaddon/"+name, ".status.lastAppliedChart.digest"); got != two {
		t.Errorf("lastAppliedChart is %s, not %s", got, two)
	}
}

// TestRestore_ChartThatItsRegistryLacks has the case of a restored addon.
func TestMovedTag_DiffShowsWhatAnApplyDeploys(t *testing.T) {
	h := newHarness(t)
	h.login()
	for name, want := range map[string]string{"reviewed": "one", "unreviewed": "two"} {
		file := filepath.Join(t.TempDir(), "addon.yaml")
		apply := func(fields string) {
			manifest := "apiVersion: zaentrum.io/v1alpha1\nkind: ZaentrumAddon\nmetadata: {name: " + name + "}\n" +
				"spec: {chart: {ref: \"" + h.ref(name) + "\", version: 1.0.0}" + fields + "}\n"
			h.must(os.WriteFile(file, []byte(manifest), 0o600))
			h.kubectl("apply", "--server-side", "-f", file)
		}
		h.publish(name, "1.0.0", "one")
		if name == "reviewed" {
			apply(", suspend: true")
			h.waitPhase(name, "Planned")
		}
		apply("")
		h.waitPhase(name, "Ready")
		moved := h.publish(name, "1.0.0", "two")

		previewed := "two"
		if diff := h.zae(0, "addon", "diff", "--file", file); !strings.Contains(diff.Stdout, `mark: "two"`) {
			previewed = h.mark(name) // the operator may already have followed the tag
		}
		if previewed != want {
			t.Errorf("%s: diff --file previews the chart %q, want %q", name, previewed, want)
		}
		if name == "reviewed" {
			h.checkOutput(h.zae(0, "addon", "diff", name, "--version", "1.0.0"), `mark: "two"`)
		}

		apply("")
		h.kubectl("annotate", "zaddon", name, "reconcile=again")
		wait.For(h, "the operator has seen the moved tag", func() error { return wait.Contains(strings.Join(h.contentChanged(), "\n"), moved) })
		wait.For(h, "the previewed chart is deployed", func() error { return wait.Equal(h.mark(name), want) })
	}
}

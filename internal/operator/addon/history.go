package addon

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/operator/addon/redact"
)

const (
	maxHistoryValuesBytes = 16 << 10
	// Shorter secrets would match plain values by coincidence, and the spec shows those values anyway.
	minHistorySecretLength = 8
)

// updateHistory adds the applied revision, unless it equals the latest.
func updateHistory(history []v1alpha1.Installation, a *v1alpha1.ZaentrumAddon, o *outcome, now metav1.Time) []v1alpha1.Installation {
	if isDeployed(history, a.Generation, o.applied) {
		return withPin(history, a)
	}
	revision := v1alpha1.Installation{
		Chart: *o.applied, ValuesFrom: slices.Clone(a.Spec.ValuesFrom), InstalledAt: now, Generation: a.Generation,
		DigestPinned: a.Spec.Chart.Digest != "",
	}
	if o.plan != nil {
		revision.ChartVersion = truncate(redact.Printable(o.plan.Chart.Version), maxChartText)
	}
	if a.Spec.Values != nil && len(a.Spec.Values.Raw) > 0 {
		revision.Values = &runtime.RawExtension{Raw: compacted(a.Spec.Values.Raw)}
	}
	if revision.Values != nil && (len(revision.Values.Raw) > maxHistoryValuesBytes || hasPlainSecret(a, o.plan)) {
		omitValues(&revision)
	}
	if len(history) > 0 && sameInstallation(history[0], revision) {
		return withPin(history, a)
	}
	history = append([]v1alpha1.Installation{revision}, history...)
	v1alpha1.NumberRevisions(history)
	if len(history) <= v1alpha1.MaxHistory {
		return history
	}
	kept, rest := slices.Clone(history[:v1alpha1.MaxHistory]), history[v1alpha1.MaxHistory:]
	ready := func(i v1alpha1.Installation) bool { return i.Ready }
	if good := slices.IndexFunc(rest, ready); good >= 0 && !slices.ContainsFunc(kept, ready) {
		kept[len(kept)-1] = rest[good] // keep a rollback target
	}
	return kept
}

// isDeployed reports whether the latest revision was applied from this generation and chart.
func isDeployed(history []v1alpha1.Installation, generation int64, chart *v1alpha1.AppliedChart) bool {
	return len(history) > 0 && history[0].Generation == generation && history[0].Chart == *chart
}

// withPin records whether the latest revision is pinned. Earlier zae versions did not record this, and without it,
// discarding a pending change would drop the digest from the spec.
func withPin(history []v1alpha1.Installation, a *v1alpha1.ZaentrumAddon) []v1alpha1.Installation {
	history = slices.Clone(history)
	history[0].DigestPinned = a.Spec.Chart.Digest != ""
	return history
}

// sameInstallation compares chart and values. A revision with omitted values equals no other.
func sameInstallation(a, b v1alpha1.Installation) bool {
	if a.Chart != b.Chart || a.ValuesLeftOut || b.ValuesLeftOut || !slices.Equal(a.ValuesFrom, b.ValuesFrom) {
		return false
	}
	raw := func(v *runtime.RawExtension) []byte {
		if v == nil || string(v.Raw) == "{}" {
			return nil
		}
		return v.Raw
	}
	return bytes.Equal(raw(a.Values), raw(b.Values))
}

// compacted removes whitespace from JSON, so that formatting does not affect comparisons.
func compacted(raw []byte) []byte {
	var out bytes.Buffer
	if json.Compact(&out, raw) != nil {
		return slices.Clone(raw)
	}
	return out.Bytes()
}

func omitValues(revision *v1alpha1.Installation) {
	if revision.Values != nil {
		revision.Values, revision.ValuesLeftOut = nil, true
	}
}

// hasPlainSecret reports whether spec.values may contain a secret input.
func hasPlainSecret(a *v1alpha1.ZaentrumAddon, p *v1alpha1.Plan) bool {
	if p == nil {
		return true
	}
	schema, err := inputs.Describe([]byte(p.ValuesSchema))
	tree, valuesErr := plainValues(a)
	return err != nil || valuesErr != nil || len(schema.PlainSecrets(tree)) > 0
}

// foundInValues reports whether a values document contains a known secret.
func (s *secretSet) foundInValues(v *runtime.RawExtension) bool {
	if v == nil {
		return false
	}
	var tree any
	if json.Unmarshal(v.Raw, &tree) != nil {
		return true
	}
	return s.foundIn(tree)
}

func (s *secretSet) foundIn(v any) bool {
	switch v := v.(type) {
	case string:
		return slices.ContainsFunc(s.values, func(secret string) bool {
			return len(secret) >= minHistorySecretLength && strings.Contains(v, secret)
		})
	case []any:
		return slices.ContainsFunc(v, s.foundIn)
	case map[string]any:
		for _, item := range v {
			if s.foundIn(item) {
				return true
			}
		}
	}
	return false
}

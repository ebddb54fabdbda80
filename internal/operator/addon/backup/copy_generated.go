package backup

import (
	"context"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/render/random"
	"zaentrum.io/zae/internal/values"
)

// With its source's generated values, a copy could forge the source's sessions. Without them, it cannot read encrypted rows.
// spec.keepSecrets decides.

// generatedCopier gives an addon the generated values of its source.
type generatedCopier struct {
	*taskState
	objects objectReader
}

// generatedSecret returns an addon's Secret for generated values, with this content.
func generatedSecret(addon string, data map[string][]byte) corev1.Secret {
	s := corev1.Secret{
		Data:   data,
		Name:   v1alpha1.GeneratedSecretName(addon),
		Labels: map[string]string{v1alpha1.LabelAddon: addon},
	}
	return s
}

// generatedData returns a copy of the record's generated values.
func (rec *record) generatedData() map[string][]byte {
	data := map[string][]byte{}
	for _, s := range rec.generatedSecrets() {
		maps.Copy(data, s.Data)
	}
	return data
}

// generatedDifference is how a source's generated values differ from the addon's.
type generatedDifference struct {
	// replacements has the source's value for each of the addon's keys that has another one.
	replacements map[string][]byte
	// unmatched names the source's values that the addon does not generate. They are never copied.
	unmatched []string
}

func (r generatedCopier) compare(ctx context.Context, target *record) (generatedDifference, error) {
	d := generatedDifference{replacements: map[string][]byte{}}
	own := &corev1.Secret{}
	if _, err := r.objects.get(ctx, v1alpha1.GeneratedSecretName(r.task.Spec.Addon), own); err != nil {
		return d, err
	}

	saved := target.generatedData()
	delete(saved, values.ClientSecretPath) // it identifies the source to zae, and protects none of its data
	for key, value := range saved {
		if random.IsRecordKey(key) {
			continue
		}
		current, generates := own.Data[key]
		if !generates {
			d.unmatched = append(d.unmatched, key)
		} else if !slices.Equal(current, value) {
			d.replacements[key] = value
		}
	}

	transfer := randomRecord(own.Data).TransferFrom(randomRecord(saved), r.localNames)
	for key, entry := range transfer.Entries {
		d.replacements[key] = []byte(entry)
	}
	for _, field := range transfer.Unmatched {
		d.unmatched = append(d.unmatched, field.String())
	}
	return d, nil
}

// names returns the paths of the inputs and the fields of the random keys that differ.
func (d generatedDifference) names() []string {
	keys := slices.Collect(maps.Keys(d.replacements))
	fields := random.DescribeKeys(keys)
	return distinct(slices.Concat(slices.DeleteFunc(keys, random.IsRecordKey), fields))
}

func randomRecord(generated map[string][]byte) random.Record {
	entries := random.Record{}
	for key, value := range generated {
		if random.IsRecordKey(key) {
			entries[key] = string(value)
		}
	}
	return entries
}

// plan adds the generated values that differ, and what the choice means.
func (r generatedCopier) plan(ctx context.Context, target *record, p *v1alpha1.RestorePlan) error {
	d, err := r.compare(ctx, target)
	if err != nil {
		return err
	}
	r.planSecrets(p, d.names())

	source := r.task.Spec.From
	names := display.JoinFirst(d.names(), 5)
	if p.SecretsChoice == v1alpha1.SecretsRestored {
		addAlert(p, effect.AlertSharedSecret, "anyone who controls "+r.task.Spec.Addon+" can forge what "+source+" signs with "+names)
	}
	if p.SecretsChoice == v1alpha1.SecretsKept {
		addAlert(p, effect.AlertMissingSecret, "data that "+source+" has encrypted with "+names+" is unreadable in the copy")
	}
	if len(d.unmatched) > 0 {
		r.warn("%s does not generate these values of %s, so they are not copied: %s",
			r.task.Spec.Addon, source, display.JoinFirst(distinct(d.unmatched), 5))
	}
	return nil
}

// resolve returns the record to write, which has generated values only if the user has asked for the source's.
func (r generatedCopier) resolve(ctx context.Context, target *record) (*record, error) {
	out := *target
	out.Secrets = nil
	if !r.replacesSecrets() {
		return &out, nil
	}
	d, err := r.compare(ctx, target)
	if err != nil {
		return nil, err
	}
	if len(d.replacements) > 0 {
		out.Secrets = []corev1.Secret{generatedSecret(r.task.Spec.Addon, d.replacements)}
	}
	return &out, nil
}

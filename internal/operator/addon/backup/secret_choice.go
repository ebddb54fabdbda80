package backup

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// If an installed addon's secret inputs differ from a backup's, neither is a safe default: the earlier secret may have
// leaked, and the backup's data may need it. spec.keepSecrets decides.

// maxPlanItems limits each list of changes in a plan.
const maxPlanItems = 50

// valuesComparer compares the values of a backup with those of the installed addon.
type valuesComparer struct {
	*taskState
	addons   Addons
	capturer capturer
}

// valuesComparison is what a restore would change in an addon's values.
type valuesComparison struct {
	target, current *record
	// inline has the paths of the secret inputs in either spec.values.
	inline [][]string
	// plain has the paths of the other values and of the bindings that differ.
	plain []string
	// changed names the secrets that have another value in the backup, added those that only the backup has, and cleared
	// those that only the addon has.
	changed, added, cleared []string
}

func (c valuesComparison) secrets() []string {
	return distinct(slices.Concat(c.changed, c.added, c.cleared))
}

// compare finds no difference if the addon is not installed.
func (r valuesComparer) compare(ctx context.Context, target *record) (valuesComparison, error) {
	c := valuesComparison{target: target}
	if !r.installed() {
		return c, nil
	}

	current, err := r.currentValues(ctx, target)
	if err != nil {
		return c, err
	}
	c.current = current
	c.inline = inlineSecrets(r.addon, target, current)

	savedSecrets, savedPlain := target.splitValues(c.inline)
	currentSecrets, currentPlain := current.splitValues(c.inline)
	for _, path := range changedPaths(savedPlain, currentPlain) {
		c.plain = append(c.plain, values.JoinPath(path))
	}

	for _, path := range changedPaths(savedSecrets, currentSecrets) {
		if target.binds(values.JoinPath(path)) { // the binding returns with its database
			continue
		}
		_, isSaved := values.Get(savedSecrets, path)
		_, isSet := values.Get(currentSecrets, path)
		switch {
		case !isSaved:
			c.cleared = append(c.cleared, current.secretName(path))
		case isSet, current.binds(values.JoinPath(path)):
			c.changed = append(c.changed, target.secretName(path))
		default:
			c.added = append(c.added, target.secretName(path))
		}
	}
	return c, nil
}

// currentValues returns a record with the addon's spec and values objects. A pending change that nobody has confirmed does
// not count.
func (r valuesComparer) currentValues(ctx context.Context, target *record) (*record, error) {
	current := &record{}
	current.Addon.Name = r.addon.Name
	current.Addon.Spec = r.addon.Spec
	if r.addon.Spec.Suspend {
		spec, err := r.addons.DeployedSpec(ctx, r.addon)
		if err != nil {
			return nil, failf(v1alpha1.BackupUnavailable, "%v", err)
		}
		current.Addon.Spec = spec
	}
	if err := r.capturer.captureValues(ctx, current); err != nil {
		return nil, err
	}

	// A Secret that the spec still names was lost rather than replaced, and the restore is how it returns.
	for _, source := range current.Addon.Spec.ValuesFrom {
		saved := target.secret(source.Name)
		if saved != nil && current.isSecret(source) && !source.Optional && current.secret(source.Name) == nil {
			current.Secrets = append(current.Secrets, *saved)
		}
	}
	return current, nil
}

// inlineSecrets returns the paths of the secret inputs in the records' spec.values. A list with a secret counts as a whole.
func inlineSecrets(a *v1alpha1.ZaentrumAddon, records ...*record) (paths [][]string) {
	schema, err := inputs.Describe([]byte(cmp.Or(a.Status.Plan, &v1alpha1.Plan{}).ValuesSchema))
	if err != nil {
		return nil
	}
	var names []string
	for _, rec := range records {
		for _, name := range schema.PlainSecrets(rec.plainValues()) {
			list, _, _ := strings.Cut(name, "[")
			names = append(names, list)
		}
	}
	for _, name := range distinct(names) {
		if path, err := values.ParsePath(name); err == nil {
			paths = append(paths, path)
		}
	}
	return paths
}

// plan adds the differences to a plan, and returns the record with the secrets that the restore would write.
func (r valuesComparer) plan(ctx context.Context, target *record, p *v1alpha1.RestorePlan) (*record, error) {
	c, err := r.compare(ctx, target)
	if err != nil {
		return nil, err
	}
	p.Values = display.LimitLines(c.plain, maxPlanItems)
	r.planSecrets(p, c.secrets())

	if p.SecretsChoice == v1alpha1.SecretsKept {
		addAlerts(p, effect.AlertMissingSecret, "the backup has the secret %s, which stays unset", c.added)
		return target.withSecretsOf(c.current, c.inline)
	}
	addAlerts(p, effect.AlertSecret, "restores the secret %s from the backup", slices.Concat(c.changed, c.added))
	addAlerts(p, effect.AlertSecret, "clears the secret %s, which the backup does not have", c.cleared)
	return target, nil
}

// planSecrets lists the secrets that differ, and what the task does with them.
func (t *taskState) planSecrets(p *v1alpha1.RestorePlan, names []string) {
	if len(names) == 0 {
		return
	}
	p.Secrets = display.LimitLines(names, maxPlanItems)
	switch keep := t.task.Spec.KeepSecrets; {
	case keep == nil:
		p.SecretsChoice = v1alpha1.SecretsUndecided
	case *keep:
		p.SecretsChoice = v1alpha1.SecretsKept
	default:
		p.SecretsChoice = v1alpha1.SecretsRestored
	}
}

// replacesSecrets reports whether the user has asked for the backup's secrets.
func (t *taskState) replacesSecrets() bool {
	keep := t.task.Spec.KeepSecrets
	return keep != nil && !*keep
}

// resolve returns the record to write. It compares again, because a secret may have been rotated since the plan. Such a
// secret stays, unless the user has asked for the backup's.
func (r valuesComparer) resolve(ctx context.Context, target *record) (*record, error) {
	if r.replacesSecrets() {
		return target, nil
	}
	c, err := r.compare(ctx, target)
	if err != nil {
		return nil, err
	}
	if len(c.secrets()) == 0 {
		return target, nil
	}
	if r.task.Spec.KeepSecrets == nil {
		r.warn("these secrets were changed during the restore, and keep their new values: %s", display.JoinFirst(c.secrets(), 5))
	}
	return target.withSecretsOf(c.current, c.inline)
}

// checkSecretsChosen fails a confirmed restore whose plan leaves the choice open.
func checkSecretsChosen(p *v1alpha1.RestorePlan) error {
	if p.SecretsChoice != v1alpha1.SecretsUndecided {
		return nil
	}
	subject := "secrets"
	if p.From != "" {
		subject = "generated values"
	}
	return failf(v1alpha1.BackupSecretsDiffer, "these %s differ from the backup's: %s; to keep the current ones, restore with --keep-secrets, "+
		"or else with --keep-secrets=false; in a task, set spec.keepSecrets", subject, display.JoinFirst(p.Secrets, 5))
}

// addAlerts adds an alert for each subject.
func addAlerts(p *v1alpha1.RestorePlan, title, format string, subjects []string) {
	var messages []string
	for _, subject := range distinct(subjects) {
		messages = append(messages, fmt.Sprintf(format, subject))
	}
	for _, message := range display.LimitLines(messages, maxPlanItems) {
		addAlert(p, title, message)
	}
}

func addAlert(p *v1alpha1.RestorePlan, title, message string) {
	p.Alerts = append(p.Alerts, v1alpha1.RestoreAlert{Alert: title, Message: display.Fit(message, maxMessage)})
}

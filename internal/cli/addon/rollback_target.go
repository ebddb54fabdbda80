package addon

import (
	"context"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/cli/shared/valueflags"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// planRollback returns the server's answer for the revision that the flags select. By default, the server selects the
// previous healthy revision.
func planRollback(ctx context.Context, c *client.Client, addon *apitype.AddonChart, o *rollbackOptions) (*apitype.Rollback, error) {
	number := int64(o.revision)
	if number != 0 || o.to != 0 {
		revision, err := findRevision(ctx, c, addon, number, o.to)
		if err != nil {
			return nil, err
		}
		number = revision.Revision
		if number == 0 { // an older server does not number revisions
			return rollbackFromHistory(addon, revision), nil
		}
	}
	got, err := c.Rollback(ctx, addon.Name, number, o.keepSecrets)
	switch code := fault.CodeOf(err); {
	case code == fault.NotFound: // the addon exists, so the server lacks the endpoint
		revision, err := findRevision(ctx, c, addon, number, 0)
		if err != nil {
			return nil, err
		}
		return rollbackFromHistory(addon, revision), nil
	case code == fault.Invalid && number == 0:
		return nil, noHealthyRevision(addon.Name)
	case err != nil:
		return nil, err
	}
	return &got.Doc, nil
}

// findRevision looks a revision up in the history. If number and position are 0, it returns the newest healthy revision
// other than the running one.
func findRevision(ctx context.Context, c *client.Client, addon *apitype.AddonChart, number int64, position int) (apitype.Install, error) {
	history, err := c.History(ctx, addon.Name)
	if err != nil {
		return apitype.Install{}, err
	}
	selectsDefault := number == 0 && position == 0
	for i, revision := range history.Doc.Installs {
		isDefault := selectsDefault && revision.Ready && differsFrom(addon, &revision)
		hasNumber := number != 0 && revision.Revision == number
		if isDefault || hasNumber || i+1 == position {
			return revision, nil
		}
	}
	switch {
	case number != 0:
		return apitype.Install{}, fault.New(fault.Usage, "--revision %d: not in the history of %s; %s",
			number, addon.Name, valueflags.NothingSent).
			WithHint("to list revisions: zae addon history %s", addon.Name)
	case position != 0:
		count := display.Count(len(history.Doc.Installs), "revision")
		return apitype.Install{}, fault.New(fault.Usage, "--to %d: %s has only %s; %s", position, addon.Name, count, valueflags.NothingSent).
			WithHint("to list revisions: zae addon rollback %s --list", addon.Name)
	}
	return apitype.Install{}, noHealthyRevision(addon.Name)
}

func noHealthyRevision(name string) error {
	return fault.New(fault.Invalid, "cannot roll back: %s has no previous healthy revision", name).
		WithHint("to list the revisions that --revision can select: zae addon history %s", name)
}

// rollbackFromHistory stands in for the rollback endpoint, which the first release lacks. The plan reports a Secret
// that no longer exists.
func rollbackFromHistory(addon *apitype.AddonChart, revision apitype.Install) *apitype.Rollback {
	rollback := &apitype.Rollback{Name: addon.Name, Target: revision}
	if revision.ValuesLeftOut {
		revision.Values = addon.Values
		rollback.Notes = []string{"the revision's plain values were not recorded; keeping the current values"}
	}
	rollback.Patch = revisionPatch(addon, revision)
	rollback.Unchanged = !differsFrom(addon, &revision)
	return rollback
}

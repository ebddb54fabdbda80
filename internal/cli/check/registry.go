package check

import (
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/watch"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// defaultFetch is how long the operator may take to fetch and plan a chart in a check: longer than it gives a registry.
const defaultFetch = 2 * time.Minute

// checkRegistry has the operator fetch the chart, if there is one, and makes that the finding of its registry. Only the operator can tell what it
// reaches, and it fetches nothing but what an addon asks for: there is one while it does, suspended, so that nothing of it
// is ever installed. An error is an interruption.
func (k *checker) checkRegistry(ctx context.Context, c *client.Client) error {
	if k.chart == nil {
		return nil
	}
	ref, err := chart.ParseReference(k.chart.Ref)
	if err != nil {
		return err
	}
	one := result{Name: "registry", About: ref.Host, State: apitype.CheckUnknown}
	if failed := k.firstFailure("charts", "operator"); failed != "" {
		one.Note = "not looked at: " + failed + " failed"
	} else if err := k.fetch(ctx, c, &one); err != nil {
		return err
	}
	// What was known of this registry before is older, and that nothing is known of any is no longer so.
	k.report.Checks = slices.DeleteFunc(k.report.Checks, func(f result) bool {
		return f.Name == one.Name && (f.About == one.About || f.About == "")
	})
	k.report.Checks = append(k.report.Checks, one)
	return nil
}

// firstFailure is the first of these checks that failed; empty when none did.
func (k *checker) firstFailure(names ...string) string {
	for _, one := range k.report.Checks {
		if one.State == apitype.CheckFailed && slices.Contains(names, one.Name) {
			return one.Name
		}
	}
	return ""
}

// fetch leaves an addon planned for the chart, looks at what the operator says, and removes it again whatever comes.
func (k *checker) fetch(ctx context.Context, c *client.Client, one *result) error {
	name := "check-" + strings.ToLower(rand.Text()[:8])
	fail := func(err error) {
		f := fault.From(err)
		one.State, one.Note, one.Hint, one.code = apitype.CheckFailed, f.Message, k.a.Hint(f), fault.CodeOf(err)
	}
	steady, cancel := k.a.WriteContext(ctx)
	defer cancel()
	made, err := c.Create(steady, apitype.CreateRequest{Name: name, Chart: k.chart.Ref, Version: k.chart.Version, Generation: new(int64)})
	if err == nil || cmdutil.MayHaveApplied(err) {
		defer k.remove(ctx, c, name)
	}
	if err != nil {
		fail(err)
		one.Note = "no addon could be made for this check: " + one.Note
		return context.Cause(ctx)
	}
	got, err := watch.Plan(ctx, k.a, c, name, made.Doc.Generation, k.timeout)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case fault.CodeOf(err) == fault.NotReady:
		fail(fault.New(fault.NotReady, "the operator did not plan %s within %s", ui.DisplayRef(k.chart.Ref), k.timeout).
			WithHint("look at the log of zae-operator"))
	case err != nil:
		fail(err)
	case got.Doc.Plan == nil || strings.Contains(got.Doc.Message, chart.AtHand):
		fail(fault.New(fault.Registry, "%s", got.Doc.Message))
	default:
		of := got.Doc.Plan.Chart
		one.State = apitype.CheckOK
		one.Note = fmt.Sprintf("the operator fetched %s from it just now", strings.Join(ui.NonEmpty(of.Name, of.Version), " "))
	}
	return nil
}

// remove takes away the addon of a check, also after an interruption.
func (k *checker) remove(ctx context.Context, c *client.Client, name string) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), k.a.Timing.Revert)
	defer cancel()
	if _, err := c.Delete(ctx, name, false, 0); err != nil && fault.CodeOf(err) != fault.NotFound {
		k.a.Err.Printf("addon %s was made for this check, and could not be removed: %s\n", name, err)
		k.a.Err.Printf("to remove it: zae addon remove %s\n", name)
	}
}

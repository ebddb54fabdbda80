package service

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
)

const outcomeDeleted = "deleted"

type (
	changeResponse = client.Response[apitype.ServiceChange]
	sendFunc       func(context.Context, *client.Client, client.WriteOptions) (*changeResponse, error)
)

// change dry-runs a write to a service, asks for confirmation, applies it and optionally waits for the result.
type change struct {
	writeFlags
	a       *cmdutil.App
	outcome string // created, updated or deleted
}

func (ch *change) run(ctx context.Context, ref servicesv1.Ref, send sendFunc) error {
	c, err := ch.connect(ctx, ch.a)
	if err != nil {
		return err
	}
	planned, err := send(ctx, c, client.WriteOptions{DryRun: true})
	if err != nil {
		return err
	}
	if len(planned.Doc.Fields) == 0 && ch.outcome != outcomeDeleted {
		return ch.finish(ctx, c, ref, planned.Doc, "is up to date")
	}
	if err := ch.review(ctx, ch.a, ref.String(), planned.Doc.Plan, planned.Doc.Fields); err != nil {
		return err
	}
	if ch.dryRun {
		return ch.finish(ctx, c, ref, planned.Doc, "was not "+ch.outcome+" (dry run)")
	}
	writeCtx, cancel := ch.a.WriteContext(ctx)
	defer cancel()
	applied, err := send(writeCtx, c, client.WriteOptions{Confirm: planned.Doc.Confirm})
	if err != nil {
		if cmdutil.MayHaveApplied(err) {
			ch.a.Err.Printf("%s may have been %s; %s\n", ref, ch.outcome, statusHint(ref))
		}
		return err
	}
	if !ch.wait {
		defer ch.a.Err.Printf("%s\n", statusHint(ref))
	}
	return ch.finish(ctx, c, ref, applied.Doc, "is being "+ch.outcome)
}

// finish waits if --wait is set, and prints the result.
func (ch *change) finish(ctx context.Context, c *client.Client, ref servicesv1.Ref, doc apitype.ServiceChange, result string) (err error) {
	switch {
	case !ch.wait:
	case ch.outcome == outcomeDeleted, doc.Service.Status.Phase == servicesv1.PhaseDeleting:
		result, err = "was deleted", ch.waitDeleted(ctx, ch.a, c, ref)
	default:
		result = "is Ready"
		doc.Service, err = ch.waitReady(ctx, ch.a, c, ref)
		connected := meta.FindStatusCondition(doc.Service.Status.Conditions, servicesv1.ConditionConnected)
		if err == nil && connected != nil && connected.Status == metav1.ConditionFalse {
			defer ch.a.Err.Printf("%s the controller cannot connect to %s: %s\n", ui.Style(ui.Changed, "warning:"), ref, connected.Message)
		}
	}
	if err != nil {
		return err
	}
	return ch.a.Print(ch.output, doc, []string{ref.String()}, func() { ch.a.Out.Printf("%s %s\n", ref, result) })
}

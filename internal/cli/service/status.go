package service

import (
	"cmp"
	"context"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/service/serviceplan"
)

func newStatus(a *cmdutil.App) *cobra.Command {
	var o waitFlags
	var watching bool
	cmd := &cobra.Command{
		Use:     "status KIND/NAME",
		Aliases: []string{"get", "describe", "show"},
		Short:   "show a service's status",
		Long: `Show a service's datastore, consumers and operators. Credentials are never shown.

With --watch, print each change until the service is deleted or you press Ctrl-C. With -o json, each
change is a single line.`,
		Example: `  zae service status postgres/main
  zae service status postgres/main --wait -o json`,
	}
	o.register(cmd.Flags(), "the service is Ready")
	registerWatch(cmd.Flags(), &watching)
	return withRef(cmd, func(ctx context.Context, ref servicesv1.Ref) error {
		if watching {
			return watchStatus(ctx, a, ref, &o)
		}
		return runStatus(ctx, a, ref, &o)
	})
}

func runStatus(ctx context.Context, a *cmdutil.App, ref servicesv1.Ref, o *waitFlags) error {
	c, err := o.connect(ctx, a)
	if err != nil {
		return err
	}
	got, err := c.Service(ctx, ref)
	if err != nil {
		return err
	}
	doc := got.Doc
	if o.wait {
		if doc, err = o.waitReady(ctx, a, c, ref); err != nil {
			return err
		}
	}
	return a.Print(o.output, doc, []string{doc.ID()}, func() { printStatus(a, doc) })
}

var connectedText = map[metav1.ConditionStatus]string{
	metav1.ConditionTrue: "yes", metav1.ConditionFalse: "no", metav1.ConditionUnknown: "not checked",
}

func printStatus(a *cmdutil.App, s apitype.Service) {
	p := a.Out
	var t ui.Table
	t.Row("service", s.ID())
	t.Row("phase", phaseText(s.Status.Phase))
	t.Field("message", s.Status.Message)
	t.Row("mode", modeText(s))
	if d := s.Status.Datastore; d != nil {
		t.Field("datastore", strings.Join(ui.NonEmpty(d.Ref, d.Provenance, d.ChartVersion), ", "))
		t.Field("version", d.Version)
		if db := d.Database; db != nil {
			t.Row("database", strings.Join(ui.NonEmpty(db.Name, db.Encoding, cmp.Or(db.ProviderLocale, db.Collate)), ", "))
		}
		if v := d.Storage; v != nil {
			t.Row("storage", strings.Join(ui.NonEmpty(v.Size, v.Class), ", class "))
		}
	}
	if modeText(s) == string(servicesv1.ModeManaged) {
		m := cmp.Or(s.Spec.Managed, &servicesv1.Managed{})
		t.Field("extensions", strings.Join(m.ExtensionNames(), ", "))
		t.Field("memory limit", m.Memory)
		t.Field("CPU limit", m.CPU)
		if m.ConsumersOnly {
			t.Row("network", "only its consumers can connect")
		}
		t.Field("deletion policy", string(s.Spec.DeletionPolicy))
	}
	if s.Spec.DeletionProtection {
		t.Row("deletion protection", "on")
	}
	if s.Spec.CopyData {
		t.Row("copy data", "on, for every migration")
	}
	addBackupRows(a, &t, s)
	t.Field("to be deleted", pendingDeletions(s)...)
	if s.Status.Binding != nil {
		t.Row("connection", "Secret/"+s.Status.Binding.Name)
	}
	if applied, d := s.Status.Applied, s.Status.Datastore; applied != nil && d != nil && applied.Target != d.Target {
		t.Field("still points to", applied.Ref)
	}
	if c := meta.FindStatusCondition(s.Status.Conditions, servicesv1.ConditionConnected); c != nil {
		t.Row("connected", strings.Join(ui.NonEmpty(connectedText[c.Status], c.Message), ": "))
	}
	if c := meta.FindStatusCondition(s.Status.Conditions, servicesv1.ConditionPasswordRotated); c != nil {
		t.Row("last rotation", strings.Join(ui.NonEmpty(a.Since(&c.LastTransitionTime), c.Message), ": "))
	}
	if c := meta.FindStatusCondition(s.Status.Conditions, servicesv1.ConditionLicensed); c != nil {
		t.Row("license", c.Message)
	}
	t.Row("used by", listText(s.Status.UsedBy))
	t.Print(p)
	kind, _ := servicesv1.ParseKind(s.Kind) // an unknown kind gets no hint
	isManagedPostgres := kind == servicesv1.KindPostgres && modeText(s) == string(servicesv1.ModeManaged)
	if isManagedPostgres && meta.IsStatusConditionTrue(s.Status.Conditions, servicesv1.ConditionUnavailable) {
		a.Err.Printf("if the server cannot be repaired, replace it and restore a backup:\n  docs/reference/backups.md#replace-a-database-server\n")
	}
	if len(s.Status.Capabilities) > 0 {
		p.Printf("\n")
		printCapabilities(p, s.Status.Capabilities)
	}
}

// pendingDeletions lists the objects that an unfinished migration will delete.
func pendingDeletions(doc apitype.Service) (names []string) {
	kind, err := servicesv1.ParseKind(doc.Kind)
	if err != nil { // a kind that only a newer server has
		return nil
	}
	s := &servicesv1.Service{Kind: kind, Spec: doc.Spec, Status: doc.Status}
	s.Name = doc.Name
	for _, o := range serviceplan.Orphans(s) {
		if !serviceplan.HandsOver(s, o) {
			names = append(names, o.String())
		}
	}
	return names
}

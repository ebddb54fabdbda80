package backup

import (
	"context"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/values"
)

const staging = "notes-staging"

var copyToStaging = taskSpec{Action: v1alpha1.ActionRestore, Addon: staging, From: "notes", DataOnly: true}

// withStaging adds a copy of notes. Each addon has a file with its name, and runs the chart notes.
func (c *fakeCluster) withStaging() *fakeCluster {
	c.addAddon(staging)
	c.setChartNames("notes", "notes")
	c.files("echo notes >file")
	c.filesOf(staging, "echo staging >file")
	return c
}

func (c *fakeCluster) setChartNames(ofNotes, ofStaging string) {
	c.controller.addons.Plan = func(_ context.Context, a *v1alpha1.ZaentrumAddon, _ v1alpha1.ZaentrumAddonSpec, _ []client.Object) (SpecPlan, error) {
		if a.Name == staging {
			return SpecPlan{Release: Release{ChartName: ofStaging}}, nil
		}
		return SpecPlan{Release: Release{ChartName: ofNotes}}, nil
	}
}

// admit isolates an addon for the users with one of the roles, or for all users.
func (c *fakeCluster) admit(addon string, roles ...string) {
	c.editAddon(addon, func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.Route = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessSignedIn}
		if len(roles) > 0 {
			a.Spec.Route.Access = v1alpha1.AccessRoles
			a.Spec.Route.Roles = roles
		}
	})
}

// bindUnused binds an addon to a service that has only a connection Secret.
func (c *fakeCluster) bindUnused(addon, service, host string) {
	ref := servicesv1.Ref{Kind: servicesv1.KindPostgres, Name: service}
	if !c.get(ref.ConnectionSecretName(), &corev1.Secret{}) {
		c.create(&corev1.Secret{ObjectMeta: named(ref.ConnectionSecretName()), Data: map[string][]byte{servicesv1.KeyHost: []byte(host)}})
	}
	c.editAddon(addon, func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.ValuesFrom = []v1alpha1.ValuesSource{servicesv1.Binding{Path: "database", Service: ref, Key: "uri"}.ValuesSource(addon)}
	})
}

func (c *fakeCluster) confirm(t *task) *task {
	c.Helper()
	t.Spec.Confirmed = true
	c.must(c.api.Update(c.Context(), t))
	return t
}

func TestCopy_LeavesTheSourceAndItsBackups(t *testing.T) {
	c := newCluster(t).withStaging()
	c.setInputs("input", "c4n4ry", `{"tag":1}`)
	own := c.do(v1alpha1.ActionBackup, taskSpec{Addon: staging, Live: true}, "").Backup.ID
	id := c.backUp()
	c.files("echo later >file")
	source := c.addon("notes")

	copied := c.await(c.confirm(c.start(copyToStaging)), v1alpha1.BackupApplying)
	c.equal("the source has a task", c.addon("notes").Status.Backups.Task, "")
	status := c.finish(copied, "")
	c.equal("the plan", fmt.Sprintln(status.Plan.From, status.Plan.Backup.ID, status.Plan.Replaces), fmt.Sprintln("notes", id, "[pvc/notes-staging]"))
	c.equal("the copy's file", c.filesOf(staging, "cat file"), "notes")
	c.equal("the source's file", c.files("cat file"), "later")
	c.equal("the source's annotations", c.addon("notes").Annotations, source.Annotations)
	c.equal("the source's last backup", c.addon("notes").Status.Backups.Last.ID, id)
	c.equal("the copy's inputs", c.addon(staging).Spec.ValuesFrom, "[]")
	for _, s := range items[*corev1.Secret](c, &corev1.SecretList{}) {
		if s.Labels[v1alpha1.LabelAddon] == staging && len(s.Data) > 0 {
			t.Errorf("the copy has Secret %s, want none with data", s.Name)
		}
	}

	summary := c.addon(staging).Status.Backups
	c.equal("the copy's last backup and the one that it continues", summary.Last.ID+summary.RestoredFrom, own)

	c.restore(taskSpec{Addon: staging, DataOnly: true, Backup: status.Backup.ID}, "")
	c.equal("the copy's file after undoing it", c.filesOf(staging, "cat file"), "staging")
}

func TestCopy_RecoveryKeepsBothHistoriesApart(t *testing.T) {
	c := newCluster(t).withStaging()
	c.backUp()
	c.restore(copyToStaging, "")
	c.filesOf(staging, "echo edited >file")
	c.do(v1alpha1.ActionBackup, taskSpec{Addon: staging, Live: true}, "")

	c = c.successor()
	c.restore(taskSpec{}, "")
	c.restore(taskSpec{Addon: staging}, "")
	c.equal("the source's file", c.files("cat file"), "notes")
	c.equal("the copy's file", c.filesOf(staging, "cat file"), "edited")
}

func TestCopy_GeneratedValuesNeedAChoice(t *testing.T) {
	c := newCluster(t).withStaging()
	for _, addon := range []string{"notes", staging} {
		data := map[string][]byte{"key": []byte(addon), values.ClientSecretPath: []byte(addon), "of-" + addon: []byte(addon)}
		s := generatedSecret(addon, data)
		s.Namespace = namespace
		c.create(&s)
	}
	generated := func() string {
		name := v1alpha1.GeneratedSecretName(staging)
		return fmt.Sprintf("%s,%s,%s", c.secretValue(name, "key"), c.secretValue(name, values.ClientSecretPath), c.secretValue(name, "of-notes"))
	}
	c.backUp()

	refused := c.restore(copyToStaging, v1alpha1.BackupSecretsDiffer)
	c.equal("the values that differ", refused.Plan.Secrets, "[key]")
	c.contains(refused.Warnings, "so they are not copied: of-notes")

	spec := copyToStaging
	spec.KeepSecrets = new(true)
	c.contains(c.restore(spec, "").Plan.Alerts, "Missing secret data that notes has encrypted with key")
	c.equal("with its own values", generated(), "notes-staging,notes-staging,")

	spec.KeepSecrets = new(false)
	spec.Confirmed = true
	canceled := c.await(c.start(spec), v1alpha1.BackupStarting)
	c.equal("with the source's values", generated(), "notes,notes-staging,")
	c.must(c.api.Delete(c.Context(), canceled))
	c.finish(canceled, v1alpha1.BackupCanceled)
	c.equal("after switching back", generated(), "notes-staging,notes-staging,")

	c.contains(c.restore(spec, "").Plan.Alerts, "Shared secret anyone who controls notes-staging")
	c.equal("the choice once they are equal", c.restore(copyToStaging, "").Plan.SecretsChoice, "")
}

func TestCopy_Refusals(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*fakeCluster)
		want   string
	}{
		"another chart":    {func(c *fakeCluster) { c.setChartNames("wiki", "notes") }, "the chart notes, because this one is of wiki"},
		"an unknown chart": {func(c *fakeCluster) { c.setChartNames("", "notes") }, "the chart of this one is not available"},
		"a PVC without a match": {
			func(c *fakeCluster) {
				c.editStatus = func(s *v1alpha1.ZaentrumAddonStatus) { s.VolumeClaims = []string{"other"} }
			},
			"for each of pvc/notes",
		},
		"all users":    {func(c *fakeCluster) { c.admit(staging) }, "for users with the role audit or finance), but it is wider in: access"},
		"another role": {func(c *fakeCluster) { c.admit(staging, "finance", "family") }, "wider in: access"},
		"a public path": {
			func(c *fakeCluster) {
				c.editAddon(staging, func(a *v1alpha1.ZaentrumAddon) { a.Spec.Route.PublicPaths = []string{"/feed"} })
			},
			"wider in: public paths",
		},
		"a source that was restricted after the backup": {func(c *fakeCluster) { c.admit("notes", "audit") }, "wider in: access"},
		"a removed source": {
			func(c *fakeCluster) {
				c.must(c.api.Delete(c.Context(), c.addon("notes")))
				c.admit(staging)
			},
			"wider in: access",
		},
		"an open successor of the source": {
			func(c *fakeCluster) {
				c.must(c.api.Delete(c.Context(), c.addon("notes")))
				c.create(&v1alpha1.ZaentrumAddon{ObjectMeta: named("notes")})
				c.admit(staging)
			},
			"wider in: access",
		},
		"the source's database": {
			func(c *fakeCluster) {
				c.bindUnused("notes", "main", "main-rw")
				c.bindUnused(staging, "main", "main-rw")
			},
			"a database of its own for notes-staging, because postgres/main is that of notes",
		},
		"the source's database under another name": {
			func(c *fakeCluster) {
				c.bindUnused("notes", "main", "main-rw")
				c.bindUnused(staging, "alias", "main-rw")
			},
			"because postgres/alias is that of notes",
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t).withStaging()
			c.admit("notes", "audit", "finance")
			c.admit(staging, "finance")
			c.backUp()
			tc.change(c)
			c.settle()
			status := c.restore(copyToStaging, v1alpha1.BackupUnavailable)
			c.contains(status.Error, tc.want)
			c.equal("the copy's file", c.filesOf(staging, "cat file"), "staging")
		})
	}
}

func TestCopy_ChecksTheAccessAgain(t *testing.T) {
	c := newCluster(t).withStaging()
	c.admit("notes", "finance")
	c.backUp()
	for _, phase := range []v1alpha1.BackupPhase{v1alpha1.BackupPlanned, v1alpha1.BackupStaging} {
		c.admit(staging, "finance")
		spec := copyToStaging
		spec.Confirmed = phase != v1alpha1.BackupPlanned
		started := c.await(c.start(spec), phase)
		c.equal("the phase", started.Status.Phase, phase)

		c.admit(staging)
		c.contains(c.finish(c.confirm(started), v1alpha1.BackupUnavailable).Error, "wider in: access")
		c.equal("the copy's file", c.filesOf(staging, "cat file"), "staging")
	}

	c.Log("an admin has admitted all users to the source too")
	c.admit("notes")
	c.restore(copyToStaging, "")
}

func TestCopy_FromAnotherInstallationRecoversNothing(t *testing.T) {
	c := newCluster(t)
	c.files("echo notes >file")
	c.backUp()

	c = c.successor()
	c.addAddon(staging)
	c.setChartNames("notes", "notes")
	c.editAddon(staging, func(a *v1alpha1.ZaentrumAddon) { a.Spec.Temporary = true })
	status := c.restore(copyToStaging, "")
	c.equal("the copy's file", c.filesOf(staging, "cat file"), "notes")
	c.equal("a recovery is planned", status.Plan.Recovery != nil, false)
	c.equal("the temporary addon has a safety backup", status.Backup != nil, false)
}

func TestRestore_NamesTheAddonOfAnotherBackup(t *testing.T) {
	c := newCluster(t).withStaging()
	id := c.backUp()
	for spec, want := range map[taskSpec]string{
		{Addon: staging, Backup: id}:                "belongs to notes; to copy its data into notes-staging: zae addon restore notes-staging --backup " + id + " --from notes",
		{Addon: "missing", Backup: id}:              "belongs to notes; to restore that addon: zae addon restore notes --backup " + id,
		{From: staging, DataOnly: true, Backup: id}: "to restore that addon: zae addon restore notes --backup " + id + " --data-only",
		{Addon: staging, Backup: "0000beef"}:        "no such backup of this addon",
	} {
		c.contains(c.restore(spec, v1alpha1.BackupNotFound).Error, want)
	}
}

func TestMatchDatabase_ByInput(t *testing.T) {
	c := newCluster(t).withStaging()
	own := servicesv1.Ref{Kind: servicesv1.KindPostgres, Name: "copy"}
	u, err := (&servicesv1.Service{Kind: own.Kind, ObjectMeta: named(own.Name)}).Unstructured()
	c.must(err)
	c.create(u)
	c.bindUnused("notes", "main", "main-rw")
	c.bindUnused(staging, own.Name, "copy-rw")

	saved := &record{Addon: *c.addon("notes"), Backup: v1alpha1.Backup{ID: "4f2a91c0"}}
	for _, name := range []string{"main", "reports"} {
		saved.Services = append(saved.Services, servicesv1.Service{Kind: own.Kind, ObjectMeta: named(name)})
	}
	r := c.controller.newRun(&task{ObjectMeta: named("copy"), Spec: copyToStaging})
	r.addon = c.addon(staging)
	target, err := r.planner.matcher.match(t.Context(), saved, &copySource{Addon: "notes"})
	c.must(err)
	c.equal("the databases", target.parts(), "[postgres/copy]")
	c.equal("the dump's tags", target.tags(own.String()), "[zae addon=notes backup=4f2a91c0 part=postgres/main]")
	c.equal("without a match", target.Source.Unmatched, "[postgres/reports]")
}

package backup

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

func (c *fakeCluster) annotation(key string) string { return c.addon("notes").Annotations[key] }

func TestDataOnly_KeepsTheSpec(t *testing.T) {
	c := newCluster(t)
	generated := v1alpha1.GeneratedSecretName("notes")
	c.putSecret("notes", generated, "key", "saved")
	c.setInputs("old", "leaked", `{"tag":1}`)
	c.files("echo saved >file")
	c.backUp()
	c.putSecret("notes", generated, "key", "later")
	c.setInputs("old", "fresh", `{"tag":2}`)
	c.files("echo later >file")

	restore := c.await(c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes", DataOnly: true, Confirmed: true}), v1alpha1.BackupStarting)
	c.equal("the wait for the migration", c.annotation(v1alpha1.AnnotationAwaitsMigration), shortID(restore.UID))
	c.equal("the spec counts as restored", c.controller.Restores(c.addon("notes")), false)
	status := c.finish(restore, "")
	c.contains(status.Warnings, "may be unreadable: apiKey")
	c.equal("the file", c.files("cat file"), "saved")
	c.equal("the generated value", c.secretValue(generated, "key"), "saved")
	c.equal("the inputs", c.inputs(), `fresh {"tag":2}`)
	c.equal("the wait afterwards", c.annotation(v1alpha1.AnnotationAwaitsMigration), "")

	first := c.annotation(v1alpha1.AnnotationDataRestoredAt)
	c.restore(taskSpec{DataOnly: true, Backup: status.Backup.ID}, "")
	c.equal("the file after undoing it", c.files("cat file"), "later")
	c.equal("the generated value after undoing it", c.secretValue(generated, "key"), "later")
	c.equal("the Jobs ran each time", first != "" && first < c.annotation(v1alpha1.AnnotationDataRestoredAt), true)
}

func TestDataOnly_SwitchingBackKeepsALaterSpec(t *testing.T) {
	c := newCluster(t)
	c.setInputs("old", "first", `{"tag":1}`)
	c.files("touch corrupt")
	c.backUp()
	c.files("rm corrupt; echo current >file")

	restore := c.await(c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes", DataOnly: true, Confirmed: true}), v1alpha1.BackupUnhealthy)
	first := c.annotation(v1alpha1.AnnotationDataRestoredAt)
	c.setInputs("old", "second", `{"tag":2}`)
	c.must(c.api.Delete(c.Context(), restore))
	c.await(restore, v1alpha1.BackupStarting)
	c.equal("the wait for the migration", c.annotation(v1alpha1.AnnotationAwaitsMigration), "")
	c.equal("the Jobs run again", first < c.annotation(v1alpha1.AnnotationDataRestoredAt), true)

	c.finish(restore, v1alpha1.BackupCanceled)
	c.equal("the files", c.files("ls"), "file")
	c.equal("the inputs", c.inputs(), `second {"tag":2}`)
}

func TestDataOnly_Refusals(t *testing.T) {
	for name, tc := range map[string]struct {
		change       func(*fakeCluster)
		reason, want string
	}{
		"not installed": {func(c *fakeCluster) { c.must(c.api.Delete(c.Context(), c.addon("notes"))) }, v1alpha1.BackupNotFound, "is not installed"},
		"a pending change": {
			func(c *fakeCluster) { c.editAddon("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true }) },
			v1alpha1.BackupUnavailable, "no pending change",
		},
		"an older chart": {
			func(c *fakeCluster) {
				c.editStatus = func(s *v1alpha1.ZaentrumAddonStatus) { s.History[0].ChartVersion = "0.9.0" }
			},
			v1alpha1.BackupUnavailable, "chart version 0.9.0 or older, because this one is of 1.0.0",
		},
		"a PVC that is no longer rendered": {
			func(c *fakeCluster) { c.editStatus = func(s *v1alpha1.ZaentrumAddonStatus) { s.VolumeClaims = nil } },
			v1alpha1.BackupUnavailable, "for each of pvc/notes",
		},
		"an older application": {
			func(c *fakeCluster) {
				c.setInputs("old", "key", `{"tag":1}`)
				c.controller.addons.Plan = func(_ context.Context, _ *v1alpha1.ZaentrumAddon, spec v1alpha1.ZaentrumAddonSpec, _ []client.Object) (SpecPlan, error) {
					if spec.Values == nil {
						return SpecPlan{Release: Release{AppVersion: "2.0"}}, nil
					}
					return SpecPlan{Release: Release{AppVersion: "1.0"}}, nil
				}
			},
			v1alpha1.BackupUnavailable, "application version 1.0 or older, because this one is of 2.0",
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			c.backUp()
			tc.change(c)
			c.settle()
			status := c.restore(taskSpec{DataOnly: true}, tc.reason)
			c.contains(status.Error, tc.want)
			c.equal("stopped", status.StoppedAt != nil, false)
		})
	}
}

func TestPlanRelease(t *testing.T) {
	release := func(tag string, others ...string) Release {
		return Release{ChartName: "shop", AppVersion: tag, AppImage: "shop:" + tag, Images: append(others, "shop:"+tag)}
	}
	for name, tc := range map[string]struct {
		saved Release
		want  string
	}{
		"the same release":     {release("2.0", "search:2"), "[] []"},
		"an older application": {release("1.0", "search:2"), "[] []"},
		"an unordered tag":     {release("main", "search:2"), "[] [{Other image the backup was taken with the image shop:main,"},
		"another image":        {release("2.0", "search:3"), "[] [{Other image the backup was taken with the image search:3,"},
		"a newer application":  {release("2.1", "search:2"), "[a backup of application version 2.0 or older"},
		"another chart":        {Release{ChartName: "wiki"}, "[a backup of the chart shop, because this one is of wiki] []"},
		"an unknown release":   {Release{}, "[] [{Other image the backup's chart cannot be rendered"},
	} {
		p := &v1alpha1.RestorePlan{DeployedVersion: "1.0.0"}
		planRelease(p, "1.0.0", tc.saved, release("2.0", "search:2"))
		if got := fmt.Sprint(p.Needs, p.Alerts); !strings.HasPrefix(got, tc.want) {
			t.Errorf("%s: got the needs and alerts %s, want %s", name, got, tc.want)
		}
	}
}

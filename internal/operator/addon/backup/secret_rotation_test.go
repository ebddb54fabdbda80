package backup

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// setSecrets gives notes the secret inputs a and b, from the Secret with that suffix.
func (c *fakeCluster) setSecrets(suffix, a, b string) {
	c.Helper()
	name := secretSource("notes", suffix, "").Name
	c.putSecret("notes", name, "a", a)
	s := &corev1.Secret{}
	c.get(name, s)
	s.Data["b"] = []byte(b)
	c.must(c.api.Update(c.Context(), s))

	c.editAddon("notes", func(addon *v1alpha1.ZaentrumAddon) {
		addon.Generation++
		addon.Spec.ValuesFrom = nil
		for _, path := range []string{"a", "b"} {
			source := secretSource("notes", suffix, path)
			source.ValuesKey = path
			addon.Spec.ValuesFrom = append(addon.Spec.ValuesFrom, source)
		}
	})
}

func TestRestore_CancelKeepsARotatedSecret(t *testing.T) {
	for name, tc := range map[string]struct {
		keep      bool
		suffix, b string
	}{
		"in a new Secret":                   {true, "new", "previous"},
		"in the same Secret":                {true, "old", "previous"},
		"beside one that was restored":      {false, "new", "saved"},
		"in the Secret of one that was too": {false, "old", "saved"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			c.setSecrets("old", "saved", "saved")
			c.files("touch corrupt")
			c.backUp()
			c.files("rm corrupt")
			c.setSecrets("old", "previous", "previous")

			spec := taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes", KeepSecrets: &tc.keep, Confirmed: true}
			restore := c.await(c.start(spec), v1alpha1.BackupUnhealthy)
			c.setSecrets(tc.suffix, "rotated", tc.b)
			c.must(c.api.Delete(c.Context(), restore))
			c.finish(restore, v1alpha1.BackupCanceled)

			secrets := map[string]string{}
			for _, source := range c.addon("notes").Spec.ValuesFrom {
				secrets[source.TargetPath] = c.secretValue(source.Name, source.Key())
			}
			c.equal("the secrets", secrets, "map[a:rotated b:previous]")
		})
	}
}

func TestRestore_CancelKeepsOnlyTheRotatedKeyOfADocument(t *testing.T) {
	c := newCluster(t)
	source := secretSource("notes", "document", "")
	setDocument := func(a, b string) {
		c.putSecret("notes", source.Name, source.Key(), "a: "+a+"\nb: "+b)
		c.editAddon("notes", func(addon *v1alpha1.ZaentrumAddon) {
			addon.Generation++
			addon.Spec.ValuesFrom = []v1alpha1.ValuesSource{source}
		})
	}
	setDocument("saved", "leaked")
	c.files("touch corrupt")
	c.backUp()
	c.files("rm corrupt")
	setDocument("previous", "previous")

	spec := taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes", KeepSecrets: new(false), Confirmed: true}
	restore := c.await(c.start(spec), v1alpha1.BackupUnhealthy)
	setDocument("rotated", "leaked")
	c.must(c.api.Delete(c.Context(), restore))
	c.finish(restore, v1alpha1.BackupCanceled)

	c.equal("the sources", c.addon("notes").Spec.ValuesFrom, []v1alpha1.ValuesSource{source})
	c.equal("the document", c.secretValue(source.Name, source.Key()), `{"a":"rotated","b":"previous"}`)
}

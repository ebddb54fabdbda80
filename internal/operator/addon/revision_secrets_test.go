package addon_test

import (
	"fmt"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

func TestHistory_RecordsWhetherASecretChanged(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.create(h.example(), v1alpha1.PhaseInstalling)
	deploy := func(suffix, value, want string) {
		t.Helper()
		name := v1alpha1.ValuesSecretPrefix("example") + suffix
		h.secret(name, "example", map[string]string{"database.url": value})
		h.pointAt(name)
		wait.For(t, func() error {
			newest := h.getAddon("example").Status.History[0]
			return wait.Equal("revision", fmt.Sprintf("%d: changed %v, unchanged %v", newest.Revision, newest.ChangedSecrets, newest.UnchangedSecrets), want)
		})
	}

	deploy("b", canary, "2: changed [], unchanged [database.url]")
	deploy("c", canary+"2", "3: changed [database.url], unchanged []")

	// The value that revision 3 read is lost.
	h.must(h.Delete(h.Context(), h.getSecret(v1alpha1.ValuesSecretPrefix("example")+"c")))
	h.waitPhase("example", v1alpha1.PhaseFailed)
	deploy("d", canary+"2", "4: changed [], unchanged []")
}

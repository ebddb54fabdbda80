package template

import (
	"errors"
	"fmt"
	"testing"

	"zaentrum.io/zae/internal/test/wait"
)

func TestRandomKeys_KeepTheirLiveValue(t *testing.T) {
	f := newFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	stop := f.start()
	const secret = `{apiVersion: v1, kind: Secret, metadata: {name: s}, type: %s,
  stringData: {key: {{ randAlphaNum 32 | quote }}, other: {{ uuidv4 | quote }}, user: {{ first .parameters.names }} }}`
	value := func(key string) any { return f.field(secretKind, "s", "data", key) }
	awaitNewKey := func(old any) (key any) {
		wait.For(f, func() error {
			key = value("key")
			if key == nil || key == "" {
				return errors.New("the key is not set")
			}
			return nil
		})
		if key == old {
			t.Fatal("the replaced key came back")
		}
		return key
	}
	f.template("x", fmt.Sprintf(secret, "Opaque"))
	f.instance("x", literal("a"))
	status := f.await("x", "Ready")
	f.equal(status.Random[0].Kept, "[key other]")
	f.equal(status.AppliedObjects, "[Secret/"+f.ns+"/s]")
	f.equal(status.MessageRoutine, true)

	t.Log("deleting the Secret, or emptying a key, replaces what the cached render had written")
	key := value("key")
	f.must(f.delete(secretKind, "s"))
	key = awaitNewKey(key)
	other := value("other")
	f.must(f.patch(secretKind, "s", `data: {key: ""}`))
	key = awaitNewKey(key)
	f.equal(value("other"), other)

	t.Log("after a restart, only the other fields follow a parameter, and the admin's own key stays")
	stop()
	f.must(f.patch(secretKind, "s", "data: {other: b3du}"))
	f.instance("x", literal("b"), "suspend: true")
	f.start()
	f.equal(f.await("x", "Planned").Plan.Changes[0].Fields, "[data.user]")
	f.instance("x", literal("b"))
	f.await("x", "Ready")
	f.equal([]any{value("key"), value("other"), value("user")}, []any{key, "b3du", "Yg=="})

	t.Log("the Secret is not recreated to change an immutable field")
	f.must(f.delete(secretKind, "s")) // the admin's key would prevent that too
	key = awaitNewKey(key)
	f.template("x", fmt.Sprintf(secret, "example.org/key"))
	f.equal(f.await("x", "Failed").NeedsDeletion, "[Secret/"+f.ns+"/s]")
	f.equal(value("key"), key)
}

package template

import (
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"
	"testing"

	"golang.org/x/crypto/bcrypt"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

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

func TestRandomFields_FollowTheirInputsAndKeys(t *testing.T) {
	f := newFixture(t)
	f.grant(f.ns, allVerbs, "secrets", "configmaps")
	stop := f.start()
	f.template("x", `{{ $key := randAlphaNum 32 }}{{ $host := first .parameters.names }}
{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {key: {{ quote $key }} }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: c},
  data: {url: "{{ $key }}@{{ $host }}", hash: "{{ sha256sum $key }}", checksum: "{{ print $key $host | sha256sum }}"}}`)
	value := func(key string) any { return f.field(configMapKind, "c", "data", key) }
	awaitCopies := func(key, host string) {
		f.awaitField(key+"@"+host, configMapKind, "c", "data", "url")
		f.equal(value("hash"), fmt.Sprintf("%x", sha256.Sum256([]byte(key))))
	}
	// A running controller restores the status that this removes.
	restart := func(status string) {
		patch := client.RawPatch(types.MergePatchType, []byte(`{"status": `+status+`}`))
		f.must(f.admin.Status().Patch(t.Context(), f.ref(instanceKind, "x"), patch))
		stop = f.start()
		f.await("x", "Ready")
	}
	f.instance("x", literal("a"))
	f.equal(f.await("x", "Ready").Random, fmt.Sprintf("[{Secret %s s [key] false [] 0 []  []} {ConfigMap %[1]s c [] false [data.checksum] 0 []  []}]", f.ns))
	key, err := base64.StdEncoding.DecodeString(f.field(secretKind, "s", "data", "key").(string))
	f.must(err)
	checksum := value("checksum")

	t.Log("an upgrade keeps the values, which have no annotation yet")
	stop()
	f.must(f.patch(configMapKind, "c", "metadata: {annotations: {"+annotationRandom+": null}}"))
	restart(`{"phase": "Pending", "conditions": null, "appliedObjects": null}`)
	awaitCopies(string(key), "a")
	f.equal(value("checksum"), checksum)

	t.Log("a restart writes nothing")
	stop()
	version := f.field(configMapKind, "c", "metadata", "resourceVersion")
	restart(`{"phase": "Pending", "conditions": null}`)
	f.equal(f.field(configMapKind, "c", "metadata", "resourceVersion"), version)

	t.Log("a parameter changes the checksum, even while the controller is down, and the copies keep the key")
	stop()
	f.instance("x", literal("b"))
	f.start()
	awaitCopies(string(key), "b")
	f.equal(value("checksum") != checksum, true)
	f.equal(strings.Contains(f.awaitEvent("RandomValueChanged"), "data.checksum"), true)

	t.Log("drift is corrected, and the copies and the checksum follow the admin's own key")
	checksum = value("checksum")
	f.must(f.patch(configMapKind, "c", "data: {checksum: edited}"))
	f.awaitField(checksum, configMapKind, "c", "data", "checksum")
	f.must(f.patch(secretKind, "s", "data: {key: b3du}"))
	awaitCopies("own", "b")
	f.equal(value("checksum") != checksum, true)
}

func TestRandomKeys_CopiesAndHashesAgree(t *testing.T) {
	f := newFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	f.start()
	f.template("x", `{{ $key := randAlphaNum 24 }}
{apiVersion: v1, kind: Secret, metadata: {name: auth}, stringData: {key: "{{ htpasswd (last .parameters.names) $key }}"}}
{{ range .parameters.names }}
---
{apiVersion: v1, kind: Secret, metadata: {name: {{ . }} }, stringData: {key: {{ quote $key }} }}
{{ end }}`)
	value := func(name string) string {
		encoded, _ := f.field(secretKind, name, "data", "key").(string)
		decoded, err := base64.StdEncoding.DecodeString(encoded)
		f.must(err)
		return string(decoded)
	}
	awaitCopy := func(key string) {
		wait.For(f, func() error { return wait.Equal("the copy", value("b"), key) })
		f.equal(value("a"), key)
		f.must(bcrypt.CompareHashAndPassword([]byte(strings.TrimPrefix(value("auth"), "b:")), []byte(key)))
	}
	f.instance("x", literal("a"))
	f.await("x", "Ready")
	key := value("a")

	t.Log("a new and a deleted copy get the live key")
	f.instance("x", literal("a", "b"))
	f.await("x", "Ready")
	awaitCopy(key)
	f.must(f.delete(secretKind, "b"))
	awaitCopy(key)

	t.Log("a copy that differs is reported, and stays until it is emptied")
	f.must(f.patch(secretKind, "b", "data: {key: b3du}"))
	status := f.await("x", "Ready", "differs in Secret/"+f.ns+"/b")
	f.equal(status.Random[0].Differing, "[{key Secret/"+f.ns+"/a}]")
	f.equal(value("b"), "own")
	f.must(f.patch(secretKind, "b", `data: {key: ""}`))
	awaitCopy(key)

	t.Log("emptying all copies of a suspended instance replaces the key")
	f.instance("x", literal("a", "b"), "suspend: true")
	f.await("x", "Planned")
	f.must(f.patch(secretKind, "a", `data: {key: ""}`))
	f.must(f.patch(secretKind, "b", `data: {key: ""}`))
	f.instance("x", literal("a", "b"))
	f.equal(f.await("x", "Ready").MessageRoutine, true)
	wait.For(f, func() error { return wait.Equal("the length of the key", len(value("a")), len(key)) })
	f.equal(value("a") != key, true)
	awaitCopy(value("a"))
}

package backup

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/storage/driver"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/uuid"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/values"
)

// fakeSecrets keeps the Secret that Helm's driver creates.
type fakeSecrets struct {
	corev1client.SecretInterface
	created *corev1.Secret
}

func (f *fakeSecrets) Create(_ context.Context, s *corev1.Secret, _ metav1.CreateOptions) (*corev1.Secret, error) {
	f.created = s
	return s, nil
}

// installZae has Helm record a release with these values.
func (c *fakeCluster) installZae(document string) {
	tree, err := values.Decode([]byte(document))
	c.must(err)
	var secrets fakeSecrets
	c.must(driver.NewSecrets(&secrets).Create("zae", &release.Release{Name: "zae", Config: tree, Info: &release.Info{Status: release.StatusDeployed}}))
	record := secrets.created
	record.Namespace = namespace
	record.UID = uuid.NewUUID()
	selector, err := labels.Parse(releaseSelector)
	c.must(err)
	c.equal("the record is watched", selector.Matches(labels.Set(record.Labels)), true)
	c.must(c.controller.releases.GetStore().Add(record))
	c.maintain()
}

func (c *fakeCluster) secretValue(name, key string) string {
	secret := &corev1.Secret{}
	c.get(name, secret)
	return string(secret.Data[key])
}

func TestRecovery_TwoLosses(t *testing.T) {
	c := newCluster(t)
	notifications := &corev1.Secret{ObjectMeta: named("messages"), Data: map[string][]byte{"ntfy": []byte("canary-old")}}
	c.create(notifications)
	c.diverge()
	c.setUsers("kid is blocked")
	c.installZae(`{image: old, url: old, issuer: same, api: {drainSeconds: 1000000}, compat: canary, notifications: {secretName: messages}}`)
	notifications.Data["ntfy"] = []byte("canary-new")
	c.must(c.api.Update(t.Context(), notifications))
	c.check(false, "")

	const missing = "api:\n  drainSeconds: 1000000\ncompat: canary\nnotifications:\n  secretName: messages\n"
	c = c.successor()
	c.installZae(`{url: new, issuer: same}`)
	status := c.restore(taskSpec{}, "")
	plan := status.Plan.Recovery
	lost := status.Plan.Backup.Installation
	c.equal("the plan", []any{plan.Values, plan.SkippedValues, plan.Secrets, plan.UsersSavedAt != nil, status.Restore.ValuesStored},
		"[[api.drainSeconds compat notifications.secretName] [image url] [messages] true true]")
	for _, omitted := range []string{"API tokens", "invitation links", "without a backup", "no addon is bound to", "zae-backup", "spec.vpn"} {
		c.contains(plan.LeftOut, omitted)
	}
	c.contains(plan.Commands, operation.MissingValuesKey+lost)
	c.equal("the values to apply", c.secretValue(operation.RecoverySecret, operation.MissingValuesKey+lost), missing)
	c.contains(c.secretValue(operation.RecoverySecret, allValuesKey+lost), "image: old")
	c.equal("the URL", c.secretValue("messages", "ntfy"), "canary-new")
	encoded, err := json.Marshal(status)
	c.must(err)
	c.equal("the status has a value", strings.Contains(string(encoded), "canary"), false)

	c.addWorkload("notes")
	c.write("later")
	c.backUp()
	c.installZae(missing)

	c = c.successor()
	c.create(&corev1.Secret{ObjectMeta: named("messages"), Data: map[string][]byte{"ntfy": []byte("own")}})
	lost = c.restore(taskSpec{}, "").Plan.Backup.Installation
	c.expect("later")
	c.equal("the values to apply", c.secretValue(operation.RecoverySecret, operation.MissingValuesKey+lost), missing)
	c.equal("an existing Secret", c.secretValue("messages", "ntfy"), "own")
}

func TestMissingValues_SkipsLostService(t *testing.T) {
	for postgresql, want := range map[string]string{
		`{"service": "zae"}`: "api.replicas postgresql.service",
		`{"url": "postgres://app@zae-rw/app", "passwordSecret": {"name": "zae-postgres-connection"}}`: "api.replicas postgresql.passwordSecret.name postgresql.url",
		`{"url": "postgres://zae@db.invalid/zae"}`:                                                    "",
	} {
		saved := decodeValues([]byte(`{"values": {"api": {"replicas": 2, "logs": false}, "postgresql": ` + postgresql + `}}`))
		if _, skipped := missingValues(saved.Values, nil); strings.Join(skipped, " ") != want {
			t.Errorf("%s: skipped %q, want %q", postgresql, skipped, want)
		}
	}
}

func FuzzSavedValues(f *testing.F) {
	f.Add([]byte(`{"values": {"url": {"a": 1}, "api": {"storage": {"size": "1Gi"}}, "dex": null}}`))
	f.Fuzz(func(t *testing.T, data []byte) {
		saved := decodeValues(data)
		if saved == nil {
			return
		}
		missing, _ := missingValues(saved.Values, nil)
		if again, _ := missingValues(saved.Values, missing); len(again) > 0 {
			t.Errorf("still missing after they were applied: %v", again)
		}
	})
}

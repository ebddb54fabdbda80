package portal_test

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/health"
)

// releasedProblems is the ConfigMap in which a release stored one silence and one delivered notification.
type releasedProblems struct {
	RecordedAt time.Time
	Data       map[string]string
}

func TestReleasedProblems_Record(t *testing.T) {
	dir := os.Getenv("RECORD_PEOPLE")
	if dir == "" {
		t.Skip("records fixtures: needs their directory in RECORD_PEOPLE")
	}
	to := newReceiver(t)
	b := newFixture(t, to.configure)
	b.createDegraded("silenced")
	b.createDegraded("reported")
	b.expect(http.MethodPost, apitype.PathSilence, apitype.SilenceRequest{ID: "addon-degraded/silenced", Seconds: 3600}, http.StatusOK, &apitype.Silence{})
	b.run()
	to.await(b, "+addon-degraded/reported")
	b.awaitIncrease("the delivery is stored", &to.beats, 2)

	var state corev1.ConfigMap
	b.must(b.cluster.Get(t.Context(), client.ObjectKey{Namespace: b.namespace, Name: health.StateName}, &state))
	text, err := json.MarshalIndent(releasedProblems{RecordedAt: time.Now(), Data: state.Data}, "", "  ")
	b.must(err)
	b.must(os.WriteFile(filepath.Join(dir, "problems.json"), append(text, '\n'), 0o644))
}

func TestReleasedProblems_Upgrade(t *testing.T) {
	t.Parallel()
	to := newReceiver(t)
	b := newFixture(t)
	var released releasedProblems
	b.must(json.Unmarshal(b.readReleased("ed07d9c7", "problems.json"), &released))
	state := &corev1.ConfigMap{Namespace: b.namespace, Name: health.StateName, Data: released.Data}
	b.must(b.cluster.Create(t.Context(), state))
	for _, name := range []string{"silenced", "reported", "new"} {
		b.createDegraded(name)
	}

	offset := time.Until(released.RecordedAt)
	b.replica(to.configure, func(o *portal.Options) {
		o.Now = func() time.Time { return time.Now().Add(offset) }
	}).run()
	to.await(b, "+addon-degraded/new")
	b.setStatus("reported", planned)
	to.await(b, "+addon-degraded/new", "-addon-degraded/reported")
}

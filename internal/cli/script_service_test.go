package cli

import (
	"cmp"
	"encoding/json"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/telemetry/trace"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/upstreamtest"
)

// responds METHOD PATH RESPONSE... sets the responses to a route below /api/portal, one per request. The last one
// repeats. A response is a JSON file, an error code, or "default" for the fake's own.
func cmdResponds(ts *testscript.TestScript, _ bool, args []string) {
	var queue []string
	for _, response := range args[2:] {
		if strings.HasSuffix(response, ".json") {
			response = ts.ReadFile(response)
		}
		queue = append(queue, response)
	}
	p := portalOf(ts)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.scripted[args[0]+" /api/portal"+args[1]] = &responses{queue: queue, earlier: slices.Clone(p.traces)}
}

type responses struct {
	queue []string
	// earlier identifies the commands that ran before the queue was set. A command can exit with a poll in flight, which
	// must not consume a response that is meant for the next command.
	earlier []trace.Context
}

// serve sends the next response. It returns false if that is left to the fake.
func (s *responses) serve(w http.ResponseWriter, r *http.Request) bool {
	here, _ := trace.Parse(r.Header.Get(trace.HeaderParent))
	late := slices.ContainsFunc(s.earlier, func(c trace.Context) bool { return c.Trace == here.Trace })
	queue := s.queue
	if len(queue) > 1 && !late {
		s.queue = queue[1:]
	}
	switch {
	case queue[0] == "default":
		return false
	case json.Valid([]byte(queue[0])):
		writeJSON(w, http.StatusOK, json.RawMessage(queue[0]))
	default:
		problem(w, fault.Code(queue[0]), "scripted "+queue[0])
	}
	return true
}

// The cluster has no zae CRDs, and runs a CloudNativePG from plain manifests.
func TestCapabilityScan_RealCluster(t *testing.T) {
	tier.Slow(t)
	clustertest.Need(t)
	t.Parallel()
	env, config, err := clustertest.Start(func(*envtest.Environment) {})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = env.Stop() })
	upstreamtest.InstallCRDs(t, config, "cloudnative-pg", "cert-manager")
	kube, err := client.New(config, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	meta := metav1.ObjectMeta{Namespace: "default", Name: "theirs", Labels: map[string]string{"app": "theirs"}}
	pod := corev1.PodSpec{Containers: []corev1.Container{{Name: "manager", Image: "ghcr.io/cloudnative-pg/cloudnative-pg:1.25.0"}}}
	if err := kube.Create(t.Context(), &appsv1.Deployment{ObjectMeta: meta, Spec: appsv1.DeploymentSpec{
		Selector: &metav1.LabelSelector{MatchLabels: meta.Labels}, Template: corev1.PodTemplateSpec{ObjectMeta: meta, Spec: pod},
	}}); err != nil {
		t.Fatal(err)
	}
	guest, err := env.AddUser(envtest.User{Name: "guest"}, config)
	if err != nil {
		t.Fatal(err)
	}
	p := scripts(t)
	setup := p.Setup
	p.Files = []string{"testdata/capability_scan.txtar"}
	p.Setup = func(e *testscript.Env) error {
		restricted, err := guest.KubeConfig()
		return cmp.Or(err, setup(e), os.WriteFile(e.WorkDir+"/admin", env.KubeConfig, 0o600), os.WriteFile(e.WorkDir+"/guest", restricted, 0o600))
	}
	testscript.Run(t, p)
}

package nodetest

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// slowStartTemplate is an application that migrates for a number of seconds before it listens.
const slowStartTemplate = `apiVersion: v1
kind: Service
metadata: {name: NAME}
spec: {selector: {app: NAME}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  strategy: {type: {{ .Values.strategy }} }
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      securityContext: {runAsUser: 1234}
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: REGISTRY/busybox:1
          command: [sh, -ec, "sleep {{ .Values.migration }}; exec httpd -f -p 8080 -h /etc"]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
`

type listedProblem struct {
	ID, Severity string
	Outage       bool
	Next         struct{ Command string }
}

// listedProblem returns the problem with an ID, or the zero value.
func (h *harness) listedProblem(id string) listedProblem {
	h.Helper()
	status, body, err := h.request(http.MethodGet, "/api/portal/problems", "")
	if err != nil || status != http.StatusOK {
		h.Fatalf("GET problems: %d %s %v", status, body, err)
	}
	var list struct{ Problems []listedProblem }
	h.must(json.Unmarshal([]byte(body), &list))
	for _, problem := range list.Problems {
		if problem.ID == id {
			return problem
		}
	}
	return listedProblem{}
}

// TestProblems_DownDuringChange waits for a Deployment's default progress deadline of ten minutes.
func TestProblems_DownDuringChange(t *testing.T) {
	tier.Slow(t)
	h := newNode(t)
	h.extendTimeout(30 * time.Minute)
	receiver := &webhook{}
	h.kubectl("create", "namespace", h.Namespace)
	h.kubectl("create", "secret", "generic", "zae-notifications", "--from-literal=webhook="+h.serveOnNode(receiver))
	h.install("--set", "notifications.secretName=zae-notifications,notifications.delay=30s,apps.domain="+h.Node.AppsDomain())
	for name, strategy := range map[string]string{"recreated": "Recreate", "gradual": "RollingUpdate", "migrated": "Recreate"} {
		ref := h.pushChart(name, "migration: 0\nstrategy: "+strategy, strings.ReplaceAll(slowStartTemplate, "NAME", name))
		h.run(0, "addon add "+ref+" --version 1.0.0 --yes --wait")
	}

	t.Log("the new pods of two addons never become ready")
	h.run(0, "addon upgrade gradual --set migration=86400 --yes")
	h.run(0, "addon upgrade recreated --set migration=86400 --yes")
	wait.For(h, "recreated is down", func() error { return wait.Equal(h.listedProblem("addon-degraded/recreated").Outage, true) })
	listed := h.run(0, "problem list", "outage addon recreated is down", "zae addon logs recreated").Stdout
	t.Log(listed)
	h.must(wait.NotContains(listed, "gradual"))
	h.must(wait.NotContains(listed, "rollback"))
	for name, want := range map[string]int{"gradual": http.StatusOK, "recreated": http.StatusServiceUnavailable} {
		url := strings.TrimSuffix(h.AddonURL(name), "/") + "/hostname"
		if status, body, err := h.requestURL(http.MethodGet, url, ""); status != want {
			t.Errorf("GET %s: %d %s %v, want %d", url, status, body, err, want)
		}
	}
	h.browse("down.test.ts")
	h.run(0, "addon rollback gradual --yes --wait")
	receiver.take(h, "")

	t.Log("a migration takes six minutes")
	h.run(0, "addon upgrade migrated --set migration=360 --yes")
	const id = "addon-degraded/migrated"
	wait.For(h, "migrated is down", func() error { return wait.Equal(h.listedProblem(id).Outage, true) })
	wait.Within(h, 4*time.Minute+wait.Timeout, "the migration has ended", func() error {
		problem := h.listedProblem(id)
		if problem.ID == "" {
			return nil
		}
		if problem.Severity != "info" || problem.Next.Command != "zae addon logs migrated" {
			t.Fatalf("during the migration: got %+v, want the severity info and the logs", problem)
		}
		return fmt.Errorf("%+v is listed", problem)
	})
	h.waitPhase("migrated", "Ready")

	t.Log("only the progress deadline sends a notification, which advises a rollback")
	receiver.take(h, "+", "addon-degraded/recreated")
	h.must(wait.Equal(receiver.alertOf("addon-degraded/recreated").command, "zae addon rollback recreated"))
}

package e2e

import (
	"fmt"
	"path/filepath"
	"testing"

	"zaentrum.io/zae/testbed"
)

// fakePostgresInstance is a simulated pod of Cluster/main. It takes a name, a role and annotations.
const fakePostgresInstance = `apiVersion: v1
kind: Pod
metadata:
  name: %s
  labels: {cnpg.io/cluster: main, cnpg.io/podRole: instance, cnpg.io/instanceRole: %s}
  annotations: {%s}
spec:
  securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: postgres
      image: registry.invalid/postgres
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
`

// TestRecordRelease_DisconnectedReplica records a service whose replica the latest release reports. CloudNativePG is a
// fake and no database runs, so the controller judges the replica by its readiness. That takes a minute.
func TestRecordRelease_DisconnectedReplica(t *testing.T) {
	dir := recordingDir(t)
	h := newUpgradeHarness(t, latestRelease)
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.login()
	h.zae(0, "service", "create", "postgres/main", "--instances", "2", "--yes", "--wait")

	h.apply(fmt.Sprintf(fakePostgresInstance, "main-1", "primary", ""))
	h.apply(fmt.Sprintf(fakePostgresInstance, "main-2", "replica", testbed.FaultAnnotation+": "+testbed.FaultNeverReady))
	h.waitField("pods", ".items[*].status.phase", "Running Running")
	h.kubectl("patch", "clusters.postgresql.cnpg.io/main", "--subresource=status", "--type=merge",
		"-p", `{"status": {"currentPrimary": "main-1", "targetPrimary": "main-1"}}`)

	h.waitField("postgrescluster/main", ".status.datastore.disconnectedReplica.name", "main-2")
	h.waitField("postgrescluster/main", `.status.conditions[?(@.type=="Ready")].reason`, "ReplicaNotStreaming")
	h.writeObjects(filepath.Join(dir, "replica-objects.yaml"), "postgresclusters")
}

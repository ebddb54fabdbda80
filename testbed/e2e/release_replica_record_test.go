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

// fakePostgresVolume is the PVC of an instance of Cluster/main. It takes the instance's name.
const fakePostgresVolume = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: %s, labels: {cnpg.io/cluster: main, cnpg.io/pvcRole: PG_DATA}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`

// startReplicatedPostgres has the latest release create postgres/main with the primary main-1 and the replica main-2.
// CloudNativePG is a fake and no database runs, so the controller judges the replica by its readiness.
func startReplicatedPostgres(t *testing.T, replicaAnnotations string) *upgradeHarness {
	t.Helper()
	h := newUpgradeHarness(t, latestRelease)
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.login()
	h.zae(0, "service", "create", "postgres/main", "--instances", "2", "--yes", "--wait")

	h.apply(fmt.Sprintf(fakePostgresInstance, "main-1", "primary", ""))
	h.apply(fmt.Sprintf(fakePostgresInstance, "main-2", "replica", replicaAnnotations))
	h.waitField("pods", ".items[*].status.phase", "Running Running")
	h.setPrimary("main-1")
	return h
}

func (h *upgradeHarness) setPrimary(instance string) {
	h.Helper()
	h.kubectl("patch", "clusters.postgresql.cnpg.io/main", "--subresource=status", "--type=merge",
		"-p", fmt.Sprintf(`{"status": {"currentPrimary": %[1]q, "targetPrimary": %[1]q}}`, instance))
}

// TestRecordRelease_DisconnectedReplica records a service whose replica the latest release reports. That takes a minute.
func TestRecordRelease_DisconnectedReplica(t *testing.T) {
	dir := recordingDir(t)
	h := startReplicatedPostgres(t, testbed.FaultAnnotation+": "+testbed.FaultNeverReady)

	h.waitField("postgrescluster/main", ".status.datastore.disconnectedReplica.name", "main-2")
	h.waitField("postgrescluster/main", `.status.conditions[?(@.type=="Ready")].reason`, "ReplicaNotStreaming")
	h.writeObjects(filepath.Join(dir, "replica-objects.yaml"), "postgresclusters")
}

// TestRecordRelease_FormerPrimary records a service after the promotion of a replica that the latest release has not seen
// streaming. That takes a minute.
func TestRecordRelease_FormerPrimary(t *testing.T) {
	dir := recordingDir(t)
	h := startReplicatedPostgres(t, "")
	h.apply(fmt.Sprintf(fakePostgresVolume, "main-1"))
	h.apply(fmt.Sprintf(fakePostgresVolume, "main-2"))
	h.waitField("postgrescluster/main", ".status.datastore.replication.primary", "main-1")

	h.kubectl("delete", "pod/main-1", "--now")
	h.setPrimary("main-2")
	h.waitField("postgrescluster/main", `.status.conditions[?(@.type=="Ready")].reason`, "StaleReplicaPromoted")
	h.writeObjects(filepath.Join(dir, "failover-objects.yaml"), "postgresclusters", "pvc -l cnpg.io/cluster=main")
}

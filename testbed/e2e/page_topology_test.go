package e2e

import (
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/oidc"
)

// orchardObjects follows faultyDeployment, whose pod mounts the PVC.
const orchardObjects = `        volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: orchard-data}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: orchard-data}
spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: orchard-migrate}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: "example.org/migrate:1"}]}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: orchard-report, annotations: {zaentrum.io/schedule: "30 1 1 1 *"}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: report, image: "example.org/report:1"}]}}}
`

func TestPage_Topology(t *testing.T) {
	slow(t)
	manifest := serveDocs(t, map[string]string{
		"/.well-known/zaentrum-capability.json": `{"service":"orchard","kind":"addon","version":"1.0.0","ui":{"console":true}}`,
	})
	h := newPageHarnessWith(t, oidc.Options{}, options{services: true, apiArgs: []string{"--resolve", "orchard=" + manifest}})
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.omitChartPrefix()
	rolling := strings.Replace(faultyDeployment, "  selector:", "  strategy: {type: RollingUpdate}\n  selector:", 1)
	h.pushFaulty("orchard", rolling+orchardObjects, "")
	h.browse("topology.test.ts")
}

package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

const zonalClaim = `{"accessModes": ["ReadWriteOnce"], "storageClassName": "zonal", "resources": {"requests": {"storage": "1Gi"}}}`

const twoVolumes = `{{- $name := .Chart.Name }}
{{- range list "config" "files" }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{ $name }}-{{ . }} }
spec: ` + zonalClaim + `
---
{{- end }}
apiVersion: v1
kind: Service
metadata: {name: {{ $name }} }
spec: {selector: {app: {{ $name }} }, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }} }
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: {{ $name }} }}
  template:
    metadata: {labels: {app: {{ $name }} }}
    spec:
      affinity: {nodeAffinity: AFFINITY}
      containers:
        - name: web
          image: registry.example.org/notes:1
          volumeMounts: [{name: config, mountPath: /config}, {name: files, mountPath: /files}]
      volumes:
        - {name: config, persistentVolumeClaim: {claimName: {{ $name }}-config}}
        - {name: files, persistentVolumeClaim: {claimName: {{ $name }}-files}}
`

func zoneSelector(zone string) string {
	return `{"nodeSelectorTerms": [{"matchExpressions": [{"key": "topology.kubernetes.io/zone", "operator": "In", "values": ["` + zone + `"]}]}]}`
}

// addZones adds three nodes, and volumes that only one of them can use. The real scheduler binds them.
func (h *harness) addZones() {
	objects := []string{`{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: zonal, labels: {test: zones}},
  provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}`}
	for _, zone := range []string{"a", "b", "c"} {
		objects = append(objects, fmt.Sprintf(`{apiVersion: v1, kind: Node,
  metadata: {name: zone-%s, labels: {test: zones, topology.kubernetes.io/zone: %[1]s, kubernetes.io/hostname: zone-%[1]s}},
  status: {capacity: {cpu: 2, memory: 4Gi, pods: 100}, addresses: [{type: InternalIP, address: 127.0.0.1}]}}`, zone))
		for i := range 6 {
			objects = append(objects, fmt.Sprintf(`{apiVersion: v1, kind: PersistentVolume, metadata: {name: zone-%s-%d, labels: {test: zones}},
  spec: {storageClassName: zonal, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, local: {path: /unused}, nodeAffinity: {required: %s}}}`,
				zone, i, zoneSelector(zone)))
		}
	}
	h.Cleanup(func() { h.kubectl("delete", "nodes,pv,storageclasses", "-l", "test=zones", "--wait=false") })
	h.apply("---\n" + strings.Join(objects, "\n---\n"))
	h.kubectl("wait", "nodes", "-l", "test=zones", "--for=condition=Ready", "--timeout=2m")
}

// seedRestore creates a confirmed restore that has already read its backup, which simulated pods cannot do.
func (h *harness) seedRestore(name, affinity, pod string) {
	const metadata = `{apiVersion: v2, name: %s, version: 1.0.0, annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: %[1]s}}`
	_, digest, err := h.PushArchive(h.ctx, tarball(h.T,
		tarEntry{name: name + "/Chart.yaml", text: fmt.Sprintf(metadata, name)},
		tarEntry{name: name + "/templates/all.yaml", text: strings.Replace(twoVolumes, "AFFINITY", affinity, 1)},
	), name, "1.0.0")
	h.must(err)
	h.apply(fmt.Sprintf(`---
{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumBackupTask, metadata: {name: %s}, spec: {action: Restore, addon: %[1]s, confirmed: true}}`, name))
	task := "zaentrumbackuptasks/" + name
	data := fmt.Sprintf(`["pvc/%s-config", "pvc/%[1]s-files"]`, name)
	now := h.get(task, ".metadata.creationTimestamp")
	backup := fmt.Sprintf(`{"id": "0000beef", "addon": %q, "time": %q, "data": %s}`, name, now, data)
	volume := func(suffix string) string {
		return fmt.Sprintf(`{"name": %q, "spec": %s, "pod": %s}`, name+suffix, zonalClaim, pod)
	}
	record := fmt.Sprintf(`{"format": 1, "backup": %s, "digest": %q, "volumes": [%s, %s],
		"addon": {"metadata": {"name": %q}, "spec": {"chart": {"ref": %q, "version": "1.0.0"}}}}`,
		backup, digest, volume("-config"), volume("-files"), name, h.ref(name))
	h.kubectl("create", "secret", "generic", "zaentrum-addon-"+h.get(task, ".metadata.uid")[:8]+"-target.json.000", "--from-literal=data="+record)
	h.kubectl("patch", task, "--subresource=status", "--type=merge", "-p",
		fmt.Sprintf(`{"status": {"phase": "Planned", "since": %q, "restore": {}, "plan": {"backup": %s, "creates": %s}}}`, now, backup, data))
}

// startBackupOperator starts an operator with a repository that is never contacted. Stop the first operator before.
func (h *harness) startBackupOperator() *stack.Operator {
	h.kubectl("create", "secret", "generic", "backups", "--from-literal=RESTIC_PASSWORD=unused")
	h.apply(`---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: backups}, rules: [
  {apiGroups: [zaentrum.io], resources: [zaentrumbackuptasks, zaentrumaddons], verbs: [create]},
  {apiGroups: [""], resources: [pods/log, events], verbs: [get, list]}]}`)
	h.kubectl("create", "rolebinding", "backups", "--role=backups", "--serviceaccount="+h.Namespace+":zae-operator")

	operator, err := h.AddOperator(h.ctx, stack.OperatorOptions{Name: "restoring-" + h.Namespace, Args: []string{
		"--backup-repository=s3:http://127.0.0.1:1/unused", "--backup-secret=backups",
		"--backup-image=zae:1", "--backup-restic-image=restic:1", "--backup-postgres-image=postgres:1",
	}})
	h.must(err)
	return operator
}

func TestRestore_VolumesShareTheZoneOfTheirPod(t *testing.T) {
	slow(t)
	h := newHarnessWith(t, options{serial: true})
	h.addZones()
	h.must(h.Operator.Stop())

	const user = `"securityContext": {"runAsUser": 1000}`
	inZoneC := `{"requiredDuringSchedulingIgnoredDuringExecution": ` + zoneSelector("c") + `}`
	h.seedRestore("anywhere", "{}", `{`+user+`, "claims": ["anywhere-config", "anywhere-files"]}`)
	h.seedRestore("pinned", inZoneC, `{`+user+`, "claims": ["pinned-config", "pinned-files"], "nodeAffinity": `+inZoneC+`}`)
	h.seedRestore("older", "{}", `{`+user+`}`) // as 0.4.0 recorded it
	h.startBackupOperator()
	for _, name := range []string{"anywhere", "pinned", "older"} {
		var last string
		wait.For(h, name+" is restored", func() error {
			task := "zaentrumbackuptasks/" + name
			phase := h.get(task, ".status.phase")
			if status := phase + ": " + h.get(task, ".status.message"); phase == "Failed" {
				t.Fatal(name, status)
			} else if status != last {
				last = status
				t.Log(name, status)
			}
			return wait.Equal(phase, "Succeeded")
		})
		h.waitPhase(name, "Ready")
		node := h.kubectl("get", "pods", "-l", "app="+name, "-o", "jsonpath={.items[0].spec.nodeName}")
		for _, claim := range []string{name + "-config", name + "-files"} {
			if volume := h.get("pvc/"+claim, ".spec.volumeName"); !strings.HasPrefix(volume, node+"-") {
				t.Errorf("%s is bound to %q, and its pod runs on %q", claim, volume, node)
			}
		}
	}
}

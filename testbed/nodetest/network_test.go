package nodetest

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
)

// httpd serves its pod's name on port 8080.
const httpd = `echo $HOSTNAME > /tmp/index.html; trap exit TERM; httpd -f -p 8080 -h /tmp & wait`

// waitConnections waits until a Service answers the pods that are mapped to true, and the others' connections are refused.
// Policies are applied asynchronously, and a new Service has no route until kube-proxy has seen it. After a rollout,
// kube-proxy briefly routes to a pod that has exited, and that connection times out.
func (h *harness) waitConnections(service string, want map[string]bool) {
	h.Helper()
	// Static BusyBox cannot resolve names.
	request := "timeout 20 wget -qO- http://" + h.get("service/"+service, ".spec.clusterIP") + "/ 2>&1 || true"
	wait.For(h, fmt.Sprintf("the connections to %s are %v", service, want), func() error {
		for pod, allowed := range want {
			out := h.exec(pod, request)
			answered, refused := strings.HasPrefix(out, service), strings.Contains(out, "Connection refused")
			transient := strings.Contains(out, "No route to host") || strings.Contains(out, "Terminated")
			if !answered && !refused && !transient {
				h.Fatalf("request from %s to %s: %s", pod, service, out)
			}
			if (allowed && !answered) || (!allowed && !refused) {
				return fmt.Errorf("request from %s: %s", pod, out)
			}
		}
		return nil
	})
}

// startPod runs httpd in a pod that belongs to no workload.
func (h *harness) startPod(name, labels string) {
	h.Helper()
	h.apply(fmt.Sprintf(`apiVersion: v1
kind: Pod
metadata: {name: %s, labels: %s}
spec:
  volumes: [{name: tmp, emptyDir: {}}]
  containers: [{name: main, image: REGISTRY/busybox:1, command: [sh, -c, %q], volumeMounts: [{name: tmp, mountPath: /tmp}]}]
`, name, labels, httpd))
	h.kubectl("wait", "--for=condition=Ready", "--timeout=4m", "pod/"+name)
}

func TestNode_EnforcesNetworkPolicies(t *testing.T) {
	h := newNamespace(t, "policies")
	h.kubectl("create", "namespace", h.Namespace)
	h.Cleanup(func() {
		h.dumpIfFailed()
		h.kubectl("delete", "namespace", h.Namespace, "--wait=false")
	})
	for _, name := range []string{"server", "listed", "other"} {
		h.startPod(name, "{app: "+name+"}")
	}
	h.kubectl("expose", "pod/server", "--port=80", "--target-port=8080")
	h.waitConnections("server", map[string]bool{"listed": true, "other": true})

	h.apply(`apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: server}
spec:
  podSelector: {matchLabels: {app: server}}
  ingress: [{from: [{podSelector: {matchLabels: {app: listed}}}]}]
`)
	h.waitConnections("server", map[string]bool{"listed": true, "other": false})
}

// workloadsTemplate runs httpd in one Deployment for each key of the value pods, with that key's labels. The primary
// Service selects the one that is named after the chart.
const workloadsTemplate = `{{- range $name, $labels := .Values.pods }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }} }
spec:
  selector: {matchLabels: {app: {{ $name }} }}
  template:
    metadata: {labels: {{ merge (dict "app" $name) $labels | toJson }} }
    spec:
      securityContext: {runAsUser: 65532}
      volumes: [{name: tmp, emptyDir: {}}]
      containers:
        - name: main
          image: REGISTRY/busybox:1
          command: [sh, -c, '` + httpd + `']
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1, timeoutSeconds: 10}
          volumeMounts: [{name: tmp, mountPath: /tmp}]
---
{{- end }}
apiVersion: v1
kind: Service
metadata: {name: {{ .Chart.Name }} }
spec:
  selector: {app: {{ .Chart.Name }} }
  ports: [{port: 80, targetPort: 8080}]
`

func (h *harness) addWorkloads(name, pods string) {
	h.Helper()
	h.own("zaddon/" + name)
	h.run(0, "addon add "+h.pushChart(name, "pods: "+pods, workloadsTemplate)+" --version 1.0.0 --yes --wait")
}

func (h *harness) waitNetworkIsolated(name, status string) {
	h.Helper()
	wait.For(h, "NetworkIsolated of "+name+" is "+status, func() error {
		return wait.Equal(h.get("zaddon/"+name, `.status.conditions[?(@.type=="NetworkIsolated")].status`), status)
	})
}

func TestIsolatedAddon_RefusesOtherPods(t *testing.T) {
	needNode(t)
	h := newHarness(t)
	h.addWorkloads("guarded", "{guarded: {}, guarded-worker: {}}")
	h.addWorkloads("neighbor", "{neighbor: {}, neighbor-peer: {}}")
	// The guardrails refuse a chart's pod with the API server's label. If they missed one, it would also have its addon's
	// label, as this pod does. It has no port named http, so it receives none of the API's requests.
	h.run(1, `addon upgrade neighbor --set-json pods={"impostor":{"app.kubernetes.io/name":"zae-api"}} --dry-run`, "no-foreign-traffic")
	h.own("pod/impostor")
	h.startPod("impostor", "{app.kubernetes.io/name: zae-api, zaentrum.io/addon: neighbor}")
	wantProxied := func(url string) {
		t.Helper()
		if status, body, err := h.requestURL(http.MethodGet, url, ""); err != nil || status != http.StatusOK || !strings.HasPrefix(body, "guarded-") {
			t.Fatalf("GET %s: %d %s %v", url, status, body, err)
		}
	}

	want := map[string]bool{"deploy/guarded-worker": true, "deploy/neighbor": false, "deploy/neighbor-peer": false, "impostor": false}
	h.waitConnections("guarded", want)
	wantProxied(h.AddonURL("guarded"))
	h.waitNetworkIsolated("guarded", "True")

	pods := h.get("deploy/guarded", ".metadata.generation")
	h.run(0, "addon upgrade guarded --peer "+h.Namespace+":zaentrum.io/addon=neighbor,app=neighbor-peer --yes --wait")
	want["deploy/neighbor-peer"] = true
	h.waitConnections("guarded", want)
	if h.get("deploy/guarded", ".metadata.generation") != pods {
		t.Error("listing a peer changed the Deployment")
	}

	policy := h.list("networkpolicy", "zaentrum.io/addon=guarded")
	if len(policy) != 1 {
		t.Fatalf("the addon's policies are %q, want one", policy)
	}
	deleted := h.get(policy[0], ".metadata.uid")
	h.kubectl("delete", policy[0])
	wait.For(h, "the policy is recreated", func() error {
		uid := h.get(policy[0], ".metadata.uid")
		return wait.NotEqual(uid, "", deleted)
	})
	h.waitConnections("guarded", want)
	wantProxied(h.AddonURL("guarded"))

	// Control: the same connections succeed without the policy. A shared addon without a manifest is never registered,
	// so --wait would fail.
	h.run(0, "addon upgrade guarded --mode shared --yes")
	wait.For(h, "the policy is deleted", func() error { return wait.Equal(h.get(policy[0], ".metadata.uid"), "") })
	for pod := range want {
		want[pod] = true
	}
	h.waitConnections("guarded", want)
}

func TestIsolatedAddon_WarnsIfPoliciesAreIgnored(t *testing.T) {
	h := newNodeWith(t, node.Options{IgnoreNetworkPolicies: true})
	h.install("--set", "apps.domain="+h.Node.AppsDomain())
	h.addWorkloads("exposed", "{exposed: {}}")
	h.addWorkloads("neighbor", "{neighbor: {}}")
	h.waitConnections("exposed", map[string]bool{"deploy/neighbor": true})
	h.waitNetworkIsolated("exposed", "False")
	t.Log(h.run(0, "addon status exposed", "warning: the operator could connect to the addon"))
}

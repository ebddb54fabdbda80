package nodetest

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// realOperators is a second document for the catalog.
const realOperators = `---
capabilities:
  - {id: clickhouse-operator, chart: {name: clickhouse-operator-helm, version: %s}, values: {manager: {image: {tag: test}}}}
  - {id: litellm-operator, chart: {version: %s}, values: {image: {tag: test}}}
`

// TestRealOperators checks what zae and the fake operators assume about the ClickHouse and LiteLLM operators. Their servers
// are fakes. The directory of each operator must have its static binary, manager, and its Helm chart, chart.
func TestRealOperators(t *testing.T) {
	tier.Slow(t)
	clickHouse, liteLLM := tier.Program(t, "clickhouse-operator"), tier.Program(t, "litellm-operator")
	h := newNode(t)
	args, err := h.PushCloudNativePG(h.ctx)
	h.must(err)
	h.pushFakeServers()
	catalog, err := os.ReadFile(h.Catalog())
	h.must(err)
	catalog = fmt.Appendf(catalog, realOperators,
		h.pushOperator(clickHouse, "clickhouse/clickhouse-operator", "clickhouse-operator-helm", h.issueClickHouseCertificates()...),
		h.pushOperator(liteLLM, "palenaai/litellm-operator", "litellm-operator"))
	h.must(os.WriteFile(h.Catalog(), catalog, 0o600))
	h.install(args...)
	h.kubectl("label", "namespace", h.Namespace, "--overwrite", "pod-security.kubernetes.io/enforce=restricted")
	h.run(0, "service create postgres/db --yes")
	run := func(operator string, check func(*harness)) {
		t.Run(operator, func(t *testing.T) {
			h := wrap(t, h.Real, nil)
			defer h.dumpOperator(operator)
			check(h)
		})
	}
	run("clickhouse-operator", (*harness).checkClickHouseOperator)
	run("litellm-operator", (*harness).checkLiteLLMOperator)
}

// dumpOperator logs the state of an operator and its resources if the test has failed.
func (h *harness) dumpOperator(name string) {
	if !h.Failed() {
		return
	}
	for _, args := range []string{
		"get pods -A", "get clickhouseinstances,gateways.services.zaentrum.io,postgresclusters -o jsonpath={.items[*].status}",
		"get clickhouseclusters,keeperclusters -o jsonpath={.items[*].status}", "logs --tail 30 -l control-plane -n " + name + "-system",
	} {
		out, err := h.Kubectl(h.ctx, "", strings.Fields(args)...)
		h.Logf("kubectl %s: %v\n%s", args, err, out)
	}
}

func (h *harness) pushFakeServers() {
	binary, err := stack.BuildTestbedCommand(h.ctx, "fakeserver", h.TempDir())
	h.must(err)
	image, err := images.Image{}.WithFile("/usr/bin/clickhouse", binary)
	h.must(err)
	image.Config.Entrypoint = []string{"/usr/bin/clickhouse"}
	for _, name := range []string{"clickhouse/clickhouse-server:26.8", "clickhouse/clickhouse-keeper:26.8", "berriai/litellm:v1.108.18"} {
		_, err = h.PushImage(h.ctx, name, image)
		h.must(err)
	}
}

// pushOperator pushes an operator's image and its chart, with edits, and returns the chart's version.
func (h *harness) pushOperator(dir, repository, chart string, edits ...string) string {
	image, err := images.Image{}.WithFile("/manager", filepath.Join(dir, "manager"))
	h.must(err)
	image.Config.User = "65532"
	_, err = h.PushImage(h.ctx, repository+":test", image)
	h.must(err)
	_, err = h.PushFS(h.ctx, chart, os.DirFS(filepath.Join(dir, "chart")), edits...)
	h.must(err)
	metadata, err := os.ReadFile(filepath.Join(dir, "chart", "Chart.yaml"))
	h.must(err)
	return chartVersion.FindStringSubmatch(string(metadata))[1]
}

// issueClickHouseCertificates does the work of cert-manager. It returns edits that make the chart's webhooks trusted and required.
func (h *harness) issueClickHouseCertificates() []string {
	const namespace = "clickhouse-operator-system"
	certificate, key := h.selfSigned("clickhouse-operator-webhook-service." + namespace + ".svc")
	h.kubectl("create", "namespace", namespace)
	for _, name := range []string{"clickhouse-operator-webhook-server-cert", "metrics-server-cert"} {
		manifest := fmt.Sprintf("{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {tls.crt: %q, tls.key: %q}}", name, certificate, key)
		_, err := h.Kubectl(h.ctx, manifest, "apply", "-n", namespace, "-f", "-")
		h.must(err)
	}
	return []string{
		"  clientConfig:\n", "  clientConfig:\n    caBundle: " + base64.StdEncoding.EncodeToString(certificate) + "\n",
		"failurePolicy: Ignore", "failurePolicy: Fail",
	}
}

// checkFields compares fields, each given as an object and a JSONPath, with their expected values.
func (h *harness) checkFields(want map[string]string) {
	h.Helper()
	for field, value := range want {
		object, path, _ := strings.Cut(field, " ")
		if got := h.get(object, path); got != value {
			h.Errorf("%s is %q, want %q", field, got, value)
		}
	}
}

func (h *harness) checkClickHouseOperator() {
	const server, keeper, secret = "events-clickhouse-0-0-0", "events-keeper-0-0", "secret/events-clickhouse"
	h.run(0, "service create clickhouse/events --yes --wait --timeout 8m")
	h.checkFields(map[string]string{
		"clickhouseinstances/events .status.datastore.version":                           "26.8",
		`clickhouseinstances/events .status.conditions[?(@.type=="Connected")].status`:   "True",
		`clickhouseclusters/events .status.conditions[?(@.type=="SchemaInSync")].status`: "True",
		"pod/" + server + " .metadata.labels.app":                                        "events-clickhouse",
		"pod/" + server + " .spec.containers[0].resources.limits.memory":                 "2Gi",
		"pod/" + keeper + " .metadata.labels.app":                                        "events-keeper",
		"pvc/clickhouse-storage-volume-" + server + " .metadata.labels.app":              "events-clickhouse",
		"pvc/clickhouse-storage-volume-" + keeper + " .metadata.labels.app":              "events-keeper",
		secret + " .metadata.ownerReferences[*].kind":                                    "ClickHouseCluster",
		"jobs .items[*].spec.template.spec.containers[0].resources.limits.memory":        "256Mi",
	})

	// A drain can evict both pods.
	h.kubectl("wait", "pdb/events-clickhouse-0", "pdb/events-keeper", "--for=jsonpath={.status.disruptionsAllowed}=1", "--timeout=2m")
	for _, pod := range []string{server, keeper} {
		eviction := fmt.Sprintf(`{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": %q}}`, pod)
		_, err := h.Kubectl(h.ctx, eviction, "create", "--raw", "/api/v1/namespaces/"+h.Namespace+"/pods/"+pod+"/eviction?dryRun=All", "-f", "-")
		h.must(err)
	}

	// A service of the same name gets the volumes, and the identity that they need.
	identity, volume := h.get(secret, ".data.keeper-identity"), h.get("pvc/clickhouse-storage-volume-"+keeper, ".metadata.uid")
	h.apply("{apiVersion: services.zaentrum.io/v1alpha1, kind: CapabilityRequest, metadata: {name: keep}, spec: {capabilities: [clickhouse-operator]}}")
	h.run(0, "service delete clickhouse/events --yes --wait --timeout 4m")
	h.run(0, "service create clickhouse/events --yes --wait --timeout 6m")
	if identity == "" || h.get(secret, ".data.keeper-identity") != identity || h.get("pvc/clickhouse-storage-volume-"+keeper, ".metadata.uid") != volume {
		h.Error("the recreated service has another Keeper identity or volume")
	}
	h.run(0, "service delete clickhouse/events --yes")
}

func (h *harness) checkLiteLLMOperator() {
	const gateway = "gateways.services.zaentrum.io/llm"
	waitMessage := func(service, part string) {
		h.Helper()
		wait.For(h, service+" reports "+part, func() error { return wait.Contains(h.get(service, ".status.message"), part) })
	}
	h.run(0, "service status postgres/db --wait --timeout 6m")
	h.run(0, "service create gateway/llm --postgres db --yes")
	waitMessage(gateway, "violates PodSecurity")
	h.kubectl("label", "namespace", h.Namespace, "--overwrite", "pod-security.kubernetes.io/enforce=baseline")
	h.run(0, "service status gateway/llm --wait --timeout 6m", "no models")
	h.checkFields(map[string]string{
		"deploy/llm-gateway .spec.template.metadata.labels":               `{"app.kubernetes.io/managed-by":"litellm-operator","app.kubernetes.io/name":"litellm","litellm.palena.ai/instance":"llm-gateway"}`,
		"secret/llm-gateway-master-key .metadata.ownerReferences[*].kind": "LiteLLMInstance",
		"secret/llm-gateway-master-key .data.master-key":                  h.get("secret/llm-gateway-connection", ".data.password"),
	})

	// While its next pod cannot be scheduled, the gateway is not ready, and the database of its running pod stays.
	h.kubectl("patch", gateway, "--type=merge", "-p", `{"spec": {"managed": {"overrides": {"resources": {"requests": {"memory": "900Ti"}}}}}}`)
	waitMessage(gateway, "Unschedulable: no node is available: not enough memory")
	h.run(0, "service update postgres/db --datastore-name next --accept-data-loss Cluster/db:Cluster/next --yes")
	waitMessage("postgresclusters/db", "old pods to terminate")
	h.checkFields(map[string]string{"litellminstances/llm-gateway .status.ready": "true", "clusters.postgresql.cnpg.io/db .metadata.name}{.metadata.deletionTimestamp": "db"})
	h.kubectl("patch", gateway, "--type=merge", "-p", `{"spec": {"managed": {"overrides": null}}}`)
	h.run(0, "service status postgres/db --wait --timeout 6m")
	h.checkFields(map[string]string{"clusters.postgresql.cnpg.io .items[*].metadata.name": "next"})
}

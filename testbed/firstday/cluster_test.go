package firstday

import (
	"encoding/base64"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/tier"
)

// cluster is a user's machine with the kubeconfig of an empty cluster.
type cluster struct {
	*harness
	bed *testbed.Bed
}

func newCluster(t *testing.T, nodes int) *cluster {
	t.Helper()
	h := newHarness(t)
	bed, err := testbed.Start(h.ctx, testbed.Options{Nodes: nodes})
	h.must(err)
	t.Cleanup(func() { h.must(bed.Stop()) })
	h.env = append(h.env, "KUBECONFIG="+bed.Kubeconfig)
	return &cluster{h, bed}
}

// install does not wait, because the pods are simulated and nothing serves the URL.
func (c *cluster) install(flags string, want ...string) {
	c.Helper()
	c.run(0, "install --issuer https://id.invalid --skip-issuer-check --wait=false --yes --url "+c.url+" "+flags, want...)
}

func (c *cluster) tryKubectl(args string) (string, error) {
	cmd := exec.CommandContext(c.ctx, c.bed.Binaries.Kubectl, strings.Fields("-n zaentrum "+args)...)
	cmd.Env = c.env
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func (c *cluster) kubectl(args string) string {
	c.Helper()
	out, err := c.tryKubectl(args)
	if err != nil {
		c.Fatalf("kubectl %s: %v\n%s", args, err, out)
	}
	return out
}

func TestDrain_OneAPIReplicaRemains(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newCluster(t, 3)
	c.install("--image registry.invalid/zae:1 --set api.replicas=2,postgresql.url=postgres://zae@db/zae,services.enabled=true")
	const api = " -l app.kubernetes.io/name=zae-api --field-selector status.phase=Running "
	serving := func() []string { return strings.Fields(c.kubectl("get pods" + api + "-o jsonpath={..nodeName}")) }
	waitForBoth := func() { c.kubectl("wait pdb/zae-api --timeout=3m --for=jsonpath={.status.disruptionsAllowed}=1") }
	nodes := strings.Fields(c.kubectl("get nodes -o jsonpath={.items[*].metadata.name}"))
	waitForBoth()
	for _, node := range nodes {
		c.kubectl("drain --delete-emptydir-data --timeout=3m " + node)
		if on := serving(); len(on) == 0 || slices.Contains(on, node) {
			t.Fatalf("after the drain of %s, the API runs on %q", node, on)
		}
		waitForBoth()
		if on := serving(); len(on) != 2 || on[0] == on[1] {
			t.Fatalf("without %s, the API runs on %q, want two nodes", node, on)
		}
		c.kubectl("uncordon " + node)
	}

	c.kubectl("cordon " + strings.Join(nodes, " ")) // so that no replacement can start
	on := serving()
	c.kubectl("drain --delete-emptydir-data --timeout=3m " + on[0])
	out, err := c.tryKubectl("drain --delete-emptydir-data --timeout=10s " + on[1])
	if err == nil || !strings.Contains(out, "disruption budget") || !slices.Equal(serving(), on[1:]) {
		t.Errorf("the last replica was not protected: %v\n%s", err, out)
	}
}

func TestPushImage_PrivateRegistry(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newCluster(t, 1)
	registry := c.startDistribution("")
	c.helmLogin(registry, "other.invalid")
	push := "--push-image " + registry + "/me --allow-loopback-registry " + registry
	c.install(push, "cannot be pulled without a login", "--store-registry-login")
	c.install(push+" --store-registry-login --set services.enabled=true", "your registry login will be stored", "Downtime", "all applications are unavailable")
	for namespace, deployment := range map[string]string{"zaentrum": "zae-api", "zae-services": "zae-services"} {
		secret := c.kubectl("get -n " + namespace + " deploy/" + deployment + " -o jsonpath={..imagePullSecrets[0].name}")
		config, err := base64.StdEncoding.DecodeString(c.kubectl("get -n " + namespace + " secret/" + secret + " -o jsonpath={.data.*}"))
		c.must(err)
		want := `{"auths":{"` + registry + `":{"username":"author","password":"password","auth":"YXV0aG9yOnBhc3N3b3Jk"}}}`
		if string(config) != want {
			t.Errorf("the pull Secret in %s is %s, want %s", namespace, config, want)
		}
	}
}

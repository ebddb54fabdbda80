package firstday

import (
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

const pinnedVolume = `apiVersion: v1
kind: PersistentVolume
metadata: {name: pinned}
spec:
  storageClassName: pinned
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  local: {path: /simulated}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [HOST]}]}]}
`

const apartFromAPI = `affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app.kubernetes.io/name: zae-api}}}
`

// upgrade runs zae install, which waits for the simulated pods, and checks the API server's strategy afterwards.
func (c *cluster) upgrade(exit int, flags, strategy string, want ...string) {
	c.Helper()
	c.Log(c.run(exit, "install --skip-issuer-check --yes "+flags, want...))
	c.must(wait.Equal(c.kubectl("get deploy/zae-api -o jsonpath={.spec.strategy.type}"), strategy))
}

func (c *cluster) setMemoryQuota(limit string) {
	c.Helper()
	c.kubectl("delete quota --all")
	c.kubectl("create quota team --hard=limits.memory=" + limit)
	wait.For(c, "the quota is in effect", func() error {
		return wait.NotEqual(c.kubectl("get quota/team -o jsonpath={.status.used}"), "")
	})
}

// The pods are simulated, but the quotas, the scheduler and the Deployment controller are real.
func TestUpgrade_NoRoomForSecondPod(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const (
		rolling  = "RollingUpdate"
		recreate = "Recreate"
		switched = "there is no room for a second API server, so"
		noImage  = `--set podAnnotations.testbed\.zaentrum\.io/fault=image-pull`
	)
	c := newCluster(t, 2)
	host := c.kubectl("get nodes -o jsonpath={.items[0].metadata.name}")
	c.kubectl("apply -f " + c.write("volume.yaml", strings.Replace(pinnedVolume, "HOST", host, 1)))

	t.Log("a first installation rolls once its volume is bound")
	c.upgrade(0, "--image registry.invalid/zae:1 --issuer https://id.invalid --set api.storage.className=pinned --url "+c.url, rolling)
	c.upgrade(0, "", rolling, "zae unchanged")

	t.Log("the old pod stays if the new one could not replace it")
	c.setMemoryQuota("3372Mi")
	c.upgrade(1, noImage, rolling, "still served by registry.invalid/zae:1", "--unset podAnnotations")
	c.upgrade(0, "--unset podAnnotations", rolling)
	c.upgrade(1, "--set api.resources.limits.memory=1Gi", rolling, "still served by", "api.strategy=Recreate")

	t.Log("otherwise it makes room")
	c.upgrade(0, "--unset api.resources --set api.drainSeconds=30", recreate, "Downtime", "the quota has no room", switched)
	c.upgrade(0, "", recreate, "zae unchanged")

	t.Log("the quota in the manual suffices")
	c.setMemoryQuota("3672Mi")
	c.upgrade(0, "--image registry.invalid/zae:2", rolling)
	c.upgrade(0, "-f "+c.write("apart.yaml", apartFromAPI), recreate, "without room for both", switched)

	t.Log("an outage is reported, and a second failure has the same way back")
	for range 2 {
		c.upgrade(1, noImage+",api.strategy=Recreate", recreate,
			"so all applications are unavailable", "--unset api.strategy --unset podAnnotations")
	}
}

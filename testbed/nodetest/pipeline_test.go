package nodetest

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/loadgen"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

var pipelineDir = filepath.Join(testbed.Root(), "examples", "pipeline")

// shopHarness runs examples/pipeline unchanged, with the application in cmd/shop and backups on.
type shopHarness struct {
	*backupHarness
	image       images.Image
	branchToken string
}

func TestPipeline(t *testing.T) {
	tier.Slow(t)
	h := newShopHarness(t)
	for _, c := range []struct {
		name string
		run  func(shopHarness)
	}{
		{"copies", testShopCopies},
		{"migrations without backups", func(h shopHarness) { testShopMigrations(h, "shop-pr-1") }},
		{"migrations with backups", func(h shopHarness) { testShopMigrations(h, "shop") }},
		{"nightly Job", testShopReport},
		{"removal of a branch", testShopBranchRemoval},
	} {
		passed := t.Run(c.name, func(t *testing.T) {
			sub, backups := h, *h.backupHarness
			backups.harness = wrap(t, h.Real, nil)
			sub.backupHarness = &backups
			c.run(sub)
		})
		if !passed {
			return
		}
	}
}

func newShopHarness(t *testing.T) shopHarness {
	h := shopHarness{backupHarness: withBackups(newNode(t), seededStorage(t), noSchedule)}
	binary, err := stack.BuildTestbedCommand(h.ctx, "shop", t.TempDir())
	h.must(err)
	h.image, err = images.Program(binary)
	h.must(err)
	h.branchToken = strings.TrimSpace(h.run(0, "token create shop-branches --addon shop-pr-*").Stdout)
	return h
}

// build pushes the image of a version, and returns the value that selects it.
func (h shopHarness) build(version string) string {
	h.Helper()
	h.image.Config.Env = []string{"VERSION=" + version}
	_, err := h.PushImage(h.ctx, "example/shop:"+version, h.image)
	h.must(err)
	return "image.tag=" + version
}

// script runs pipeline.sh with only the token for branches.
func (h shopHarness) script(version string, args ...string) {
	h.Helper()
	bin := h.TempDir()
	h.must(os.Symlink(h.Binary(), filepath.Join(bin, "zae")))
	cmd := exec.CommandContext(h.ctx, filepath.Join(pipelineDir, "pipeline.sh"), args...)
	cmd.Env = append(h.Env(), "PATH="+bin+":"+os.Getenv("PATH"), "ZAE_TOKEN="+h.branchToken, "IMAGE_TAG="+version)
	if out, err := cmd.CombinedOutput(); err != nil {
		h.Fatalf("pipeline.sh %s: %v\n%s", args, err, out)
	}
}

func (h shopHarness) fetch(method, addon string) string {
	h.Helper()
	status, body, err := h.requestURL(method, h.AddonURL(addon)+"/", "")
	h.must(err)
	if status != http.StatusOK {
		h.Fatalf("%s %s: %d %s", method, addon, status, body)
	}
	return body
}

func testShopCopies(h shopHarness) {
	add := "addon add " + pipelineDir + "/chart --create-services --yes --wait --timeout 15m --set-string " + h.build("v1")
	h.run(0, add+" --values "+pipelineDir+"/production.yaml")
	h.run(0, add+" --name shop-staging --values "+pipelineDir+"/staging.yaml")
	h.script("v1", "branch", "1")
	h.script("v1", "branch", "2")
	h.build("v2")
	h.script("v2", "branch", "2")

	copies := []struct{ name, page string }{
		{"shop", "Winter sale, version v1, 1 orders"},
		{"shop-staging", "Staging, version v1, 2 orders"},
		{"shop-pr-1", "Preview, version v1, 3 orders"},
		{"shop-pr-2", "Preview, version v2, 4 orders"},
	}
	for i, c := range copies {
		for range i + 1 {
			h.fetch(http.MethodPost, c.name)
		}
	}
	for i, c := range copies {
		h.must(wait.Equal(h.fetch(http.MethodGet, c.name), c.page))
		h.must(wait.Equal(h.psql(c.name, "SELECT count(*) FROM orders"), fmt.Sprint(i+1)))
	}

	for _, from := range copies {
		connects := h.prober(from.name)
		for _, to := range copies {
			for _, target := range []string{h.servingPod(to.name) + ":8080", "pod/" + to.name + "-1:5432"} {
				h.must(wait.That(connects(target) == (from == to), "%s reaches %s: %t", from.name, target, from != to))
			}
		}
	}
}

func (h shopHarness) servingPod(addon string) (pod string) {
	h.Helper()
	wait.For(h, "the old pods of "+addon+" have exited", func() error {
		pods := h.list("pod", "app="+addon)
		pod = pods[0]
		return wait.Equal(fmt.Sprint(len(pods)), h.get("deploy/"+addon, ".spec.replicas"))
	})
	return pod
}

// prober adds a shell to an addon's pod, and returns whether that connects to pod/NAME:PORT.
func (h shopHarness) prober(addon string) func(target string) bool {
	h.Helper()
	pod := h.servingPod(addon)
	h.kubectl("debug", pod, "--container=probe", "--image="+h.Image("busybox:1"), "--profile=restricted", "--", "sh", "-c", "trap exit TERM; sleep 3600 & wait")
	wait.For(h, "the shell runs", func() error {
		return wait.NotEqual(h.get(pod, ".status.ephemeralContainerStatuses[0].state.running.startedAt"), "")
	})
	return func(target string) bool {
		name, port, _ := strings.Cut(target, ":")
		connect := fmt.Sprintf("timeout 5 nc %s %s -e true && echo connected || true", h.get(name, ".status.podIP"), port)
		return strings.Contains(h.kubectl("exec", pod, "-c", "probe", "--", "sh", "-c", connect), "connected")
	}
}

var shopTag = regexp.MustCompile(`"tag":"[^"]*"`)

// testShopMigrations releases images that each need a new column. Only production is backed up before each.
func testShopMigrations(h shopHarness, addon string) {
	client := loadgen.NewClient(h.Real, addon, false)
	defer client.Close()
	release := func(version, serving string, change func(value string)) {
		h.Helper()
		value := h.build(version)
		h.expectNoFailedRequest(client, version, func() { change(value) })
		h.must(wait.Contains(h.fetch(http.MethodGet, addon), "version "+serving+","))
	}
	upgrade := func(exit int, flag string, want ...string) func(string) {
		return func(value string) { h.run(exit, "addon upgrade "+addon+" --yes "+flag+" --set-string "+value, want...) }
	}
	applyAndKill := func(phase string) func(string) {
		return func(value string) {
			version := strings.TrimPrefix(value, "image.tag=")
			manifest := fmt.Sprintf("apiVersion: zaentrum.io/v1alpha1\nkind: ZaentrumAddon\nmetadata: {name: %s}\nspec: %s\n", addon, h.get("zaddon/"+addon, ".spec"))
			_, err := h.Kubectl(h.ctx, shopTag.ReplaceAllString(manifest, `"tag":"`+version+`"`), "apply", "-f", "-")
			h.must(err)
			wait.For(h, "the migration runs", func() error {
				running := h.get("job/"+addon+"-migrate", ".spec.template.spec.containers[0].image} {.status.ready")
				return wait.Equal(running, "ghcr.io/example/shop:"+version+" 1")
			})
			h.killOperator("")
			h.waitPhase(addon, phase)
		}
	}

	release("wait", "wait", upgrade(0, "--wait"))
	release("atomic-broken", "wait", upgrade(1, "--atomic", migrationError, "it was rolled back"))
	release("wait-broken", "wait", upgrade(1, "--wait", migrationError))
	release("atomic", "atomic", upgrade(0, "--atomic"))
	release("apply-slow-broken", "atomic", applyAndKill("Degraded"))
	release("apply-slow", "apply-slow", applyAndKill("Ready"))

	backups := strings.Fields(h.run(0, "addon backups "+addon+" -o name").Stdout)
	h.must(wait.Equal(len(backups) > 0, addon == "shop"))
}

func testShopReport(h shopHarness) {
	h.run(0, "addon rerun shop-staging shop-staging-report")
	wait.For(h, "the report has run", func() error {
		return wait.Equal(h.get("zaddon/shop-staging", ".status.schedules[0].lastRun.state"), "Complete")
	})
	h.run(0, "addon logs shop-staging shop-staging-report", "version v1, 2 orders")
}

func testShopBranchRemoval(h shopHarness) {
	const forbidden = 5
	before := h.get("zaddon/shop", ".metadata.generation")
	for _, command := range []string{
		"addon upgrade shop --set banner=defaced --yes",
		"addon remove shop --yes",
		"service delete postgres/shop --yes",
		"addon upgrade shop-pr-2 --bind databaseUrl=postgres/shop --yes --delete-data",
	} {
		r, err := h.Zae(h.ctx, stack.Call{Args: strings.Fields(command), Env: []string{"ZAE_TOKEN=" + h.branchToken}})
		h.must(err)
		h.must(wait.That(r.Exit == forbidden, "exit %d, want %d\n%s", r.Exit, forbidden, r))
	}
	h.must(wait.Equal(h.get("zaddon/shop", ".metadata.generation"), before))

	for _, number := range []string{"1", "2", "2"} {
		h.script("", "remove-branch", number)
	}
	h.waitNothingNamed("shop-pr-")
	h.must(wait.NotContains(h.kubectl("get", "cronjobs,jobs,zaentrumbackuptasks", "-o", "yaml"), "shop-pr-"))
	h.must(wait.NotContains(h.run(0, "addon list --kept").Stdout, "shop-pr-"))
	h.must(wait.NotContains(h.runRestic("snapshots", "--json"), "shop-pr-"))
	h.must(wait.Contains(h.fetch(http.MethodGet, "shop"), "Winter sale"))
}

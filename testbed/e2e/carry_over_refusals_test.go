package e2e

import (
	"net/http"
	"strings"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// checkRefusals takes one addon through the changes that would lose a secret or a restriction, or that cannot succeed.
func (c *carried) checkRefusals() {
	c.cli(0, "add CHART --version 1.0.0 --set-secret token=env:TOKEN --wait --public-path "+probedPath)
	c.checkDiscardKeepsRestriction()
	c.checkRenamedSecret()
	c.checkIdleAddon()
	c.checkDiscardWhileSuspended()

	c.remove("keepData=true")
	const deploy = "add CHART --reset-values --no-delete-data"
	c.cli(0, deploy+" --unset token --dry-run")
	c.cli(1, deploy, "the kept secret token is not used", "--secret-ref token=")
	if c.get("deploy/"+c.name, ".metadata.name") != "" {
		c.Error("the addon runs without its kept secret")
	}
}

func (c *carried) checkDiscardKeepsRestriction() {
	c.cli(0, "upgrade NAME --set level=next --plan-only")
	c.kubectl("patch", "zaddon", c.name, "--type=json", "-p", `[{"op":"remove","path":"/spec/route/publicPaths"}]`)
	c.cli(0, "discard NAME", "already in force stays (public paths: none)")

	c.waitPhase(c.name, "Ready")
	c.waitField("zaddon/"+c.name, ".status.route.publicPaths}{.spec.values.level", "")
	wait.For(c, "the path needs a sign-in", func() error { return wait.Equal(c.anonymousStatus(c.name), http.StatusUnauthorized) })
}

func (c *carried) checkDiscardWhileSuspended() {
	const restricted = `{"spec": {"suspend": true, "route": {"access": "Roles", "roles": ["finance"]}}}`
	c.cli(0, "suspend NAME")
	c.kubectl("patch", "zaddon", c.name, "--type=merge", "-p", restricted)
	c.cli(0, "discard NAME", "stays suspended with its route pending", "zae addon install "+c.name)

	c.cli(0, "install NAME --wait")
	c.waitField("zaddon/"+c.name, ".status.route.roles[*]", "finance")
}

func (c *carried) checkRenamedSecret() {
	c.pushVersion("2.0.0", "apiKey")
	c.cli(0, "upgrade NAME --version 2.0.0 --set-secret apiKey=env:TOKEN --clear-secret token --wait")
	c.cli(1, "rollback NAME --keep-secrets --no-delete-data", "Missing secret", "revision 1 had the secret token")
	c.must(wait.Equal(c.secretValue(c.name, "apiKey"), "third-token"))

	c.cli(0, "rollback NAME --no-delete-data --wait")
	c.must(wait.Equal(c.secretValue(c.name, "token"), "third-token"))
}

func (c *carried) checkIdleAddon() {
	c.kubectl("scale", "deploy/"+c.name, "--replicas=0")
	c.waitPhase(c.name, "Degraded")
	noop := c.cli(0, "upgrade NAME --version 1.0.0 --atomic --dry-run")
	c.must(wait.NotContains(noop, "will not be Ready"))
	c.cli(1, "upgrade NAME --set level=next --atomic", "--atomic refuses the plan", "kubectl scale")

	c.store("patch", object{"values": object{"level": "next"}})
	refused := c.request(c.token, "POST", "/api/portal/"+c.path()+"/install", `{"atomic":{}}`)
	c.must(wait.Contains(refused.text, "cannot install atomically"))
	c.must(wait.Equal(c.get("zaddon/"+c.name, ".status.history[0].revision"), "3"))

	c.kubectl("scale", "deploy/"+c.name, "--replicas=1")
	wait.For(c, "the plan follows the Deployment", func() error {
		return wait.NotContains(c.get("zaddon/"+c.name, ".status.plan.warnings"), "scaled to zero")
	})
}

// cli runs zae addon with --yes, checks its output, and returns its stdout on one line. args may contain NAME and CHART.
func (c *carried) cli(exit int, args string, want ...string) string {
	c.Helper()
	command := strings.NewReplacer("NAME", c.name, "CHART", c.chart).Replace("addon " + args + " --yes")
	r, err := c.Zae(c.ctx, stack.Call{Args: strings.Fields(command), Env: []string{"ZAE_TOKEN=" + c.token, "TOKEN=third-token"}})
	c.must(err)
	if r.Exit != exit {
		c.Fatal(r)
	}
	c.Log(r)
	c.must(wait.Contains(strings.Join(strings.Fields(r.Stdout+r.Stderr), " "), want...))
	return strings.Join(strings.Fields(r.Stdout), " ")
}

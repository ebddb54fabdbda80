package e2e

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// pushForRole pushes a chart with the objects of carriedObjects that admits one role.
func (h *harness) pushForRole(name, role, schema string) string {
	h.Helper()
	ref, _, err := h.PushArchive(h.ctx, tarball(h.T,
		tarEntry{name: name + "/Chart.yaml", text: fmt.Sprintf(`{apiVersion: v2, name: %s, version: 1.0.0, annotations:
  {zaentrum.io/addon: "true", zaentrum.io/primary: books, zaentrum.io/manifest: "{}", zaentrum.io/roles: %s}}`, name, role)},
		tarEntry{name: name + "/values.yaml", text: "level: default"},
		tarEntry{name: name + "/values.schema.json", text: schema},
		tarEntry{name: name + "/templates/all.yaml", text: carriedObjects},
	), name, "1.0.0")
	h.must(err)
	return ref
}

func (h *harness) newBooks(schema string) *carried {
	h.Helper()
	return &carried{harness: h, name: "books", chart: h.pushForRole("books", "hr", schema), token: h.token("admin", "zae")}
}

// removePlainly removes the addon without keeping anything, and returns the output.
func (c *carried) removePlainly() string {
	c.Helper()
	r, err := c.Zae(c.ctx, stack.Call{Args: []string{"addon", "remove", c.name, "--yes"}, Env: []string{"ZAE_TOKEN=" + c.token}})
	c.must(err)
	if r.Exit != 0 {
		c.Fatal(r)
	}
	c.Log(r)
	c.waitRemoved()
	return r.Stdout + r.Stderr
}

func (c *carried) waitRemoved() {
	c.Helper()
	for _, kind := range []string{"zaddon", "deploy", "service", "secret", "job"} {
		c.waitField(kind+"/"+c.name, ".metadata.name", "")
	}
}

func TestKeptData_AnotherChartWithDisjointRoles(t *testing.T) {
	h := newHarnessWith(t, options{apps: true})
	c := h.newBooks(carriedSchema)
	other := h.pushForRole("shell", "interns", carriedSchema)
	addOther := "add " + other + " --name NAME --version 1.0.0"
	const refusal = "the kept data is limited to users with the role hr, and the chart admits only users with the role interns"

	c.cli(0, "add CHART --version 1.0.0 --wait")
	c.remove("keepValues=true") // --atomic cannot undo an install that takes back a PVC

	for _, flags := range []string{" --no-delete-data", " --public-path /hooks", " --mode isolated"} {
		plan := c.cli(1, addOther+flags, refusal, "chart-restriction", "access not chosen")
		h.must(wait.NotContains(plan, "Wider access"))
	}
	for _, flags := range []string{" --role hr", " --access signed-in", " --mode shared"} {
		c.cli(0, addOther+flags+" --dry-run")
	}

	t.Log("a manifest is refused too, and so is a change of another setting")
	h.apply(fmt.Sprintf(`{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: books},
  spec: {chart: {ref: %q, version: 1.0.0}}}`, other))
	h.waitPhase("books", "Failed")
	h.must(wait.Contains(h.get("zaddon/books", ".status.plan.violations"), refusal))
	c.cli(1, "upgrade NAME --mode isolated --public-path /hooks", refusal)
	c.remove("keepValues=true")

	t.Log("a failed install for the chart's role leaves the kept one")
	c.cli(1, addOther+" --role interns --set level=broken --atomic", "it was removed")
	c.waitRemoved()
	c.cli(1, addOther, refusal)
	c.cli(0, "add CHART --wait")
	h.waitField("zaddon/books", ".status.route.roles[*]", "hr")
}

func TestKeptData_PlainRemovalAfterAKeptOne(t *testing.T) {
	h := newHarnessWith(t, options{apps: true})
	c := h.newBooks(carriedSchema)

	c.cli(0, "add CHART --version 1.0.0 --set level=first --set-secret token=env:TOKEN --wait")
	c.remove("keepData=true")
	c.cli(0, "add CHART --wait")
	c.deploy("patch", object{"secretValues": object{"token": "rotated-token"}}, 2)

	output := c.removePlainly()
	h.must(wait.Contains(output, "(not in use)", "inherits the values and access", "--reset-values"))
	command := regexp.MustCompile(`kubectl (delete secret .*)`).FindStringSubmatch(output)
	if command == nil {
		t.Fatal("the output has no command that deletes the Secrets")
	}
	h.must(wait.Len(h.list("secret", "zaentrum.io/keep=true"), 2))
	c.cli(0, "add CHART --dry-run", "inherits the removed addon's access", "first")

	h.kubectl(strings.Fields(command[1])...)
	h.waitField("pvc/books", ".metadata.name", "")
	h.must(wait.Len(h.list("secret", "zaentrum.io/addon=books"), 0))
	h.must(wait.NotContains(c.cli(0, "add CHART --dry-run"), "removed addon"))
}

func TestKeptData_OfABoundDatabase(t *testing.T) {
	h := newHarnessWith(t, options{apps: true, services: true})
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	c := h.newBooks(`{"required": ["database"], "properties": {
  "database": {"type": "string", "writeOnly": true, "x-zaentrum-service": "postgres", "pattern": "^postgresql://[^:]+:[^@]+@"},
  "token": {"type": "string", "writeOnly": true, "pattern": "svc"},
  "key": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-base64-32"}}}`)

	t.Log("the placeholder has the form of the real connection")
	c.cli(0, "add CHART --version 1.0.0 --create-services --wait")
	c.remove("keepData=true")
	h.waitField("secret/zaentrum-addon-books-bind.postgres.books", ".metadata.name", "")
	c.cli(1, "add CHART --bind token=postgres/books --dry-run", "placeholder for the connection to postgres/books", "--plan-only")

	t.Log("the Secrets must stay for a database that only an earlier addon used")
	c.cli(0, "add CHART --wait")
	c.remove("keepData=true")
	c.deploy("create", c.create(object{"version": "1.0.0", "secretValues": object{"database": "postgresql://app:elsewhere@db.invalid"}}), 1)
	output := c.removePlainly()
	h.must(wait.Contains(output, "may need the kept Secrets"))
	h.must(wait.NotContains(output, "kubectl delete"))
}

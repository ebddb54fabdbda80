package e2e

import (
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

const booksKeys = "secret/zaentrum-addon-books-generated"

// addBooks installs the addon again, and checks whether the chart's Secret has the key.
func (c *carried) addBooks(flags, key string) {
	c.Helper()
	c.cli(0, "add CHART --version 1.0.0 --wait "+flags)
	if c.secretValue(c.name, "key") != key {
		c.Fatalf("after add %s, the application has another key", flags)
	}
}

// deleteUnusedDatabase deletes a database once no addon uses it.
func (h *harness) deleteUnusedDatabase(name string) {
	h.Helper()
	h.waitField("postgrescluster/"+name, ".status.usedBy", "")
	h.zae(0, "service", "delete", "postgres/"+name, "--yes", "--wait")
	h.waitField("secret/"+name+"-postgres-connection", ".metadata.name", "")
}

func TestDatastoreKeys_LastAsLongAsTheDatabase(t *testing.T) {
	h := newHarnessWith(t, options{apps: true, services: true})
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.login()
	c := h.newBooks(carriedSchema)
	createDatabase := func(name string) { h.zae(0, "service", "create", "postgres/"+name, "--yes", "--wait") }
	remove := func() string {
		output := c.removePlainly()
		h.waitField("pvc/books", ".metadata.name", "")
		return output
	}
	waitNothingLeft := func() {
		t.Helper()
		wait.For(h, "nothing of books is left", func() error {
			return wait.Len(h.list("secret,configmap,pvc", "zaentrum.io/addon=books"), 0)
		})
	}

	t.Log("without a binding, a removal deletes the keys")
	c.cli(0, "add CHART --version 1.0.0 --set-secret database=env:TOKEN --wait")
	h.must(wait.Contains(remove(), "deleting generated values (key)"))
	waitNothingLeft()

	t.Log("with one, it deletes only the PVC and the secret inputs")
	createDatabase("first")
	c.cli(0, "add CHART --version 1.0.0 --bind database=postgres/first --set-secret token=env:TOKEN --wait")
	key := h.secretValue("books", "key")
	output := remove()
	h.must(wait.Contains(output, "for as long as the data of postgres/first exists"))
	h.must(wait.NotContains(output, "deleting generated values"))
	wait.For(h, "only the keys stay", func() error {
		return wait.Equal(strings.Join(h.list("secret", "zaentrum.io/addon=books"), " "), booksKeys)
	})
	h.must(wait.Len(h.list("secret", "zaentrum.io/keep"), 0))
	c.addBooks("--no-delete-data", key)

	t.Log("kubectl keeps them too, and so does a canceled install")
	h.kubectl("delete", "zaddon/books", "--cascade=foreground")
	c.waitRemoved()
	h.waitField("pvc/books", ".metadata.name", "")
	c.cli(0, "add CHART --version 1.0.0 --plan-only")
	h.waitField(booksKeys, ".metadata.ownerReferences", "")
	h.must(wait.Contains(remove(), "for as long as the data of postgres/first exists"))

	t.Log("a value that replaces a kept key has an alert")
	c.cli(1, "add CHART --set-secret key=env:TOKEN --no-delete-data", "key: the stored generated value is no longer used")
	remove()

	t.Log("deleting the old database does not delete the keys of an addon with a new one")
	createDatabase("second")
	c.addBooks("--reset-values --bind database=postgres/second", key)
	h.deleteUnusedDatabase("first")
	remove()
	c.addBooks("", key)

	t.Log("they outlive a service whose database is retained, and are deleted with that")
	remove()
	cluster := h.kubectl("get", clusterResource+"/second", "-o", "jsonpath={.metadata.uid}")
	h.zae(0, "service", "update", "postgres/second", "--deletion-policy", "Retain", "--yes")
	h.deleteUnusedDatabase("second")
	h.waitField("configmap/"+recordPrefix+"books", ".metadata.ownerReferences[*].uid", cluster) // the garbage collector has run
	h.checkOutput(h.zae(0, "addon", "list", "--kept"), "the keys of books are deleted with Cluster/second")
	h.kubectl("delete", clusterResource+"/second")
	waitNothingLeft()

	t.Log("the list's command deletes them earlier")
	createDatabase("third")
	c.cli(0, "add CHART --version 1.0.0 --bind database=postgres/third --wait")
	key = h.secretValue("books", "key")
	remove()
	listed := h.zae(0, "addon", "list", "--kept").Stderr
	command := regexp.MustCompile(`(?m)deleted with postgres/third;.*: kubectl (.*)$`).FindStringSubmatch(listed)
	if command == nil {
		t.Fatalf("no command deletes the keys in:\n%s", listed)
	}
	h.kubectl(strings.Fields(command[1])...)
	c.cli(0, "add CHART --wait", "may be unreadable")
	if h.secretValue("books", "key") == key {
		t.Error("the deleted key is still in use")
	}

	t.Log("nothing is left after the service is deleted")
	remove()
	h.deleteUnusedDatabase("third")
	waitNothingLeft()
}

func TestGeneratedValues_MessageRestoresADeletedSecret(t *testing.T) {
	h := newHarnessWith(t, options{apps: true})
	c := h.newBooks(carriedSchema)
	c.cli(0, "add CHART --version 1.0.0 --wait")
	key := h.secretValue("books", "key")
	generation := h.get("deploy/books", ".metadata.generation")

	h.kubectl("delete", booksKeys)
	h.waitPhase("books", "Failed")
	message := h.get("zaddon/books", ".status.message")
	commands := regexp.MustCompile(`kubectl (.*=)VALUE && kubectl ([^;]*);`).FindStringSubmatch(message)
	if commands == nil {
		t.Fatalf("no commands restore the values in: %s", message)
	}
	h.kubectl(strings.Fields(commands[1] + h.secretValue("books", "key"))...)
	h.kubectl(strings.Fields(commands[2])...)

	h.waitPhase("books", "Ready")
	if h.secretValue("books", "key") != key || h.get("deploy/books", ".metadata.generation") != generation {
		t.Error("the key or the pods were replaced")
	}

	t.Log("both commands without a literal accept new values")
	h.kubectl("delete", booksKeys)
	h.waitPhase("books", "Failed")
	create, _, _ := strings.Cut(commands[1], "--from-literal")
	h.kubectl(strings.Fields(create)...)
	h.kubectl(strings.Fields(commands[2])...)
	h.waitPhase("books", "Ready")
	if h.secretValue("books", "key") == key {
		t.Error("the deleted key is still in use")
	}
}

func TestExport_FailsUntilItsSecretIsFilledIn(t *testing.T) {
	h := newHarnessWith(t, options{apps: true})
	h.login()
	c := h.newBooks(carriedSchema)
	c.cli(0, "add CHART --version 1.0.0 --set-secret token=env:TOKEN --wait")
	token := h.secretValue("books", "token")
	apply := func(manifest string) {
		t.Helper()
		_, err := h.Kubectl(h.ctx, manifest, "apply", "--server-side", "--force-conflicts", "-f", "-")
		h.must(err)
	}

	exports := map[string]string{}
	for _, format := range []string{"json", "yaml"} {
		exports[format] = h.zae(0, "addon", "export", "books", "-o", format).Stdout
	}
	for format, manifest := range exports {
		apply(manifest)
		h.waitPhase("books", "Failed")
		h.must(wait.Contains(h.get("zaddon/books", ".status.message"), "has no key token"))
		if h.secretValue("books", "token") != token {
			t.Fatalf("the unfilled %s export has replaced the secret", format)
		}
	}

	for _, value := range []string{"filled-in", ""} { // a Secret that a user writes can hold an empty string
		apply(strings.Replace(exports["yaml"], `# token: ""`, `token: "`+value+`"`, 1))
		want := map[string]string{"filled-in": "filled-in", "": "none"}[value]
		wait.For(h, "the chart gets the value", func() error { return wait.Equal(h.secretValue("books", "token"), want) })
		h.waitPhase("books", "Ready")
	}
}

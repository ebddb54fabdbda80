package e2e

import (
	"encoding/base64"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// The operator charts are stand-ins, and CloudNativePG is a fake.
func TestServices_Lifecycle(t *testing.T) {
	h := newHarnessWith(t, options{services: true})
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.login()
	scan := []string{"capability", "scan", "--kubeconfig", bed.Kubeconfig}

	h.checkOutput(h.zae(0, "service", "create", "postgres/main", "--yes", "--wait"),
		`(?s)install +\S*cert-manager.*install +\S*cloudnative-pg`, "postgres/main is Ready")
	h.checkOutput(h.zae(0, scan...), "cert-manager: owned", "cloudnative-pg: owned", "redis-operator: absent")

	h.zae(0, "addon", "add", h.ref("example"), "--version", "1.2.0", "--bind", "database.url=postgres/main", "--yes", "--wait")
	pods := h.waitConnection("main-rw", h.secretValue("main-app", "password"), "")
	h.checkOutput(h.zae(0, "addon", "export", "example"),
		"name: "+h.get("zaddon/example", ".spec.valuesFrom[0].name"), "bound to these inputs are not exported: database.url")

	t.Log("rotate the password")
	h.kubectl("patch", "secret/main-app", "-p", fmt.Sprintf(`{"stringData": {"password": %q}}`, h.canary))
	pods = h.waitConnection("main-rw", h.canary, pods)
	h.checkOutput(h.zae(0, "service", "status", "postgres/main", "-o", "json"), `"addon/example"`)
	inUse := h.zae(1, "service", "delete", "postgres/main", "--yes")
	h.checkOutput(inUse, `\Aerror: .*in use by addon/example`)
	h.checkOutput(h.zae(3, "capability", "show", "cnpg"), `did you mean cloudnative-pg\?`)

	t.Log("protect the data")
	h.checkOutput(h.zae(0, "service", "update", "postgres/main", "--deletion-protection", "--yes"), `main\n  update  Cluster/main\n.*\nUnchanged: 2 operators`)
	h.checkOutput(h.zae(0, "audit", "postgres/main", "--limit", "2"), `DETAILS\n.* done .*\nfor older`)
	protected := h.zae(1, "service", "update", "postgres/main", "--external", "company-db", "--yes")
	h.follow(0, h.follow(0, protected, "zae service update", "--yes"), "zae service status")

	t.Log("migrate to an external database")
	external := url.URL{Scheme: "postgresql", User: url.UserPassword("app", h.canary), Host: "db.example.org:5432", Path: "app"}
	h.kubectl("create", "secret", "generic", "company-db", "--from-literal=uri="+external.String())
	version := h.get("secret/company-db", ".metadata.resourceVersion")
	const loss = "Cluster/main:Secret/company-db"
	h.checkOutput(h.zae(1, "service", "update", "postgres/main", "--external", "company-db", "--yes"), "--yes does not confirm", loss)
	h.waitField("postgresclusters/main", ".spec.mode", "managed")
	h.checkOutput(h.zae(1, "service", "update", "postgres/main", "--external", "company-db", "--accept-data-loss", loss, "--yes", "--wait"),
		"deletes the data in Cluster/main", "Cluster/main is kept", "--skip-verify") // no database runs here
	h.waitConnection("main-rw", h.canary, "")
	h.checkOutput(h.zae(0, "service", "update", "postgres/main", "--skip-verify", "--yes", "--wait"),
		"deletes the data in Cluster/main", "not tested", `uninstall +\S*cloudnative-pg`)
	h.waitConnection("db.example.org", h.canary, pods)
	h.waitOperatorsAbsent()
	h.checkOutput(h.zae(0, scan...), "cert-manager: absent.*\ncloudnative-pg: absent")
	h.checkOutput(h.zae(0, "service", "list"), `postgres/main .*external .*addon/example`)
	h.waitField("postgresclusters/main", ".status.address", "")
	h.checkNoLeak() // while the service and the addon exist

	h.follow(0, inUse, "zae addon remove", "--yes")
	h.zae(0, "service", "delete", "postgres/main", "--yes", "--wait")
	h.waitField("secret/main-postgres-connection", ".metadata.name", "")
	h.waitField("secret/zaentrum-addon-example-bind.postgres.main", ".metadata.name", "")
	if h.get("secret/company-db", ".metadata.resourceVersion") != version {
		t.Error("the user's Secret was changed or deleted")
	}
}

// waitConnection waits until the example addon has a database's URL and its pod annotations differ from previous,
// which restarts its pods. It returns the new annotations.
func (h *harness) waitConnection(host, password, previous string) (annotations string) {
	h.Helper()
	wait.For(h, "the addon restarts with the current password of "+host, func() error {
		u, err := url.Parse(h.secretValue("example-env", "database-url"))
		h.must(err)
		got, _ := u.User.Password()
		annotations = h.get("deploy/example", ".spec.template.metadata.annotations")
		return errors.Join(
			wait.That(strings.HasPrefix(u.Host, host), "the host is %s", u.Host),
			wait.That(got == password, "the password differs"),
			wait.NotEqual(annotations, previous),
		)
	})
	return annotations
}

func (h *harness) secretValue(name, key string) string {
	h.Helper()
	value, err := base64.StdEncoding.DecodeString(h.get("secret/"+name, ".data."+key))
	h.must(err)
	return string(value)
}

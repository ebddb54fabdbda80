package main

import "fmt"

const externalSecret = `{apiVersion: v1, kind: Secret, metadata: {name: company-db}, stringData: {uri: "` + secret + `"}}`

// services binds an addon to a managed database, migrates it to an external one, and removes both.
func (d *demo) services() {
	if d.err != nil {
		return
	}
	title("Create a managed PostgreSQL service")
	fmt.Fprintln(d.tour, "(the demo is offline: the operator charts are stand-ins, and a fake operator reports Ready; no database runs)")
	if _, d.err = d.stack.StartServices(d.ctx); d.err != nil {
		return
	}
	if d.err = d.stack.StartFakePostgresOperator(d.ctx); d.err != nil {
		return
	}
	var chart string
	chart, _, d.err = d.stack.PushChart(d.ctx, "testbed/cmd/demo/guestbook", "guestbook", "0.1.0")
	d.waitFor("create", "capability/cert-manager", "capability/cloudnative-pg")
	d.waitOperatorsAbsent()
	d.zae("service", "create", "postgres/main", "--yes", "--wait")
	if d.err != nil {
		return
	}

	title("Bind an addon to it")
	d.zae("addon", "add", chart, "--version", "0.1.0", "--bind", "database.url=postgres/main", "--yes")
	d.waitFor("condition=Ready", "zaddon/guestbook")
	d.zae("service", "status", "postgres/main")
	if d.err != nil {
		return
	}

	title("Migrate to an external database, so that the unused operators are uninstalled")
	fmt.Fprintln(d.tour, "(the Secret company-db holds its URI; the demo has no reachable external database, so it skips verification)")
	d.err = d.stack.Apply(d.ctx, "---\n"+externalSecret)
	d.zae("service", "update", "postgres/main", "--external", "company-db", "--skip-verify", "--yes", "--wait")
	d.waitOperatorsAbsent()
	d.zae("capability", "list")
	d.zae("addon", "remove", "guestbook", "--yes")
	d.waitFor("delete", "zaddon/guestbook")
	d.zae("service", "delete", "postgres/main", "--yes", "--wait")
	d.kubectl("delete", "secret", "company-db")
}

func (d *demo) waitOperatorsAbsent() {
	d.waitFor("jsonpath={.status.provenance}=absent", "capability/cert-manager", "capability/cloudnative-pg")
}

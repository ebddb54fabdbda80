package main

import (
	_ "embed"
	"fmt"
	"path/filepath"

	"zaentrum.io/zae/testbed"
)

// templates runs the tutorial in docs/tenants/templates.md and leaves its objects in place.
func (d *demo) templates() {
	if d.err != nil {
		return
	}
	title("Create a quota and a role binding for each tenant from a template")
	_, d.err = d.stack.StartTemplates(d.ctx)
	d.kubectl("apply", "-f", filepath.Join(testbed.Root(), "examples", "templates"))
	d.waitFor("create", "templateinstance/tenant-globex")
	d.waitFor("condition=Ready", "templateinstance/tenants", "templateinstance/tenant-acme", "templateinstance/tenant-globex")
	d.zae("template", "status", "tenants")
	d.kubectl("get", "resourcequota", "--all-namespaces")
	if d.err != nil {
		return
	}

	title("Preview an edit to the template")
	fmt.Fprintln(d.tour, "(the copy raises the quota of small namespaces from 10 to 20 pods)")
	var edited string
	edited, d.err = d.stack.TutorialFile("templates.yaml", "small: 10", "small: 20")
	d.zae("template", "diff", "-f", edited)
}

//go:embed extensions.yaml
var extensionObjects string

// prepareExtensions creates what the Argo CD and Vault extensions need, so that the user can install them.
func (d *demo) prepareExtensions() {
	if d.err != nil {
		return
	}
	title("Create the Tenant acme and a stand-in for Argo CD, for the extensions")
	d.err = d.stack.Apply(d.ctx, extensionObjects)
}

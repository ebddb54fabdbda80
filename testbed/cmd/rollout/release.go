package main

import (
	"fmt"

	"zaentrum.io/zae/testbed/stack"
)

const (
	toolZae  = "zae"
	toolHelm = "helm"

	actionInstall  = "install"
	actionUpgrade  = "upgrade"
	actionRollback = "rollback"
	actionRemove   = "remove"
)

var (
	// actions are the timed changes, in their order.
	actions = []string{actionInstall, actionUpgrade, actionRollback}
	// versionAfter is the application's response after each of them.
	versionAfter = map[string]string{actionInstall: "v1", actionUpgrade: "v2", actionRollback: "v1"}
)

// release is an addon or a Helm release of the benchmark's chart.
type release struct {
	tool, sigterm string
	replicas      int
	shared        bool
	name, chart   string
}

func (r release) values(action string) string {
	return fmt.Sprintf("--set=sigterm=%s,replicas=%d,version=%s", r.sigterm, r.replicas, versionAfter[action])
}

func (r release) zaeArgs(action string) []string {
	switch action {
	case actionInstall:
		args := []string{"addon", "add", r.chart, "--version=1.0.0", r.values(action), "--yes", "--wait"}
		if r.shared {
			args = append(args, "--mode=shared")
		}
		return args
	case actionUpgrade:
		return []string{"addon", "upgrade", r.name, r.values(action), "--yes", "--wait"}
	case actionRollback:
		return []string{"addon", "rollback", r.name, "--yes", "--wait"}
	}
	return []string{"addon", "remove", r.name, "--yes"}
}

func (r release) helmArgs(action string) []string {
	switch action {
	case actionInstall, actionUpgrade:
		return []string{action, r.name, r.chart, "--version=1.0.0", r.values(action), "--wait"}
	case actionRollback:
		return []string{"rollback", r.name, "--wait"}
	}
	return []string{"uninstall", r.name}
}

// url is the addon's address at zae's proxy.
func (r release) url(cluster *stack.Real) string {
	if r.shared {
		return cluster.URL + "/api/portal/apps/" + r.name + "/"
	}
	return cluster.AddonURL(r.name) + "/"
}

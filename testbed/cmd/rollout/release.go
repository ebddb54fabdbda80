package main

import (
	"crypto/rand"
	"strings"
)

const (
	toolZae  = "zae"
	toolHelm = "helm"

	actionInstall  = "install"
	actionUpgrade  = "upgrade"
	actionRollback = "rollback"
	actionRestart  = "restart"
	actionMigrate  = "migrate" // an upgrade with a pre-upgrade Job
	actionBackup   = "backup"
	actionRemove   = "remove"
)

// release is an addon or a Helm release of the benchmark's chart.
type release struct {
	tool        string
	values      []string // for --set
	shared      bool
	name, chart string
}

func (r release) setVersion(version string) string {
	return "--set=" + strings.Join(append([]string{"version=" + version}, r.values...), ",")
}

// setMigration selects a new version with a Job that completes at once.
func (r release) setMigration() string {
	return r.setVersion("v"+rand.Text()) + ",migration=0s"
}

func (r release) zaeArgs(action string) []string {
	switch action {
	case actionInstall:
		args := []string{"addon", "add", r.chart, "--version=1.0.0", r.setVersion("v1"), "--yes", "--wait"}
		if r.shared {
			args = append(args, "--mode=shared")
		}
		return args
	case actionUpgrade:
		return []string{"addon", "upgrade", r.name, r.setVersion("v2"), "--yes", "--wait"}
	case actionMigrate:
		return []string{"addon", "upgrade", r.name, r.setMigration(), "--yes", "--wait"}
	case actionRollback, actionRestart:
		return []string{"addon", action, r.name, "--yes", "--wait"}
	case actionBackup:
		return []string{"addon", "backup", r.name}
	}
	return []string{"addon", "remove", r.name, "--yes"}
}

// helmCommands returns the commands of an action. Helm has no restart, so its users run kubectl.
func (r release) helmCommands(helm, action string) [][]string {
	switch action {
	case actionInstall:
		return [][]string{{helm, "install", r.name, r.chart, "--version=1.0.0", r.setVersion("v1"), "--wait"}}
	case actionUpgrade:
		return [][]string{{helm, "upgrade", r.name, r.chart, "--version=1.0.0", r.setVersion("v2"), "--wait"}}
	case actionMigrate:
		return [][]string{{helm, "upgrade", r.name, r.chart, "--version=1.0.0", r.setMigration(), "--wait"}}
	case actionRollback:
		return [][]string{{helm, "rollback", r.name, "--wait"}}
	case actionRestart:
		deployment := "deployment/" + r.name
		return [][]string{{"kubectl", "rollout", "restart", deployment}, {"kubectl", "rollout", "status", deployment}}
	}
	return [][]string{{helm, "uninstall", r.name}}
}

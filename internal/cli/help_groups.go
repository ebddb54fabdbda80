package cli

import (
	"slices"

	"github.com/spf13/cobra"
)

// groupPlumbing has the commands that users rarely type. The root help only names them.
const groupPlumbing = "plumbing"

// taskGroups are the sections of the root help. Other commands belong to groupPlumbing.
var taskGroups = []struct {
	id, title string
	commands  []string
}{
	{"server", "Addons and services (through the zae server)", []string{"addon", "service", "capability", "user", "audit", "discover"}},
	{"tenants", "Tenants (through your kubeconfig)", []string{"template", "extension"}},
	{"installation", "Installing zae (through your kubeconfig)", []string{"install", "uninstall"}},
	{"access", "Signing in", []string{"login", "logout", "whoami", "context", "check"}},
}

func groupByTask(root *cobra.Command) {
	for _, c := range root.Commands() {
		if !c.IsAdditionalHelpTopicCommand() || c.Name() == "help" {
			c.GroupID = groupPlumbing
		}
	}
	for _, group := range taskGroups {
		root.AddGroup(&cobra.Group{ID: group.id, Title: group.title})
		for _, c := range root.Commands() {
			if slices.Contains(group.commands, c.Name()) {
				c.GroupID = group.id
			}
		}
	}
	root.AddGroup(&cobra.Group{ID: groupPlumbing, Title: "Other commands"})
}

package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// flagGroup is a title and the names of its flags, separated by spaces.
type flagGroup struct{ title, names string }

const accessFlags = "mode access role public-path sign-in-path pass-through oidc-callback passwords peer group user-header own-client"

var changeFlagGroups = []flagGroup{
	{"Chart", "name chart repo version digest all allow-loopback-registry"},
	{"Values", "values set set-string set-literal set-json set-file unset reset-values"},
	{"Secrets and services", "set-secret set-secret-file secret-values secret-ref clear-secret create-services bind unbind"},
	{"Access", accessFlags},
	{"Confirming and waiting", "yes details no-delete-data dry-run plan-only include-pending wait timeout atomic"},
}

// flagGroups divides the flags of the commands that have too many for one list.
var flagGroups = map[string][]flagGroup{"zae addon add": changeFlagGroups, "zae addon upgrade": changeFlagGroups}

type flagSection struct {
	Title string
	Flags *pflag.FlagSet
}

// Cobra's template functions are global, so adding one later would race with another command's help.
func init() { cobra.AddTemplateFunc("flagSections", flagSections) }

// flagSections returns a command's own flags by task. The last section has those of no group.
func flagSections(cmd *cobra.Command) []flagSection {
	groups := flagGroups[cmd.CommandPath()]
	rest := flagSection{"Flags", &pflag.FlagSet{}}
	var sections []flagSection
	for _, group := range groups {
		sections = append(sections, flagSection{group.title, &pflag.FlagSet{}})
		rest.Title = "Other flags"
	}
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		section := rest
		if i := slices.IndexFunc(groups, func(g flagGroup) bool { return slices.Contains(strings.Fields(g.names), f.Name) }); i >= 0 {
			section = sections[i]
		}
		section.Flags.AddFlag(f)
	})
	return slices.DeleteFunc(append(sections, rest), func(s flagSection) bool { return !s.Flags.HasAvailableFlags() })
}

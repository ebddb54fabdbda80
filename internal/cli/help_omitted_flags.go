package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"zaentrum.io/zae/internal/cli/addon"
)

// A command's help omits some flags. They are still completed, and the command reference has all of them.

// rareAccessFlags are listed only by zae help access.
const rareAccessFlags = "clear-roles public-path sign-in-path pass-through oidc-callback passwords peer group user-header own-client"

const accessTopicLine = "      For public paths, OpenID Connect, groups and more, see zae help access."

// addressFlags are those of zae addon add that apply only to an address.
const addressFlags = "space replace-address json"

// isListedElsewhere reports whether a command's help omits a flag.
func isListedElsewhere(cmd *cobra.Command, flag string) bool {
	switch cmd.CommandPath() {
	case "zae addon add":
		return slices.Contains(strings.Fields(rareAccessFlags+" "+addressFlags), flag)
	case "zae addon upgrade":
		return slices.Contains(strings.Fields(rareAccessFlags), flag)
	case "zae addon install":
		return flag != "help" && !slices.Contains(addon.StoredPlanFlags, flag)
	}
	return false
}

// accessText returns the text of zae help access.
func accessText() string {
	var flags pflag.FlagSet
	addon.RegisterAccessFlags(&flags)
	return `Flags of zae addon add, install, upgrade, adopt and diff that decide who can use an addon:

` + flagUsages(&flags) + `
All except --mode need an isolated addon, which needs a domain for applications. A new addon starts
from the access that its chart suggests, and an installed one keeps what no flag changes.

In --role and --group, a,b is two names. Pass a name with a comma as '"Sales, EMEA"'.`
}

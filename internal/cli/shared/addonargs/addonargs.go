// Package addonargs turns parts of an addon's spec back into flags, for the commands that zae suggests.
package addonargs

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
)

// MaxCommand limits the length of a suggested command. Some terminals truncate longer lines.
const MaxCommand = 4000

// PinChart returns the flags that select exactly the previous chart, for an addon that now uses ref.
func PinChart(ref string, previous *v1alpha1.AppliedChart) []string {
	var args []string
	if previous.Ref != ref {
		args = append(args, "--chart", previous.Ref)
	}
	if previous.Version != "" && strings.HasPrefix(previous.Ref, "oci://") {
		args = append(args, "--version", previous.Version)
	}
	if previous.Digest != "" {
		args = append(args, "--digest", previous.Digest)
	}
	return args
}

// HasQuery reports whether ref has a query string, which may be a credential and is never printed.
func HasQuery(ref string) bool {
	u, err := url.Parse(ref)
	return err != nil || u.RawQuery != ""
}

// Route returns the flags that change one route to another. Either may be nil. An addon that is new or becomes isolated starts
// from its chart's suggestion, so use Isolate if that may have settings which the other route lacks.
func Route(from, to *v1alpha1.Route) []string {
	switch {
	case from.Equal(to):
		return nil
	case !to.Isolated():
		return []string{"--mode", "shared"}
	case !from.Isolated():
		return Isolate(route.OrShared(from), to)
	}
	return settings(from, to)
}

// anySuggestion has every setting that a chart can suggest. Only the presence of a list's items matters.
var anySuggestion = &v1alpha1.Route{
	Roles:         []string{"any"},
	PublicPaths:   []string{"any"},
	SignInPaths:   []string{"any"},
	OIDCCallbacks: []string{"any"},
}

// Isolate returns the flags that give a shared addon an isolated route. suggested is its chart's suggestion, or nil if that
// is unknown.
func Isolate(suggested, to *v1alpha1.Route) []string {
	if suggested == nil {
		suggested = anySuggestion.DeepCopy()
		suggested.Passwords = !to.Passwords
		suggested.PassThrough = !to.PassThrough
	}
	return append([]string{"--mode", "isolated"}, settings(suggested, to)...)
}

// settings returns the flags that set an isolated route on top of another.
func settings(from, to *v1alpha1.Route) (args []string) {
	list := func(flag string, old, updated []string) {
		if len(updated) == 0 && len(old) > 0 {
			updated = []string{""}
		}
		for _, value := range updated {
			args = append(args, flag, value)
		}
	}

	switch to.Access {
	case v1alpha1.AccessRoles:
		list("--role", nil, quoteItems(to.Roles))
	case v1alpha1.AccessPublic:
		args = append(args, "--access", "public")
		list("--role", nil, quoteItems(to.Roles))
		if route.PartlyPublic(to) && len(to.Roles) == 0 && len(from.Roles) > 0 {
			args = append(args, "--clear-roles")
		}
	default:
		args = append(args, "--access", "signed-in")
	}

	if from.Passwords != to.Passwords {
		args = append(args, "--passwords="+strconv.FormatBool(to.Passwords))
	}

	list("--public-path", from.PublicPaths, quoteItems(to.PublicPaths))
	list("--oidc-callback", from.OIDCCallbacks, quoteItems(to.OIDCCallbacks))
	if from.PassThrough != to.PassThrough {
		args = append(args, "--pass-through="+strconv.FormatBool(to.PassThrough))
	}

	list("--sign-in-path", from.SignInPaths, quoteItems(to.SignInPaths))
	list("--user-header", strings.Fields(from.UserHeader), strings.Fields(to.UserHeader))
	list("--group", from.Groups, quoteItems(to.Groups))
	list("--own-client", from.Clients, quoteItems(to.Clients))
	list("--peer", route.FormatPeers(from.Peers), route.FormatPeers(to.Peers))
	return args
}

// RoleFor returns the value of --role that admits the members of groups. A pattern names no role, so it becomes a placeholder.
func RoleFor(groups []string) string {
	if slices.ContainsFunc(groups, func(group string) bool { return strings.HasSuffix(group, "*") }) {
		return "ROLE"
	}
	return strings.Join(quoteItems(groups), ",")
}

// quoteItems quotes the items that a flag with a comma-separated list would split or refuse. Such a flag reads CSV.
func quoteItems(items []string) []string {
	quoted := slices.Clone(items)
	for i, item := range items {
		if strings.ContainsAny(item, `,"`) {
			quoted[i] = `"` + strings.ReplaceAll(item, `"`, `""`) + `"`
		}
	}
	return quoted
}

package identity

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"sort"
	"strconv"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/store"
)

// Each identity header fits 8 KiB, and together they fit 12 KiB. If a user has too many groups, zae keeps the admin role and
// then the first in alphabetical order. It reports the number of the others in the header X-Zaentrum-Groups-Omitted and in
// the audit log. The user's roles that the access rule names are always included, even if they alone exceed the limits.

const (
	// HeaderToken holds the addon's token.
	HeaderToken = "X-Zaentrum-Token"
	// HeaderOmitted holds the number of groups that did not fit, if any.
	HeaderOmitted = "X-Zaentrum-Groups-Omitted"

	// These stay within the defaults of nginx, Apache and Node.js, and leave room for the request's own headers.
	maxHeader  = 8000
	maxHeaders = 12000
)

// Groups returns the groups that an addon may learn, the most important first. The first required ones are the roles
// that its access rule names.
func (i *Issuer) Groups(route *v1alpha1.Route, user *auth.Person) (groups []string, required int) {
	var named, admin, others []string
	for _, group := range user.Groups {
		selected := selects(route, group)
		switch {
		case slices.Contains(route.Roles, group):
			named = append(named, group)
		case selected && group == i.AdminRole:
			admin = append(admin, group)
		case selected:
			others = append(others, group)
		}
	}
	return slices.Concat(named, admin, others), len(named)
}

func selects(route *v1alpha1.Route, group string) bool {
	return len(route.Groups) == 0 || slices.ContainsFunc(route.Groups, func(pattern string) bool {
		prefix, wildcard := strings.CutSuffix(pattern, "*")
		return group == pattern || (wildcard && strings.HasPrefix(group, prefix))
	})
}

// LastLoss returns when a user last lost a role or group that an addon can have learned, or 0.
func (i *Issuer) LastLoss(route *v1alpha1.Route, user *auth.Person) (last store.Millis) {
	for group, at := range user.Record.RoleRevokedAt {
		if group == i.AdminRole || slices.Contains(route.Roles, group) || selects(route, group) {
			last = max(last, at)
		}
	}
	return last
}

// Headers returns the headers that name a user to an isolated addon, with as many groups as fit. bearer is set if the
// token is also sent in the Authorization header.
func (i *Issuer) Headers(ctx context.Context, addon *v1alpha1.ZaentrumAddon, user *auth.Person, bearer bool) (http.Header, error) {
	groups, required := i.Groups(addon.DeployedRoute(), user)
	omitting := func(omitted int) (http.Header, error) {
		reduced := *user
		reduced.Groups = slices.Sorted(slices.Values(groups[:len(groups)-omitted]))
		reduced.Roles = slices.DeleteFunc(slices.Clone(user.Roles), func(role string) bool {
			_, kept := slices.BinarySearch(reduced.Groups, role)
			return !kept
		})
		return i.headers(ctx, addon, &reduced, omitted)
	}
	if h, err := omitting(0); err != nil || fits(h, bearer) {
		return h, err
	}
	return omitting(sort.Search(len(groups)-required, func(omitted int) bool {
		h, err := omitting(omitted)
		return err == nil && fits(h, bearer)
	}))
}

func (i *Issuer) headers(ctx context.Context, addon *v1alpha1.ZaentrumAddon, user *auth.Person, omitted int) (http.Header, error) {
	token, err := i.Token(ctx, addon.Name, user)
	h := http.Header{
		HeaderToken:      {token},
		"Remote-User":    {user.Username},
		"Remote-Subject": {user.RequestSubject},
		"Remote-Email":   {user.Email},
		"Remote-Name":    {user.Name},
		"Remote-Groups":  {user.HeaderGroups()},
	}
	if omitted > 0 {
		h.Set(HeaderOmitted, strconv.Itoa(omitted))
	}
	for _, name := range UserHeaders(addon) {
		if h.Get(name) == "" {
			h.Set(name, user.Username)
		}
	}
	maps.DeleteFunc(h, func(_ string, values []string) bool { return values[0] == "" })
	return h, err
}

func fits(h http.Header, bearer bool) bool {
	total := 0
	if bearer {
		total = len(h.Get(HeaderToken))
	}
	for name, values := range h {
		size := len(name) + len(values[0])
		if size > maxHeader {
			return false
		}
		total += size
	}
	return total <= maxHeaders
}

package audit

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

const (
	maxPageSize, defaultPageSize = 1000, 100
	// maxSearchedUsers limits the users whose entries one search finds.
	maxSearchedUsers = 100
)

var resourcePattern = lazy.Regexp(`^(services/[a-z]+|capabilities|users)/[a-z0-9-]+$`)

// List serves GET /api/portal/audit.
func (a *Logger) List(c *httpx.Call, _ httpx.Empty) (apitype.Audit, error) {
	out := apitype.Audit{Entries: []apitype.AuditEntry{}}
	query, err := parseQuery(c)
	if err != nil {
		return out, err
	}
	if query.SearchResources, err = a.resourcesMatching(c.Ctx, query.Search); err != nil {
		return out, err
	}

	limit := query.Limit
	query.Limit++
	all, err := a.Store.Audit(c.Ctx, query)
	if err != nil {
		return out, err
	}
	if len(all) > limit {
		all = all[:limit]
		out.Next = all[limit-1].ID
	}

	for _, e := range all {
		wire := apitype.AuditEntry{
			ID:      e.ID,
			Time:    metav1.NewTime(e.At),
			Subject: e.Subject,
			Client:  e.Client,
			User:    e.Username,
			Verb:    e.Verb,
			Addon:   e.Addon,
			Outcome: string(e.Outcome),
			Code:    e.Code,
			Status:  e.Status,
			Trace:   e.Trace,
		}

		if err := json.Unmarshal(e.Changes, &wire.AuditChanges); err != nil {
			return out, fmt.Errorf("cannot decode the changes of audit entry %d", e.ID)
		}

		wire.Action = actionOf(wire)
		wire.Summary = summarize(wire)
		if n := len(out.Entries); n > 0 {
			wire.Superseded = isDryRunOf(wire, out.Entries[n-1])
		}

		out.Entries = append(out.Entries, wire)
	}

	return out, a.nameTargets(c.Ctx, out.Entries)
}

func parseQuery(c *httpx.Call) (out store.AuditQuery, err error) {
	if err := httpx.CheckQuery(c.Request, "addon", "resource", "search", "dryRuns", "before", "limit"); err != nil {
		return out, err
	}

	query := c.Request.URL.Query()
	if out.Before, err = httpx.PositiveParam(query, "before", 0, 1<<53); err != nil {
		return out, err
	}

	limit, err := httpx.PositiveParam(query, "limit", defaultPageSize, maxPageSize)
	if err != nil {
		return out, err
	}
	out.Limit = int(limit)

	out.Addon = query.Get("addon")
	if query.Has("addon") && !httpx.ValidName(out.Addon) {
		return out, httpx.Malformed("parameter addon is not a valid addon name")
	}

	out.Resource = query.Get("resource")
	if query.Has("resource") && !resourcePattern().MatchString(out.Resource) {
		return out, httpx.Malformed("parameter resource must be services/KIND/NAME, capabilities/NAME or users/ID")
	}

	out.SkipDryRuns = query.Get("dryRuns") == "false"
	if query.Has("dryRuns") && !out.SkipDryRuns && query.Get("dryRuns") != "true" {
		return out, httpx.Malformed("dryRuns must be true or false")
	}

	out.Search = httpx.Sanitize(query.Get("search"))
	return out, nil
}

// resourcesMatching returns how the resources start that a search for text finds.
func (a *Logger) resourcesMatching(ctx context.Context, text string) ([]string, error) {
	if text == "" {
		return nil, nil
	}

	text = strings.ToLower(text)
	prefixes := []string{"services/" + text, "capabilities/" + text}
	if strings.Contains(text, "/") {
		prefixes = append(prefixes, text)
	}
	for _, kind := range servicesv1.Kinds() {
		prefixes = append(prefixes, "services/"+kind.Alias()+"/"+text)
	}

	users, err := a.Store.SearchUsers(ctx, text, 0, maxSearchedUsers)
	if err != nil {
		return nil, err
	}
	for _, user := range users {
		// The store also searches email addresses, which a viewer must not be able to probe.
		if strings.Contains(strings.ToLower(a.NameOf(&user)), text) {
			prefixes = append(prefixes, "users/"+user.ID())
		}
	}
	return prefixes, nil
}

// nameTargets sets the target of each entry.
func (a *Logger) nameTargets(ctx context.Context, entries []apitype.AuditEntry) error {
	names := map[string]string{}
	for i, e := range entries {
		if _, known := names[e.Resource]; !known {
			name, err := a.nameResource(ctx, e.Resource)
			if err != nil {
				return err
			}
			names[e.Resource] = name
		}
		entries[i].Target = cmp.Or(e.Addon, names[e.Resource])
	}
	return nil
}

func (a *Logger) nameResource(ctx context.Context, resource string) (string, error) {
	id, isUser := strings.CutPrefix(resource, "users/")
	if !isUser {
		return strings.TrimPrefix(resource, "services/"), nil
	}
	user, err := a.Store.User(ctx, id)
	if err != nil || user == nil {
		return resource, err
	}
	return cmp.Or(a.NameOf(user), resource), nil
}

// isDryRunOf reports whether e only planned the change to a service or capability that next requests.
func isDryRunOf(e, next apitype.AuditEntry) bool {
	planned := e.Outcome == string(store.AuditDryRun) && e.Code == "" && next.Outcome != e.Outcome
	sameCaller := e.Subject == next.Subject && e.Client == next.Client
	sameChange := e.Resource != "" && e.Resource == next.Resource && e.Verb == next.Verb && slices.Equal(e.Changed, next.Changed)
	return planned && sameCaller && sameChange
}

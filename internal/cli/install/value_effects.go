package install

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/values"
)

// valueEffects returns what changed values mean for the users of an existing installation.
func (in *installation) valueEffects() (effects []effect.Effect) {
	before, after := in.Stored.Values, in.spec.Values
	if backsUp(in.Stored, before) && !backsUp(in.desired, after) {
		effects = append(effects, backupsStop)
	}

	const repository = "addonBackups.repository"
	if from, to := text(before, repository), text(after, repository); from != "" && to != "" && from != to {
		effects = append(effects, effect.Effect{Kind: effect.Backups, Message: "existing ones stay in the previous repository; keep it or copy it first"})
	}
	if !deploys(in.Stored, apiName) || !deploys(in.desired, apiName) {
		return effects
	}
	if from, to := strings.TrimRight(text(before, "url"), "/"), strings.TrimRight(text(after, "url"), "/"); from != to {
		effects = append(effects, addressEffect("zae and its shared addons", from, to))
	}

	paths := []string{"issuer"}
	if values.Lookup(before, "dex.enabled") == true && values.Lookup(after, "dex.enabled") == true { // its accounts do not depend on its address
		paths = nil
		if from, to := text(before, "issuer"), text(after, "issuer"); from != to {
			effects = append(effects, addressEffect("the bundled provider", from, to))
		}
	}

	for _, tree := range []map[string]any{before, after} {
		for key := range object.Map(tree["signIn"]) {
			paths = append(paths, "signIn."+key)
		}
	}

	slices.Sort(paths)
	for _, path := range slices.Compact(paths) {
		if from, to := setting(before, path), setting(after, path); from != to {
			effects = append(effects, effect.Effect{
				Kind:    effect.Access,
				Subject: path,
				From:    from,
				To:      to,
				Message: fmt.Sprintf("%s: %s -> %s", path, cmp.Or(from, "default"), cmp.Or(to, "default")),
				Hint:    "this decides who can sign in and who is an admin; you lose access unless your own account matches",
			})
		}
	}

	return effects
}

// bindingEffects reports each binding to cluster-admin that the plan creates, or whose subjects it changes.
func (in *installation) bindingEffects() (effects []effect.Effect) {
	for _, t := range in.targets {
		if text(t.Tree, "roleRef.name") != clusterAdmin {
			continue
		}
		same := func(path string) bool {
			return encode(values.Lookup(t.live.Object, path)) == encode(values.Lookup(t.Tree, path))
		}
		if t.live != nil && same("roleRef") && same("subjects") {
			continue
		}

		e := effect.Effect{
			Kind:    effect.Access,
			Subject: t.ID().String(),
			To:      clusterAdmin,
			Widens:  true,
			Message: "the services controller becomes cluster-admin, to install operators",
		}
		if in.Record != nil {
			e.Hint = "to avoid that, set services.enabled=false or services.clusterRole"
		}
		effects = append(effects, e)
	}
	return effects
}

// setting formats a value, or returns "" if it is empty.
func setting(tree map[string]any, path string) string {
	value := values.Lookup(tree, path)
	if items, isList := value.([]any); value == nil || value == false || (isList && len(items) == 0) {
		return ""
	}
	return fmt.Sprint(value)
}

var backupsStop = effect.Effect{Kind: effect.Backups, Message: "scheduled backups of addons stop; the repository is kept"}

func backsUp(r *helmrelease.Rendered, tree map[string]any) bool {
	scheduled := values.Lookup(tree, "addonBackups.schedule") != "" // nil selects the default
	return deploys(r, operatorName) && text(tree, "addonBackups.repository") != "" && scheduled
}

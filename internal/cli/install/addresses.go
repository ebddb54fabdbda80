package install

import (
	"cmp"
	"context"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/effect"
	"zaentrum.io/zae/internal/values"
)

// addressChange is an isolated addon whose URL stops working. To is empty if it gets no other URL.
type addressChange struct {
	Addon string `json:"addon"`
	From  string `json:"from"`
	To    string `json:"to,omitempty"`
}

// findAddressChanges adds the isolated addons that a change of apps.domain affects to the plan.
func (p *preflight) findAddressChanges(ctx context.Context) error {
	origin := func(tree map[string]any, addon string) string {
		address := sampleAddonURL(tree)
		if address == nil {
			return ""
		}
		return address.Scheme + "://" + strings.Replace(address.Host, sampleAddon, addon, 1)
	}
	if previous := origin(p.Stored.Values, "*"); previous == "" || previous == origin(p.spec.Values, "*") {
		return nil
	}
	addons, err := list(ctx, p.Kube, addonKind, client.InNamespace(p.Namespace))
	if apierrors.IsForbidden(err) {
		p.warn("every isolated addon loses its address at "+origin(p.Stored.Values, "*"), "to see their names, run zae addon list")
		return nil
	}
	for _, o := range addons {
		if name := o.ID().Name; values.Lookup(o.Tree, "status.route.mode") == string(v1alpha1.RouteIsolated) {
			p.addresses = append(p.addresses, addressChange{Addon: name, From: origin(p.Stored.Values, name), To: origin(p.spec.Values, name)})
		}
	}
	return err
}

func addressEffect(subject, from, to string) effect.Effect {
	return effect.Effect{Kind: effect.Address, Subject: subject, From: from, To: to, Message: subject + ": " + from + " -> " + cmp.Or(to, "none")}
}

func addressEffects(changes []addressChange) (effects []effect.Effect) {
	for _, c := range changes {
		e := addressEffect(c.Addon, c.From, c.To)
		e.Hint = "the old addresses do not redirect, and addons that use their own address in a pod will roll"
		if c.To == "" {
			e.Hint = "their pods keep running, but they cannot be opened or changed until you set apps.domain again or upgrade them with --mode shared"
		}
		effects = append(effects, e)
	}
	return effects
}

// lostAddresses returns the addresses that stop working with the API server, which proxies every addon.
func (r *removal) lostAddresses() []effect.Effect {
	if !deploys(r.Stored, apiName) {
		return nil
	}
	effects := []effect.Effect{addressEffect("zae and its shared addons", text(r.Stored.Values, "url"), "")}
	for _, o := range slices.Concat(r.addons, r.keptAddons) {
		if url := text(o.Tree, "status.route.url"); url != "" {
			effects = append(effects, addressEffect(o.ID().Name, url, ""))
		}
	}
	if len(r.keptAddons) > 0 {
		effects = append(effects, effect.Effect{Kind: effect.Downtime, Message: "the pods of addons keep running, but no user can open them until zae is reinstalled"})
	}
	return effects
}

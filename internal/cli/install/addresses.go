package install

import (
	"cmp"
	"context"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/cli/ui"
)

// addressChange is an isolated addon whose URL stops working. To is empty if it gets no other URL.
type addressChange struct {
	Addon string `json:"addon"`
	From  string `json:"from"`
	To    string `json:"to,omitempty"`
}

// findAddressChanges adds the isolated addons that a change of apps.domain affects to the plan.
func (p *preflight) findAddressChanges(ctx context.Context) error {
	origin := func(values map[string]any, addon string) string {
		address := sampleAddonURL(values)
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
		if name := o.ID().Name; field(o.Tree, "status.route.mode") == string(v1alpha1.RouteIsolated) {
			p.addresses = append(p.addresses, addressChange{Addon: name, From: origin(p.Stored.Values, name), To: origin(p.spec.Values, name)})
		}
	}
	return err
}

func printAddressChanges(p *ui.Printer, changes []addressChange) {
	if len(changes) == 0 {
		return
	}
	p.Printf("%s\n", ui.Style(ui.Changed, "Isolated addons that lose their address:"))
	for _, c := range changes {
		p.Printf("  %s: %s -> %s\n", c.Addon, c.From, cmp.Or(c.To, "none"))
	}
	if changes[0].To == "" {
		p.Printf("note: their pods keep running, but they cannot be opened or changed until you set apps.domain again or upgrade them with --mode shared\n")
	} else {
		p.Printf("note: the old addresses do not redirect, and addons that use their own address in a pod will roll\n")
	}
}

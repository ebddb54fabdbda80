package remove

import (
	"context"
	"encoding/json"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/client"
)

// The operator decides what is kept after the API has answered, for example by an annotation that was set during the wait.
// So the result of a finished removal comes from the list of kept objects.

// verify replaces what the removal planned to leave with what it has left, and warns of each PVC that differs. It is best
// effort, because the removal has succeeded.
func (l *removal) verify(ctx context.Context, c *client.Client, p *ui.Printer, doc *apitype.AddonChart, left *leftovers) {
	if !left.exist() && !l.losesData() {
		return
	}

	ctx, cancel := context.WithTimeout(client.WithoutRetries(ctx), listTimeout)
	defer cancel()
	got, err := c.Kept(ctx)
	if err != nil {
		return
	}
	left.listed = slices.DeleteFunc(got.Doc.Objects, func(o v1alpha1.KeptObject) bool { return o.Addon != doc.Name })

	deleted, kept := l.claims()
	left.claims = nil
	for _, claim := range kept {
		if left.isListed(claim.Kind, claim.Name) {
			left.claims = append(left.claims, claim)
		} else {
			p.Warnf("%s was to be kept, but does not exist", claim)
		}
	}
	for _, claim := range deleted {
		if left.isListed(claim.Kind, claim.Name) {
			left.claims = append(left.claims, claim)
			p.Warnf("%s was to be deleted, but is kept; see: zae addon list --kept", claim)
		}
	}

	for _, secret := range valuesSecrets(doc, nil) {
		if left.isListed("Secret", secret.name) && !left.hasSecret(secret.name) {
			left.secrets = append(left.secrets, secret)
		}
	}
}

func (left *leftovers) isListed(kind, name string) bool {
	return slices.ContainsFunc(left.listed, func(o v1alpha1.KeptObject) bool { return o.Kind == kind && o.Name == name })
}

// correct updates the API's answer if the addon's PVCs had another outcome than it states.
func (l *removal) correct(removed *answer, left *leftovers) (err error) {
	keptData := slices.ContainsFunc(left.claims, func(claim v1alpha1.ObjectRef) bool { return slices.Contains(l.PVCs, claim.Name) })
	if len(l.PVCs) == 0 || keptData == removed.Doc.KeptData {
		return nil
	}

	removed.Doc.KeptData = keptData
	removed.Doc.KeptValues = slices.ContainsFunc(left.secrets, func(s keptSecret) bool { return left.isListed("Secret", s.name) })
	removed.Raw, err = json.Marshal(removed.Doc)
	return err
}

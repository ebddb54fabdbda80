package addonbackup

import (
	"context"
	"fmt"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
)

// originText returns INSTALLATION/ADDON, either of which --origin accepts.
func originText(b *v1alpha1.Backup) string {
	text := fmt.Sprintf("%s/%.8s", ui.OrDash(b.Installation), ui.OrDash(string(b.AddonUID)))
	if b.Foreign {
		text += ", other installation"
	}
	if b.Removed {
		text += ", removed"
	}
	return text
}

// chooseOrigin asks which of the newest backups of several origins is meant. A script must name one.
func (r *restorer) chooseOrigin(ctx context.Context, newest []v1alpha1.Backup) (v1alpha1.Backup, error) {
	r.a.Err.Printf("the newest backup of each origin of %s:\n", newest[0].Addon)
	var ids []string
	for _, b := range newest {
		r.a.Err.Printf("  backup %s: %s, %s, origin %s\n", b.ID, r.a.Since(&b.Time), ui.Bytes(b.Bytes), originText(&b))
		if b.RestoredFrom != "" {
			r.a.Err.Printf("    this origin was restored from backup %s\n", b.RestoredFrom)
		}
		ids = append(ids, b.ID)
	}
	if r.o.Yes || !r.a.Interactive() {
		return v1alpha1.Backup{}, fault.New(fault.Refused,
			"%s has backups of %d origins; select one with --backup, or with --origin and either half of an origin", newest[0].Addon, len(newest))
	}
	i, err := r.a.Prompter().Choose(ctx, prompt.Question{Label: "Backup to restore"}, ids)
	if err != nil {
		return v1alpha1.Backup{}, err
	}
	return newest[i], nil
}

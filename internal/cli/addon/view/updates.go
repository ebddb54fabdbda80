package view

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// NewOutdated returns the zae addon outdated command.
func NewOutdated(a *cmdutil.App) *cobra.Command {
	var output cmdutil.Format
	var images bool
	cmd := &cobra.Command{
		Use:        "outdated",
		SuggestFor: []string{"updates"},
		Short:      "list the addons that have a newer version",
		Long: `Have the server check each addon's registry, and list the newer versions with their changes. If an
addon cannot be checked, zae lists the others and exits with status 1.

With --images, also list newer tags for each addon whose chart has the input image.tag, as the
built-in charts do. Automatic updates and zae addon upgrade --all never change that input.`,
		Example: `  zae addon outdated
  zae addon outdated --images
  zae addon outdated -o name`,
		Args: cmdutil.ExactArgs(),
		RunE: cmdutil.RunE(func(ctx context.Context, _ []string) error { return runOutdated(ctx, a, output, images) }),
	}
	cmd.Flags().BoolVar(&images, "images", false, "also check the applications' images for newer tags")
	output.Register(cmd.Flags())
	return cmd
}

func runOutdated(ctx context.Context, a *cmdutil.App, output cmdutil.Format, images bool) error {
	check := (*client.Client).Updates
	if images {
		check = (*client.Client).UpdatesWithImages
	}

	got, err := cmdutil.Fetch(ctx, a, check)
	if err != nil {
		return err
	}

	var failures []ui.Detail
	for _, addon := range got.Doc.Addons {
		if addon.Error != "" {
			failures = append(failures, ui.Detail{Message: addon.Name + ": " + addon.Error})
		}
	}

	outdated := slices.DeleteFunc(got.Doc.Addons, func(addon apitype.OutdatedAddon) bool { return addon.Update == nil })
	names := cmdutil.Names(outdated, func(addon apitype.OutdatedAddon) string { return addon.Name })
	for _, image := range got.Doc.Images {
		switch {
		case image.Error != "":
			failures = append(failures, ui.Detail{Message: image.Name + ": " + image.Error})
		case image.Skip != "":
			a.Err.Notef("%s: %s is not checked: %s", image.Name, cmp.Or(image.Image, "the image"), image.Skip)
		case !slices.Contains(names, image.Name):
			names = append(names, image.Name)
		}
	}

	err = a.Print(output, got.Raw, names, func() {
		if len(outdated) > 0 {
			printOutdated(a, outdated)
		}
		printImageUpdates(a.Out, got.Doc.Images)
		if len(names)+len(failures) == 0 {
			a.Err.Printf("no updates found\n")
		}
	})
	if err != nil || len(failures) == 0 {
		return err
	}

	return &ui.DetailedError{Fault: fault.New(fault.Registry, "cannot check %s", display.Count(len(failures), "addon")), Details: failures}
}

func printOutdated(a *cmdutil.App, addons []apitype.OutdatedAddon) {
	var t ui.Table
	t.Header("NAME", "DEPLOYED", "LATEST", "NOTE")
	for _, addon := range addons {
		u := addon.Update
		note := DescribeUpdate(u)
		switch {
		case note == "":
			note = addon.Skip
		case u.Version != u.Latest:
			note = u.Version + " " + note
		}
		t.Row(addon.Name, addon.DeployedVersion, u.Latest, ui.Advice(ui.OrDash(note)))
	}
	t.Print(a.Out)
	for _, addon := range addons {
		if len(addon.ReleaseNotes) > 0 {
			a.Out.Printf("\n")
			PrintReleaseNotes(a.Out, addon.Name+" "+addon.Update.Version, addon.ReleaseNotes)
		}
	}
	if slices.ContainsFunc(addons, func(addon apitype.OutdatedAddon) bool { return addon.Skip == "" }) {
		a.Err.Printf("to review each plan: zae addon upgrade --all\n")
		a.Err.Printf("with --yes, it installs the newest harmless version, which may be older than LATEST\n")
	}
}

func printImageUpdates(p *ui.Printer, images []apitype.ImageUpdate) {
	for _, image := range images {
		if len(image.Newer) == 0 {
			continue
		}
		step := "to install the newest: " + ui.CommandLine("zae addon upgrade", image.Name, "--set-string", image.TagInput+"="+image.Newer[0])
		if image.ManagedBy != "" {
			step = "to install one, set " + image.TagInput + " in the file that " + image.ManagedBy + " applies"
		}
		p.Printf("%s runs %s\n  newer tags: %s\n  %s\n", ui.Style(ui.Strong, image.Name), image.Image, fault.JoinFirst(image.Newer), step)
	}
}

var updateStates = map[apitype.UpdateState]string{
	apitype.UpdateScheduled:   "scheduled",
	apitype.UpdateInstalling:  "installing",
	apitype.UpdateNeedsReview: "waiting for review",
}

// DescribeUpdate returns what happens to an update, or "" if it is merely available.
func DescribeUpdate(u *apitype.Update) string {
	return strings.Join(ui.NonEmpty(updateStates[u.State], u.Message), ": ")
}

// updateText is the cell of the UPDATE column.
func updateText(u *apitype.Update) ui.Styled {
	switch {
	case u == nil:
		return ui.Style(ui.Normal, "-")
	case u.State == apitype.UpdateNeedsReview:
		return ui.Style(ui.Changed, u.Version+" ("+updateStates[u.State]+")")
	case updateStates[u.State] != "":
		return ui.Style(ui.Normal, u.Version+" ("+updateStates[u.State]+")")
	}
	return ui.Style(ui.Normal, u.Version)
}

var outcomes = map[apitype.AutoUpdateOutcome]string{
	apitype.AutoUpdateStarted:     "is being installed",
	apitype.AutoUpdateInstalled:   "was installed",
	apitype.AutoUpdateHeld:        "is waiting for review",
	apitype.AutoUpdateRolledBack:  "is waiting for review",
	apitype.AutoUpdateFailed:      "failed",
	apitype.AutoUpdateInterrupted: "was interrupted",
	apitype.AutoUpdateWithdrawn:   "was withdrawn",
}

// AddAutoUpdateRows adds an addon's policy for automatic updates, and their last outcome, to a table of details.
func AddAutoUpdateRows(t *ui.Table, auto *apitype.AutoUpdate) {
	policy := strings.Join(ui.NonEmpty(auto.Range, auto.Window), ", in the window ")
	if auto.MinAgeSeconds > 0 {
		policy += ", after a minimum age of " + auto.MinAge()
	}
	if auto.Skipped != "" {
		policy = strings.Join(ui.NonEmpty(policy, "skipped: "+auto.Skipped), "; ")
	}
	t.Row("auto-update", ui.Advice(policy))
	last, review := auto.Last, auto.Review
	if last != nil && last.Outcome == apitype.AutoUpdateHeld { // it was never tried
		last, review = nil, cmp.Or(review, last)
	}
	if last != nil {
		t.Row("last update", ui.Advice(describeOutcome(last)))
	}
	if review != nil && (last == nil || last.Version != review.Version) {
		t.Row("next update", ui.Advice(describeOutcome(review)))
	}
}

func describeOutcome(r *apitype.AutoUpdateResult) string {
	return strings.Join(ui.NonEmpty(r.Version+" "+outcomes[r.Outcome], r.Message), ": ")
}

package addon

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// newerVersions is the -o output of an upgrade without changes.
type newerVersions struct {
	Name  string        `json:"name"`
	Chart apitype.Chart `json:"chart"`
	// Versions are newer than the desired version, newest first.
	Versions []string `json:"versions"`
}

const (
	// Limits for the interactive picker and the printed list.
	offeredVersions = 20
	listedVersions  = 100
)

// chooseVersion prompts for a newer version, or lists them and fails if it cannot prompt. It returns "" if there is
// none.
func chooseVersion(ctx context.Context, a *cmdutil.App, name string, o *upgradeOptions) (string, error) {
	if err := o.check(); err != nil {
		return "", err
	}
	c, err := a.Connect(ctx)
	if err != nil {
		return "", err
	}
	defer c.Close()
	got, err := c.Get(ctx, name)
	if err != nil {
		return "", err
	}
	has := got.Doc.Chart
	if !strings.HasPrefix(has.Ref, "oci://") {
		return "", fault.New(fault.Usage, "no changes specified, and an archive URL has no other versions").
			WithHint("pass --chart, --set, --set-json, --set-file, --unset, --values, --set-secret, --secret-values, --secret-ref or --clear-secret")
	}
	found, err := listNewer(ctx, a, c, name, has, o.loopback)
	if err != nil {
		f := *fault.From(err)
		if !isCancelled(&f) {
			hint := "the registry was queried from this machine, but the operator may still reach it; pass --version"
			if strings.Contains(f.Hint, "--allow-loopback-registry") {
				hint += " or --allow-loopback-registry"
			}
			f.Hint = hint
		}
		return "", &f
	}
	newer := newerVersions{name, has, found}
	if newer.Versions == nil {
		newer.Versions = []string{}
	}
	newer.Versions = newer.Versions[:min(len(newer.Versions), listedVersions)]
	switch {
	case len(newer.Versions) == 0:
		return "", a.Print(o.output, newer, nil, func() { a.Out.Printf("%s is already at the latest version, %s\n", name, has.Version) })
	case !o.yes && a.Interactive():
		return askVersion(ctx, a, &newer)
	}
	err = a.Print(o.output, newer, newer.Versions, func() {
		for _, v := range newer.Versions {
			a.Out.Printf("%s\n", v)
		}
	})
	if err != nil {
		return "", err
	}
	return "", fault.New(fault.Usage, "no version specified: %s is at %s, with %s available; nothing was sent", name, has.Version, ui.Count(len(newer.Versions), "newer version")).
		WithHint("%s", ui.CommandLine("zae addon upgrade", name, "--version", newer.Versions[0]))
}

// listNewer returns newer versions, newest first. It tries the server first, which may reach registries that this
// machine cannot, and falls back to an anonymous query.
func listNewer(ctx context.Context, a *cmdutil.App, c *client.Client, name string, has apitype.Chart, loopback []string) ([]string, error) {
	told, err := c.Versions(ctx, name)
	if err == nil {
		return told.Doc.Newer, nil
	}
	if ctx.Err() != nil {
		return nil, err
	}
	all, err := a.ChartVersions(ctx, has.Ref, loopback)
	return chart.Newer(all, has.Version), err
}

// noteNewerVersion mentions the latest version in an interactive session, if the server responds quickly.
func noteNewerVersion(ctx context.Context, a *cmdutil.App, c *client.Client, doc *apitype.AddonChart) {
	if doc.Suspended || !a.Interactive() {
		return // a pending plan takes priority
	}
	ctx, cancel := context.WithTimeout(ctx, a.Timing.Versions)
	defer cancel()
	told, err := c.Versions(ctx, doc.Name)
	if err != nil || len(told.Doc.Newer) == 0 {
		return
	}
	newest := told.Doc.Newer[0]
	a.Err.Printf("version %s is available: %s\n", newest, ui.CommandLine("zae addon upgrade", doc.Name, "--version", newest))
}

func areNewer(n int) string {
	if n == 1 {
		return "1 version is newer"
	}
	return fmt.Sprintf("%d versions are newer", n)
}

func askVersion(ctx context.Context, a *cmdutil.App, newer *newerVersions) (string, error) {
	options := slices.Clone(newer.Versions[:min(len(newer.Versions), offeredVersions)])
	a.Err.Printf("%s is at %s; newer versions: %s (%s)\n", newer.Name, newer.Chart.Version, fault.Some(newer.Versions), a.Prompter().KeyHelp())
	i, err := a.Prompter().Choose(ctx, prompt.Question{Label: "Version:", Help: "newest first"}, options)
	if err != nil {
		a.Err.Printf("nothing was sent; %s is unchanged\n", newer.Name)
		return "", err
	}
	return options[i], nil
}

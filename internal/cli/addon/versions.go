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
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// newerVersions is what an upgrade that names nothing has to choose from.
type newerVersions struct {
	Name  string        `json:"name"`
	Chart apitype.Chart `json:"chart"`
	// Versions are newer than the one asked for, the newest first.
	Versions []string `json:"versions"`
}

const (
	// offeredVersions is how many a person is offered, and listedVersions how many are listed: nobody reads more.
	offeredVersions = 20
	listedVersions  = 100
)

// chooseVersion finds what an upgrade that names nothing can mean. A person chooses; where nobody can be asked the versions
// are the answer, and which one is meant stays open. It is empty, without a fault, where the addon has the newest.
//
// The instance is asked first, which may reach registries that this machine does not. Where it cannot tell, the registry is
// asked from here, anonymously, as by the other commands that take a reference.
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
		return "", fault.New(fault.Usage, "nothing to change is given, and an archive behind a link is one version").
			WithHint("give --chart, --set, --set-json, --set-file, --unset, --values, --set-secret, --secret-values, --secret-ref or --clear-secret")
	}
	found, err := listNewer(ctx, a, c, name, has, o.loopback)
	if err != nil {
		f := *fault.From(err)
		if !isCancelled(&f) { // whatever this machine may not ask
			hint := "the registry was asked from here, and the operator may reach it all the same: name a --version"
			if strings.Contains(f.Hint, "--allow-loopback-registry") {
				hint += ", or give --allow-loopback-registry"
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
		return "", a.Print(o.output, newer, nil, func() { a.Out.Printf("%s has the newest version of its chart, %s\n", name, has.Version) })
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
	return "", fault.New(fault.Usage, "which version is not said: %s has %s, and %s; %s", name, has.Version, areNewer(len(newer.Versions)), valueflags.NothingSent).
		WithHint("%s", ui.CommandLine("zae addon upgrade", name, "--version", newer.Versions[0]))
}

// listNewer are the versions that are newer than the one that an addon asks for, the newest first.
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

// noteNewerVersion tells a person who looks at an addon of newer versions, when the instance knows them soon.
func noteNewerVersion(ctx context.Context, a *cmdutil.App, c *client.Client, doc *apitype.AddonChart) {
	if doc.Suspended || !a.Interactive() {
		return // what is planned comes first
	}
	ctx, cancel := context.WithTimeout(ctx, a.Timing.Versions)
	defer cancel()
	told, err := c.Versions(ctx, doc.Name)
	if err != nil || len(told.Doc.Newer) == 0 {
		return
	}
	newest := told.Doc.Newer[0]
	a.Err.Printf("to plan the newest version, %s: %s\n", newest, ui.CommandLine("zae addon upgrade", doc.Name, "--version", newest))
}

func areNewer(n int) string {
	if n == 1 {
		return "1 version is newer"
	}
	return fmt.Sprintf("%d versions are newer", n)
}

func askVersion(ctx context.Context, a *cmdutil.App, newer *newerVersions) (string, error) {
	options := slices.Clone(newer.Versions[:min(len(newer.Versions), offeredVersions)])
	a.Err.Printf("%s has %s; newer are %s; %s\n", newer.Name, newer.Chart.Version, fault.Some(newer.Versions), a.Prompter().KeyHelp())
	i, err := a.Prompter().Choose(ctx, prompt.Question{Label: "Version:", Help: "the newest first"}, options)
	if err != nil {
		a.Err.Printf("nothing was sent, and nothing of %s is changed\n", newer.Name)
		return "", err
	}
	return options[i], nil
}

package authoring

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/scaffold"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
)

// NewInit returns the zae addon init command.
func NewInit(a *cmdutil.App) *cobra.Command {
	var dir string
	var out cmdutil.Format
	cmd := &cobra.Command{
		Use:        "init NAME",
		SuggestFor: []string{"new"},
		Short:      "create a new addon chart",
		Long: `Create an addon chart for an ordinary web application, with a Deployment, a Service, a Secret and
one input of each kind. The chart declares its manifest, so the application needs to know nothing
about zae. NAME is the addon name. Existing files are never overwritten.`,
		Example: `  zae addon init example
  zae addon init example --dir chart`,
		Args: cmdutil.ExactArgs("NAME"),
		RunE: cmdutil.RunE(func(_ context.Context, args []string) error { return runInit(a, args[0], dir, out) }),
	}
	cmd.Flags().StringVar(&dir, "dir", "", "create the chart in `DIR` (default: NAME)")
	out.Register(cmd.Flags())
	return cmd
}

func runInit(a *cmdutil.App, name, dir string, out cmdutil.Format) error {
	if err := cmdutil.CheckNewName(name); err != nil {
		return err
	}
	if strings.HasPrefix(name, v1alpha1.ReservedPrefix) {
		return fault.New(fault.Usage, "names that start with %s are reserved for addon values", v1alpha1.ReservedPrefix)
	}
	if strings.HasPrefix(name+"-", v1alpha1.ReservedPrefix) {
		return fault.New(fault.Usage, "invalid name %s: object names would start with %s, which is reserved for addon values", name, v1alpha1.ReservedPrefix)
	}
	if name[0] >= '0' && name[0] <= '9' {
		return fault.New(fault.Usage, "invalid name %s: a Service name must start with a letter", name)
	}
	if dir == "" {
		dir = name
	}
	switch found, err := os.ReadDir(dir); {
	case err == nil && len(found) > 0:
		return fault.New(fault.Usage, "%s already exists and is not empty; nothing was written", dir).WithHint("pass --dir or choose another name")
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return fault.New(fault.Usage, "%s already exists and is not a readable directory; nothing was written", dir).
			WithHint("pass --dir or choose another name").WithCause(err)
	}
	files, err := scaffold.Files(name)
	if err != nil {
		return err
	}
	for _, f := range files {
		if err := writeNew(filepath.Join(dir, filepath.FromSlash(f.Name)), f.Text); err != nil {
			return fault.New(fault.Usage, "cannot write %s; the chart is incomplete", filepath.Join(dir, f.Name)).WithCause(err)
		}
	}
	a.Err.Printf("to see what it would install: %s\n", ui.CommandLine("zae addon plan", dir))
	doc := map[string]string{"name": name, "directory": dir}
	return a.Print(out, doc, []string{dir}, func() { a.Out.Printf("%s\n", dir) })
}

// writeNew writes a file, and fails if it already exists.
func writeNew(name, text string) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil { //nolint:gosec // charts are not secret
		return err
	}
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644) //nolint:gosec // as above
	if err != nil {
		return err
	}
	_, err = f.WriteString(text)
	return errors.Join(err, f.Close())
}

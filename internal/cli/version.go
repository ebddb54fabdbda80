package cli

import (
	"context"
	"runtime"
	"runtime/debug"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/cmdutil"
)

// Version is the version of the program where the linker is told one (-X); else the module's is used.
var Version string

// Commit is what the program is made of where the linker is told it (-X); else what Go has noted is used.
var Commit string

type buildInfo struct {
	Version  string `json:"version"`
	Commit   string `json:"commit,omitempty"`
	Go       string `json:"go"`
	Platform string `json:"platform"`
}

// build is what the linker wrote into the program.
func build() buildInfo {
	b := buildInfo{Version: "devel", Commit: Commit, Go: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH}
	if Version != "" {
		b.Version = Version
	}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return b
	}
	if v := info.Main.Version; Version == "" && v != "" && v != "(devel)" {
		b.Version = v
	}
	for _, s := range info.Settings {
		if s.Key == "vcs.revision" && b.Commit == "" {
			b.Commit = s.Value
		}
	}
	return b
}

func newVersion(a *cmdutil.App) *cobra.Command {
	var out cmdutil.Format
	cmd := &cobra.Command{
		Use:   "version",
		Short: "show the version of this program",
		Long:  `Show the version of this program: its commit, the Go it was built with, and its platform.`,
		Example: `  zae version
  zae version -o json`,
		Args: cmdutil.ExactArgs(),
		RunE: cmdutil.RunE(func(context.Context, []string) error {
			b := build()
			return a.Print(out, b, []string{b.Version}, func() {
				a.Out.Printf("zae %s", b.Version)
				if b.Commit != "" {
					a.Out.Printf(" (%.12s)", b.Commit)
				}
				a.Out.Printf(" %s %s\n", b.Go, b.Platform)
			})
		}),
	}
	out.Register(cmd.Flags())
	return cmd
}

package cli

import (
	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/addon"
	"zaentrum.io/zae/internal/cli/auth"
	"zaentrum.io/zae/internal/cli/authoring"
	"zaentrum.io/zae/internal/cli/check"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/completion"
	"zaentrum.io/zae/internal/cli/config"
	"zaentrum.io/zae/internal/cli/serve"
)

// commands are the constructors of the top-level commands, in no order: help sorts them. A command of
// another file, such as serve-operator, is one more line here.
func commands() []func(*cmdutil.App) *cobra.Command {
	return []func(*cmdutil.App) *cobra.Command{
		newAddon,
		check.New,
		serve.NewAPI,
		serve.NewOperator,
		serve.NewRegistry,
		auth.NewLogin,
		auth.NewLogout,
		auth.NewWhoami,
		config.NewContext,
		newVersion,
	}
}

func newRoot(a *cmdutil.App) *cobra.Command {
	root := cmdutil.Group(&cobra.Command{
		Use:   "zae COMMAND",
		Short: "install and look after addons of a zaentrum platform",
		Long: `zae talks to a zaentrum platform: it adds, upgrades and removes addons from their charts, and shows
the plan of every change before it is made.

The instance is given with --url or ZAE_URL, else it is the current context (zae context); the bearer
is ZAE_TOKEN, else the session that zae login stored.

Exit status: 0 done; 1 refused, failed, declined or not ready in time; 2 wrong usage; 3 not offered;
4 the instance did not answer as one; 5 not signed in or not allowed; 130 and 143 interrupted. More:
zae help exit-codes.`,
		Example: `  zae login --url https://media.example.org
  zae addon add oci://ghcr.io/example/charts/example --version 1.2.0 --set-secret database.url
  zae addon list`,
		SilenceErrors: true,
		SilenceUsage:  true,
		PersistentPreRun: func(*cobra.Command, []string) {
			a.Start()
		},
	})
	root.SetIn(a.Process.Stdin)
	root.SetOut(a.Out) // what cobra writes, such as scripts of completion, fails as any answer does
	root.SetHelpFunc(func(cmd *cobra.Command, _ []string) { showHelp(a, cmd) })
	root.SetErr(a.Process.Stderr)
	root.SetFlagErrorFunc(flagError)
	flags := root.PersistentFlags()
	flags.StringVar(&a.Flags.URL, "url", "", "`URL` of the instance, such as https://media.example.org (or ZAE_URL)")
	flags.BoolVar(&a.Flags.Debug, "debug", false, "show each request's line, status, time and trace")
	flags.BoolVar(&a.Flags.NoColor, "no-color", false, "no colours and no moving lines (or NO_COLOR)")
	flags.BoolVar(&a.Flags.Events, "events", false, "standard error is JSON, one event a line, and nobody is asked")
	shows := root.Flags().Bool("version", false, "show the version of this program")
	help := root.RunE
	root.RunE = func(cmd *cobra.Command, args []string) error {
		if *shows && len(args) == 0 {
			return newVersion(a).RunE(cmd, nil)
		}
		return help(cmd, args)
	}
	for _, make := range commands() {
		root.AddCommand(make(a))
	}
	addTopics(root)
	customizeHelp(root)
	if completion.Requested(a.Process.Args) {
		completion.RegisterFormats(root)
		completion.Register(a, root)
	}
	return root
}

func newAddon(a *cmdutil.App) *cobra.Command {
	cmd := cmdutil.Group(&cobra.Command{
		Use:   "addon COMMAND",
		Short: "add, upgrade and remove addons, and write their charts",
		Long: `Add, upgrade and remove the addons of an instance, and write, check and publish their charts, which
needs no instance.`,
		Example: `  zae addon add oci://ghcr.io/example/charts/example --version 1.2.0 --set-secret database.url
  zae addon status example`,
	})
	cmd.AddGroup(&cobra.Group{ID: cmdutil.GroupAddons, Title: "Addons of an instance"}, &cobra.Group{ID: cmdutil.GroupCharts, Title: "Charts, without an instance"})
	addToGroup(cmd, cmdutil.GroupAddons,
		addon.NewAdd(a),
		addon.NewEvents(a),
		addon.NewExport(a),
		addon.NewInstall(a),
		addon.NewList(a),
		addon.NewOpen(a),
		addon.NewRemove(a),
		addon.NewRollback(a),
		addon.NewStatus(a),
		addon.NewUpgrade(a),
		addon.NewValues(a),
	)
	addToGroup(cmd, cmdutil.GroupCharts,
		authoring.NewExplain(a),
		authoring.NewInit(a),
		authoring.NewInputs(a),
		authoring.NewLint(a),
		authoring.NewPackage(a),
		authoring.NewPlan(a),
		authoring.NewPush(a),
		authoring.NewRender(a),
	)
	return cmd
}

func addToGroup(cmd *cobra.Command, id string, commands ...*cobra.Command) {
	for _, c := range commands {
		c.GroupID = id
	}
	cmd.AddCommand(commands...)
}

// Commands are all commands, for what is generated of them, such as man pages. They are not to be run.
func Commands() *cobra.Command {
	return newRoot(cmdutil.NewApp(cmdutil.Process{}, cmdutil.DefaultTiming))
}

// Package valueflags parses --values, --set, --set-secret and related flags.
package valueflags

import (
	"os"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// SecretSources lists the suffixes of --set-secret PATH, for help and hints.
const SecretSources = "=@FILE, =env:NAME or =- for stdin"

// Flags holds the raw arguments of the value flags.
type Flags struct {
	// Offline ignores a zaentrum block in values files, so that files written for helm template can be used.
	Offline bool

	takesSecrets  bool // the command has the flags of RegisterInputs
	values        []string
	set           []setting
	unset         []string
	secrets, refs []string
	secretFiles   []string
	fileSecrets   []string // --set-secret-file
	clear         []string
	bind, unbind  []string
}

// RegisterPlain adds --values and the --set flags, for charts that have no secret inputs.
func (g *Flags) RegisterPlain(flags *pflag.FlagSet) {
	flags.StringArrayVarP(&g.values, "values", "f", nil, "read a YAML or JSON `FILE`, or - for stdin (repeatable; last wins, then --set)")
	registerSettings(flags, &g.set)
}

// RegisterInputs adds the flags shared by all commands that accept values.
func (g *Flags) RegisterInputs(flags *pflag.FlagSet) {
	g.RegisterPlain(flags)
	g.takesSecrets = true
	flags.StringArrayVar(&g.secrets, "set-secret", nil, "prompt for the secret at `PATH`, or use PATH"+SecretSources)
	flags.StringArrayVar(&g.fileSecrets, "set-secret-file", nil, "read `PATH=FILE` without its final newline")
	flags.StringArrayVar(&g.secretFiles, "secret-values", nil, "read secrets from a YAML `FILE`; - is stdin")
}

// RegisterUnset adds --unset. from names the values that it applies to.
func (g *Flags) RegisterUnset(flags *pflag.FlagSet, from string) {
	flags.StringArrayVar(&g.unset, "unset", nil, "remove `PATH` from "+from+", before --set")
}

// Register adds the flags for commands that contact the server. If change is true, it includes those that remove
// values.
func (g *Flags) Register(flags *pflag.FlagSet, change bool) {
	g.RegisterInputs(flags)
	flags.StringArrayVar(&g.refs, "secret-ref", nil, "read `PATH=SECRET[/KEY]` from a kept Secret")
	flags.StringArrayVar(&g.bind, "bind", nil, "read `PATH=SERVICE[:KEY]` from a service, such as database.url=postgres/main")
	if change {
		flags.StringArrayVar(&g.unbind, "unbind", nil, "remove the service binding at `PATH`")
		g.RegisterUnset(flags, "the addon's values")
		flags.StringArrayVar(&g.clear, "clear-secret", nil, "clear the secret at `PATH`")
	}
}

// source is a parsed --set-secret.
type source struct {
	path string
	kind string // prompt, file or env
	name string // the file (- for stdin) or variable
	trim bool   // drop the final newline even if the file has several lines
}

// Parsed holds validated flags whose files have not been read yet.
type Parsed struct {
	files   []string
	Set     []setting
	offline bool
	unset   [][]string
	secrets []source
	refs    map[string]apitype.SecretRef
	clear   []string
	bind    map[string]servicesv1.Binding
	unbind  []string
	Stdin   bool

	takesSecrets bool
	secretFiles  []string
	owner        map[string]string // maps each secret path to the flag that sets it
}

// Empty reports whether no value flag was passed.
func (a *Parsed) Empty() bool {
	return len(a.files)+len(a.Set)+len(a.unset)+len(a.secretFiles)+len(a.owner) == 0
}

// SecretFiles returns the files that the flags read secrets from. Parse reports invalid flags.
func (g *Flags) SecretFiles() []string {
	parsed, err := g.Parse()
	if err != nil {
		return nil
	}
	files := slices.Clone(parsed.secretFiles)
	for _, s := range parsed.secrets {
		if s.kind == "file" {
			files = append(files, s.name)
		}
	}
	return files
}

// Parse checks the flags for syntax errors and conflicts, without reading any file.
func (g *Flags) Parse() (*Parsed, error) {
	g.values = splitFileLists(g.values)
	out := &Parsed{
		files:        g.values,
		Set:          g.set,
		clear:        g.clear,
		secretFiles:  g.secretFiles,
		offline:      g.Offline,
		takesSecrets: g.takesSecrets,
		refs:         map[string]apitype.SecretRef{},
		owner:        map[string]string{},
		bind:         map[string]servicesv1.Binding{},
		unbind:       g.unbind,
	}

	assigned, err := parseSettings(g.set, nil, nil)
	if err != nil {
		return nil, err
	}

	for _, text := range g.unset {
		// Brackets are not indexes here: list items cannot be unset, but a stored key may contain brackets.
		steps, err := parsePath("--unset", strings.NewReplacer("[", `\[`, ",", `\,`, `\[`, `\[`, `\,`, `\,`).Replace(text))
		if err != nil {
			return nil, err
		}
		if i := slices.IndexFunc(assigned, func(a assignment) bool { return slices.Equal(a.path, steps) }); i >= 0 {
			return nil, conflict(text, "--unset", assigned[i].flag)
		}
		out.unset = append(out.unset, steps.Keys())
	}

	if err := g.parseSecrets(out); err != nil {
		return nil, err
	}

	files := slices.Concat(g.values, g.secretFiles)
	for _, a := range assigned {
		if flag, taken := out.owner[a.path.String()]; taken {
			return nil, conflict(a.path.String(), flag, a.flag)
		}
		files = append(files, a.file)
	}

	for _, s := range out.secrets {
		files = append(files, s.name)
	}

	stdin := len(slices.DeleteFunc(files, func(name string) bool { return name != "-" }))
	if stdin > 1 {
		return nil, fault.New(fault.Usage, "only one flag can read from stdin")
	}
	out.Stdin = stdin == 1
	return out, nil
}

// parseSecrets parses the secret flags. Each path may appear in only one of them.
func (g *Flags) parseSecrets(out *Parsed) error {
	var claims []setting
	for _, text := range g.secrets {
		s, err := parseSecret(text)
		if err != nil {
			return err
		}
		out.secrets = append(out.secrets, s)
		claims = append(claims, setting{"--set-secret", s.path})
	}

	for _, text := range g.fileSecrets {
		path, file, _ := strings.Cut(text, "=")
		s, err := parseSecret(path + "=@" + file)
		if err != nil {
			return fault.New(fault.Usage, "--set-secret-file needs PATH=FILE").
				WithHint("for example --set-secret-file database.url=url.txt")
		}
		s.trim = true
		out.secrets = append(out.secrets, s)
		claims = append(claims, setting{"--set-secret-file", s.path})
	}

	for _, text := range g.refs {
		path, ref, err := parseRef(text)
		if err != nil {
			return err
		}
		out.refs[path] = ref
		claims = append(claims, setting{"--secret-ref", path})
	}

	for _, text := range g.bind {
		b, err := parseBinding(text)
		if err != nil {
			return err
		}
		out.bind[b.Path] = b
		claims = append(claims, setting{"--bind", b.Path})
	}

	for _, path := range g.unbind {
		claims = append(claims, setting{"--unbind", path})
	}

	for _, path := range g.clear {
		claims = append(claims, setting{"--clear-secret", path})
	}

	for _, c := range claims {
		if err := checkDotted(c.flag, c.text); err != nil {
			return err
		}
		if other, taken := out.owner[c.text]; taken {
			return conflict(c.text, other, c.flag)
		}
		out.owner[c.text] = c.flag
	}

	return nil
}

func conflict(path, flag, other string) error {
	return fault.New(fault.Usage, "%s is set by both %s and %s", path, flag, other).WithHint("use only one of them")
}

// checkDotted validates a path that has no indexes or escapes.
func checkDotted(flag, dotted string) error {
	path, err := values.ParsePath(dotted)
	if err != nil {
		return fault.New(fault.Usage, "%s: %s", flag, err)
	}
	if path[0] == v1alpha1.PlatformKey {
		return reserved(flag)
	}
	return nil
}

func reserved(where string) error {
	return fault.New(fault.Usage, "%s: the key %s is reserved for platform values", where, v1alpha1.PlatformKey)
}

// secretPathRunes are the characters allowed in a secret's path, which is also its key in a Secret.
const secretPathRunes = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-."

// parseSecret parses --set-secret. It rejects a literal secret, which would show in shell history and process lists.
// The error omits an invalid path, since it may be the secret itself.
func parseSecret(text string) (source, error) {
	path, from, hasSource := strings.Cut(text, "=")
	switch {
	case strings.ContainsFunc(path, func(r rune) bool { return !strings.ContainsRune(secretPathRunes, r) }):
		return source{}, fault.New(fault.Usage, "--set-secret: the argument must start with a valid path; %s", NothingSent).
			WithHint("use --set-secret PATH to be prompted, or PATH%s", SecretSources)
	case !hasSource:
		return source{path: path, kind: "prompt"}, nil
	case from == "-":
		return source{path: path, kind: "file", name: "-"}, nil
	case strings.HasPrefix(from, "@") && len(from) > 1:
		return source{path: path, kind: "file", name: from[1:]}, nil
	case strings.HasPrefix(from, "env:") && len(from) > len("env:"):
		return source{path: path, kind: "env", name: from[len("env:"):]}, nil
	default:
		return source{}, fault.New(fault.Usage, "--set-secret %s: secrets on the command line are visible to other users; nothing was sent", path).
			WithHint("use --set-secret %s to be prompted, or %s%s", path, path, SecretSources)
	}
}

func parseRef(text string) (string, apitype.SecretRef, error) {
	path, target, ok := strings.Cut(text, "=")
	name, key, hasKey := strings.Cut(target, "/")
	if !ok || name == "" || (hasKey && key == "") {
		return "", apitype.SecretRef{}, fault.New(fault.Usage, "--secret-ref needs PATH=SECRET or PATH=SECRET/KEY").
			WithHint("for example --secret-ref database.url=zaentrum-addon-example-values-abcde")
	}
	return path, apitype.SecretRef{Name: name, Key: key}, nil
}

// splitFileLists expands Helm's "-f a.yaml,b.yaml", unless a file has that whole name.
func splitFileLists(args []string) (files []string) {
	for _, arg := range args {
		if _, err := os.Stat(arg); err == nil {
			files = append(files, arg)
		} else {
			files = append(files, strings.Split(arg, ",")...)
		}
	}
	return files
}

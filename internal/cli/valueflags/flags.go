// Package valueflags parses --values, --set, --set-secret and related flags.
package valueflags

import (
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// SecretSources are how a secret input can be given.
const SecretSources = "=@FILE, =env:NAME or =- for stdin"

// Flags are the flags that set inputs, as typed.
type Flags struct {
	values        []string
	set           []setting
	unset         []string
	secrets, refs []string
	secretFiles   []string
	clear         []string
}

// RegisterInputs adds the flags that every command with inputs has.
func (g *Flags) RegisterInputs(flags *pflag.FlagSet) {
	flags.StringArrayVarP(&g.values, "values", "f", nil, "values from `FILE`, YAML or JSON, - for stdin; may be repeated, later files win")
	registerSettings(flags, &g.set)
	flags.StringArrayVar(&g.secrets, "set-secret", nil, "set the secret input `PATH`: asked for unseen, or PATH"+SecretSources)
	flags.StringArrayVar(&g.secretFiles, "secret-values", nil, "secret inputs from `FILE`, YAML or JSON, by their paths, - for stdin; may be repeated")
}

func (g *Flags) RegisterUnset(flags *pflag.FlagSet, from string) {
	flags.StringArrayVar(&g.unset, "unset", nil, "take `PATH` out of "+from+"; --set comes after it")
}

// Register adds the flags of commands that give inputs to an instance, and of those that change what it has.
func (g *Flags) Register(flags *pflag.FlagSet, change bool) {
	g.RegisterInputs(flags)
	flags.StringArrayVar(&g.refs, "secret-ref", nil, "read a secret input from a kept values Secret: `PATH=SECRET[/KEY]`")
	if change {
		g.RegisterUnset(flags, "the values the addon has")
		flags.StringArrayVar(&g.clear, "clear-secret", nil, "clear the secret input `PATH`")
	}
}

// source says where a secret comes from.
type source struct {
	path string
	kind string // ask, file, env, stdin
	name string // of the file or variable
}

// Parsed is what the flags ask for, understood but not yet read.
type Parsed struct {
	files   []string
	Set     []assignment
	unset   [][]string
	secrets []source
	refs    map[string]apitype.SecretRef
	clear   []string
	Stdin   bool

	secretFiles []string
	owner       map[string]string // which flag gives a secret input
}

// Empty tells whether no input is given at all.
func (a *Parsed) Empty() bool {
	return len(a.files)+len(a.Set)+len(a.unset)+len(a.secrets)+len(a.secretFiles)+len(a.refs)+len(a.clear) == 0
}

// Parse checks everything that can be checked without reading anything.
func (g *Flags) Parse() (*Parsed, error) {
	out := &Parsed{files: g.values, refs: map[string]apitype.SecretRef{}, clear: g.clear}
	stdin := 0
	for _, f := range slices.Concat(g.values, g.secretFiles) {
		if f == "-" {
			stdin++
		}
	}
	for _, one := range g.set {
		a, err := one.parse()
		if err != nil {
			return nil, err
		}
		if a.file == "-" {
			stdin++
		}
		out.Set = append(out.Set, a)
	}
	for _, text := range g.unset {
		path, err := inputPath("--unset", text)
		if err != nil {
			return nil, err
		}
		if at := slices.IndexFunc(out.Set, func(a assignment) bool { return slices.Equal(a.path, path) }); at >= 0 {
			return nil, fault.New(fault.Usage, "%s is given by --unset and by %s", text, out.Set[at].flag).WithHint("give it once")
		}
		out.unset = append(out.unset, path)
	}
	owner := map[string]string{} // a path may be given by one of the secret flags, once
	claim := func(flag, path string) error {
		if _, err := inputPath(flag, path); err != nil {
			return err
		}
		if other, taken := owner[path]; taken {
			return fault.New(fault.Usage, "%s is given by %s and by %s", path, other, flag).WithHint("give it once")
		}
		owner[path] = flag
		return nil
	}
	for _, text := range g.secrets {
		s, err := parseSecret(text)
		if err != nil {
			return nil, err
		}
		if err := claim("--set-secret", s.path); err != nil {
			return nil, err
		}
		if s.kind == "stdin" {
			stdin++
		}
		out.secrets = append(out.secrets, s)
	}
	for _, text := range g.refs {
		path, ref, err := parseRef(text)
		if err != nil {
			return nil, err
		}
		if err := claim("--secret-ref", path); err != nil {
			return nil, err
		}
		out.refs[path] = ref
	}
	for _, path := range g.clear {
		if err := claim("--clear-secret", path); err != nil {
			return nil, err
		}
	}
	for _, a := range out.Set {
		if flag, taken := owner[values.JoinPath(a.path)]; taken {
			return nil, fault.New(fault.Usage, "%s is given by %s and by %s", values.JoinPath(a.path), flag, a.flag).
				WithHint("give a secret input by %s alone", flag)
		}
	}
	if stdin > 1 {
		return nil, fault.New(fault.Usage, "standard input can be read for one input only")
	}
	out.Stdin = stdin == 1
	out.secretFiles, out.owner = g.secretFiles, owner
	return out, nil
}

// inputPath checks a dotted path of an input.
func inputPath(flag, dotted string) ([]string, error) {
	path, err := values.ParsePath(dotted)
	if err != nil {
		return nil, fault.New(fault.Usage, "%s: %s", flag, fault.From(err).Message)
	}
	if path[0] == v1alpha1.PlatformKey {
		return nil, reserved(flag)
	}
	return path, nil
}

func reserved(where string) error {
	return fault.New(fault.Usage, "%s: the key %s is the platform's own and cannot be set", where, v1alpha1.PlatformKey)
}

// secretPathRunes are what the path of a secret input is made of: it is the key in a Secret, too.
const secretPathRunes = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-."

// parseSecret reads --set-secret. A secret on the command line itself is refused, and not repeated, also where it stands in
// place of the path: it would stay in the shell's history and be seen in the list of processes.
func parseSecret(text string) (source, error) {
	path, from, given := strings.Cut(text, "=")
	switch {
	case strings.ContainsFunc(path, func(r rune) bool { return !strings.ContainsRune(secretPathRunes, r) }):
		return source{}, fault.New(fault.Usage, "--set-secret needs the path of a secret input first, and what is given is none; %s", NothingSent).
			WithHint("give --set-secret PATH to be asked for it, or PATH%s", SecretSources)
	case !given:
		return source{path: path, kind: "ask"}, nil
	case from == "-":
		return source{path: path, kind: "stdin"}, nil
	case strings.HasPrefix(from, "@") && len(from) > 1:
		return source{path: path, kind: "file", name: from[1:]}, nil
	case strings.HasPrefix(from, "env:") && len(from) > len("env:"):
		return source{path: path, kind: "env", name: from[len("env:"):]}, nil
	default:
		return source{}, fault.New(fault.Usage, "--set-secret %s: a secret on the command line would be seen by others; nothing was sent", path).
			WithHint("give --set-secret %s to be asked for it, or %s%s", path, path, SecretSources)
	}
}

func parseRef(text string) (string, apitype.SecretRef, error) {
	path, target, ok := strings.Cut(text, "=")
	name, key, hasKey := strings.Cut(target, "/")
	if !ok || name == "" || hasKey && key == "" {
		return "", apitype.SecretRef{}, fault.New(fault.Usage, "--secret-ref needs PATH=SECRET or PATH=SECRET/KEY").
			WithHint("for example --secret-ref database.url=zaentrum-addon-example-values-abcde")
	}
	return path, apitype.SecretRef{Name: name, Key: key}, nil
}

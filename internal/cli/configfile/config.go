// Package configfile reads and edits zae's config.yaml.
package configfile

import (
	"errors"
	"io/fs"
	"net/url"
	"slices"
	"strings"

	"github.com/spf13/viper"

	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/lazy"
)

// Keys in config.yaml. The environment variable ZAE_<KEY> overrides each setting.
const (
	KeyURL      = "url"      // the server, if there is no current context
	KeyContext  = "context"  // the current context
	KeySessions = "sessions" // session storage: keyring (default) or file
	KeyContexts = "contexts" // has no environment variable
)

const (
	ConfigName = "config.yaml"
	maxConfig  = 1 << 20
)

// Context is a named server.
type Context struct {
	Name string `mapstructure:"name"`
	URL  string `mapstructure:"url"`
}

// Config is the parsed config.yaml.
type Config struct {
	Path     string
	V        *viper.Viper // flat settings only, because viper lowercases keys
	Contexts []Context
}

func ReadError(path string, err error) error {
	var pe *fs.PathError
	if errors.As(err, &pe) {
		return fault.New(fault.Usage, "cannot read config file %s: %s", path, pe.Err).Because(err).
			WithHint("set HOME or XDG_CONFIG_HOME to a readable directory, or pass --url and set ZAE_TOKEN")
	}
	return syntaxError(path, err)
}

var yamlLine = lazy.Regexp(`(?s)\bline (\d+): (.*)`)

// syntaxError reports invalid YAML, with the line number if known.
func syntaxError(path string, err error) error {
	f := fault.New(fault.Usage, "config file %s: invalid YAML", path).Because(err).
		WithHint("fix the file, or bypass it with --url and ZAE_TOKEN")
	at := yamlLine().FindStringSubmatch(err.Error())
	if at == nil {
		return f
	}
	f.Message = "config file " + path + ":" + at[1] + ": invalid YAML"
	if !strings.Contains(at[2], "cannot unmarshal") { // that message quotes file content
		f.Message += ": " + ui.Truncate(ui.Printable(at[2]), 100)
	}
	return f
}

// ValidContexts reports whether every context has a unique, valid name and a URL.
func (c *Config) ValidContexts() bool {
	seen := map[string]bool{}
	for _, one := range c.Contexts {
		if !ContextName().MatchString(one.Name) || one.URL == "" || seen[one.Name] {
			return false
		}
		seen[one.Name] = true
	}
	return true
}

// Index returns the position of the named context, or -1.
func (c *Config) Index(name string) int {
	return slices.IndexFunc(c.Contexts, func(one Context) bool { return one.Name == name })
}

func (c *Config) Lookup(name string) (Context, bool) {
	i := c.Index(name)
	if i < 0 {
		return Context{}, false
	}
	return c.Contexts[i], true
}

// UnknownContext returns a usage error that suggests a similar context name.
func (c *Config) UnknownContext(name, format string, args ...any) error {
	f := fault.New(fault.Usage, format, args...)
	var names []string
	for _, one := range c.Contexts {
		names = append(names, one.Name)
	}
	if near := ui.Nearest(name, names); near != "" {
		return f.WithHint("did you mean %s?", near)
	}
	return f.WithHint("see: zae context list")
}

// HasInstance reports whether a context or the url setting points to i.
func (c *Config) HasInstance(i client.Instance) bool {
	is := func(address string) bool {
		other, err := client.ParseInstance(address)
		return err == nil && other == i
	}
	return is(c.V.GetString(KeyURL)) || slices.ContainsFunc(c.Contexts, func(one Context) bool { return is(one.URL) })
}

// ContextName matches valid names: one shell word that cannot be mistaken for a flag or URL.
var ContextName = lazy.Regexp(`^[A-Za-z0-9][A-Za-z0-9._:-]{0,99}$`)

// FreeName returns the host of i as a context name, and whether that name is available.
func (c *Config) FreeName(i client.Instance) (string, bool) {
	u, err := url.Parse(i.String())
	if err != nil || !ContextName().MatchString(u.Host) {
		return "", false
	}
	_, taken := c.Lookup(u.Host)
	return u.Host, !taken
}

func UpdateError(path string, err error) error {
	f := fault.New(fault.Internal, "cannot update config file %s", path)
	var pe *fs.PathError
	if errors.As(err, &pe) {
		f.Message += ": " + pe.Err.Error()
	}
	return f.Because(err).WithHint("pass --url, or set ZAE_URL or ZAE_CONTEXT")
}

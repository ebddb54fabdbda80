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

// The settings of config.yaml. Each has a variable of the environment, which comes first: ZAE_ and its name in capitals.
const (
	KeyURL      = "url"      // one instance
	KeyContext  = "context"  // the name of the instance that is talked to
	KeySessions = "sessions" // where sessions are kept: keyring, which it is by default, or file
	KeyContexts = "contexts" // the instances by name; only in the file
)

const (
	ConfigName = "config.yaml"
	maxConfig  = 1 << 20
)

// Context is an instance with a name of the person's own.
type Context struct {
	Name string `mapstructure:"name"`
	URL  string `mapstructure:"url"`
}

// Config is what config.yaml says, read once.
type Config struct {
	Path     string
	V        *viper.Viper // flat settings only: it folds the case of keys
	Contexts []Context
}

// ReadError is the fault of a file that is there, or may be, and says nothing.
func ReadError(path string, err error) error {
	var pe *fs.PathError
	if errors.As(err, &pe) {
		return fault.New(fault.Usage, "the config file %s cannot be read: %s", path, pe.Err).Because(err).
			WithHint("set HOME or XDG_CONFIG_HOME to a directory of yours, or give --url and ZAE_TOKEN")
	}
	return syntaxError(path, err)
}

var yamlLine = lazy.Regexp(`(?s)\bline (\d+): (.*)`)

// syntaxError is the fault of a file that is no YAML, with the line where that begins.
func syntaxError(path string, err error) error {
	f := fault.New(fault.Usage, "the config file %s cannot be read as YAML", path).Because(err).
		WithHint("mend it, or give --url and ZAE_TOKEN, with which it is not read")
	at := yamlLine().FindStringSubmatch(err.Error())
	if at == nil {
		return f
	}
	f.Message = "the config file " + path + ":" + at[1] + " cannot be read as YAML"
	if !strings.Contains(at[2], "cannot unmarshal") { // which quotes what is there
		f.Message += ": " + ui.Truncate(ui.Printable(at[2]), 100)
	}
	return f
}

// ValidContexts tells whether every context has a name of its own and an address.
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

// Index is the place of the context with a name; -1 for none.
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

// UnknownContext is the fault of a name that no context has.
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

// HasInstance tells whether the file has an instance, with a name or as the only one.
func (c *Config) HasInstance(i client.Instance) bool {
	is := func(address string) bool {
		other, err := client.ParseInstance(address)
		return err == nil && other == i
	}
	return is(c.V.GetString(KeyURL)) || slices.ContainsFunc(c.Contexts, func(one Context) bool { return is(one.URL) })
}

// ContextName is a name that is one word of a shell and cannot be mistaken for a flag or an address.
var ContextName = lazy.Regexp(`^[A-Za-z0-9][A-Za-z0-9._:-]{0,99}$`)

// FreeName is a name for an instance that no context has: its host.
func (c *Config) FreeName(i client.Instance) (string, bool) {
	u, err := url.Parse(i.String())
	if err != nil || !ContextName().MatchString(u.Host) {
		return "", false
	}
	_, taken := c.Lookup(u.Host)
	return u.Host, !taken
}

// UpdateError is the fault of a config file that cannot be read or written.
func UpdateError(path string, err error) error {
	f := fault.New(fault.Internal, "the config file %s cannot be changed", path)
	var pe *fs.PathError
	if errors.As(err, &pe) {
		f.Message += ": " + pe.Err.Error()
	}
	return f.Because(err).WithHint("give --url, or set ZAE_URL or ZAE_CONTEXT")
}

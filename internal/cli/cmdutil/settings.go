package cmdutil

import (
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/gofrs/flock"
	"github.com/spf13/viper"

	"zaentrum.io/zae/internal/cli/configfile"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
)

// Config reads the config file once. A missing file counts as empty.
func (a *App) Config() (*configfile.Config, error) {
	if a.loadedConfig != nil {
		return a.loadedConfig, nil
	}
	dir, err := a.configDir()
	if err != nil {
		return nil, err
	}
	c := &configfile.Config{Path: filepath.Join(dir, configfile.ConfigName), V: viper.New()}
	c.V.SetConfigFile(c.Path)
	if err := c.V.ReadInConfig(); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, configfile.ReadError(c.Path, err)
	}
	f, err := configfile.Open(c.Path)
	if err != nil {
		return nil, err
	}
	for i := 0; i+1 < len(f.Root.Content); i += 2 { // viper would pick at random among keys that differ in case
		if key := f.Root.Content[i]; f.Find(key.Value) != i {
			return nil, fault.New(fault.Usage, "config file %s:%d: duplicate setting %s", c.Path, key.Line, ui.Printable(key.Value)).
				WithHint("settings are case-insensitive; remove one of them")
		}
	}
	if err := c.V.UnmarshalKey(configfile.KeyContexts, &c.Contexts); err != nil || !c.ValidContexts() {
		return nil, fault.New(fault.Usage, "config file %s:%d: contexts must be a list of unique names with URLs", c.Path, f.LineOf(configfile.KeyContexts)).Because(err).
			WithHint("example entry: {name: home, url: https://media.example.org}")
	}
	a.loadedConfig = c
	return c, nil
}

// Setting returns a setting from the environment, or else from the config file.
func (a *App) Setting(name string) (value string, byEnv bool, err error) {
	if v := a.Env("ZAE_" + upper(name)); v != "" {
		return v, true, nil
	}
	c, err := a.Config()
	if err != nil {
		return "", false, err
	}
	return c.V.GetString(name), false, nil
}

func upper(name string) string { return string(bytes.ToUpper([]byte(name))) }

// ServerURL returns the first of --url, ZAE_URL, the current context and the url setting.
func (a *App) ServerURL() (string, error) {
	if a.Flags.URL != "" {
		return a.Flags.URL, nil
	}
	return a.defaultURL()
}

// defaultURL is ServerURL without --url.
func (a *App) defaultURL() (string, error) {
	if u := a.Env("ZAE_URL"); u != "" {
		return u, nil
	}
	one, ok, err := a.currentContext()
	if err != nil || ok {
		return one.URL, err
	}
	u, _, err := a.Setting(configfile.KeyURL)
	return u, err
}

func (a *App) currentContext() (configfile.Context, bool, error) {
	name, byEnv, err := a.Setting(configfile.KeyContext)
	if err != nil || name == "" {
		return configfile.Context{}, false, err
	}
	c, err := a.Config()
	if err != nil {
		return configfile.Context{}, false, err
	}
	if one, ok := c.Lookup(name); ok {
		return one, true, nil
	}
	where := "the config file " + c.Path
	if byEnv {
		where = "ZAE_CONTEXT"
	}
	return configfile.Context{}, false, c.UnknownContext(name, "%s refers to unknown context %s", where, name)
}

// UpdateConfig edits the config file under a file lock, preserving comments and unknown settings.
func (a *App) UpdateConfig(ctx context.Context, change func(*configfile.Config, *configfile.File) error) error {
	dir, err := a.configDir()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return configfile.UpdateError(dir, err)
	}
	wait, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	lock := flock.New(filepath.Join(dir, "config.lock"), flock.SetPermissions(0o600))
	held, err := lock.TryLockContext(wait, 20*time.Millisecond)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case !held:
		return fault.New(fault.Internal, "cannot lock the config in %s", dir).Because(err)
	}
	defer func() { _ = lock.Unlock() }()
	a.loadedConfig = nil
	c, err := a.Config()
	if err != nil {
		return err
	}
	f, err := configfile.Open(c.Path)
	if err != nil {
		return err
	}
	if err := change(c, f); err != nil {
		return err
	}
	a.loadedConfig = nil
	return f.Write()
}

var ErrUnchanged = errors.New("nothing to change")

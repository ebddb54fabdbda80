package cmdutil

import (
	"context"
	"errors"

	"zaentrum.io/zae/internal/cli/configfile"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// SaveContext saves a new server as a context, and makes the first one current. Errors do not fail the command.
func (a *App) SaveContext(ctx context.Context, i client.Instance) {
	c, err := a.Config()
	if err != nil || c.HasInstance(i) {
		return
	}
	name, current := "", false
	err = a.UpdateConfig(ctx, func(c *configfile.Config, f *configfile.File) error {
		var free bool
		if name, free = c.FreeName(i); !free {
			return ErrUnchanged
		}
		f.AddContext(configfile.Context{Name: name, URL: i.String()})
		if current = c.Get(configfile.KeyContext) == "" && c.Get(configfile.KeyURL) == ""; current {
			f.Set(configfile.KeyContext, name)
		}
		return nil
	})
	switch {
	case errors.Is(err, ErrUnchanged):
	case err != nil:
		a.Err.Notef("%s", fault.From(err).Message)
	case current:
		a.Err.Printf("the current context is now %s (%s)\n", name, c.Path)
	default:
		a.Err.Printf("to make it the current context: zae context use %s\n", name)
	}
}

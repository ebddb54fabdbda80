package cmdutil

import (
	"context"
	"errors"
	"slices"

	"zaentrum.io/zae/internal/cli/configfile"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// MoveContext is like SaveContext, for a server that may have had another address. If the current context has that address,
// which no longer works, the new one becomes current.
func (a *App) MoveContext(ctx context.Context, previousURL string, to client.Instance) {
	from, err := client.ParseInstance(previousURL)
	if err != nil || from == to {
		a.SaveContext(ctx, to)
		return
	}
	var name string
	err = a.UpdateConfig(ctx, func(c *configfile.Config, f *configfile.File) error {
		if current, _ := c.Lookup(c.Get(configfile.KeyContext)); current.URL != from.String() {
			return ErrUnchanged
		}
		if i := slices.IndexFunc(c.Contexts, func(entry configfile.Context) bool { return entry.URL == to.String() }); i >= 0 {
			name = c.Contexts[i].Name
		} else {
			var free bool
			if name, free = c.FreeName(to); !free {
				return ErrUnchanged
			}
			f.AddContext(configfile.Context{Name: name, URL: to.String()})
		}
		f.Set(configfile.KeyContext, name)
		return nil
	})
	switch {
	case errors.Is(err, ErrUnchanged):
		a.SaveContext(ctx, to)
	case err != nil:
		a.Err.Notef("%s", fault.From(err).Message)
	default:
		a.Err.Printf("the current context is now %s\n", name)
	}
}

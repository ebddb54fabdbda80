package cmdutil

import (
	"context"
	"errors"

	"zaentrum.io/zae/internal/cli/shared/configfile"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// SaveContext saves a new server as a context, and makes the first one current. previousURL is the server's former
// address, or "". If the current context has that address, which no longer works, the new one becomes current too.
// Errors do not fail the command.
func (a *App) SaveContext(ctx context.Context, server client.Instance, previousURL string) {
	c, err := a.Config()
	if err != nil {
		return
	}
	if c.HasInstance(server) && !currentContextMoved(c, previousURL, server) {
		if a.noteOtherContext(c, server) {
			a.suggestContext(contextOf(c, server))
		}
		return
	}

	var name string
	var makeCurrent bool
	err = a.UpdateConfig(ctx, func(c *configfile.Config, f *configfile.File) error {
		isFirst := c.Get(configfile.KeyContext) == "" && c.Get(configfile.KeyURL) == ""
		makeCurrent = isFirst || currentContextMoved(c, previousURL, server)
		name = ensureContext(c, f, server)
		if name == "" {
			return ErrUnchanged
		}
		if makeCurrent {
			f.Set(configfile.KeyContext, name)
		}
		return nil
	})
	switch {
	case errors.Is(err, ErrUnchanged):
		a.noteOtherContext(c, server)
	case err != nil:
		a.Err.Notef("%s", fault.From(err).Message)
	case makeCurrent:
		a.Err.Printf("the current context is now %s (%s)\n", name, c.Path)
	default:
		a.noteOtherContext(c, server)
		a.suggestContext(name)
	}
}

// noteOtherContext reports whether the current context is another server's, and prints it if so.
func (a *App) noteOtherContext(c *configfile.Config, server client.Instance) bool {
	current, found := c.Lookup(c.Get(configfile.KeyContext))
	if !found {
		return false
	}
	other, err := client.ParseInstance(current.URL)
	if err != nil || other == server {
		return false
	}
	a.Err.Printf("the current context is still %s (%s)\n", current.Name, other)
	return true
}

func (a *App) suggestContext(name string) {
	if name != "" {
		a.Err.Printf("to make this server the current context: zae context use %s\n", name)
	}
}

// contextOf returns the name of the server's context, or "".
func contextOf(c *configfile.Config, server client.Instance) string {
	for _, entry := range c.Contexts {
		if entry.URL == server.String() {
			return entry.Name
		}
	}
	return ""
}

// currentContextMoved reports whether the current context has the server's former address.
func currentContextMoved(c *configfile.Config, previousURL string, server client.Instance) bool {
	previous, err := client.ParseInstance(previousURL)
	if err != nil || previous == server {
		return false
	}
	current, _ := c.Lookup(c.Get(configfile.KeyContext))
	return current.URL == previous.String()
}

// ensureContext returns the name of the server's context, which it adds if needed, or "" if no name is available.
func ensureContext(c *configfile.Config, f *configfile.File, server client.Instance) string {
	if name := contextOf(c, server); name != "" {
		return name
	}
	name, free := c.FreeName(server)
	if !free {
		return ""
	}
	f.AddContext(configfile.Context{Name: name, URL: server.String()})
	return name
}

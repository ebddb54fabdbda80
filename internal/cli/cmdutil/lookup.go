package cmdutil

import (
	"context"
	"encoding/json"
	"strings"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// FindAddon reads the addon that a command names. When there is none, the fault says which one may be meant.
func FindAddon(ctx context.Context, c *client.Client, name string) (*client.Answer[apitype.AddonChart], error) {
	got, err := c.Get(ctx, name)
	if code := fault.CodeOf(err); code != fault.NotFound && code != fault.Unavailable {
		return got, err
	}
	list, failed := c.List(ctx)
	if failed != nil { // what was asked for is what is told of
		return nil, err
	}
	if at := FindExternal(list, name); at != nil {
		return nil, at
	}
	if fault.CodeOf(err) != fault.NotFound {
		return nil, err
	}
	var names []string
	for _, one := range list.Doc.Addons {
		if one.Chart != nil && CheckName(one.Name) == nil {
			names = append(names, one.Name)
		}
	}
	if near := ui.Nearest(name, names); near != "" {
		return nil, fault.From(err).WithHint("did you mean %s?", near)
	}
	return nil, err
}

// ExternalAddonError is an addon that was registered from its address, as the list has it. It is the error of commands that are for charts.
type ExternalAddonError struct {
	Doc apitype.Addon
	Raw json.RawMessage
}

func (at *ExternalAddonError) Error() string { return fault.From(at.Unwrap()).Message }

func (at *ExternalAddonError) Unwrap() error {
	return fault.New(fault.NotFound, "%s is registered from its address, %s, and has no chart", at.Doc.Name, at.Doc.Address).
		WithHint("zae addon status, open and remove are for it")
}

// FindExternal is the addon of that name that the list has with an address; nil where it has none.
func FindExternal(list *client.Answer[apitype.Addons], name string) *ExternalAddonError {
	var whole struct {
		Addons []json.RawMessage `json:"addons"`
	}
	_ = json.Unmarshal(list.Raw, &whole) // it was read as the list already
	for i, one := range list.Doc.Addons {
		if one.Name == name && one.Address != "" && i < len(whole.Addons) {
			return &ExternalAddonError{one, whole.Addons[i]}
		}
	}
	return nil
}

func RevisionText(one apitype.Install) string {
	return strings.Join(ui.NonEmpty(one.Chart.Version, ui.ShortDigest(one.Chart.Digest), "of "+one.InstalledAt.UTC().Format(time.RFC3339)), " ")
}

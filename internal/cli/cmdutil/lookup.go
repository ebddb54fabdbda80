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

// FindAddon gets an addon. If it is not found, the error suggests a similar name.
func FindAddon(ctx context.Context, c *client.Client, name string) (*client.Answer[apitype.AddonChart], error) {
	got, err := c.Get(ctx, name)
	if code := fault.CodeOf(err); code != fault.NotFound && code != fault.Unavailable {
		return got, err
	}
	list, failed := c.List(ctx)
	if failed != nil { // report the original error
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

// ExternalAddonError reports that an addon was registered by address and has no chart.
type ExternalAddonError struct {
	Doc apitype.Addon
	Raw json.RawMessage
}

func (at *ExternalAddonError) Error() string { return fault.From(at.Unwrap()).Message }

func (at *ExternalAddonError) Unwrap() error {
	return fault.New(fault.NotFound, "%s is registered by address (%s) and has no chart", at.Doc.Name, at.Doc.Address).
		WithHint("only the status, open and remove commands apply to it")
}

// FindExternal returns the named addon if it was registered by address, or nil.
func FindExternal(list *client.Answer[apitype.Addons], name string) *ExternalAddonError {
	var whole struct {
		Addons []json.RawMessage `json:"addons"`
	}
	_ = json.Unmarshal(list.Raw, &whole) // already decoded once
	for i, one := range list.Doc.Addons {
		if one.Name == name && one.Address != "" && i < len(whole.Addons) {
			return &ExternalAddonError{one, whole.Addons[i]}
		}
	}
	return nil
}

func RevisionText(one apitype.Install) string {
	return strings.Join(ui.NonEmpty(one.Chart.Version, ui.ShortDigest(one.Chart.Digest), "from "+one.InstalledAt.UTC().Format(time.RFC3339)), " ")
}

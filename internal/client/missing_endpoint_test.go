package client

import (
	"net/http"
	"testing"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// Scripts read these codes from the CLI's JSON errors.
func TestMissingEndpoint_Codes(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	errOf := func(_ any, err error) error { return err }
	for name, tc := range map[string]struct {
		send              func(*Client) error
		onZae, onPlatform fault.Code
	}{
		"tokens":   {func(c *Client) error { return errOf(c.Tokens(ctx)) }, fault.Unavailable, fault.Unavailable},
		"kept":     {func(c *Client) error { return errOf(c.Kept(ctx)) }, fault.Unavailable, fault.Unavailable},
		"logs":     {func(c *Client) error { return c.FollowLogs(ctx, "example", LogOptions{}, nil) }, fault.Unavailable, fault.Unavailable},
		"previews": {func(c *Client) error { return errOf(c.Preview(ctx, apitype.PreviewRequest{})) }, fault.Unavailable, fault.NotFound},
		"backups":  {func(c *Client) error { return errOf(c.BackupTask(ctx, "task")) }, fault.Unavailable, fault.NotFound},
		"history":  {func(c *Client) error { return errOf(c.History(ctx, "example")) }, fault.NotFound, fault.NotFound},
		"services": {func(c *Client) error { return errOf(c.Services(ctx)) }, fault.NotFound, fault.NotFound},
		"checks":   {func(c *Client) error { return errOf(c.Check(ctx)) }, fault.NotFound, fault.NotFound},
	} {
		if err := tc.send(clientOfHandler(t, noSuchEndpoint)); fault.CodeOf(err) != tc.onZae {
			t.Errorf("%s on zae: got %v with the code %s, want %s", name, err, fault.CodeOf(err), tc.onZae)
		}
		platform, _ := unidentifiedClient(t, http.NotFound)
		if err := tc.send(platform); fault.CodeOf(err) != tc.onPlatform {
			t.Errorf("%s on the platform: got %v with the code %s, want %s", name, err, fault.CodeOf(err), tc.onPlatform)
		}
	}
}

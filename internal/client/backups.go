package client

import (
	"context"
	"net/http"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

// Backups lists the archives of the PostgreSQL service with a name, or of all services if it is empty.
func (c *Client) Backups(ctx context.Context, service string) (*Response[apitype.BackupList], error) {
	query := setParameters(map[string]any{"service": service})
	return c.call[apitype.BackupList](ctx, request{method: http.MethodGet, path: apitype.PathBackups, query: query})
}

// RequestBackup asks the controller to back up a service now.
func (c *Client) RequestBackup(ctx context.Context, ref servicesv1.Ref) (*Response[apitype.BackupRequest], error) {
	return c.call[apitype.BackupRequest](ctx, request{
		method:  http.MethodPost,
		path:    servicePath(ref) + "/backups",
		feature: servicesFeature,
	})
}

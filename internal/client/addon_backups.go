package client

import (
	"context"
	"net/http"
	"net/url"

	"zaentrum.io/zae/internal/apitype"
)

var addonBackupsFeature = feature{name: "addon backups", hint: upgradeHint, namesPlatform: true}

// BackUpAddon starts a backup.
func (c *Client) BackUpAddon(ctx context.Context, body apitype.AddonBackupRequest) (*apitype.BackupTask, error) {
	return c.backupTask(ctx, http.MethodPost, apitype.PathAddonBackups+"/backup", body)
}

// SkipAddonBackup lets a waiting change of chart version proceed without a backup.
func (c *Client) SkipAddonBackup(ctx context.Context, addon string) (*apitype.BackupTask, error) {
	return c.backupTask(ctx, http.MethodPost, apitype.PathAddonBackups+"/skip", apitype.AddonSelector{Addon: addon})
}

// ListAddonBackups starts listing the backups of an addon, or of all addons.
func (c *Client) ListAddonBackups(ctx context.Context, body apitype.AddonSelector) (*apitype.BackupTask, error) {
	return c.backupTask(ctx, http.MethodPost, apitype.PathAddonBackups+"/list", body)
}

// CheckBackupRepository starts a check of the repository.
func (c *Client) CheckBackupRepository(ctx context.Context, body apitype.CheckRepositoryRequest) (*apitype.BackupTask, error) {
	return c.backupTask(ctx, http.MethodPost, apitype.PathAddonBackups+"/check", body)
}

// VerifyAddonBackup starts a trial restore.
func (c *Client) VerifyAddonBackup(ctx context.Context, body apitype.VerifyBackupRequest) (*apitype.BackupTask, error) {
	return c.backupTask(ctx, http.MethodPost, apitype.PathAddonBackups+"/verify", body)
}

// DeleteAddonBackup starts deleting a backup or a retained database.
func (c *Client) DeleteAddonBackup(ctx context.Context, body apitype.DeleteBackupRequest) (*apitype.BackupTask, error) {
	return c.backupTask(ctx, http.MethodPost, apitype.PathAddonBackups+"/delete", body)
}

// AcceptRestore finishes a restore whose addon is not healthy.
func (c *Client) AcceptRestore(ctx context.Context, name string) (*apitype.BackupTask, error) {
	return c.backupTask(ctx, http.MethodPost, backupTaskPath(name)+"/accept", nil)
}

// GiveUpRestore ends a blocked restore.
func (c *Client) GiveUpRestore(ctx context.Context, name string) (*apitype.BackupTask, error) {
	return c.backupTask(ctx, http.MethodPost, backupTaskPath(name)+"/give-up", nil)
}

// PlanRestore starts a restore, which waits for ConfirmRestore once it is planned.
func (c *Client) PlanRestore(ctx context.Context, body apitype.RestoreRequest) (*apitype.BackupTask, error) {
	return c.backupTask(ctx, http.MethodPost, apitype.PathAddonBackups+"/restore", body)
}

// BackupTask reads a task.
func (c *Client) BackupTask(ctx context.Context, name string) (*apitype.BackupTask, error) {
	return c.backupTask(ctx, http.MethodGet, backupTaskPath(name), nil)
}

// ConfirmRestore lets a planned restore continue.
func (c *Client) ConfirmRestore(ctx context.Context, name string) (*apitype.BackupTask, error) {
	return c.backupTask(ctx, http.MethodPost, backupTaskPath(name)+"/confirm", nil)
}

// CancelBackupTask cancels a backup or restore.
func (c *Client) CancelBackupTask(ctx context.Context, name string) (*apitype.BackupTask, error) {
	return c.backupTask(ctx, http.MethodPost, backupTaskPath(name)+"/cancel", nil)
}

// DeleteBackupTask deletes a list task or an unconfirmed restore. The server refuses any other task.
func (c *Client) DeleteBackupTask(ctx context.Context, name string) (*apitype.BackupTask, error) {
	return c.backupTask(ctx, http.MethodDelete, backupTaskPath(name), nil)
}

func backupTaskPath(name string) string { return apitype.PathBackupTasks + "/" + url.PathEscape(name) }

func (c *Client) backupTask(ctx context.Context, method, path string, body any) (*apitype.BackupTask, error) {
	got, err := c.call[apitype.BackupTask](ctx, request{method: method, path: path, body: body, feature: addonBackupsFeature})
	if err != nil {
		return nil, err
	}
	return &got.Doc, nil
}

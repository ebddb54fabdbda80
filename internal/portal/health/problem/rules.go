package problem

import "zaentrum.io/zae/internal/apitype"

// Kinds that other code refers to.
const (
	KindNoBackup      = "no-backup"
	KindNotifications = "notifications-failing"
	kindComponentDown = "component-down"
	kindNotExamined   = "not-examined"
)

// The views of the settings page.
const (
	viewStatus  = "status"
	viewLogs    = "logs"
	viewValues  = "values"
	viewUpgrade = "upgrade"
)

func step(text, command, view string) apitype.NextStep {
	return apitype.NextStep{Text: text, Command: command, View: view}
}

var (
	addonStatus     = step("Correct the cause that the status shows", "zae addon status NAME", viewStatus)
	serviceStatus   = step("Correct the cause that the status shows", "zae service status NAME", viewStatus)
	backUpNow       = step("Back it up", "zae addon backup NAME", viewStatus)
	acceptLoss      = step("Restore the storage's content, or accept the loss", "zae addon backups --check --accept-loss", "")
	reinstall       = step("Restore zae's Deployments and permissions", "zae install -n NAMESPACE", "")
	testDestination = step("Correct the URL in the Secret, and test it", "zae problem test-notification", "")
)

// rules has one entry for each kind of problem. docs/operate/problems.md lists them.
//
// Scripts run zae check before they deploy a fix, so only a fault of zae itself may become a new failure.
var rules = []rule{
	{
		kind: "addon-failed", check: checkAddons, finder: eachAddon(addonFailed),
		summary: "addon NAME cannot be planned or applied", next: addonStatus,
	},
	{
		kind: "addon-degraded", check: checkAddons, finder: eachAddon(addonDegraded),
		summary: "addon NAME is degraded", next: addonStatus,
	},
	{
		kind: "addon-stuck", check: checkAddons, finder: eachAddon(addonStuck),
		summary: "a change of addon NAME has not finished in 30 minutes", next: addonStatus,
	},
	{
		kind: "addon-stopped", check: checkAddons, finder: eachAddon(addonStopped),
		summary: "addon NAME has been stopped for more than an hour", next: step("Find the operation that stopped it", "zae addon status NAME", viewStatus),
	},
	{
		kind: "addon-condition", check: checkAddons, finder: eachAddon(addonCondition),
		summary: "addon NAME fails a check of the operator", next: addonStatus,
	},
	{
		kind: "addon-unregistered", check: checkAddons, finder: eachAddon(addonUnregistered).from(Database),
		summary: "addon NAME cannot be registered", next: addonStatus,
	},
	{
		kind: "update-held", check: checkAddons, finder: eachAddon(updateHeld),
		summary: "an update of addon NAME needs a review", next: addonStatus,
	},
	{
		kind: "chart-outdated", check: checkAddons, finder: eachAddon(chartOutdated),
		summary: "addon NAME runs a built-in chart with a serious flaw", next: step("Back it up, and upgrade it", "zae addon upgrade NAME", viewUpgrade),
	},
	{
		kind: "volume-full", check: checkAddons, finder: eachAddon(volumeFull),
		summary: "a volume of addon NAME is nearly full",
		next:    step("Delete files or enlarge the volume, then measure it with a backup", "zae addon backup NAME", viewValues),
	},
	{
		kind: "out-of-memory", check: checkAddons, finder: finder{Pods, "addon", outOfMemory},
		summary: "addon NAME keeps running out of memory", next: step("Raise its memory limit", "zae addon values NAME", viewValues),
	},

	{
		kind: KindNoBackup, check: checkBackups, finder: eachAddon(noBackup),
		summary: "addon NAME has data and no backup", next: backUpNow,
	},
	{
		kind: "backup-failed", check: checkBackups, finder: eachBackup(backupFailed),
		summary: "the last backup of addon NAME failed", next: step("Correct the cause, and back it up", "zae addon backup NAME", viewStatus),
	},
	{
		kind: "backup-overdue", check: checkBackups, finder: eachBackup(backupOverdue),
		summary: "the backup of addon NAME is overdue", next: backUpNow,
	},
	{
		kind: "backup-missing", check: checkBackups, finder: eachBackup(backupMissing),
		summary: "backups of addon NAME have vanished from the repository", next: acceptLoss,
	},
	{
		kind: "backup-shrunk", check: checkBackups, finder: eachBackup(backupShrunk),
		summary: "the last backup of addon NAME is much smaller than an earlier one",
		next:    step("If data is missing, restore an earlier backup and take a new one", "zae addon backups NAME", viewStatus),
	},
	{
		kind: "trial-failed", check: checkBackups, finder: eachBackup(trialFailed),
		summary: "a backup of addon NAME failed its trial restore",
		next:    step("Correct the cause, back it up, and repeat the trial", "zae addon backups NAME --verify", viewStatus),
	},
	{
		kind: "restore-waiting", check: checkBackups, finder: eachBackup(restoreWaiting),
		summary: "the restore of addon NAME needs a decision", next: step("Choose one of the commands in the status", "zae addon status NAME", viewStatus),
	},
	{
		kind: "database-retained", check: checkBackups, finder: eachBackup(databaseRetained),
		summary: "a restore of addon NAME left a database that no backup holds", next: addonStatus,
	},
	{
		kind: "check-failed", check: checkBackups, failure: true, finder: theRepository(checkFailed),
		summary: "the backup repository did not pass its check", next: step("Repair it, and check it again", "zae addon backups --check", ""),
	},
	{
		kind: "storage-lost", check: checkBackups, finder: theRepository(repositoryLost),
		summary: "the backup repository has vanished or was replaced", next: acceptLoss,
	},
	{
		kind: "secret-missing", check: checkBackups, finder: theRepository(secretMissing),
		summary: "the Secret of the backup repository is missing",
		next:    step("Create it with the repository's password, and check the repository", "zae addon backups --check", ""),
	},

	{
		kind: "service-not-ready", check: checkServices, finder: eachService(serviceNotReady),
		summary: "service NAME is not ready", next: serviceStatus,
	},
	{
		kind: "service-condition", check: checkServices, finder: eachService(serviceCondition),
		summary: "service NAME fails a check of its controller", next: serviceStatus,
	},
	{
		kind: "service-backup-failed", check: checkBackups, finder: eachService(serviceBackupFailed),
		summary: "service NAME is not being backed up", next: step("Correct the cause, and back it up", "zae service backup NAME --wait", viewStatus),
	},
	{
		kind: "datastore-outdated", check: checkServices, finder: eachService(datastoreOutdated),
		summary: "service NAME lacks security fixes",
	},
	{
		kind: "capability-failed", check: checkServices, finder: finder{Capabilities, "capability", capabilitiesFailed},
		summary: "the operator NAME needs attention", next: step("Correct the cause that the status shows", "zae capability show NAME", ""),
	},
	{
		kind: "template-failed", check: checkTemplates, finder: eachTemplate(templateFailed),
		summary: "template instance NAME is not applied",
		next:    step("Correct the cause that the status shows", "zae template status NAME -n NAMESPACE", viewStatus),
	},
	{
		kind: "template-held", check: checkTemplates, finder: eachTemplate(templateHeld),
		summary: "deletions of template instance NAME need approval", next: step("Review them", "zae template approve NAME -n NAMESPACE", viewStatus),
	},

	{
		kind: kindComponentDown, failure: true, finder: finder{"", "zae", componentsDown},
		summary: "NAME is down", next: step("Find out why it has no working pod", "kubectl -n NAMESPACE describe deployment,pod -l app.kubernetes.io/name=NAME", ""),
	},
	{
		kind: "addon-unmanaged", check: checkOperator, failure: true, finder: eachAddon(addonUnmanaged),
		summary: "the operator cannot manage addon NAME", next: addonStatus,
	},
	{
		kind: "registry-failed", check: checkRegistry, failure: true, finder: finder{Addons, "registry", registriesFailed},
		summary: "charts cannot be pulled from NAME",
	},
	{
		kind: "network-open", check: checkNetwork, failure: true, finder: eachAddon(networkOpen),
		summary: "other pods can connect to addon NAME, and claim to be any user",
		next:    step("Use a network plugin that enforces NetworkPolicies, and remove any policy that admits all pods", "kubectl -n NAMESPACE get networkpolicies", ""),
	},
	{
		kind: "certificate-failed", check: checkCertificates, failure: true, finder: eachAddon(certificateFailed),
		summary: "a certificate was not issued or not renewed for NAME",
		next:    step("Correct the cause that the addon's status shows, and request it again", "zae install -n NAMESPACE", viewStatus),
	},
	{
		kind: "renewal-overdue", check: checkCertificates, finder: finder{Certificates, "host", renewalsOverdue},
		summary: "the certificate of NAME is overdue",
		next:    step("Check that cert-manager is running, and request it again", "zae install -n NAMESPACE", ""),
	},
	{
		kind: "token-expiring", check: "tokens", finder: finder{Database, "token", tokensExpiring},
		summary: "API token NAME expires soon, or has just expired", next: step("Replace it with zae token create, and revoke it", "zae token revoke NAME", ""),
	},
	{
		kind: "release-old", check: "release", finder: finder{"", "zae", releaseOld},
		summary: "the versions that this release of zae installs are more than 90 days old",
		next:    step("Get the latest zae CLI, and upgrade the installation", "zae install -n NAMESPACE", ""),
	},
	{
		kind: KindNotifications, check: checkNotifications, finder: finder{State, "zae", notificationsFailing},
		summary: "notifications cannot be delivered", next: testDestination,
	},
	{
		kind: "heartbeat-failing", check: checkNotifications, finder: finder{State, "zae", heartbeatFailing},
		summary: "the heartbeat cannot be delivered", next: testDestination,
	},
	{
		kind: kindNotExamined, finder: finder{"", "zae", notExamined},
		summary: "NAME could not be examined", next: reinstall,
	},
}

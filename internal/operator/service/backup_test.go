package service_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

const (
	backupSettings = "backup: {destination: 's3://bucket/path', endpoint: 'http://s3.test', secretName: their-s3}"
	allInstalled   = "[cert-manager:deployed cnpg:deployed plugin-barman-cloud:deployed]"
)

func init() {
	apiVersions["Backup"], apiVersions["ScheduledBackup"] = apiVersions["Cluster"], apiVersions["Cluster"]
	apiVersions["ObjectStore"], apiVersions["PostgresArchive"] = "barmancloud.cnpg.io/v1", servicesv1.GroupVersion.String()
}

func (f *fixture) createS3Secret() {
	f.create("Secret/their-s3", "stringData: {AWS_ACCESS_KEY_ID: id-"+canary+", AWS_SECRET_ACCESS_KEY: "+canary+"}")
}

func (f *fixture) backedUp() (reason, message string) {
	s := f.service(db)
	if c := meta.FindStatusCondition(s.Status.Conditions, servicesv1.ConditionBackedUp); c != nil && c.ObservedGeneration == s.Generation {
		return c.Reason, c.Message
	}
	return "", ""
}

func (f *fixture) waitBackedUp(want string) (message string) {
	f.Helper()
	wait.For(f, func() error {
		var reason string
		reason, message = f.backedUp()
		return wait.Equal("BackedUp", reason, want)
	})
	return message
}

// fakeBackup waits for a new Backup and finishes it in place of CloudNativePG. It returns the archive.
func (f *fixture) fakeBackup(phase string, at time.Time) string {
	f.Helper()
	var name string
	wait.For(f, func() error {
		for _, b := range f.list("Backup", client.InNamespace(f.namespace)) {
			if b.Object["status"] == nil {
				name = b.GetName()
			}
		}
		return wait.Equal("a new Backup exists", name != "", true)
	})
	f.must(f.fakeStatus("Backup/"+name, fmt.Sprintf("phase: %s, stoppedAt: %q, error: 'NoSuchBucket %s'", phase, at.UTC().Format(time.RFC3339), canary)))
	return name[:strings.LastIndex(name, "-")]
}

// fakeClusterCondition sets a condition besides Ready.
func (f *fixture) fakeClusterCondition(name, status, message string) {
	const rest = `reason: Fake, lastTransitionTime: "2026-01-01T00:00:00Z"`
	f.must(f.fakeStatus("Cluster/main", fmt.Sprintf(`conditions: [{type: Ready, status: "True", message: "", %s}, {type: %s, status: %q, message: %q, %[1]s}]`, rest, name, status, message)))
}

func (f *fixture) waitStopped(want bool) {
	f.Helper()
	wait.For(f, func() error {
		return wait.Equal("the Cluster is asked to hibernate", f.get("Cluster/main").GetAnnotations()["cnpg.io/hibernation"] == "on", want)
	})
}

// deleteBackedUp deletes the service, which must wait until the Cluster has shut down.
func (f *fixture) deleteBackedUp() {
	f.Helper()
	f.delete(db)
	f.waitStopped(true)
	f.wait(db, "WaitingForDeletion")
	f.fakeClusterCondition("cnpg.io/hibernation", "True", "")
	f.wait(db, gone)
}

func TestBackup_Lifecycle(t *testing.T) {
	f := startCluster(t)
	f.create(db, "spec: {"+backupSettings+"}")
	f.wait(db, "SecretNotFound")
	f.checkExists(false, "Cluster/main")
	f.createS3Secret()
	f.wait(db, "Ready")
	f.equal("releases", allInstalled, f.releases())
	f.waitBackedUp(servicesv1.ReasonNoBackupYet)
	finished := time.Now().Truncate(time.Second)
	archive := f.fakeBackup("completed", finished)
	f.waitBackedUp(servicesv1.ReasonBackupSucceeded)
	f.equal("schedule", "0 0 3 * * *", f.field("ScheduledBackup/"+archive, "spec.schedule"))
	f.equal("retention", "30d", f.field("ObjectStore/"+archive, "spec.retentionPolicy"))
	wait.For(f, func() error {
		return wait.Equal("metric", f.metricSum("zae_service_backup_last_success_timestamp_seconds"), float64(finished.Unix()))
	})
	alerts, err := os.ReadFile(root + "deploy/monitoring/alerts.yaml")
	f.must(err)
	for _, metric := range regexp.MustCompile(`zae_service_backup\w+`).FindAllString(string(alerts), -1) {
		wait.For(f, func() error { return wait.Equal(metric+" is exported", f.metricSum(metric) > 0, true) })
	}
	f.waitField(cnpg, "status.consumers", 1)

	f.patch(db, "metadata: {annotations: {"+servicesv1.AnnotationBackupRequest+": now}}")
	f.fakeBackup("failed", time.Now())
	f.equal("message", "the latest backup failed: the bucket does not exist", f.waitBackedUp(servicesv1.ReasonBackupFailed))
	f.checkExists(true, "Backup/"+serviceplan.RequestedBackup(archive, "now"))
	f.equal("phase", servicesv1.PhaseReady, f.service(db).Status.Phase)

	f.deleteBackedUp()
	f.equal("releases", "[]", f.releases())
	f.equal("last backup", finished.UTC().Format(time.RFC3339), f.field("PostgresArchive/"+archive, "status.lastSuccessfulAt"))
	f.equal("the archive is closed", true, f.field("PostgresArchive/"+archive, "status.closedAt") != nil)
}

func TestBackup_Changes(t *testing.T) {
	tier.Slow(t)
	f := startCluster(t)
	for name, test := range map[string]func(f *fixture, archive string){
		"a new destination starts a new archive": func(f *fixture, old string) {
			f.update(db, "backup: {schedule: '0 4 * * *', retention: 7d}", "Ready")
			f.waitField("ObjectStore/"+old, "spec.retentionPolicy", "7d")
			f.waitEvents("DataAtRisk")
			f.update(db, "backup: {destination: 's3://other'}", "Ready")
			f.waitBackedUp(servicesv1.ReasonNoBackupYet)
			archive := f.fakeBackup("completed", time.Now())
			f.waitBackedUp(servicesv1.ReasonBackupSucceeded)
			f.equal("the archive is new", true, archive != old)
			f.checkExists(false, "ObjectStore/"+old, "ScheduledBackup/"+old)
			f.equal("old destination", "s3://bucket/path", f.field("PostgresArchive/"+old, "spec.destination"))
			f.equal("new destination", "s3://other", f.field("ObjectStore/"+archive, "spec.configuration.destinationPath"))
			f.deleteBackedUp()
		},
		"a destination that cannot be applied does not move the archive": func(f *fixture, archive string) {
			f.update(db, "backup: {destination: 's3://other', secretName: their-missing}", "SecretNotFound")
			f.equal("destination", "s3://bucket/path", f.field("ObjectStore/"+archive, "spec.configuration.destinationPath"))
			f.equal("recorded destination", "s3://bucket/path", f.field("PostgresArchive/"+archive, "spec.destination"))
			f.deleteBackedUp()
		},
		"turning backups off": func(f *fixture, archive string) {
			f.update(db, "backup: null", "Ready")
			f.equal("plugins", nil, f.field("Cluster/main", "spec.plugins"))
			f.checkExists(false, "ObjectStore/"+archive, "ScheduledBackup/"+archive)
			f.checkExists(true, "PostgresArchive/"+archive)
			f.equal("capabilities", "[cloudnative-pg]", f.service(db).Status.Applied.Capabilities)
			f.remove(db)
		},
		"a lost Secret does not block the database": func(f *fixture, _ string) {
			f.delete("Secret/their-s3")
			f.waitBackedUp("SecretNotFound")
			f.wait(db, "Ready")
			f.deleteBackedUp()
		},
		"failing WAL archiving does not hold a deletion": func(f *fixture, _ string) {
			f.fakeClusterCondition("ContinuousArchiving", "False", "AccessDenied for "+canary)
			f.equal("cause", true, strings.Contains(f.waitBackedUp(servicesv1.ReasonArchivingFailed), "rejected the credentials"))
			f.remove(db)
			f.waitEvents("ArchiveIncomplete")
		},
		"an old backup is overdue": func(f *fixture, _ string) {
			for _, b := range f.list("Backup", client.InNamespace(f.namespace)) {
				f.must(f.fakeStatus("Backup/"+b.GetName(), `stoppedAt: "2020-01-01T00:00:00Z"`))
			}
			f.equal("message", "the backup that was due at 2020-01-01T03:00:00Z has not finished", f.waitBackedUp(servicesv1.ReasonBackupOverdue))
			f.deleteBackedUp()
		},
		"backups follow the old database until the switch": func(f *fixture, archive string) {
			f.createExternalSecret()
			f.update(db, verified, "VerificationFailed")
			f.patch(db, "metadata: {annotations: {"+servicesv1.AnnotationBackupRequest+": now}}")
			f.equal("archive", archive, f.fakeBackup("failed", time.Now()))
			f.waitBackedUp(servicesv1.ReasonBackupFailed)
			f.update(db, managed+", managed: {name: slow}, deletionPolicy: Retain", "DatastoreNotReady")
			wait.For(f, func() error {
				return wait.Equal("ObjectStores", len(f.list("ObjectStore", client.InNamespace(f.namespace))), 2)
			})
			f.equal("archive while the new Cluster starts", archive, f.service(db).Status.Backup.Archive)
			f.update(db, "managed: null, deletionPolicy: Delete"+skipVerify, "Ready")
			f.deleteBackedUp()
		},
		"a reverted migration restarts the database": func(f *fixture, archive string) {
			f.createExternalSecret()
			f.patch(db, "spec: {"+external+"}")
			f.waitStopped(true)
			f.update(db, managed, "Ready")
			f.waitStopped(false)
			f.equal("archive", archive, f.service(db).Status.Backup.Archive)
			f.deleteBackedUp()
		},
		"a retained database keeps running and backing up": func(f *fixture, archive string) {
			f.delete(db)
			f.waitStopped(true)
			f.patch(db, "spec: {deletionPolicy: Retain}")
			f.wait(db, gone)
			f.waitStopped(false)
			f.checkExists(true, "ObjectStore/"+archive, "ScheduledBackup/"+archive)
			f.delete("ObjectStore/" + archive) // there is no garbage collector
			f.delete("ScheduledBackup/" + archive)
		},
		"a restore applies once": func(f *fixture, _ string) {
			const restored = "postgres/slow"
			f.putArchive("source", "")
			f.create(restored, "spec: {restore: {archive: source, destination: 's3://bucket/path', endpoint: 'http://s3.test', secretName: their-s3, time: '2026-01-01T00:00:00Z'}}")
			f.waitField("ObjectStore/slow-restore", "spec.configuration.destinationPath", "s3://bucket/path")
			f.equal("retention of the source", nil, f.field("ObjectStore/slow-restore", "spec.retentionPolicy"))
			f.equal("target", "2026-01-01T00:00:00Z", f.field("Cluster/slow", "spec.bootstrap.recovery.recoveryTarget.targetTime"))
			f.patch(restored, "spec: {acceptDataLoss: unverified}") // no server runs
			f.must(f.fakeReady("Cluster/slow"))
			f.waitField("Cluster/slow", "spec.bootstrap.recovery", nil)
			f.waitField(restored, "status.applied.capabilities", "[cloudnative-pg]")
			f.checkExists(false, "ObjectStore/slow-restore")
			f.update(restored, "managed: {name: second}, deletionPolicy: Retain", "Ready")
			f.equal("bootstrap of a later Cluster", nil, f.field("Cluster/second", "spec.bootstrap.recovery"))
			f.deleteBackedUp()
		},
	} {
		f.parallel(map[string]func(*fixture){name: func(f *fixture) {
			f.createS3Secret()
			f.provision(db, backupSettings)
			archive := f.fakeBackup("completed", time.Now())
			f.waitBackedUp(servicesv1.ReasonBackupSucceeded)
			test(f, archive)
		}})
	}
}

func TestBackup_IdleServiceSendsNoRequest(t *testing.T) {
	tier.Slow(t)
	f := startCluster(t)
	f.createS3Secret()
	f.provision(db, backupSettings)
	f.fakeBackup("completed", time.Now())
	f.waitBackedUp(servicesv1.ReasonBackupSucceeded)
	// The window is longer than each of the controller's polling intervals.
	wait.For(f, func() error {
		count := f.countRequests()
		time.Sleep(70 * time.Second)
		return wait.Equal("requests while idle", count(), 0)
	})
	f.deleteBackedUp()
}

func TestBackup_PluginMustShareTheOperatorsNamespace(t *testing.T) {
	tier.Slow(t)
	f := newCluster(t)
	const deployment = "Deployment/their-operator"
	f.create(deployment, "metadata: {labels: {app.kubernetes.io/name: cloudnative-pg}}, "+workloadSpec)
	defer f.delete(deployment)
	f.start(nil)
	f.createS3Secret()
	f.provision(db, managed)
	f.update(db, backupSettings, "AdoptedScopeMismatch")
	f.equal("plugins", nil, f.field("Cluster/main", "spec.plugins"))
	f.equal("releases", "[]", f.releases())
	f.remove(db)
}

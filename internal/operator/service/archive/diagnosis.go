package archive

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"zaentrum.io/zae/internal/service/pgarchive"
)

// Causes that callers act on.
const (
	causeNoPlugin         = "the pod does not run the backup plugin"
	CauseNoBackup         = "the archive has no backup from before the requested time; check the archive, the destination and the time"
	CauseTargetNotReached = "the archive has no transaction after the requested time, or a WAL file before it is unreadable; choose an earlier time, or none for the latest state"
	// CausePluginCannotRestore occurs with CloudNativePG 1.31, which restores in the instance's pod instead of a Job.
	CausePluginCannotRestore = "the backup plugin cannot restore with this version of CloudNativePG; from 1.31 on, it needs a Barman Cloud plugin newer than 0.14"
)

// backupCauses maps what Barman, boto3, PostgreSQL and CloudNativePG report to causes. The first match in a line wins.
var backupCauses = []struct {
	cause    string
	patterns []string
}{
	{CauseNoBackup, []string{"no target backup found"}},
	{CauseTargetNotReached, []string{"recovery ended before configured recovery target"}},
	{CausePluginCannotRestore, []string{"no plugin supports the restore job hooks capability"}},
	{"the archive is from another major version of PostgreSQL; set managed.version", []string{"database files are incompatible with server"}},
	{"the volume is full", []string{"No space left on device"}},
	{"the bucket does not exist", []string{"NoSuchBucket"}},
	{"the bucket is in another region; set " + pgarchive.KeyRegion + " in the Secret", []string{"AuthorizationHeaderMalformed", "PermanentRedirect", "IllegalLocationConstraint"}},
	{"the object store is full", []string{"QuotaExceeded", "StorageFull", "InsufficientStorage"}},
	{"the object store rejected the credentials, or they lack a permission for the bucket", []string{"(403)", "(401)", "AccessDenied", "InvalidAccessKeyId", "SignatureDoesNotMatch"}},
	{"the endpoint's certificate is not trusted; add " + pgarchive.KeyCA + " to the Secret", []string{"CERTIFICATE_VERIFY_FAILED"}},
	{"the TLS handshake with the endpoint failed", []string{"SSL validation failed"}},
	{"cannot connect to the endpoint", []string{"Could not connect to the endpoint URL", "timeout on endpoint URL", "Connection was closed before"}},
	{"the object store reported an internal error", []string{"(500)", "(503)", "InternalError", "ServiceUnavailable", "SlowDown"}},
	{"the archive already holds another database's WAL", []string{"Expected empty archive"}},
	{"the pod was restarted", []string{"instance manager was restarted", "target pod is healthy"}},
	{causeNoPlugin, []string{"plugin is not available"}},
}

// findBackupCause returns the cause for the last line of text that has a known one, or "".
func findBackupCause(text string) string {
	for _, line := range slices.Backward(strings.Split(text, "\n")) {
		for _, c := range backupCauses {
			if slices.ContainsFunc(c.patterns, func(pattern string) bool { return strings.Contains(line, pattern) }) {
				return c.cause
			}
		}
	}
	return ""
}

// Log selects the log of a container.
type Log struct {
	Container string
	// Previous selects the run before a restart.
	Previous bool
}

// Diagnose explains a failure from CloudNativePG's message or, because that often has only an exit code, from a
// pod's log. It returns fixed texts and never quotes either, since they can contain credentials.
func (p Manager) Diagnose(ctx context.Context, message, pod string, since time.Time, logs ...Log) string {
	cause := findBackupCause(message)
	if pod == "" {
		return cmp.Or(cause, "see kubectl describe backups.postgresql.cnpg.io -n "+p.Service.Namespace)
	}
	for _, log := range logs {
		if cause == "" {
			cause = findBackupCause(p.readLog(ctx, pod, log, since))
		}
	}
	return cmp.Or(cause, fmt.Sprintf("see kubectl logs -n %s %s --all-containers", p.Service.Namespace, pod))
}

// readLog returns the end of a container's log, or "" if it is unavailable.
func (p Manager) readLog(ctx context.Context, pod string, log Log, since time.Time) string {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	c, err := corev1client.NewForConfig(p.Config)
	if err != nil {
		return ""
	}
	options := &corev1.PodLogOptions{
		Container:  log.Container,
		Previous:   log.Previous,
		SinceTime:  &metav1.Time{Time: since},
		TailLines:  new(int64(200)),
		LimitBytes: new(int64(1 << 20)),
	}
	text, err := c.Pods(p.Service.Namespace).GetLogs(pod, options).DoRaw(ctx)
	if err != nil {
		return ""
	}
	return string(text)
}

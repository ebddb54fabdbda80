package addonbackup

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// Options configures addon backups. Without a repository, every task fails and nothing else happens.
type Options struct {
	// Repository is restic's repository, and Secret the Secret with its variables in each addon's namespace.
	Repository, Secret string
	Schedule           string // a cron expression in UTC, or empty
	Retention          string // such as 30d, 8w or 6m
	MaxDowntime        time.Duration
	CheckSchedule      string // like Schedule
	CheckPercent       int32  // the share of the data that a scheduled check reads
	Pods               PodOptions

	// Image is zae's own image. PostgresImage has the tools for databases outside the cluster.
	Image, ResticImage, PostgresImage string
	PullSecrets                       []string
}

// PodOptions are the installation's settings for the pods of Jobs.
type PodOptions struct {
	NodeSelector map[string]string            `json:"nodeSelector"`
	Tolerations  []corev1.Toleration          `json:"tolerations"`
	HostAliases  []corev1.HostAlias           `json:"hostAliases"`
	Resources    *corev1.ResourceRequirements `json:"resources"`
}

// backends are those of restic that need no local file or program.
var backends = []string{"s3", "b2", "azure", "gs", "swift", "rest"}

var retentionPattern = lazy.Regexp(`^([1-9][0-9]{0,4})([dwm])$`)

// Check validates the options. Its errors name the chart's values.
func (o Options) Check() error {
	if o.Repository == "" {
		return nil
	}
	backend, location, _ := strings.Cut(o.Repository, ":")
	address, err := url.Parse(location)
	switch {
	case !slices.Contains(backends, backend) || location == "":
		return fmt.Errorf("addonBackups.repository must be a restic repository such as s3:https://HOST/BUCKET, of one of the kinds %s", strings.Join(backends, ", "))
	case strings.HasPrefix(location, "//"):
		return errors.New("addonBackups.repository has the form s3:https://HOST/BUCKET, not s3://BUCKET")
	case strings.Contains(location, "://") && (err != nil || address.User != nil):
		return errors.New("addonBackups.repository must be a valid URL without credentials; put them in the Secret")
	case len(validation.IsDNS1123Subdomain(o.Secret)) > 0:
		return errors.New("addonBackups.secretName must name a Secret with RESTIC_PASSWORD and the storage's credentials")
	case !retentionPattern().MatchString(o.Retention):
		return errors.New("addonBackups.retention must be a number of days, weeks or months, such as 30d, 8w or 6m")
	case o.MaxDowntime < time.Second:
		return errors.New("addonBackups.maxDowntime must be a duration such as 30m")
	case o.Image == "" || o.ResticImage == "" || o.PostgresImage == "":
		return errors.New("backups need the images of zae, restic and PostgreSQL")
	case !validSchedule(o.Schedule):
		return errors.New("addonBackups.schedule must be a cron expression with five fields, such as 0 3 * * *")
	case !validSchedule(o.CheckSchedule):
		return errors.New("addonBackups.checkSchedule must be a cron expression with five fields, such as 0 5 * * *")
	case o.CheckSchedule != "" && (o.CheckPercent < 1 || o.CheckPercent > 100):
		return errors.New("addonBackups.checkPercent must be between 1 and 100")
	}
	return nil
}

func validSchedule(schedule string) bool {
	return schedule == "" || (len(strings.Fields(schedule)) == 5 && nextRun(schedule, time.Unix(0, 0)) != nil)
}

// nextRun returns the first scheduled time after t, or nil if there is none.
func nextRun(schedule string, t time.Time) *metav1.Time {
	next, err := serviceplan.NextBackup(&services.Backup{Schedule: schedule}, metav1.NewTime(t))
	if err != nil {
		return nil
	}
	return &next
}

// expiry returns the time before which backups have expired.
func (o Options) expiry(now time.Time) time.Time {
	match := retentionPattern().FindStringSubmatch(o.Retention)
	n, _ := strconv.Atoi(match[1]) // the pattern allows only digits
	return now.AddDate(0, 0, -n*map[string]int{"d": 1, "w": 7, "m": 31}[match[2]])
}

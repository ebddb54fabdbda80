package serviceplan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/fault"
)

const listBackupsHint = "run zae service backups to see the archives"

// ResolveRestore completes the unvalidated spec of a new service from the archive that restore.archive names. The form
// postgres/NAME selects that service's newest archive that covers restore.time. archives are newest first.
func ResolveRestore(spec map[string]any, archives []servicesv1.PostgresArchive) (map[string]any, error) {
	restore, _ := spec["restore"].(map[string]any)
	name, _ := restore["archive"].(string)
	if name == "" { // the CRD reports what is missing
		return spec, nil
	}

	service, byService := strings.CutPrefix(name, servicesv1.KindPostgres.Alias()+"/")
	candidates := slices.DeleteFunc(slices.Clone(archives), func(a servicesv1.PostgresArchive) bool {
		if byService {
			return a.Spec.Service != service || a.Status.FirstRecoverableAt == nil
		}
		return a.Name != name
	})

	switch {
	case len(candidates) > 0:
	case byService:
		ref, err := servicesv1.ParseRef(name)
		if err != nil {
			return nil, fault.New(fault.NotFound, "the service to restore has an invalid name").
				WithHint(listBackupsHint)
		}
		return nil, fault.New(fault.NotFound, "service %s has no completed backup to restore", ref).
			WithHint(listBackupsHint)
	case restore["destination"] == nil:
		return nil, fault.New(fault.NotFound, "the archive to restore is unknown").
			WithHint(listBackupsHint + "; for an archive from another cluster, also set its destination and Secret")
	default:
		return spec, nil
	}

	archive := candidates[0]
	text, _ := restore["time"].(string)
	if at, err := parseTime(text); err == nil && byService {
		i := slices.IndexFunc(candidates, func(a servicesv1.PostgresArchive) bool { return !at.Before(a.Status.FirstRecoverableAt) })
		if i < 0 {
			i = len(candidates) - 1 // the plan names its first recoverable time
		}
		archive = candidates[i]
	}

	spec = maps.Clone(spec)
	restore = withDefaults(restore, map[string]string{"secretName": archive.Spec.SecretName})
	if restore["destination"] == nil {
		restore = withDefaults(restore, map[string]string{"destination": archive.Spec.Destination, "endpoint": archive.Spec.Endpoint})
	}
	restore["archive"], spec["restore"] = archive.Name, restore
	if managed, ok := spec["managed"].(map[string]any); ok || spec["managed"] == nil {
		spec["managed"] = withDefaults(managed, map[string]string{"version": archive.Spec.Version, "storage": archive.Spec.Storage})
	}

	return spec, nil
}

func withDefaults(fields map[string]any, defaults map[string]string) map[string]any {
	out := map[string]any{}
	for name, value := range defaults {
		if value != "" {
			out[name] = value
		}
	}
	maps.Copy(out, fields)
	return out
}

// AddBackups adds the effects of a change to a PostgreSQL service on its backups. It returns an error if the change
// cannot work. archives are newest first.
func (p *Plan) AddBackups(current, desired *servicesv1.Service, archives []servicesv1.PostgresArchive, now metav1.Time) error {
	for _, data := range p.Data {
		p.addLastBackup(current, strings.TrimPrefix(data, KindCluster+"/"), archives, now)
	}
	if desired == nil {
		return nil
	}
	if current == nil && desired.Spec.Restore != nil {
		if err := p.addRestore(desired, archives, now); err != nil {
			return err
		}
	}
	return p.addBackupSettings(current, desired, now)
}

// addLastBackup states what can be restored after a Cluster is deleted.
func (p *Plan) addLastBackup(s *servicesv1.Service, cluster string, archives []servicesv1.PostgresArchive, now metav1.Time) {
	i := slices.IndexFunc(archives, func(a servicesv1.PostgresArchive) bool {
		// An older archive belongs to an earlier service of the same name.
		current := !a.CreationTimestamp.Before(&s.CreationTimestamp)
		return a.Spec.Service == s.Name && a.Spec.Cluster == cluster && a.Status.LastSuccessfulAt != nil && current
	})
	if i < 0 {
		p.risk("no backup of %s/%s is known, apart from any backups of its addons", KindCluster, cluster)
		return
	}
	archive := archives[i]
	last := archive.Status.LastSuccessfulAt.Time
	p.Steps = append(p.Steps, Step{
		Action: Keep,
		Kind:   KindArchive,
		Name:   archive.Name,
		Detail: fmt.Sprintf(
			"last backup %s ago (%s), in %s", duration.HumanDuration(now.Sub(last)), formatTime(metav1.NewTime(last)), archive.Spec.Destination),
	})
	if c := meta.FindStatusCondition(s.Status.Conditions, servicesv1.ConditionBackedUp); archive.Status.ClosedAt != nil {
		p.risk("writes since %s are not backed up", formatTime(*archive.Status.ClosedAt))
	} else if c != nil && c.Status != metav1.ConditionTrue && c.Reason != servicesv1.ReasonNoBackupYet {
		p.risk("recent writes may not be backed up: %s", c.Message)
	}
}

func (p *Plan) addRestore(s *servicesv1.Service, archives []servicesv1.PostgresArchive, now metav1.Time) error {
	restore := s.Spec.Restore
	if s.Mode() != servicesv1.ModeManaged {
		return fault.New(fault.Invalid, "a restore needs mode managed")
	}
	at, err := parseTime(restore.Time)
	if err != nil && restore.Time != "" {
		return fault.New(fault.Invalid, "restore.time must be in RFC 3339 format, such as %s", formatTime(now))
	}
	if at.After(now.Time) {
		return fault.New(fault.Invalid, "restore.time is in the future").WithHint("omit it to restore the latest state")
	}
	created := slices.IndexFunc(p.Steps, func(s Step) bool { return s.Action == Create && s.Kind == KindCluster })
	if created >= 0 {
		p.Steps[created].Detail = fmt.Sprintf("restored from archive %s to %s", restore.Archive, cmp.Or(restore.Time, "its latest state"))
	}
	if s.Spec.Backup == nil {
		p.warn("the new service has no backups; set a backup destination to enable them")
	}
	i := slices.IndexFunc(archives, func(a servicesv1.PostgresArchive) bool {
		return a.Name == restore.Archive && a.Spec.Destination == restore.Destination
	})
	if i < 0 {
		p.warn("the archive is not checked in advance; the controller reads its version, size and database from %s at %s", restore.Destination, cmp.Or(restore.Endpoint, "Amazon S3"))
		return nil
	}
	return p.checkArchive(s, archives[i], at, archives)
}

// checkArchive checks a restore from a known archive. at is zero for the latest state.
func (p *Plan) checkArchive(s *servicesv1.Service, archive servicesv1.PostgresArchive, at metav1.Time, all []servicesv1.PostgresArchive) error {
	first, closed := archive.Status.FirstRecoverableAt, archive.Status.ClosedAt
	want, _, _ := strings.Cut(archive.Spec.Version, ".")
	got, _, _ := strings.Cut(managed(s).Version, ".")
	switch {
	case first == nil:
		return fault.New(fault.Invalid, "archive %s has no completed backup", archive.Name).WithHint(listBackupsHint)
	case want != "" && got != want:
		return fault.New(fault.Invalid, "archive %s needs PostgreSQL %s", archive.Name, want).
			WithHint("omit the version, and change it after the restore")
	case !at.IsZero() && at.Before(first):
		return fault.New(fault.Invalid, "archive %s starts at %s", archive.Name, formatTime(*first)).
			WithHint("choose a later time")
	case closed != nil && at.After(closed.Time):
		return fault.New(fault.Invalid, "archive %s ends at %s", archive.Name, formatTime(*closed)).
			WithHint("omit the time to restore its latest state")
	case closed == nil:
		p.warn("writes of the last five minutes may not be archived yet; to include them, first run zae service backup postgres/%s --wait", archive.Spec.Service)
	}
	if slices.ContainsFunc(all, func(a servicesv1.PostgresArchive) bool {
		return a.Spec.Service == archive.Spec.Service && a.Name != archive.Name && a.Status.LastSuccessfulAt != nil
	}) {
		p.warn("postgres/%s has several archives, and this one was last backed up at %s; %s",
			archive.Spec.Service, formatTime(*archive.Status.LastSuccessfulAt), listBackupsHint)
	}
	return nil
}

func (p *Plan) addBackupSettings(current, desired *servicesv1.Service, now metav1.Time) error {
	from, to := cmp.Or(current, &servicesv1.Service{}).Spec.Backup, desired.Spec.Backup
	if current != nil && BacksUp(current) && desired.Mode() != servicesv1.ModeManaged {
		p.warn("backups end when the consumers switch; existing ones stay, and do not expire")
		for i, step := range p.Steps {
			if step.Kind == KindArchive { // the warning states that it is kept
				p.Steps[i].Implied = true
			}
		}
	}

	if to != nil && desired.Mode() == servicesv1.ModeManaged && (from == nil || from.ObjectStorage != to.ObjectStorage) {
		p.Steps = append(p.Steps, Step{Action: Use, Kind: KindSecret, Name: to.SecretName, Detail: "backs up to " + to.Destination + " at " + cmp.Or(to.Endpoint, "Amazon S3")})
	}
	if equality.Semantic.DeepEqual(from, to) {
		return nil
	}
	if to != nil {
		if _, err := NextBackup(to, now); err != nil {
			return fault.New(fault.Invalid, "%v", err)
		}
	}

	switch {
	case desired.Mode() != servicesv1.ModeManaged:
		if to != nil {
			p.warn("backup settings have no effect in mode %s", desired.Mode())
		}
	case current == nil || Primary(current) != Primary(desired):
	case from == nil:
		p.interrupt("enabling backups restarts PostgreSQL")
	case to == nil:
		p.interrupt("disabling backups restarts PostgreSQL; existing backups are kept, and no longer expire")
	case !sameArchive(from, to):
		p.interrupt("a new archive starts with a full backup, and PostgreSQL may restart; existing backups are kept, and no longer expire")
	}

	return nil
}

func retentionDays(retention string) int {
	var n int
	var unit rune
	_, _ = fmt.Sscanf(retention, "%d%c", &n, &unit) // validated by the CRD
	return n * map[rune]int{'d': 1, 'w': 7, 'm': 31}[unit]
}

// rfc3339 is time.RFC3339. This package may not import time, because it must not read the clock.
const rfc3339 = "2006-01-02T15:04:05Z07:00"

func formatTime(t metav1.Time) string { return t.UTC().Format(rfc3339) }

// parseTime parses an RFC 3339 time.
func parseTime(text string) (t metav1.Time, err error) {
	err = t.UnmarshalText([]byte(text))
	return t, err
}

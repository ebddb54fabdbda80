package portal_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

const backupSettings = `"backup":{"destination":"s3://bucket","secretName":"s3"}`

// createArchive records an archive of postgres/main with one backup. closed may be zero.
func (b *fixture) createArchive(name string, backedUp, closed time.Time) {
	b.t.Helper()
	archive := &servicesv1.PostgresArchive{
		Namespace: b.namespace, Name: name,
		Spec: servicesv1.ArchiveSpec{
			ObjectStorage: servicesv1.ObjectStorage{Destination: "s3://bucket", SecretName: "s3"},
			Service:       "main", Cluster: "main", Version: "17.5", Storage: "5Gi",
		},
	}
	archive.Status.FirstRecoverableAt, archive.Status.LastSuccessfulAt = &metav1.Time{Time: backedUp}, &metav1.Time{Time: backedUp}
	if !closed.IsZero() {
		archive.Status.ClosedAt = &metav1.Time{Time: closed}
	}
	b.must(b.cluster.Create(b.t.Context(), archive))
}

func TestBackups_RequestAndDeletionPlan(t *testing.T) {
	t.Parallel()
	b := newServicesFixture(t)
	b.changeService("POST", apitype.PathServices, `{"kind":"postgres","name":"main"}`, 202)
	b.expectProblem(b.do("POST", mainPath+"/backups", nil), 400, "invalid")
	if got := fmt.Sprint(b.changeService("DELETE", mainPath+"?dryRun=true", nil, 200).Plan.Warnings); !strings.Contains(got, "no backup of Cluster/main") {
		t.Errorf("warnings without a backup: %s", got)
	}
	for patch, want := range map[string]string{
		`"backup":{"destination":"s3://bucket","secretName":"s3","schedule":"0 25 * * *"}`:         "invalid backup schedule",
		`"backup":{"destination":"s3://bucket","secretName":"s3","schedule":"0 0 3 * * *"}`:        "five fields",
		`"backup":{"destination":"s3://bucket","secretName":"s3","endpoint":"http://a:hidden@s3"}`: "without credentials",
		`"backup":{"destination":"bucket","secretName":"s3"}`:                                      "s3 URL",
		`"backup":{"destination":"s3://bucket"}`:                                                   "secretName",
		`"restore":{"destination":"s3://bucket","secretName":"s3","archive":"a"}`:                  "only be set when the service is created",
	} {
		if r := b.do("PATCH", mainPath, `{"spec":{`+patch+`}}`); r.status/100 != 4 || !strings.Contains(r.String(), want) || strings.Contains(r.String(), "hidden") {
			t.Errorf("%s: got %s, want %q", patch, r, want)
		}
	}

	b.changeService("PATCH", mainPath, `{"spec":{`+backupSettings+`}}`, 202)
	b.expectProblem(b.do("POST", mainPath+"/backups", nil), 409, "conflict")
	p := b.postgres()
	p.Status = servicesv1.ServiceStatus{ObservedGeneration: p.Generation, Backup: &servicesv1.BackupStatus{Archive: "main-1"}}
	b.must(b.cluster.Status().Update(t.Context(), p))
	migration := `{"spec":{"mode":"external","external":{"secretName":"target"}}}`
	if got := fmt.Sprint(b.changeService("PATCH", mainPath+"?dryRun=true", migration, 200).Plan.Warnings); !strings.Contains(got, "backups end") {
		t.Errorf("warnings of a migration: %s", got)
	}
	var first, second apitype.BackupRequest
	b.expect("POST", mainPath+"/backups", nil, 202, &first)
	b.expect("POST", mainPath+"/backups", nil, 202, &second)
	if first != second || b.postgres().Annotations[servicesv1.AnnotationBackupRequest] == "" {
		t.Errorf("two requests before the controller started either: %v and %v", first, second)
	}

	b.createArchive("main-1", time.Now().Add(-10*time.Hour), time.Time{})
	if got := fmt.Sprint(b.changeService("DELETE", mainPath+"?dryRun=true", nil, 200).Plan.Steps); !strings.Contains(got, "main-1 last backup 10h ago") {
		t.Errorf("steps with a backup: %s", got)
	}
}

func TestBackups_Restore(t *testing.T) {
	t.Parallel()
	b := newServicesFixture(t)
	day := func(n int) time.Time { return time.Date(2020, 1, n, 0, 0, 0, 0, time.UTC) }
	b.createArchive("main-1", day(2), day(10))
	b.createArchive("main-2", day(12), day(20))
	var list apitype.BackupList
	if b.expect("GET", apitype.PathBackups+"?service=main", nil, 200, &list); len(list.Archives) != 2 || list.Archives[0].Name != "main-2" {
		t.Errorf("archives of a deleted service: %+v", list)
	}
	for _, tc := range []struct {
		spec   string
		status int
		want   string
	}{
		{`"restore":{"archive":"postgres/main"}`, 200, "from archive main-2 to its latest state"},
		{`"restore":{"archive":"postgres/main"}`, 200, "several archives"},
		{`"restore":{"archive":"main-1"}`, 200, `"storage":"5Gi"`},
		{`"restore":{"archive":"main-1"}`, 200, `"version":"17.5"`},
		{`"restore":{"archive":"postgres/main","time":"2020-01-05T01:00:00.5+01:00"}`, 200, "from archive main-1"},
		{`"restore":{"archive":"postgres/main","time":"2020-01-01T00:00:00Z"}`, 400, "main-1 starts at 2020-01-02"},
		{`"restore":{"archive":"postgres/main","time":"2020-01-11T00:00:00Z"}`, 400, "main-1 ends at 2020-01-10"},
		{`"restore":{"archive":"postgres/main","time":"2999-01-01T00:00:00Z"}`, 400, "in the future"},
		{`"restore":{"archive":"main-1"},"managed":{"version":"18.1"}`, 400, "needs PostgreSQL 17"},
		{`"restore":{"archive":"main-1"},"mode":"external","external":{"secretName":"a"}`, 400, "needs mode managed"},
		{`"restore":{"archive":"postgres/other"}`, 404, "no completed backup"},
		{`"restore":{"archive":"main-1"},` + backupSettings, 200, "s3://bucket at Amazon S3"},
		{`"restore":{"archive":"elsewhere"}`, 404, "unknown"},
		{`"restore":{"archive":"elsewhere","destination":"s3://other","secretName":"s3"}`, 200, "not checked in advance"},
	} {
		r := b.do("POST", apitype.PathServices+"?dryRun=true", `{"kind":"postgres","name":"copy","spec":{`+tc.spec+`}}`)
		if r.status != tc.status || !strings.Contains(r.String(), tc.want) {
			t.Errorf("%s: got %s, want %d with %q", tc.spec, r, tc.status, tc.want)
		}
	}
}

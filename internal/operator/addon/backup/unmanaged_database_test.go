package backup

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

const unmanagedWarning = "zae does not manage postgres/ledger; the restore overwrites its database, also for its other clients"

func (c *fakeCluster) lacks(got any, unwanted string) {
	c.Helper()
	if strings.Contains(fmt.Sprint(got), unwanted) {
		c.Fatalf("want no %q in: %v", unwanted, got)
	}
}

// connectSurvivor creates the external service of a lost cluster again, on the database as that cluster has left it.
func (c *fakeCluster) connectSurvivor(lost *fakeCluster) {
	service := &servicesv1.Service{Kind: database.Kind, ObjectMeta: named(database.Name), Spec: external}
	lost.editService(func(s *servicesv1.Service) { service.Status = s.Status })
	u, err := service.Unstructured()
	c.must(err)

	// With its Secret in place, settleService does not empty the database.
	secret := &corev1.Secret{
		ObjectMeta: named(database.ConnectionSecretName()),
		Data:       map[string][]byte{"uri": []byte(c.uri("app:app"))},
	}
	server := &corev1.Pod{}
	lost.get("main-1", server)
	server.ResourceVersion = ""
	c.create(u, secret, server)
	c.settle()
}

// useReadOnlyKey serves the repository with version 1 of restic's REST protocol, and refuses every write.
func (c *fakeCluster) useReadOnlyKey() {
	root := filepath.Join(c.dir, "repository")
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet && r.Method != http.MethodHead {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		dir, name := path.Split(r.URL.Path)
		if dir == "/data/" {
			dir += "*"
		}
		files, _ := filepath.Glob(filepath.Join(root, dir, cmp.Or(name, "*"))) // the pattern is valid
		switch {
		case name == "":
			names := []string{}
			for _, file := range files {
				names = append(names, filepath.Base(file))
			}
			_ = json.NewEncoder(w).Encode(names) // restic reports a failed response
		case len(files) == 0:
			http.NotFound(w, r)
		default:
			http.ServeFile(w, r, files[0])
		}
	}))
	c.Cleanup(server.Close)
	c.controller.options.Repository = "rest:" + server.URL + "/"
}

func TestRestore_ExternalDatabaseWithReadOnlyKey(t *testing.T) {
	c := withPostgres(t, external)
	c.diverge()
	c.useReadOnlyKey()

	message := c.restore(taskSpec{}, v1alpha1.BackupWrongCredentials).Message
	c.contains(message, "in the Secret backups, which may be wrong or read-only")
	c.contains(message, "with --allow-unsaved, the restore would overwrite postgres/ledger even without a copy")
	c.equal("the rows", c.sql("TABLE words"), "current")

	c.restore(taskSpec{AllowUnsaved: true}, "")
	c.expect("saved")
}

func TestRecovery_IntoAnEmptyExternalDatabase(t *testing.T) {
	lost := withPostgres(t, external)
	lost.diverge()
	c := lost.successor()
	c.connectSurvivor(lost)
	c.sql("DROP TABLE words")
	c.equal("the replaced data", c.restore(taskSpec{}, "").Plan.Replaces, "[postgres/ledger]")
	c.expect("saved")
}

func TestRestore_ServiceThatIsNotInTheBackup(t *testing.T) {
	lost := withPostgres(t, external)
	lost.write("saved")
	lost.backUp()

	// A safety backup that lacks the dump still has the binding.
	lost.kill(stepSaveDump)
	withoutDump := lost.restore(taskSpec{AllowUnsaved: true}, "").Backup
	lost.kill()
	lost.equal("the backup's data", withoutDump.Data, "[pvc/notes]")
	lost.write("current")

	c := lost.successor()
	needs := c.restore(taskSpec{Backup: withoutDump.ID}, v1alpha1.BackupUnavailable).Plan.Needs
	c.equal("the needs", needs, "[the service postgres/ledger, which zae cannot create from the backup; create it first]")

	c.connectSurvivor(lost)
	warnings := c.restore(taskSpec{Backup: withoutDump.ID}, "").Warnings
	c.contains(warnings, "postgres/ledger is not in the backup, and keeps its data")
	c.lacks(warnings, "overwrites")
	c.equal("the rows", c.sql("TABLE words"), "current")
}

func TestRestore_WarnsOnlyOfUnmanagedDatabases(t *testing.T) {
	c := withPostgres(t, managed)
	c.diverge()
	planRestore := func() []string {
		return c.await(c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes"}), v1alpha1.BackupPlanned).Status.Warnings
	}
	c.lacks(planRestore(), "does not manage")

	// Until a migration has finished, the service still uses the other server.
	c.editService(func(s *servicesv1.Service) { s.Status.Applied.Mode = servicesv1.ModeExternal })
	c.contains(planRestore(), unmanagedWarning)

	c.editService(func(s *servicesv1.Service) {
		s.Spec = servicesv1.ServiceSpec{Mode: servicesv1.ModeAdopt}
		s.Status.Applied.Mode = servicesv1.ModeAdopt
	})
	c.contains(planRestore(), unmanagedWarning)
}

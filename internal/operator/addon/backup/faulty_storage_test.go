package backup

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// useFaultyStorage serves the repository. A request gets the status that fault returns, unless that is 0.
func (c *fakeCluster) useFaultyStorage(fault func(*http.Request) int) *fakeStorage {
	storage := c.useFakeStorage()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if status := fault(r); status != 0 {
			w.WriteHeader(status)
			return
		}
		storage.ServeHTTP(w, r)
	}))
	c.Cleanup(server.Close)
	c.controller.options.Repository = "rest:" + server.URL
	return storage
}

func (s *fakeStorage) paths(prefix string) []string {
	s.Lock()
	defer s.Unlock()
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.objects)), func(path string) bool { return !strings.HasPrefix(path, prefix) })
}

// logRestic makes Jobs run a script before restic, which may change the arguments. The result returns restic's commands so far.
func (c *fakeCluster) logRestic(script string) func() []string {
	log := filepath.Join(c.mkdir(c.dir, "log"), "commands")
	c.wrapRestic("#!/bin/sh\n(umask 0; echo \"$1\" >>" + log + ")\n" + script + "\nexec \"${0%/*}/../bin/restic\" \"$@\"")
	return func() []string { return strings.Fields(c.shell(`cat "$1"`, log)) }
}

// readsFileIn reports whether a request reads a file of a directory, such as /data/.
func readsFileIn(r *http.Request, dir string) bool {
	return r.Method == http.MethodGet && strings.HasPrefix(r.URL.Path, dir) && r.URL.Path != dir
}

func TestDelete_StorageRefusesIt(t *testing.T) {
	for name, protected := range map[string][]string{"append-only": {"snapshots", "index", "data"}, "only snapshots": {"snapshots"}} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			storage := c.useFaultyStorage(func(r *http.Request) int {
				dir := strings.Split(r.URL.Path, "/")[1]
				if r.Method == http.MethodDelete && slices.Contains(protected, dir) {
					return http.StatusForbidden
				}
				return 0
			})
			first := c.diverge()
			c.backUp()
			packs := storage.paths("/data/")
			c.contains(c.do(v1alpha1.ActionDelete, taskSpec{Backup: first}, v1alpha1.BackupUnavailable).Message, "storage refuses the deletion")
			c.equal("the packs", storage.paths("/data/"), packs)

			t.Log("backups still succeed once the first one is due to expire")
			var last v1alpha1.BackupTaskStatus
			for range 3 {
				c.clock = c.clock.AddDate(0, 0, 20)
				last = c.do(v1alpha1.ActionBackup, taskSpec{Live: true}, "")
				c.equal("reported as expired", last.Expired, "[]")
			}
			c.contains(last.Warnings, "storage refuses the deletion")

			listed := c.listed()
			c.equal("the number of backups", len(listed), 5)
			for _, id := range listed {
				c.do(v1alpha1.ActionVerify, taskSpec{Backup: id}, "")
			}
			c.restore(taskSpec{Backup: first}, "")
			c.expect("saved")
		})
	}
}

func TestList_StorageRefusesTheSnapshots(t *testing.T) {
	for name, refuses := range map[string]func(*http.Request) bool{
		"listing": func(r *http.Request) bool { return r.URL.Path == "/snapshots/" },
		"reading": func(r *http.Request) bool { return readsFileIn(r, "/snapshots/") },
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			var failing atomic.Bool
			c.useFaultyStorage(func(r *http.Request) int {
				if failing.Load() && refuses(r) {
					return http.StatusForbidden
				}
				return 0
			})
			c.diverge()

			failing.Store(true)
			c.do(v1alpha1.ActionList, taskSpec{}, v1alpha1.BackupWrongCredentials)
			c.equal("the vanished backups", c.summary("notes").Missing, "[]")
			c.equal("damaged", c.summary("notes").Repository.DamagedAt != nil, false)

			failing.Store(false)
			c.restore(taskSpec{}, "")
			c.expect("saved")
		})
	}
}

func TestRead_DuringAPrune(t *testing.T) {
	for _, dir := range []string{"data", "index"} {
		t.Run(dir, func(t *testing.T) {
			c := newCluster(t)
			var prune atomic.Pointer[func()]
			storage := c.useFaultyStorage(func(r *http.Request) int {
				if run := prune.Load(); run != nil && readsFileIn(r, "/"+dir+"/") {
					(*run)()
				}
				return 0
			})
			for range 6 { // restic combines small packs once there are ten
				c.files("head -c 9000 /dev/urandom >photo")
				c.backUp()
			}
			oldFile := storage.paths("/" + dir + "/")[0]

			direct := httptest.NewServer(storage)
			t.Cleanup(direct.Close)
			prune.Store(new(sync.OnceFunc(func() {
				cmd := exec.Command("restic", "prune", "--no-cache", "--repack-small", "--max-unused", "0")
				cmd.Env = append(os.Environ(), "RESTIC_PASSWORD=password", "RESTIC_REPOSITORY=rest:"+direct.URL)
				if out, err := cmd.CombinedOutput(); err != nil {
					t.Errorf("restic prune: %v\n%s", err, out)
				}
			})))

			status := c.await(c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes"}), v1alpha1.BackupPlanned).Status
			c.equal("the file that the prune replaces", storage.paths(oldFile), "[]")
			c.equal("the phase, with the message "+status.Message, status.Phase, v1alpha1.BackupPlanned)
			c.equal("damaged", c.summary("notes").Repository.DamagedAt != nil, false)
		})
	}
}

func TestRead_LastingLossIsDamage(t *testing.T) {
	c := newCluster(t)
	c.diverge()
	c.shell(`rm -f "$1"/repository/data/*/*`, c.dir)
	c.restore(taskSpec{}, v1alpha1.BackupDamaged)
	c.equal("damaged", c.summary("notes").Repository.DamagedAt != nil, true)
}

func TestRead_HealthyRepositoryIsListedOnceAndNotWritten(t *testing.T) {
	c := newCluster(t)
	var writes atomic.Int32
	c.useFaultyStorage(func(r *http.Request) int {
		if r.Method == http.MethodPost || r.Method == http.MethodDelete {
			writes.Add(1)
		}
		return 0
	})
	c.diverge()
	writes.Store(0)
	commands := c.logRestic("")

	plan := c.await(c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes"}), v1alpha1.BackupPlanned)
	c.equal("the phase", plan.Status.Phase, v1alpha1.BackupPlanned)
	c.equal("the commands", commands(), "[cat snapshots dump dump ls find]")
	c.equal("the writes, including locks", writes.Load(), 0)
}

func TestRead_WaitsForNoOtherTask(t *testing.T) {
	c := newCluster(t)
	id := c.diverge()
	check := c.await(c.start(taskSpec{Action: v1alpha1.ActionCheck}), v1alpha1.BackupChecking)
	for _, pod := range items[*corev1.Pod](c, &corev1.PodList{}) { // the check's Job never finishes
		pod.Status = corev1.PodStatus{Phase: corev1.PodRunning}
		c.must(c.api.Status().Update(t.Context(), pod))
	}

	c.equal("the backups", c.listed(), []string{id})
	plan := c.await(c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes"}), v1alpha1.BackupPlanned)
	c.equal("the phase of the restore", plan.Status.Phase, v1alpha1.BackupPlanned)
	c.get(check.Name, check)
	c.equal("the phase of the check", check.Status.Phase, v1alpha1.BackupChecking)
}

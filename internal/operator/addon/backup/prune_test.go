package backup

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// restic runs a script in which restic uses the cluster's repository.
func (c *fakeCluster) restic(script string) string {
	c.Helper()
	const environment = `cd "$1"; export RESTIC_REPOSITORY=repository RESTIC_PASSWORD=password RESTIC_CACHE_DIR=cache; `
	return c.shell(environment+script+`; chmod -R a+rwX repository`, c.dir)
}

func (c *fakeCluster) packs() []string {
	return strings.Fields(c.shell(`find "$1/repository/data" -type f`, c.dir))
}

// withStaleIndex returns a cluster whose index also lists the file keep in a pack that no longer exists, and the one backup
// that it has. restic's prune can take that pack for the file's copy, and delete the real one.
func withStaleIndex(t *testing.T) (*fakeCluster, string) {
	c := newCluster(t)
	c.files("for file in keep a b; do head -c 100000 /dev/urandom >$file; done")
	first := c.backUp()
	c.shell(`cp -r "$1/repository/index" "$1/old-index"`, c.dir)

	c.files("rm a")
	second := c.backUp()
	c.do(v1alpha1.ActionDelete, taskSpec{Backup: first}, "")
	c.shell(`cp -n "$1"/old-index/* "$1/repository/index"; chmod -R a+rwX "$1/repository"`, c.dir)
	c.files("rm b")
	return c, second
}

// backUpUntilExpiry lets so many backups and days pass that the next backup deletes the earlier ones.
func (c *fakeCluster) backUpUntilExpiry() {
	for range 2 {
		c.backUp()
		c.clock = c.clock.AddDate(0, 0, 40)
	}
}

func TestPrune_StaleIndexDeletesNothing(t *testing.T) {
	c, expired := withStaleIndex(t)
	keep := c.files("cksum keep")
	c.backUpUntilExpiry()
	packs := c.packs()

	status := c.do(v1alpha1.ActionBackup, taskSpec{Live: true}, v1alpha1.BackupDamaged)
	c.contains(status.Message, "deleting the expired backups "+expired+": the repository is damaged")
	c.contains(c.summary("notes").Repository.Error, "the repository is damaged")
	c.contains(c.listed(), expired)
	for _, pack := range packs {
		c.contains(c.packs(), pack)
	}

	t.Log("after the repair, the backup expires, and the newest one is whole")
	c.restic("restic repair index")
	c.check(false, "")
	c.contains(c.do(v1alpha1.ActionBackup, taskSpec{Live: true}, "").Expired, expired)
	c.restic("restic check --read-data")
	c.files("rm keep")
	c.restore(taskSpec{}, "")
	c.equal("the restored file", c.files("cksum keep"), keep)
}

func TestDelete_StaleIndexKeepsTheData(t *testing.T) {
	c, deleted := withStaleIndex(t)
	newest := c.backUp()
	packs := c.packs()

	c.contains(c.do(v1alpha1.ActionDelete, taskSpec{Backup: deleted}, v1alpha1.BackupDamaged).Message, "its snapshots are deleted, but its data stays")
	c.equal("the packs", c.packs(), packs)
	c.equal("the backups", c.listed(), []string{newest})
	c.contains(c.summary("notes").Repository.Error, "the repository is damaged")
	c.equal("the backups that are reported as vanished", c.summary("notes").Missing, "[]")
}

// The repair of a repository ends with the deletion of the backups whose data is lost.
func TestDelete_DamagedBackup(t *testing.T) {
	c := newCluster(t)
	c.diverge()
	c.files("head -c 500000 /dev/urandom >photo")
	damaged := c.backUp()
	c.shell(`rm -f "$1"/volumes/*/photo "$(ls -S "$1"/repository/data/*/* | head -n 1)"`, c.dir)
	c.restic("restic repair index")

	c.do(v1alpha1.ActionDelete, taskSpec{Backup: damaged}, "")
	c.check(false, "")
}

func TestPrune_CheckDownloadsNoDataAndNothingTwice(t *testing.T) {
	c := newCluster(t)
	storage := c.useFakeStorage()
	c.files("head -c 1000000 /dev/urandom >photo")
	expired := c.backUp()
	c.backUpUntilExpiry()

	sizes := map[string]int{}
	c.intercept = func(pod *corev1.Pod) int32 {
		if strings.Contains(pod.Name, stepPrune) {
			storage.takeDownloads()
			sizes = storage.sizes()
		}
		return 0
	}
	c.equal("the expired backups", c.do(v1alpha1.ActionBackup, taskSpec{Live: true}, "").Expired, []string{expired})

	for path, size := range sizes {
		cacheable := strings.HasPrefix(path, "/index/") || strings.HasPrefix(path, "/data/")
		if downloaded := storage.downloadedOf(path); cacheable && downloaded > size {
			t.Errorf("the prune downloaded %d bytes of %s, which has %d", downloaded, path, size)
		}
	}
	total, _ := storage.takeDownloads()
	if limit := storage.size() / 10; total > limit {
		t.Errorf("the prune downloaded %d bytes, want at most %d", total, limit)
	}
}

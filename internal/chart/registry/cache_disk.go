package registry

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"zaentrum.io/zae/internal/chart"
)

// diskStore persists blobs/<digest> and refs/<id>.json across restarts. Writes are atomic and reads verify the digest,
// so a corrupt file is a cache miss. The modification time records the last use.
type diskStore struct {
	dir      string
	bytes    int64
	now      func() time.Time
	overflow *memoryStore // holds what could not be written because the disk is full

	mu        sync.Mutex // serializes eviction
	unscanned int        // blobs added since the last scan of the directory

	archives, size, evicted atomic.Int64
}

const overflowBytes = 32 << 20

const (
	blobsDir   = "blobs"
	refsDir    = "refs"
	tempPrefix = ".tmp-"
)

func newDiskStore(dir string, bytes int64, now func() time.Time) (*diskStore, error) {
	d := &diskStore{dir: dir, bytes: bytes, now: now, overflow: newMemoryStore(min(bytes, overflowBytes))}
	for _, sub := range []string{blobsDir, refsDir} {
		path := filepath.Join(dir, sub)
		if err := os.MkdirAll(path, 0o700); err != nil {
			return nil, err
		}

		// Remove temporary files left by a killed process.
		left, err := filepath.Glob(filepath.Join(path, tempPrefix+"*"))
		if err != nil {
			return nil, err
		}

		for _, f := range left {
			_ = os.Remove(f) // best effort
		}
	}

	// Fail now on a read-only cache, rather than after a restart during a registry outage. A full disk is tolerated,
	// since it can still serve reads and may recover.
	probe := filepath.Join(blobsDir, "probe")
	switch err := d.write(probe, []byte("probe")); {
	case err == nil:
		if err := os.Remove(filepath.Join(dir, probe)); err != nil {
			return nil, err
		}
	case !errors.Is(err, syscall.ENOSPC) && !errors.Is(err, syscall.EDQUOT):
		return nil, fmt.Errorf("not writable: %w", err)
	}

	d.evict("") // the limit may have been lowered
	return d, nil
}

func blobFile(digest string) string {
	return filepath.Join(blobsDir, strings.TrimPrefix(digest, "sha256:"))
}

func recordsFile(id string) string { return filepath.Join(refsDir, id+".json") }

func (d *diskStore) getBlob(digest string) ([]byte, bool) {
	if !chart.IsDigest(digest) {
		return nil, false
	}
	data, ok := d.read(blobFile(digest), maxResponse)
	if ok && chart.DigestOf(data) == digest {
		return data, true
	}
	if ok {
		_ = os.Remove(filepath.Join(d.dir, blobFile(digest))) // corrupt
	}
	if data, ok = d.overflow.getBlob(digest); ok {
		d.putBlob(digest, data) // the disk may have space again
	}
	return data, ok
}

func (d *diskStore) hasBlob(digest string) bool {
	if !chart.IsDigest(digest) {
		return false
	}
	now := d.now()
	return os.Chtimes(filepath.Join(d.dir, blobFile(digest)), now, now) == nil || d.overflow.hasBlob(digest)
}

func (d *diskStore) putBlob(digest string, data []byte) {
	if !chart.IsDigest(digest) {
		return
	}
	if d.write(blobFile(digest), data) != nil {
		d.overflow.putBlob(digest, data)
		return
	}
	d.overflow.blobs.Remove(digest)
	d.countBlob(blobFile(digest), int64(len(data)))
}

// countBlob adds a new blob to the totals. A directory scan takes time linear in the number of files, so it runs only
// when the cache is full or has grown by a tenth. The scan also corrects the totals for files that were replaced or
// deleted.
func (d *diskStore) countBlob(name string, size int64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.unscanned++
	if archives, total := d.archives.Add(1), d.size.Add(size); total > d.bytes || int64(d.unscanned) > archives/10 {
		d.evict(name)
	}
}

func (d *diskStore) getRecords(id string) []record {
	if recs := d.overflow.getRecords(id); recs != nil { // newer than the copy on disk
		d.putRecords(id, recs)
		return recs
	}
	text, ok := d.read(recordsFile(id), 1<<20)
	if !ok {
		return nil
	}
	return decodeRecords(text)
}

func (d *diskStore) putRecords(id string, recs []record) {
	if data, err := json.Marshal(recs); err != nil || d.write(recordsFile(id), data) != nil {
		d.overflow.putRecords(id, recs)
		return
	}
	d.overflow.recs.Remove(id)
}

// read returns a file's content and marks it as used.
func (d *diskStore) read(name string, limit int64) ([]byte, bool) {
	path := filepath.Join(d.dir, name)
	f, err := os.Open(path)
	if err != nil {
		return nil, false
	}
	data, err := io.ReadAll(io.LimitReader(f, limit+1))
	if err := errors.Join(err, f.Close()); err != nil || int64(len(data)) > limit {
		return nil, false
	}
	now := d.now()
	_ = os.Chtimes(path, now, now) // at worst it is evicted early
	return data, true
}

func (d *diskStore) write(name string, data []byte) (err error) {
	path := filepath.Join(d.dir, name)
	f, err := os.CreateTemp(filepath.Dir(path), tempPrefix+"*")
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			_ = os.Remove(f.Name())
		}
	}()
	_, err = f.Write(data)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	now := d.now()
	if err = os.Chtimes(f.Name(), now, now); err != nil {
		return err
	}
	return os.Rename(f.Name(), path)
}

// evict removes the least recently used blobs and records until the cache is within its limits. It never removes keep.
// The caller must hold mu once the store is shared.
func (d *diskStore) evict(keep string) {
	d.unscanned = 0
	blobs := d.list(blobsDir)
	var total int64
	for _, b := range blobs {
		total += b.size
	}
	left := int64(len(blobs))
	for _, b := range blobs {
		if total <= d.bytes {
			break
		}
		if b.name != keep && os.Remove(filepath.Join(d.dir, b.name)) == nil {
			total -= b.size
			left--
			d.evicted.Add(1)
		}
	}
	d.archives.Store(left)
	d.size.Store(total)
	refs := d.list(refsDir)
	for _, ref := range refs[:max(0, len(refs)-maxRecordLists)] {
		_ = os.Remove(filepath.Join(d.dir, ref.name))
	}
}

func (d *diskStore) usage() (archives, bytes, evicted int64) {
	return d.archives.Load(), d.size.Load(), d.evicted.Load()
}

type cachedFile struct {
	name string
	size int64
	used time.Time
}

// list returns the files in a directory, least recently used first.
func (d *diskStore) list(sub string) []cachedFile {
	entries, err := os.ReadDir(filepath.Join(d.dir, sub))
	if err != nil {
		return nil
	}
	var files []cachedFile
	for _, e := range entries {
		if info, err := e.Info(); err == nil && info.Mode().IsRegular() && !strings.HasPrefix(e.Name(), tempPrefix) {
			files = append(files, cachedFile{filepath.Join(sub, e.Name()), info.Size(), info.ModTime()})
		}
	}
	slices.SortFunc(files, func(a, b cachedFile) int {
		return cmp.Or(a.used.Compare(b.used), cmp.Compare(a.name, b.name))
	})
	return files
}

package registry

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"zaentrum.io/zae/internal/base/lru"
	"zaentrum.io/zae/internal/chart"
)

// maxRecords limits the number of archives recorded per reference and version. Older ones are kept so that a pinned
// plan still finds its archive after the tag moves.
const maxRecords = 32

// record is an archive that a reference and version resolved to.
type record struct {
	Archive      string `json:"archive"`
	Manifest     string `json:"manifest,omitempty"`     // OCI only
	ETag         string `json:"etag,omitempty"`         // HTTPS only
	LastModified string `json:"lastModified,omitempty"` // HTTPS only
}

func (r record) matches(digest string) bool { return digest == r.Archive || digest == r.Manifest }

// store holds archives by digest and records by ID. It may lose entries, but never returns the wrong archive.
type store interface {
	getBlob(digest string) ([]byte, bool)
	// hasBlob reports whether an archive is stored and marks it as used, without reading it.
	hasBlob(digest string) bool
	putBlob(digest string, data []byte)
	getRecords(id string) []record
	putRecords(id string, recs []record)
	usage() (archives, bytes, evicted int64)
}

func newStore(dir string, bytes int64, now func() time.Time) (store, error) {
	if dir == "" {
		return newMemoryStore(bytes), nil
	}
	return newDiskStore(dir, bytes, now)
}

// cache maps chart references to stored archives.
type cache struct {
	mu    sync.Mutex // serializes record updates
	store store
}

// recordsID hashes a key, because a URL may contain a credential.
func recordsID(key string) string {
	sum := sha256.Sum256([]byte(key))
	return hex.EncodeToString(sum[:])
}

// records returns the records for key: the newest first, then roughly by last use.
func (c *cache) records(key string) []record { return c.store.getRecords(recordsID(key)) }

// newest returns the first record and its archive, if that is cached.
func (c *cache) newest(known []record, req request) (record, []byte, bool) {
	if len(known) == 0 {
		return record{}, nil, false
	}
	data, ok := c.blob(known[0].Archive, req)
	return known[0], data, ok
}

// blob returns a cached archive. A digest-only request just checks that it exists.
func (c *cache) blob(digest string, req request) ([]byte, bool) {
	if req.digestOnly {
		return nil, c.store.hasBlob(digest)
	}
	return c.store.getBlob(digest)
}

// addRecord makes rec the newest record for key.
func (c *cache) addRecord(key string, rec record) {
	c.mu.Lock()
	defer c.mu.Unlock()
	id := recordsID(key)
	old := c.store.getRecords(id)
	if len(old) > 0 && old[0] == rec {
		return
	}
	recs := []record{rec}
	for _, r := range old {
		if (r.Archive != rec.Archive || r.Manifest != rec.Manifest) && len(recs) < maxRecords {
			recs = append(recs, r)
		}
	}
	c.store.putRecords(id, recs)
}

// touch protects a pinned record from eviction by moving it to second place. The first place is reserved for the tag's
// latest target.
func (c *cache) touch(key string, rec record) {
	c.mu.Lock()
	defer c.mu.Unlock()
	id := recordsID(key)
	recs := c.store.getRecords(id)
	at := slices.Index(recs, rec)
	if at < 2 {
		return
	}
	moved := slices.Insert(slices.Delete(slices.Clone(recs), at, at+1), 1, rec)
	c.store.putRecords(id, moved)
}

type memoryStore struct {
	blobs *lru.Cache[[]byte]
	recs  *lru.Cache[[]record]
}

// maxRecordLists limits the number of references that have records.
const maxRecordLists = 4096

func newMemoryStore(bytes int64) *memoryStore {
	return &memoryStore{blobs: lru.New[[]byte](bytes), recs: lru.New[[]record](maxRecordLists)}
}

func (m *memoryStore) getBlob(digest string) ([]byte, bool) { return m.blobs.Get(digest) }

func (m *memoryStore) hasBlob(digest string) bool {
	_, ok := m.blobs.Get(digest)
	return ok
}

func (m *memoryStore) putBlob(digest string, data []byte) {
	m.blobs.Put(digest, data, int64(len(data)))
}

func (m *memoryStore) usage() (archives, bytes, evicted int64) { return m.blobs.Usage() }

func (m *memoryStore) getRecords(id string) []record {
	recs, _ := m.recs.Get(id)
	return recs
}

func (m *memoryStore) putRecords(id string, recs []record) { m.recs.Put(id, recs, 1) }

// decodeRecords returns nil for a corrupt file.
func decodeRecords(text []byte) []record {
	var recs []record
	if json.Unmarshal(text, &recs) != nil || len(recs) > maxRecords {
		return nil
	}
	for _, r := range recs {
		if !chart.IsDigest(r.Archive) || chart.CheckDigest(r.Manifest) != nil {
			return nil
		}
	}
	return recs
}

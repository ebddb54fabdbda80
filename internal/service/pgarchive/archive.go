// Package pgarchive reads the archives that Barman writes to an object store, and keeps zae's manifest beside each.
package pgarchive

import (
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
)

// An archive's file zae.json records the database's name, owner, locale, system identifier, version, volume size, recovery
// parameters and last WAL file; the event ManifestNotWritten reports a failure to write it.

const manifestFile = "/zae.json"

// Manifest holds what a restore on another cluster needs to know about an archive.
type Manifest struct {
	Namespace string               `json:"namespace,omitempty"`
	Service   string               `json:"service,omitempty"`
	Version   string               `json:"version,omitempty"`
	Storage   string               `json:"storage,omitempty"`
	Database  *servicesv1.Database `json:"database,omitempty"`
	// LastWAL is the last WAL file when the manifest was written.
	LastWAL string `json:"lastWAL,omitempty"`
}

// Archive is an archive with at least one complete base backup.
type Archive struct {
	Name string `json:"name"`
	// Manifest has only the version if the archive has no manifest.
	Manifest
	// Backup is the ID of the latest complete base backup, which is the time at which it began.
	Backup string `json:"backup"`
	// SystemID is the system identifier in that backup.
	SystemID string `json:"-"`

	backupWAL string // the first WAL file of that backup
	backupEnd time.Time
}

// ErrNoBackup means that an archive does not exist, or cannot be restored.
var ErrNoBackup = errors.New("it has no complete backup")

// Names returns the sorted names of the destination's directories that start with prefix.
func (s *Store) Names(ctx context.Context, prefix string) ([]string, error) {
	return s.list(ctx, "", prefix)
}

// Describe reads an archive's manifest and its latest complete backup.
func (s *Store) Describe(ctx context.Context, name string) (Archive, error) {
	a := Archive{Name: name}
	ids, err := s.list(ctx, name+"/base/", "")
	if err != nil {
		return a, err
	}
	for _, id := range slices.Backward(ids) {
		data, err := s.readDocument(ctx, s.prefix+name+"/base/"+id+"/backup.info", nil)
		if err != nil && !errors.Is(err, errNotFound) {
			return a, err
		}
		info := map[string]string{}
		for line := range strings.Lines(string(data)) {
			key, value, _ := strings.Cut(strings.TrimSpace(line), "=")
			info[key] = value
		}
		if info["status"] != "DONE" {
			continue
		}
		if version, err := strconv.Atoi(info["version"]); err == nil {
			a.Version = fmt.Sprintf("%d.%d", version/10000, version%10000)
		}
		a.Backup, a.SystemID = id, strings.TrimPrefix(info["systemid"], "None")
		a.backupWAL = info["begin_wal"]
		a.backupEnd, _ = time.Parse("2006-01-02 15:04:05Z07:00", info["end_time"]) // zero means unknown
		return a, s.readManifest(ctx, &a)
	}
	return a, ErrNoBackup
}

func (s *Store) readManifest(ctx context.Context, a *Archive) error {
	data, err := s.readDocument(ctx, s.prefix+a.Name+manifestFile, nil)
	switch {
	case errors.Is(err, errNotFound):
		return nil
	case err == nil && json.Unmarshal(data, &a.Manifest) != nil:
		return errors.New("its file zae.json is malformed")
	}
	return err
}

// WriteManifest replaces an archive's manifest.
func (s *Store) WriteManifest(ctx context.Context, name string, m Manifest) error {
	data, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return err
	}
	body, err := s.do(ctx, http.MethodPut, s.prefix+name+manifestFile, nil, data)
	if err != nil {
		return err
	}
	return body.Close()
}

var (
	walDir  = lazy.Regexp(`^[0-9A-F]{16}$`)
	walFile = lazy.Regexp(`^[0-9A-F]{24}(\.(gz|bz2|xz|lz4|zst|snappy))?$`)
)

const walNameLength = 24

// segments yields the file names of an archive's WAL segments, newest first.
func (s *Store) segments(ctx context.Context, name string) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		dirs, err := s.list(ctx, name+"/wals/", "")
		for _, dir := range slices.Backward(dirs) {
			if err != nil || !walDir().MatchString(dir) {
				continue
			}
			var files []string
			files, err = s.list(ctx, name+"/wals/"+dir+"/", "")
			for _, file := range slices.Backward(files) {
				if err == nil && walFile().MatchString(file) && !yield(file, nil) {
					return
				}
			}
		}
		if err != nil {
			yield("", err)
		}
	}
}

// LastWAL returns the name of an archive's last WAL segment, or "".
func (s *Store) LastWAL(ctx context.Context, name string) (string, error) {
	for file, err := range s.segments(ctx, name) {
		return file[:min(len(file), walNameLength)], err
	}
	return "", nil
}

// End is the end of an archive's WAL.
type End struct {
	Position servicesv1.ArchivePosition
	// Time is that of the last commit, or the end of the base backup if no commit follows it. It is zero if the search for
	// a commit took longer than commitSearch.
	Time time.Time
}

const commitSearch = 20 * time.Second

// ErrDamaged means that an archive lacks WAL that it once had, or that its last WAL file cannot be replayed.
var ErrDamaged = errors.New("the archive is damaged")

// FindEnd reads the last record of an archive. Without it as a target, PostgreSQL takes any WAL file that it cannot
// fetch for the end of the archive.
func (s *Store) FindEnd(ctx context.Context, a Archive) (End, error) {
	end, start := End{Position: servicesv1.ArchivePosition{Backup: a.Backup}}, time.Now()
	recorded := a.LastWAL
	for file, err := range s.segments(ctx, a.Name) {
		if err != nil {
			return end, err
		}
		if file[:walNameLength] < recorded {
			return end, fmt.Errorf("%w: its WAL ends at %s, but had reached %.24s", ErrDamaged, file[:walNameLength], recorded)
		}

		recorded = ""
		found, err := s.readSegment(ctx, a.Name, file)
		if err != nil {
			return end, fmt.Errorf("WAL file %s: %w", file, err)
		}
		if end.Position.LSN == "" && found.last != 0 {
			end.Position.Timeline, _ = strconv.ParseInt(file[:8], 16, 64) // walFile has matched
			end.Position.LSN = fmt.Sprintf("%X/%X", found.last>>32, found.last&0xFFFFFFFF)
		}
		if end.Time = found.lastCommit; end.Time.IsZero() && file[:walNameLength] == a.backupWAL {
			end.Time = a.backupEnd.UTC()
		}

		if !end.Time.IsZero() || time.Since(start) > commitSearch {
			break
		}
	}

	if end.Position.LSN == "" {
		return end, fmt.Errorf("%w: its last WAL files have no complete record", ErrDamaged)
	}
	return end, nil
}

func (s *Store) readSegment(ctx context.Context, name, file string) (segment, error) {
	body, err := s.do(ctx, http.MethodGet, s.prefix+name+"/wals/"+file[:16]+"/"+file, nil, nil)
	if err != nil {
		return segment{}, err
	}
	defer func() { _ = body.Close() }()
	switch file[walNameLength:] {
	case "":
		return scanSegment(body)
	case ".gz":
		plain, err := gzip.NewReader(body)
		if err != nil {
			return segment{}, errTruncated
		}
		return scanSegment(plain)
	}
	return segment{}, errors.New("zae reads only gzip compression")
}

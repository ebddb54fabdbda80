// Package pgarchive reads the archives that Barman writes to an object store, and keeps zae's manifest beside each.
package pgarchive

import (
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/lazy"
)

const manifestFile = "/zae.json"

// Manifest holds what a restore on another cluster needs to know about an archive.
type Manifest struct {
	Namespace string             `json:"namespace,omitempty"`
	Service   string             `json:"service,omitempty"`
	Version   string             `json:"version,omitempty"`
	Storage   string             `json:"storage,omitempty"`
	Database  *services.Database `json:"database,omitempty"`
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

// lastSegments returns the file names of up to limit WAL segments, newest first.
func (s *Store) lastSegments(ctx context.Context, name string, limit int) (segments []string, _ error) {
	dirs, err := s.list(ctx, name+"/wals/", "")
	if err != nil {
		return nil, err
	}
	for _, dir := range slices.Backward(dirs) {
		if !walDir().MatchString(dir) || len(segments) == limit {
			continue
		}
		files, err := s.list(ctx, name+"/wals/"+dir+"/", "")
		if err != nil {
			return nil, err
		}
		for _, file := range slices.Backward(files) {
			if walFile().MatchString(file) && len(segments) < limit {
				segments = append(segments, file)
			}
		}
	}
	return segments, nil
}

// LastWAL returns the name of an archive's last WAL segment, or "".
func (s *Store) LastWAL(ctx context.Context, name string) (string, error) {
	segments, err := s.lastSegments(ctx, name, 1)
	if len(segments) == 0 {
		return "", err
	}
	return segments[0][:walNameLength], nil
}

// End is the end of an archive's WAL.
type End struct {
	Position services.ArchivePosition
	// LastCommit is zero if none of the last searchedSegments has a commit.
	LastCommit time.Time
}

const searchedSegments = 8

// ErrDamaged means that an archive lacks WAL that it once had, or that its last WAL file cannot be replayed.
var ErrDamaged = errors.New("the archive is damaged")

// FindEnd reads the last record of an archive. Without it as a target, PostgreSQL takes any WAL file that it cannot
// fetch for the end of the archive.
func (s *Store) FindEnd(ctx context.Context, a Archive) (End, error) {
	end := End{Position: services.ArchivePosition{Backup: a.Backup}}
	segments, err := s.lastSegments(ctx, a.Name, searchedSegments)
	if err != nil {
		return end, err
	}
	if len(segments) > 0 && segments[0][:walNameLength] < a.LastWAL {
		return end, fmt.Errorf("%w: its WAL ends at %s, but had reached %.24s", ErrDamaged, segments[0][:walNameLength], a.LastWAL)
	}
	for _, file := range segments {
		found, err := s.readSegment(ctx, a.Name, file)
		if err != nil {
			return end, fmt.Errorf("WAL file %s: %w", file, err)
		}
		if end.Position.LSN == "" && found.last != 0 {
			end.Position.Timeline, _ = strconv.ParseInt(file[:8], 16, 64) // walFile has matched
			end.Position.LSN = fmt.Sprintf("%X/%X", found.last>>32, found.last&0xFFFFFFFF)
		}
		if end.LastCommit = found.lastCommit; !end.LastCommit.IsZero() {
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

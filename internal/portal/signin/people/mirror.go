package people

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	corev1apply "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/base/compress"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/store"
)

const (
	// MirrorName is the ConfigMap that the operator saves with each backup. A restore returns its content as restoredName.
	MirrorName   = "zae-people"
	restoredName = "zae-people-restored"
	mirrorKey    = "people"

	// resyncInterval is how soon a mirror that was deleted, or that a crashed replica did not write, is corrected.
	resyncInterval = 5 * time.Minute
	retryInterval  = 10 * time.Second
	maxDecoded     = 32 << 20
)

type mirrorState struct {
	// current is false while this replica has changed an account that is not in the mirror.
	current atomic.Bool
	warning atomic.Pointer[string]
}

// Run imports restored names and blocks, and mirrors the current ones into a ConfigMap for backups, until ctx is done.
func (s *Service) Run(ctx context.Context) {
	defer s.flushMirror(context.WithoutCancel(ctx))
	var due time.Time
	for running := true; running; running = async.Sleep(ctx, s.Timing.Intervals.PeopleSync) {
		s.importAll(ctx, true)
		s.recordAccounts(ctx)
		if !s.imports.started.Load() { // until it is imported, the mirror may have accounts that the database lacks
			continue
		}
		if current := s.mirror.current.Swap(true); current && s.Now().Before(due) {
			continue
		}
		due = s.Now().Add(resyncInterval)
		err := s.writeMirror(ctx)
		switch {
		case ctx.Err() != nil:
			s.mirror.current.Store(false)
		case err == nil:
			s.mirror.warning.Store(nil)
		default:
			due = s.Now().Add(retryInterval)
			warning := "backups lack the latest names and blocks: " + err.Error()
			if s.mirror.warning.Swap(&warning) == nil {
				s.Log.WarnContext(ctx, warning)
			}
		}
	}
}

// flushMirror saves the last changes of a replica that stops.
func (s *Service) flushMirror(ctx context.Context) {
	if !s.imports.started.Load() || s.mirror.current.Load() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, s.Timing.Timeouts.People)
	defer cancel()
	if err := s.writeMirror(ctx); err != nil {
		s.Log.WarnContext(ctx, "backups lack the latest names and blocks until another replica saves them", "error", err)
	}
}

// configMap returns an empty ConfigMap if there is none.
func (s *Service) configMap(ctx context.Context, name string) (*corev1.ConfigMap, error) {
	ctx, cancel := context.WithTimeout(ctx, s.Timing.Timeouts.People)
	defer cancel()
	return s.Cluster.ConfigMap(ctx, name)
}

func (s *Service) writeMirror(ctx context.Context) error {
	accounts, err := s.mirrorEntries(ctx)
	if err != nil {
		return err
	}
	if len(accounts) == 0 {
		return nil
	}

	mirror, err := s.configMap(ctx, MirrorName)
	if err != nil {
		return err
	}

	// The database may have been replaced with an older copy, so nothing is overwritten before it is merged.
	mirrored := expandMirror(mirror.BinaryData[mirrorKey])
	var saved []mirrorEntry
	readable := json.Unmarshal(mirrored, &saved) == nil
	if readable && len(mirror.OwnerReferences) == 0 && !covers(accounts, saved) {
		if err := s.mergeEntries(ctx, saved); err != nil {
			return err
		}
		if accounts, err = s.mirrorEntries(ctx); err != nil {
			return err
		}
	}

	text, err := json.Marshal(accounts)
	if err != nil {
		return err
	}
	if hasContent(mirrored, text) {
		return nil
	}

	data := compress.Bytes(text)
	if len(data) > corev1.MaxSecretSize {
		return fmt.Errorf("%d accounts and addresses do not fit into ConfigMap %s", len(accounts), MirrorName)
	}

	ctx, cancel := context.WithTimeout(ctx, s.Timing.Timeouts.People)
	defer cancel()

	desired := corev1apply.ConfigMap(MirrorName, s.Cluster.Namespace).WithBinaryData(map[string][]byte{mirrorKey: data})
	if err := s.Cluster.API.Apply(ctx, desired, cluster.FieldManager, client.ForceOwnership); err != nil {
		return cluster.Fault(err, "write ConfigMap "+MirrorName)
	}

	s.mirror.current.Store(false) // check again, because this may have overwritten another replica's newer write
	return nil
}

// covers reports whether stored has each of the saved accounts and addresses, unchanged.
func covers(stored, saved []mirrorEntry) bool {
	accounts, addresses := differences(saved, stored)
	return len(accounts)+len(addresses) == 0
}

// mirrorEntry is an account, an address, or an account at the bundled provider, which package dex also reads.
type mirrorEntry struct {
	*store.Account
	Address *store.Address `json:"address,omitempty"`
	Dex     *dex.Account   `json:"dex,omitempty"`
}

func (s *Service) mirrorEntries(ctx context.Context) (entries []mirrorEntry, _ error) {
	bundled, err := s.dexAccounts()
	if err != nil {
		return nil, err
	}
	for _, account := range bundled {
		entries = append(entries, mirrorEntry{Dex: new(account.WithoutSecrets())})
	}
	stored, err := s.storedEntries(ctx)
	if err != nil {
		return nil, err
	}
	return append(entries, stored...), nil
}

// storedEntries returns the accounts and addresses in the database. It leaves out an account that holds no decision, such as a
// name or a block, because the user's next sign-in recreates it.
func (s *Service) storedEntries(ctx context.Context) (entries []mirrorEntry, _ error) {
	users, err := s.Store.AllUsers(ctx)
	if err != nil {
		return nil, err
	}
	for i := range users {
		a := &users[i].Account
		if decided := max(a.NamedAt, a.BlockChangedAt, a.SignedOutAt) > 0; decided || len(a.RoleRevokedAt) > 0 {
			updateLogin(&users[i])
			entries = append(entries, mirrorEntry{Account: a})
		}
	}
	addresses, err := s.Store.Addresses(ctx)
	if err != nil {
		return nil, err
	}
	for i := range addresses {
		entries = append(entries, mirrorEntry{Address: &addresses[i]})
	}
	return entries, nil
}

// expandMirror returns the uncompressed text of a mirror. It returns nil if the mirror is missing or damaged, so that the
// caller overwrites it.
func expandMirror(data []byte) []byte {
	text, err := compress.Expand(data, maxDecoded)
	if err != nil {
		return nil
	}
	return text
}

// hasContent reports whether an expanded mirror already has the text. The compressed bytes cannot be compared, because
// another build of zae may compress differently.
func hasContent(mirrored, text []byte) bool {
	return bytes.Equal(bytes.TrimSpace(mirrored), text)
}

func decodeAccounts(data []byte) (accounts []mirrorEntry, _ error) {
	text, err := compress.Expand(data, maxDecoded)
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(text, &accounts)
	return accounts, err
}

package service

import (
	"cmp"
	"slices"
	"strconv"

	"k8s.io/apimachinery/pkg/api/resource"

	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/values"
)

// Sizes of WAL, in MiB.
const (
	defaultWALKeepSize = 512  // CloudNativePG's
	defaultMaxWALSize  = 1024 // PostgreSQL's
	// minWALShare is more than PostgreSQL's min_wal_size, as CloudNativePG's webhook requires of max_wal_size.
	minWALShare = 96
)

// walDefaults returns the settings that keep WAL from filling the volume while a replica is unavailable. PostgreSQL
// reloads all of them without a restart, and none raises the size of the WAL.
//
// A quarter of the volume may hold WAL for replicas, and another quarter the WAL between checkpoints.
func walDefaults(in input) tree {
	defaults := tree{}
	setParameter := func(name, value string) {
		if !in.userSets("postgresql", "parameters", name) {
			values.Set(defaults, []string{"postgresql", "parameters", name}, value)
		}
	}

	archived := in.postgres.archive != ""
	if !archived && !in.userSets("plugins") && !in.userSets("backup") {
		// CloudNativePG's five minutes spend a segment of 16 MiB on a single write, which only an archive needs.
		setParameter("archive_timeout", "0")
	}

	share, known := in.walShare()
	if !known || !in.hasReplicas() {
		return defaults
	}

	size := strconv.FormatInt(share, 10) + "MB"
	// A smaller max_wal_size could contradict these two.
	if share < defaultMaxWALSize && !in.userSetsParameter("min_wal_size") && !in.userSets("bootstrap", "initdb", "walSegmentSize") {
		setParameter("max_wal_size", size)
	}
	if share < defaultWALKeepSize {
		setParameter("wal_keep_size", size)
	}

	// PostgreSQL 18 never streams through a slot that has exceeded its limit, even once the replica has caught up from
	// the archive, and CloudNativePG does not recreate it. So slots are used only where nothing else keeps as much WAL.
	slotsNeeded := !archived && share > defaultWALKeepSize
	if slotsNeeded || in.userSets("replicationSlots") || in.userSetsParameter("wal_keep_size", "max_slot_wal_keep_size") {
		setParameter("max_slot_wal_keep_size", size)
	} else {
		defaults["replicationSlots"] = tree{"highAvailability": tree{"enabled": false}}
	}

	return defaults
}

// walShare returns a quarter of the volume that holds the WAL, in MiB.
func (in input) walShare() (share int64, known bool) {
	size := cmp.Or(upstream.StringAt(in.overrides, "storage.size"), in.Storage)
	if in.userSets("walStorage") {
		size = cmp.Or(upstream.StringAt(in.overrides, "walStorage.size"), upstream.StringAt(in.deployed, "walStorage.size"))
	}
	quantity, err := resource.ParseQuantity(size)
	if err != nil { // a PVC template has the size
		return 0, false
	}
	return max(quantity.Value()>>20/4, minWALShare), true
}

func (in input) hasReplicas() bool {
	if instances, overridden := in.overrides["instances"].(int64); overridden {
		return instances > 1
	}
	return in.Instances > 1
}

// userSets reports whether a field of the Cluster's spec is in managed.overrides, or was set on the Cluster itself.
func (in input) userSets(path ...string) bool {
	_, overridden := values.Get(in.overrides, path)
	return overridden || setByOthers(in.live, path...)
}

func (in input) userSetsParameter(names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return in.userSets("postgresql", "parameters", name) })
}

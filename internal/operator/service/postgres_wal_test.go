package service

import (
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/util/yaml"

	"zaentrum.io/zae/internal/values"
)

func TestWALDefaults(t *testing.T) {
	const small = "max_wal_size:256MB wal_keep_size:256MB"
	for name, tc := range map[string]struct {
		instances          int32
		storage, overrides string
		archive            string
		parameters         string
		dropsSlots         bool
	}{
		"one instance":          {instances: 1, storage: "1Gi", parameters: "archive_timeout:0"},
		"one archived instance": {instances: 1, storage: "1Gi", archive: "a"},
		"the default size":      {instances: 2, storage: "1Gi", parameters: "archive_timeout:0 " + small, dropsSlots: true},
		"a tiny volume":         {instances: 2, storage: "200Mi", parameters: "archive_timeout:0 max_wal_size:96MB wal_keep_size:96MB", dropsSlots: true},
		"a volume of 2 GiB":     {instances: 2, storage: "2Gi", parameters: "archive_timeout:0 max_wal_size:512MB", dropsSlots: true},
		"a large volume":        {instances: 3, storage: "100Gi", parameters: "archive_timeout:0 max_slot_wal_keep_size:25600MB"},
		"archived":              {instances: 2, storage: "1Gi", archive: "a", parameters: small, dropsSlots: true},
		"large and archived":    {instances: 2, storage: "100Gi", archive: "a", dropsSlots: true},
		"the user's plugin":     {instances: 1, storage: "1Gi", overrides: "plugins: [{name: a}]"},
		"the user's backup":     {instances: 1, storage: "1Gi", overrides: "backup: {barmanObjectStore: {}}"},
		"overridden instances":  {storage: "1Gi", overrides: "instances: 2", parameters: "archive_timeout:0 " + small, dropsSlots: true},
		"a volume for the WAL": {
			instances: 2, storage: "100Gi", overrides: "walStorage: {size: 1Gi}", parameters: "archive_timeout:0 " + small, dropsSlots: true,
		},
		"a volume of unknown size": {instances: 2, storage: "1Gi", overrides: "walStorage: {pvcTemplate: {}}", parameters: "archive_timeout:0"},
		"the user's slots": {
			instances: 2, storage: "1Gi", overrides: "replicationSlots: {updateInterval: 9}", parameters: "archive_timeout:0 max_slot_wal_keep_size:256MB " + small,
		},
		"the user's parameters": {
			instances: 2, storage: "1Gi", overrides: "postgresql: {parameters: {archive_timeout: 1h, min_wal_size: 300MB, wal_keep_size: '0'}}",
			parameters: "max_slot_wal_keep_size:256MB",
		},
	} {
		var in input
		in.Instances = tc.instances
		in.Storage = tc.storage
		in.postgres.archive = tc.archive
		if err := yaml.Unmarshal([]byte("{"+tc.overrides+"}"), &in.overrides); err != nil {
			t.Fatal(err)
		}
		got := walDefaults(in)
		parameters, _ := values.Lookup(got, "postgresql.parameters").(tree)
		dropsSlots := values.Lookup(got, "replicationSlots.highAvailability.enabled") == false
		if fmt.Sprint(parameters) != "map["+tc.parameters+"]" || dropsSlots != tc.dropsSlots {
			t.Errorf("%s: got %v, want the parameters %q and dropped slots: %t", name, got, tc.parameters, tc.dropsSlots)
		}
	}
}

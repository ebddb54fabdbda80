package template

import (
	"testing"
	"time"

	"zaentrum.io/zae/internal/kube/manifest"
)

func TestBrake_CountsOverTheWindow(t *testing.T) {
	const window = 10 * time.Minute
	start := time.Unix(1000, 0)
	for _, tt := range []struct {
		name     string
		interval time.Duration
		total    int
		want     int // deletions before the first hold
	}{
		{"a loop", time.Second, 30, 15},
		{"a small instance", time.Second, 12, 10},
		{"a slow loop", 35 * time.Second, 30, 15},
		{"one an hour", time.Hour, 30, 30},
		{"a large instance", 500 * time.Millisecond, 1000, 500},
	} {
		var brake Brake
		deleted, now := 0, start
		for ; deleted < tt.total; deleted, now = deleted+1, now.Add(tt.interval) {
			if brake.Baseline = tt.total - deleted; brake.Holds(Impact{Objects: 1}, now) {
				break
			}
			brake = brake.Record(1, now, window)
		}
		if deleted != tt.want || len(brake.Recent) > 22 {
			t.Errorf("%s: deleted %d and stored %d entries, want %d deletions", tt.name, deleted, len(brake.Recent), tt.want)
		}
	}
}

func TestBrake_HoldsData(t *testing.T) {
	now := time.Unix(1000, 0)
	for _, tt := range []struct {
		name  string
		brake Brake
		count int
		want  bool
	}{
		{"the only object", Brake{Baseline: 1}, 1, false},
		{"both objects", Brake{Baseline: 2}, 2, true},
		{"half", Brake{Baseline: 4}, 2, false},
		{"most", Brake{Baseline: 5}, 3, true},
		{"most, one by one", Brake{Baseline: 3}.Record(1, now, time.Minute), 1, true},
		{"all that a larger set has left", Brake{Baseline: 2, Recent: Brake{Baseline: 20}.Record(1, now, time.Minute).Recent}, 2, true},
		{"the rest of a held set", Brake{Baseline: 20, Engaged: true}, 1, true},
		{"nothing", Brake{Engaged: true}, 0, false},
	} {
		if got := tt.brake.HoldsData(tt.count, now); got != tt.want {
			t.Errorf("%s: HoldsData = %t, want %t", tt.name, got, tt.want)
		}
	}
}

func TestBrake_StaysEngaged(t *testing.T) {
	now := time.Unix(1000, 0)
	brake := Brake{Baseline: 20}.Record(10, now, time.Minute)
	later := now.Add(time.Hour)
	if brake.Holds(Impact{Objects: 1}, later) {
		t.Error("an old deletion still counts")
	}
	brake.Engaged = true
	if !brake.Holds(Impact{Objects: 1}, later) {
		t.Error("waiting released a held deletion")
	}
	brake.Recent = nil
	if brake.Holds(Impact{Objects: 1}, later) || !brake.Holds(Impact{Objects: 1, Data: make(manifest.Set, 1)}, later) {
		t.Error("a smaller set must stay held exactly if it contains data")
	}
}

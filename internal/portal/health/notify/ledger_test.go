package notify

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/internal/apitype"
)

// simulation advances a ledger every 15 seconds. It stores and reloads it each time, like a server that keeps restarting.
type simulation struct {
	t                        *testing.T
	stored                   Ledger // decoded from its JSON
	elapsed                  time.Duration
	down, undecided, silence bool
	attempts                 int
	// sent has one entry for each message, such as "+started -ended".
	sent []string
}

func (s *simulation) run(duration time.Duration, ids ...string) {
	s.t.Helper()
	for end := s.elapsed + duration; s.elapsed < end; s.elapsed += 15 * time.Second {
		o := Observation{Now: time.Unix(1e9, 0).Add(s.elapsed), Delay: 3 * time.Minute, Undecided: func(string) bool { return s.undecided }}
		for _, id := range ids {
			p := apitype.HealthProblem{ID: id}
			if id == "effect" && slices.Contains(ids, "cause") {
				p.CausedBy = "cause"
			}
			if s.silence {
				p.SilencedUntil = o.Now.Add(time.Hour)
			}
			o.Problems = append(o.Problems, p)
		}
		ledger := s.stored
		ledger.Records = maps.Clone(ledger.Records)
		if m := ledger.Advance(o); m != nil {
			s.deliver(&ledger, m)
		}
		s.store(ledger)
	}
}

// store passes a ledger through JSON. Most steps change nothing, and can skip that.
func (s *simulation) store(ledger Ledger) {
	s.t.Helper()
	if maps.Equal(ledger.Records, s.stored.Records) {
		ledger.Records = s.stored.Records // DeepEqual does not descend into the same map
	}
	if reflect.DeepEqual(ledger, s.stored) {
		return
	}
	encoded, err := json.Marshal(ledger)
	if err != nil {
		s.t.Fatal(err)
	}
	s.stored = Ledger{}
	if err := json.Unmarshal(encoded, &s.stored); err != nil {
		s.t.Fatal(err)
	}
}

func (s *simulation) deliver(ledger *Ledger, m *Message) {
	if s.attempts++; s.down {
		return
	}
	ledger.Delivered(m)
	var events []string
	for _, p := range m.Started {
		events = append(events, "+"+p.ID)
	}
	for _, end := range m.Ended {
		events = append(events, "-"+end.ID)
		if announced := strings.Contains(strings.Join(s.sent, " "), "+"+end.ID); !announced && !strings.Contains(end.text(), "it lasted from 2001-") {
			s.t.Errorf("an end without a start reads %q", end.text())
		}
	}
	s.sent = append(s.sent, strings.Join(events, " "))
}

func TestLedger(t *testing.T) {
	flap := func(present, absent time.Duration) func(*simulation) {
		return func(s *simulation) {
			for range 30 {
				s.run(present, "a")
				s.run(absent)
			}
		}
	}
	for name, tc := range map[string]struct {
		run  func(*simulation)
		want string
	}{
		"brief":         {func(s *simulation) { s.run(2*time.Minute, "a") }, ""},
		"lasting":       {func(s *simulation) { s.run(30*time.Hour, "a") }, "+a, -a"},
		"together":      {func(s *simulation) { s.run(time.Minute, "a"); s.run(time.Hour, "a", "b"); s.run(time.Minute, "b") }, "+a +b, -a -b"},
		"a crash loop":  {flap(time.Minute, 30*time.Second), "+a, -a"},
		"slow flapping": {flap(10*time.Minute, 10*time.Minute), "+a, -a, +a, -a"},
		"silenced":      {func(s *simulation) { s.silence = true; s.run(time.Hour, "a") }, ""},
		"a registration that is retried after each rollout": {func(s *simulation) {
			for range 5 {
				s.run(15*time.Second, "addon-unregistered/a")
				s.run(2 * time.Minute)
			}
		}, ""},
		"a registration that keeps failing": {func(s *simulation) {
			s.run(4*time.Minute, "addon-unregistered/a")
			s.run(time.Minute)
			s.run(time.Hour, "addon-unregistered/a")
		}, "+addon-unregistered/a, -addon-unregistered/a"},
		"an outage and its effect": {func(s *simulation) {
			s.run(time.Minute, "effect")
			s.run(time.Hour, "effect", "cause")
			s.run(5*time.Minute, "effect")
		}, "+cause, -cause"},
		"an effect that outlasts its cause": {func(s *simulation) {
			s.run(time.Hour, "effect", "cause")
			s.run(time.Hour, "effect")
		}, "+cause, -cause, +effect, -effect"},
		"an effect that was sent before": {func(s *simulation) {
			s.run(time.Hour, "effect")
			s.run(time.Hour, "effect", "cause")
		}, "+effect, +cause, -cause -effect"},
		"a restart beside a fault": {func(s *simulation) {
			s.run(150*time.Second, "a")
			s.run(time.Minute, "a", "b")
		}, "+a, -a"},
		"silenced later": {func(s *simulation) {
			for _, s.silence = range []bool{false, true, false} {
				s.run(time.Hour, "a")
			}
		}, "+a, -a"},
		"unreadable for a while": {func(s *simulation) {
			s.run(time.Hour, "a")
			s.undecided = true
			s.run(time.Hour)
			s.undecided = false
			s.run(time.Hour, "a")
		}, "+a, -a"},
		"the receiver is down": {func(s *simulation) {
			s.down = true
			s.run(time.Hour, "a", "b")
			s.run(time.Hour, "a")
			if s.attempts < 5 || s.attempts > 15 {
				s.t.Errorf("%d attempts in two hours", s.attempts)
			}
			s.down = false
			s.run(20*time.Minute, "a")
		}, "+a -b, -a"},
	} {
		t.Run(name, func(t *testing.T) {
			s := &simulation{t: t}
			tc.run(s)
			s.run(25 * time.Hour)
			stored, _ := json.Marshal(s.stored)
			if got := strings.Join(s.sent, ", "); got != tc.want || string(stored) != "{}" {
				t.Errorf("sent %q, want %q; a day later, the ledger is %s", got, tc.want, stored)
			}
		})
	}
}

func TestLedger_NoStartWaitsForAnother(t *testing.T) {
	const due = 3*time.Minute + 15*time.Second
	for gap := time.Duration(0); gap <= due; gap += 15 * time.Second {
		s := &simulation{t: t}
		s.run(gap, "a")
		s.run(due-gap, "a", "b")
		if len(s.sent) != 1 {
			t.Errorf("with a gap of %s, sent %q when the first fault was due", gap, s.sent)
		}
		s.run(gap, "a", "b")
		if got := strings.Join(s.sent, " "); got != "+a +b" {
			t.Errorf("with a gap of %s, sent %q when the second fault was due", gap, got)
		}
	}
}

func TestLedger_200AddonsFailWithinFiveMinutes(t *testing.T) {
	s := &simulation{t: t}
	var ids []string
	for i := range 200 {
		if ids = append(ids, fmt.Sprint("addon-degraded/", i)); i%10 == 9 {
			s.run(15*time.Second, ids...)
		}
	}
	s.run(15*time.Minute, ids...)
	if reported := strings.Count(strings.Join(s.sent, " "), "+"); len(s.sent) > 3 || reported != 200 {
		t.Errorf("%d messages reported %d problems", len(s.sent), reported)
	}
}

func TestLedger_ReceiverEndsUpWithTheTruth(t *testing.T) {
	for seed := range uint64(30) {
		random, s := rand.New(rand.NewPCG(seed, 0)), &simulation{t: t}
		var ids []string
		for range 40 {
			ids = slices.DeleteFunc([]string{"a", "b", "c"}, func(string) bool { return random.IntN(2) == 0 })
			s.down = random.IntN(3) == 0
			s.run(time.Duration(random.IntN(600))*time.Second, ids...)
		}
		s.down = false
		s.run(90*time.Minute, ids...)
		open := map[string]bool{}
		for event := range strings.FieldsSeq(strings.Join(s.sent, " ")) {
			started, id := event[0] == '+', event[1:]
			if started && open[id] {
				t.Errorf("seed %d: the start of %s was repeated: %q", seed, id, s.sent)
			}
			open[id] = started
		}
		for _, id := range []string{"a", "b", "c"} {
			if open[id] != slices.Contains(ids, id) {
				t.Errorf("seed %d: the problems are %q after the messages %q", seed, ids, s.sent)
			}
		}
	}
}

func TestLedger_FitsIntoAConfigMap(t *testing.T) {
	o := Observation{Now: time.Now(), Delay: time.Minute}
	for i := range 10_000 {
		o.Problems = append(o.Problems, apitype.HealthProblem{ID: fmt.Sprintf("template-failed/%0100d", i)})
	}
	var ledger Ledger
	ledger.Advance(o)
	o.Now = o.Now.Add(o.Delay)
	m := ledger.Advance(o)
	if stored, _ := json.Marshal(ledger); len(stored) > maxLedgerBytes || len(m.Started)+m.Omitted != 10_000 {
		t.Errorf("%d bytes, %d problems sent and %d counted", len(stored), len(m.Started), m.Omitted)
	}
}

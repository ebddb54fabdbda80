package wrap

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/guard"
)

// Review lists what was derived, and what remains to be done.
type Review struct {
	// Settings are the derived values that were added, and Dropped those that an update removed.
	Settings []string `json:"settings,omitempty"`
	Dropped  []string `json:"dropped,omitempty"`
	// Warnings do not block the plan, unlike Refusals.
	Warnings  []string `json:"warnings,omitempty"`
	Refusals  []string `json:"refusals"`
	Checklist []Item   `json:"checklist"`
}

// Decisions returns the warnings and the open items of the checklist.
func (r Review) Decisions() []string {
	all := append([]string{}, r.Warnings...)
	for _, item := range r.Checklist {
		if !item.Done {
			all = append(all, strings.TrimSpace(item.Text+" "+item.Command))
		}
	}
	return all
}

// Item is a line of the checklist.
type Item struct {
	Topic string `json:"topic"`
	Done  bool   `json:"done"`
	Text  string `json:"text"`
	// Command follows Text, and is printed without line breaks.
	Command string `json:"command,omitempty"`
}

const (
	topicUser     = "user"
	topicFiles    = "files"
	topicKeys     = "keys"
	topicDatabase = "database"
	topicTasks    = "tasks"
	topicAddress  = "address"
	topicAccess   = "access"
)

func done(topic, format string, args ...any) Item {
	return Item{Topic: topic, Done: true, Text: fmt.Sprintf(format, args...)}
}

func todo(topic, format string, args ...any) Item {
	return Item{Topic: topic, Text: fmt.Sprintf(format, args...)}
}

// unlessRefused reopens a line about a workload that cannot be installed.
func (o outcome) unlessRefused(w workload, item Item) Item {
	if o.refuses(w) {
		return todo(item.Topic, "%s (the workload is refused)", item.Text)
	}
	return item
}

// review examines the render of the finished wrapper.
func (w *wrapper) review(ctx context.Context, s *search, final outcome) (Review, error) {
	checklist, err := w.checklist(ctx, s, final)
	if err != nil {
		return Review{}, err
	}
	r := Review{Warnings: slices.Concat(w.notes, s.warnings(final)), Refusals: s.describeRefusals(final), Checklist: checklist}
	for _, added := range except(s.settings, w.previous.Values) {
		r.Settings = append(r.Settings, fmt.Sprintf("%s # %s", added, added.reason))
	}
	for _, dropped := range except(w.previous.Values, s.settings) {
		r.Dropped = append(r.Dropped, dropped.String())
	}
	return r, nil
}

func (w *wrapper) checklist(ctx context.Context, s *search, final outcome) ([]Item, error) {
	user, err := s.checkUser(ctx, w.User)
	if err != nil {
		return nil, err
	}
	storage, err := s.checkFiles(ctx)
	if err != nil {
		return nil, err
	}
	database, bound, err := s.checkDatabase(ctx, w.Name)
	if err != nil {
		return nil, err
	}
	address, err := s.checkAddress(ctx, final, w.Options)
	if err != nil {
		return nil, err
	}
	return slices.Concat(user, storage, s.checkKeys(final, bound), database, s.checkTasks(final), address, checkAccess(final)), nil
}

// checkTasks reports the CronJobs that the settings remove.
func (s *search) checkTasks(final outcome) (items []Item) {
	for _, object := range s.initial.Objects {
		_, remains := final.Objects.Find(object.ID())
		if object.ID().Kind == "CronJob" && !remains {
			const advice = `%s is turned off, so its task never runs. If the application needs it, see "Periodic tasks" in the manual`
			items = append(items, todo(topicTasks, advice, object.ID()))
		}
	}
	return items
}

// checkAccess reports that only browsers can pass the sign-in, unless the wrapper suggests a way for other clients.
func checkAccess(final outcome) []Item {
	suggested := route.ForNewAddon(final.Chart.Facts.Annotations)
	switch {
	case !suggested.Isolated():
		return nil // the pages of a shared addon need no sign-in
	case suggested.PassThrough:
		return []Item{done(topicAccess, "the wrapper suggests that all requests reach the application")}
	case suggested.Access == v1alpha1.AccessPublic || len(suggested.PublicPaths) > 0:
		return []Item{done(topicAccess, "the wrapper suggests paths that need no sign-in")}
	case suggested.Passwords:
		return []Item{done(topicAccess, "the wrapper suggests passwords for clients other than browsers")}
	}
	const advice = "only browsers can sign in, so desktop and mobile clients get 401. If you use any, and the application authenticates them " +
		`itself, install with --public-path PATH or --pass-through. Both admit anyone: see "Control access" in the manual`
	return []Item{todo(topicAccess, advice)}
}

// warnings lists the workloads that the settings remove, and the plan's warnings that affect the application.
func (s *search) warnings(final outcome) []string {
	var all []string
	for _, w := range s.initial.workloads() {
		remains := slices.ContainsFunc(s.current.workloads(), func(other workload) bool { return other.name() == w.name() })
		if !remains && w.database() == "" {
			all = append(all, w.ID().String()+" is turned off to avoid a refusal: check that the application works without it")
		}
	}
	for _, f := range final.Findings {
		if f.Level == guard.Warn && slices.Contains([]string{"delete-hook", "pull-secret-in-pod"}, f.Rule) {
			all = append(all, f.Rule+": "+f.String())
		}
	}
	return append(all, final.Warnings...)
}

func joinSorted(texts []string) string {
	return strings.Join(slices.Compact(slices.Sorted(slices.Values(texts))), ", ")
}

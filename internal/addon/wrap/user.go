package wrap

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/values"
)

// exampleUser is suggested if neither the chart nor the author names a user.
const exampleUser int64 = 1000

// runAsUser returns that field of a container or else of its pod, or nil.
func (w workload) runAsUser(container any) any {
	return cmp.Or(values.At[any](container, "securityContext", "runAsUser"), values.At[any](w.pod(), "securityContext", "runAsUser"))
}

// userOf returns a container's runAsUser. It is 0 if that is unset.
func (w workload) userOf(container any) int64 {
	id, _ := w.runAsUser(container).(int64)
	return id
}

// user returns the user of the first container.
func (w workload) user() int64 {
	if len(w.containers()) == 0 {
		return 0
	}
	return w.userOf(w.containers()[0])
}

// countWithoutUser counts the containers that may run as root. It skips an init container that asks for root, which
// would fail as another user.
func (w workload) countWithoutUser() (n int) {
	for _, container := range w.containers() {
		n += oneIf(w.userOf(container) == 0)
	}
	for _, container := range values.At[[]any](w.pod(), "initContainers") {
		n += oneIf(w.userOf(container) == 0 && values.At[any](container, "securityContext", "runAsUser") == nil)
	}
	return n
}

func (w workload) lacksGroup() bool {
	return len(w.persistentVolumes()) > 0 && values.At[any](w.pod(), "securityContext", "fsGroup") == nil
}

// setUser runs the application as the user, and also each other container that has none. With 0, it does nothing.
func (s *search) setUser(ctx context.Context, user int64) error {
	if user == 0 {
		return nil
	}
	withoutUser := func(o outcome) (n int) {
		for _, w := range o.workloads() {
			n += w.countWithoutUser() + oneIf(w.name() == s.application && w.user() != user)
		}
		return n
	}
	if err := s.reduce(ctx, s.securityChanges("runAsUser", user), withoutUser, "from --user"); err != nil {
		return err
	}
	withoutGroup := func(o outcome) (n int) {
		for _, w := range o.workloads() {
			n += oneIf(w.lacksGroup())
		}
		return n
	}
	return s.reduce(ctx, s.securityChanges("fsGroup", user), withoutGroup, "from --user")
}

// securityChanges returns the values that may set a field of a security context, with those for whole pods first.
func (s *search) securityChanges(name string, id int64) []change {
	paths := [][]string{ // library charts read these without a default
		{s.key, "podSecurityContext", name},
		{s.key, "defaultPodOptions", "securityContext", name},
	}
	for _, path := range s.activePaths() {
		i := slices.IndexFunc(path, func(key string) bool { return strings.HasSuffix(strings.ToLower(key), "securitycontext") })
		if last(path) == name {
			paths = append(paths, path)
		} else if i >= 0 {
			paths = append(paths, child(path[:i+1], name))
		}
	}
	var pods, others, switches []change
	for _, path := range s.activePaths() {
		isSwitch := strings.HasSuffix(strings.ToLower(withinChart(path)), "securitycontext.enabled")
		if isSwitch && values.At[any](s.defaults, path...) == false {
			switches = append(switches, change{{Path: path, Value: true}})
		}
	}
	for _, path := range shallowFirst(paths) {
		if strings.Contains(strings.ToLower(withinChart(path)), "pod") {
			pods = append(pods, change{{Path: path, Value: id}})
		} else {
			others = append(others, change{{Path: path, Value: id}})
		}
	}
	return slices.Concat(pods, others, switches)
}

// checkUser reports the user of each workload, and the values that are proven to set the missing ones.
func (s *search) checkUser(ctx context.Context, requested int64) (items []Item, _ error) {
	application, _ := s.current.server(s.application)
	guess := cmp.Or(application.user(), exampleUser)
	trial := s.fork()
	if requested == 0 {
		if err := trial.setUser(ctx, guess); err != nil {
			return nil, err
		}
	}

	var solved []string
	var fixable, unfixable []workload
	for _, w := range s.current.workloads() {
		fixed, _ := trial.current.Objects.Find(w.ID())
		switch {
		case requested != 0 && w.name() == s.application && w.user() != requested:
			items = append(items, todo(topicUser, "--user has no effect on %s: the chart has no value for it, or values.yaml sets another", w.ID()))
		case !w.needsUser() && !s.current.refuses(w):
			solved = append(solved, fmt.Sprintf("%s runs as %d", w.ID(), w.user()))
		case workload{fixed}.needsUser():
			unfixable = append(unfixable, workload{fixed})
		}

		if w.needsUser() && describeUserProblem(w) != describeUserProblem(workload{fixed}) {
			fixable = append(fixable, w)
		}
	}

	if len(solved) > 0 {
		items = append(items, done(topicUser, "%s", strings.Join(solved, "; ")))
	}

	if len(fixable) > 0 {
		fix := change(except(trial.settings, s.settings))
		item := todo(topicUser, "%s: in values.yaml, set %s", describeUserProblem(fixable...), fix)
		if slices.ContainsFunc(fix, func(one setting) bool { return one.Value == guess }) {
			item.Text += fmt.Sprintf(". %d is a guess: use the ID that the image expects", guess)
		}
		items = append(items, item)
	}

	if len(unfixable) > 0 {
		items = append(items, todo(topicUser, "%s, and no value was found to change that", describeUserProblem(unfixable...)))
	}

	mayNeedRoot := requested != 0 || len(fixable)+len(unfixable) > 0
	if mayNeedRoot && len(items) > 0 {
		items[len(items)-1].Text += ". An image that needs root cannot run"
	}
	return append(items, s.checkRootRequests()...), nil
}

// checkRootRequests leaves a line open for each workload that asked for root before the search changed its values.
func (s *search) checkRootRequests() (items []Item) {
	for _, w := range s.initial.servers() {
		_, remains := s.current.server(w.name())
		asksForRoot := slices.ContainsFunc(w.containers(), func(container any) bool { return w.runAsUser(container) == int64(0) })
		if remains && asksForRoot {
			items = append(items, todo(topicUser, "the chart asks to run %s as root: check that its image works as another user", w.ID()))
		}
	}
	return items
}

func (w workload) needsUser() bool { return w.countWithoutUser() > 0 || w.lacksGroup() }

func describeUserProblem(all ...workload) string {
	var withoutUser, withoutGroup, problems []string
	for _, w := range all {
		if w.countWithoutUser() > 0 {
			withoutUser = append(withoutUser, w.ID().String())
		} else if w.lacksGroup() {
			withoutGroup = append(withoutGroup, w.ID().String())
		}
	}
	if len(withoutUser) > 0 {
		problems = append(problems, joinSorted(withoutUser)+" will not start if the image's user is root or a name")
	}
	if len(withoutGroup) > 0 {
		problems = append(problems, joinSorted(withoutGroup)+" may be unable to write to the PVC")
	}
	return strings.Join(problems, "; ")
}

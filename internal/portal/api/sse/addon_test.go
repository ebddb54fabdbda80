package sse

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/portal/api/addons"
)

// A lagging informer still has the old addon when a stream opens on its replacement.
func TestTopic_SeparatesRecreatedAddon(t *testing.T) {
	t.Parallel()
	addon := func(uid types.UID) *v1alpha1.ZaentrumAddon {
		return &v1alpha1.ZaentrumAddon{Name: "example", UID: uid}
	}
	was, is := addon("old"), addon("new")
	before := addonEvent(was, addons.Registration{}, false)
	open := func(of types.UID, greeted bool) *Subscriber {
		return &Subscriber{events: make(chan *event, maxBehind), uid: of, started: greeted}
	}
	follower, late, recreated := open("old", true), open("old", false), open("new", false)
	topic := &topic{current: was, last: before, subscribers: map[*Subscriber]struct{}{}}
	for _, r := range []*Subscriber{follower, late, recreated} {
		topic.subscribers[r] = struct{}{}
	}
	topic.publish(state{addon: is}, addonEvent(is, addons.Registration{}, false), addons.Registration{})
	topic.sendInitial(func(*Subscriber) bool { return true })
	got := func(r *Subscriber) string {
		var kinds []string
		for len(r.events) > 0 {
			e := <-r.events
			kind, _, _ := strings.Cut(strings.TrimPrefix(string(e.frame), "event: "), "\n")
			if e.id != "" && e.id != before.id {
				kind += " of the new one"
			}
			kinds = append(kinds, kind)
		}
		return strings.Join(kinds, ", ")
	}
	for r, want := range map[*Subscriber]string{follower: "deleted", late: "addon, deleted", recreated: "addon of the new one"} {
		if is := got(r); is != want {
			t.Errorf("got %q, want %q", is, want)
		}
	}
}

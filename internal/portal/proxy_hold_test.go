package portal_test

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/cluster"
)

// longHold keeps a busy machine from ending a hold, and shows that a hold has ended for another reason.
func longHold(o *portal.Options) { o.Proxy.Hold = time.Hour }

// newGapFixture returns a fixture in which the last pod of an addon has just been deleted.
func newGapFixture(t *testing.T, addon string, adjust ...func(*portal.Options)) *podsFixture {
	t.Helper()
	f := newPodsFixture(t, append([]func(*portal.Options){longHold}, adjust...)...)
	old := f.startPod(addon, "old")
	old.waitUntilPicked()
	old.remove()
	f.waitForReplacement(addon, cluster.Replacement{Active: true, NoPod: true})
	return f
}

func (f *podsFixture) waitForReplacement(addon string, want cluster.Replacement) {
	f.t.Helper()
	f.waitForEndpoints(fmt.Sprintf("the replacement is %+v", want), func(e *cluster.Endpoints) bool { return e.Replacement(addon) == want })
}

// pendingPost is a POST whose response has not been read.
type pendingPost struct {
	net.Conn
	b      *fixture
	reader *bufio.Reader
}

// beginPost sends the headers of a POST to notes on its host, or to example in the shared mode.
func (b *fixture) beginPost(addon, token string, headers ...string) pendingPost {
	b.t.Helper()
	headers = append(headers, "Authorization: Bearer "+token)
	text := request(addon, http.MethodPost, "/", headers...)
	if addon == "example" {
		text = "POST " + apiBase + "/ HTTP/1.1\nHost: portal\n" + strings.Join(headers, "\n") + "\n\n"
	}
	conn, reader := b.raw(text)
	return pendingPost{conn, b, reader}
}

// heldPost returns once the proxy has admitted a small POST, and has asked for its body.
func (b *fixture) heldPost(addon, token, body string) pendingPost {
	b.t.Helper()
	p := b.beginPost(addon, token, "Expect: 100-continue", fmt.Sprint("Content-Length: ", len(body)))
	b.must(p.reply().wantStatus(http.StatusContinue))
	_, err := io.WriteString(p, body)
	b.must(err)
	return p
}

func (p pendingPost) reply() reply {
	p.b.t.Helper()
	response, err := http.ReadResponse(p.reader, nil)
	p.b.must(err)
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	p.b.must(err)
	return reply{response.StatusCode, response.Header, body}
}

func (p pendingPost) expectUnavailable(reason string) {
	p.b.t.Helper()
	if r := p.reply(); r.status != http.StatusServiceUnavailable || !strings.Contains(string(r.body), reason) {
		p.b.t.Fatalf("got %s, want 503 with %q", r, reason)
	}
}

func (p *fakePod) received() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.bodies)
}

// There are more requests than the shared mode allows one user to have open.
func TestHold_DeliversEachRequestOnceAndInOrder(t *testing.T) {
	t.Parallel()
	for _, addon := range bothModes {
		t.Run(addon, func(t *testing.T) {
			t.Parallel()
			f := newGapFixture(t, addon)
			var sent []string
			var posts []pendingPost
			for i := range 40 {
				sent = append(sent, fmt.Sprintf("%02d", i))
				posts = append(posts, f.heldPost(addon, f.token, sent[i]))
			}

			next := f.startPod(addon, "new")
			for _, post := range posts {
				f.expectAnswer(post.reply(), "new")
			}
			got := next.received()
			if !slices.Equal(slices.Sorted(slices.Values(got)), sent) {
				t.Fatalf("the pod received %v, want each of %v once", got, sent)
			}
			// Neighbors can swap, the more so on a busy machine.
			if early := got[:len(got)/4]; slices.Contains(early, sent[len(sent)-1]) {
				t.Errorf("the pod received %v, want the order of arrival", got)
			}
		})
	}
}

func TestHold_Ends(t *testing.T) {
	t.Parallel()
	component := func(change func(*v1alpha1.Component)) func(*podsFixture) {
		return func(f *podsFixture) {
			f.setStatus("notes", func(a *v1alpha1.ZaentrumAddon) { change(&a.Status.Components[0]) })
		}
	}
	for name, end := range map[string]func(*podsFixture){
		"30 seconds after the last pod": func(f *podsFixture) { f.skew.Add(int64(30 * time.Second)) },
		"the addon is removed":          func(f *podsFixture) { f.must(f.cluster.Delete(f.t.Context(), f.addon("notes"))) },
		"it is scaled to zero":          component(func(c *v1alpha1.Component) { c.Desired = 0 }),
		"it is failing":                 component(func(c *v1alpha1.Component) { c.Failing = true }),
		"the new pod restarts": func(f *podsFixture) {
			f.addPod("notes", "new").setStatus(func(s *corev1.PodStatus) {
				s.ContainerStatuses = []corev1.ContainerStatus{{Name: "web", RestartCount: 1}}
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newGapFixture(t, "notes")
			post := f.heldPost("notes", f.token, "x")
			end(f)
			post.expectUnavailable("did not become ready")
		})
	}
}

func TestHold_EndsBeforeAShortDrain(t *testing.T) {
	t.Parallel()
	f := newGapFixture(t, "notes", func(o *portal.Options) { o.Proxy.Drain = time.Minute })
	post := f.heldPost("notes", f.token, "x")
	f.portal.Close()
	post.expectUnavailable("did not receive the request")
}

func TestHold_LastsThroughALongDrain(t *testing.T) {
	t.Parallel()
	f := newGapFixture(t, "notes", func(o *portal.Options) { o.Proxy.Drain = 2 * time.Hour })
	post := f.heldPost("notes", f.token, "x")
	f.portal.Close()
	f.startPod("notes", "new")
	f.expectAnswer(post.reply(), "new")
}

func TestHold_LimitsEachRequestsWait(t *testing.T) {
	t.Parallel()
	f := newGapFixture(t, "notes", new(stoppedClock).use, func(o *portal.Options) { o.Proxy.Hold = shortTimeout })
	f.beginPost("notes", f.token).expectUnavailable("did not become ready")
}

func TestHold_LastsWhileBackupStopsAddon(t *testing.T) {
	t.Parallel()
	f := newGapFixture(t, "notes")
	f.setStatus("notes", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Phase = v1alpha1.PhaseInstalling
		a.Status.Components[0].Desired = 0
	})
	post := f.heldPost("notes", f.token, "x")
	f.startPod("notes", "new")
	f.expectAnswer(post.reply(), "new")
}

func TestHold_BeginsWithTheOperatorsAnnouncement(t *testing.T) {
	t.Parallel()
	clock := &stoppedClock{}
	f := newPodsFixture(t, longHold, clock.use)
	old := f.startPod("notes", "old")
	old.waitUntilPicked()
	now := time.Now()
	clock.set(now)
	announce := func(pods string) {
		service := &corev1.Service{}
		f.must(f.cluster.Get(t.Context(), client.ObjectKey{Namespace: f.namespace, Name: "notes"}, service))
		service.Annotations = map[string]string{object.AnnotationStoppingPods: pods}
		f.must(f.cluster.Update(t.Context(), service))
		f.waitForReplacement("notes", cluster.Replacement{Active: true, NoPod: true})
	}

	announce("notes-old")
	post := f.heldPost("notes", f.token, "the change fails")
	clock.set(now.Add(3 * time.Second))
	f.expectAnswer(post.reply(), "old")

	announce("notes-old,notes-worker")
	post = f.heldPost("notes", f.token, "the change succeeds")
	old.remove()
	f.startPod("notes", "new")
	f.expectAnswer(post.reply(), "new")
}

func TestHold_NotAfterCrash(t *testing.T) {
	t.Parallel()
	f := newGapFixture(t, "notes")
	pod := f.startPod("notes", "new")
	pod.waitUntilPicked()
	pod.setReady(corev1.ConditionFalse)
	f.waitForReplacement("notes", cluster.Replacement{NoPod: true})

	f.network.routes.Clear()
	f.beginPost("notes", f.token).expectUnavailable("refused the connection")
}

func TestHold_UsesLingeringPod(t *testing.T) {
	t.Parallel()
	clock := &stoppedClock{}
	f := newPodsFixture(t, longHold, clock.use)
	old := f.startPod("notes", "old")
	old.waitUntilPicked()
	old.terminate()
	f.must(f.cluster.Get(t.Context(), client.ObjectKeyFromObject(old.object), old.object))
	deleted := old.object.DeletionTimestamp.Add(-podGracePeriod)

	clock.set(deleted.Add(6 * time.Second))
	f.waitForReplacement("notes", cluster.Replacement{Active: true, NoPod: true})
	post := f.heldPost("notes", f.token, "x")
	clock.set(deleted.Add(7 * time.Second))
	f.expectAnswer(post.reply(), "old")

	clock.set(deleted.Add(podGracePeriod - 2*time.Second))
	post = f.heldPost("notes", f.token, "x")
	f.startPod("notes", "new")
	f.expectAnswer(post.reply(), "new")
}

// The request's body must survive the failed attempt, so ReverseProxy must neither read nor close it.
func TestHold_AgainWithoutConnection(t *testing.T) {
	t.Parallel()
	for _, addon := range bothModes {
		t.Run(addon, func(t *testing.T) {
			t.Parallel()
			f := newGapFixture(t, addon)
			next := f.addPod(addon, "new")
			next.setReady(corev1.ConditionTrue) // it has no readiness probe
			next.waitUntilPicked()

			post := f.heldPost(addon, f.token, "whole body")
			next.listen()
			f.expectAnswer(post.reply(), "new")
			if got := next.received(); !slices.Equal(got, []string{"whole body"}) {
				t.Errorf("the pod received %q", got)
			}
		})
	}
}

func TestHold_NeverRepeatsSentRequest(t *testing.T) {
	t.Parallel()
	f := newGapFixture(t, "notes")
	post := f.heldPost("notes", f.token, "x")
	next := f.addPod("notes", "new")
	next.with(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
	next.listen()
	next.setReady(corev1.ConditionTrue)

	f.must(post.reply().wantStatus(http.StatusBadGateway))
	next.mu.Lock()
	defer next.mu.Unlock()
	if len(next.seen) != 1 {
		t.Errorf("the pod received the request %d times", len(next.seen))
	}
}

func TestHold_SignInComesFirst(t *testing.T) {
	t.Parallel()
	for _, addon := range bothModes {
		f := newGapFixture(t, addon)
		expired := f.issuer.token(map[string]any{"exp": time.Now().Add(-time.Hour).Unix()})
		f.must(f.beginPost(addon, expired).reply().wantStatus(http.StatusUnauthorized))
	}
}

func TestHold_ChecksAccessAgain(t *testing.T) {
	t.Parallel()
	deployRoute := func(addon string, route v1alpha1.Route) func(*podsFixture) {
		return func(f *podsFixture) {
			f.setRoute(addon, route, true)
			f.eventually("the server has cached the route", func() error {
				if cached, _ := f.portal.Cluster().Cached(addon); !route.Equal(cached.DeployedRoute()) {
					return fmt.Errorf("it has %+v", cached.DeployedRoute())
				}
				return nil
			})
		}
	}
	for name, tc := range map[string]struct {
		addon  string
		change func(*podsFixture)
	}{
		"the user is blocked": {"notes", func(f *podsFixture) { f.patchUser("id-dev", `{"blocked": true}`) }},
		"another user header": {"notes", deployRoute("notes", v1alpha1.Route{Mode: v1alpha1.RouteIsolated, PublicPaths: []string{"/v1"}, UserHeader: "X-Login"})},
		"it becomes isolated": {"example", deployRoute("example", v1alpha1.Route{Mode: v1alpha1.RouteIsolated})},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newGapFixture(t, tc.addon)
			post := f.heldPost(tc.addon, f.userToken("dev"), "x")
			tc.change(f)
			next := f.startPod(tc.addon, "new")
			post.expectUnavailable("access to it changed")
			if r := next.last(); r != nil {
				t.Errorf("the pod received a request with the headers %v", r.Header)
			}
		})
	}
}

func TestHold_LimitsHeldRequests(t *testing.T) {
	t.Parallel()
	f := newGapFixture(t, "notes", func(o *portal.Options) {
		o.Proxy.Held = 3
		o.Proxy.Hosts = 4 // two for each user
	})
	var posts []pendingPost
	for range 3 {
		posts = append(posts, f.heldPost("notes", f.token, "x"))
	}
	f.beginPost("notes", f.token).expectUnavailable("too many requests are waiting")
	f.expectAnswer(f.post("wiki"), "hello")

	// The limit on open requests applies once they are sent.
	arrived := make(chan struct{}, len(posts))
	finish := make(chan struct{})
	release := sync.OnceFunc(func() { close(finish) })
	defer release()
	next := f.addPod("notes", "new")
	next.with(func(http.ResponseWriter, *http.Request) {
		arrived <- struct{}{}
		<-finish
	})
	next.listen()
	next.setReady(corev1.ConditionTrue)
	<-arrived
	<-arrived
	f.must(f.post("wiki").wantStatus(http.StatusTooManyRequests))
	release()
}

func TestHold_DropsAbandonedRequest(t *testing.T) {
	t.Parallel()
	f := newGapFixture(t, "notes")
	abandoned := f.heldPost("notes", f.token, "abandoned")
	f.must(abandoned.Conn.(*net.TCPConn).CloseWrite())
	abandoned.expectUnavailable("did not receive the request")

	retry := f.heldPost("notes", f.token, "retry")
	next := f.startPod("notes", "new")
	f.expectAnswer(retry.reply(), "new")
	if got := next.received(); !slices.Equal(got, []string{"retry"}) {
		t.Errorf("the pod received %q, want only the retry", got)
	}
}

func TestHold_DeliversLargeUploadWhole(t *testing.T) {
	t.Parallel()
	f := newGapFixture(t, "notes", func(o *portal.Options) { o.Proxy.Held = 1 })
	body := strings.Repeat("0123456789abcdef", 1<<16)
	// One of the two is refused, which shows that the other is held.
	replies := make(chan reply, 2)
	for range cap(replies) {
		post := f.beginPost("notes", f.token, fmt.Sprint("Content-Length: ", len(body)))
		go func() { _, _ = io.WriteString(post, body) }()
		go func() { replies <- post.reply() }()
	}
	f.must((<-replies).wantStatus(http.StatusServiceUnavailable))

	next := f.startPod("notes", "new")
	f.expectAnswer(<-replies, "new")
	if got := next.received(); !slices.Equal(got, []string{body}) {
		t.Errorf("the pod received %d requests, want one with the whole body", len(got))
	}
}

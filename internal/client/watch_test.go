package client

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/test/tier"
)

// fastPolling polls quickly, with an idle timeout long enough for a slow machine.
func fastPolling(o *Options) { idleTimeout(time.Minute)(o) }

func idleTimeout(silence time.Duration) func(*Options) {
	return func(o *Options) {
		o.Poll, o.PollList, o.IdleTimeout = 10*time.Millisecond, 10*time.Millisecond, silence
	}
}

// eventServer serves the scripts as successive streams. It also serves the addon, and counts those reads.
func eventServer(t *testing.T, scripts ...http.HandlerFunc) (*Client, *atomic.Int32) {
	t.Helper()
	return eventServerFor(t, fastPolling, scripts...)
}

func eventServerFor(t *testing.T, options func(*Options), scripts ...http.HandlerFunc) (*Client, *atomic.Int32) {
	t.Helper()
	var opened, read atomic.Int32
	c := newTestClient(t, func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, "/events") {
			send(200, "application/json", fmt.Sprintf(`{"name":"example","generation":%d}`, 100+read.Add(1)))(w, r)
			return
		}
		n := int(opened.Add(1)) - 1
		scripts[min(n, len(scripts)-1)](w, r)
	}, options)
	return c, &read
}

func events(text string) http.HandlerFunc { return send(200, "text/event-stream", text) }

// generations watches until generation last, and returns all that it saw.
func generations(t *testing.T, c *Client, last int64) ([]int64, error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	var all []int64
	err := c.Watch(ctx, "example", func(a *Response[apitype.AddonChart]) (bool, error) {
		all = append(all, a.Doc.Generation)
		return a.Doc.Generation == last, nil
	})
	return all, err
}

func addonEvent(id string, generation int) string {
	return fmt.Sprintf("event: addon\nid: %s\ndata: {\"name\":\"example\",\"generation\":%d}\n\n", id, generation)
}

func TestWatch_ResumesStream(t *testing.T) {
	t.Parallel()
	var resumed atomic.Value
	c, read := eventServer(t,
		events("retry: 1000\n\n: hello\n\n"+addonEvent("a", 1)+addonEvent("b", 2)+"event: addon\ndata: {\"gen"),
		func(w http.ResponseWriter, r *http.Request) {
			resumed.Store(r.Header.Get("Last-Event-ID") + " " + r.Header.Get("Authorization"))
			events("event: unknown\ndata: x\n\nevent: end\ndata: {\"reason\":\"shutdown\"}\n\n")(w, r)
		},
		events(strings.ReplaceAll(addonEvent("c", 3), "\n", "\r\n")),
	)
	got, err := generations(t, c, 3)
	if err != nil || fmt.Sprint(got) != "[1 2 3]" || resumed.Load() != "b Bearer "+token || read.Load() != 0 {
		t.Errorf("got %v, %v, resumed with %v, read %d times", got, err, resumed.Load(), read.Load())
	}
}

func TestWatch_ReportsDeletion(t *testing.T) {
	t.Parallel()
	c, _ := eventServer(t, events(addonEvent("a", 1)+"event: deleted\ndata: {\"name\":\"example\"}\n\n"))
	_, err := generations(t, c, 9)
	wantFault(t, err, fault.NotFound, "example was removed")
}

func TestWatch_ReturnsCallbackError(t *testing.T) {
	t.Parallel()
	enough := errors.New("enough")
	c, _ := eventServer(t, events(addonEvent("a", 1)))
	err := c.Watch(t.Context(), "example", func(*Response[apitype.AddonChart]) (bool, error) { return false, enough })
	if !errors.Is(err, enough) {
		t.Errorf("got %v", err)
	}
}

func TestWatch_FallsBackToPolling(t *testing.T) {
	t.Parallel()
	silence := func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		w.WriteHeader(http.StatusOK)
		_ = http.NewResponseController(w).Flush()
		<-r.Context().Done()
	}
	silent := idleTimeout(300 * time.Millisecond)
	for name, tc := range map[string]struct {
		options func(*Options)
		stream  http.HandlerFunc
	}{
		"a server without streams":   {fastPolling, send(404, apitype.ProblemType, `{"status":404,"code":"not-found","detail":"no such endpoint"}`)},
		"too many streams":           {fastPolling, send(429, apitype.ProblemType, `{"status":429,"code":"rate-limited"}`)},
		"a busy server":              {fastPolling, send(503, apitype.ProblemType, `{"status":503,"code":"busy"}`)},
		"another document":           {fastPolling, send(200, "application/json", `{}`)},
		"a proxy that buffers":       {silent, silence},
		"a proxy that holds headers": {silent, func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }},
		"streams that end at once":   {fastPolling, events(": hello\n\n")},
		"malformed events":           {fastPolling, events("event: addon\ndata: nonsense\n\n")},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c, read := eventServerFor(t, tc.options, tc.stream)
			got, err := generations(t, c, 103)
			if err != nil || fmt.Sprint(got) != "[101 102 103]" || read.Load() != 3 {
				t.Errorf("got %v, %v, read %d times", got, err, read.Load())
			}
		})
	}
}

func TestWatch_StopsOnPermanentError(t *testing.T) {
	t.Parallel()
	c, read := eventServer(t, send(403, apitype.ProblemType, `{"status":403,"code":"forbidden","detail":"no admin"}`))
	_, err := generations(t, c, 9)
	wantFault(t, err, fault.Forbidden, "no admin")
	if read.Load() != 0 {
		t.Errorf("read %d times", read.Load())
	}
	gone := newTestClient(t, send(404, apitype.ProblemType, `{"status":404,"code":"not-found","detail":"there is no chart addon example"}`), fastPolling)
	_, err = generations(t, gone, 9)
	wantFault(t, err, fault.NotFound, "no chart addon")
}

func TestWatch_ReconnectsWhenIdle(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c, _ := eventServerFor(t, idleTimeout(firstByteTimeout), func(w http.ResponseWriter, r *http.Request) {
		events(addonEvent("a", 1))(w, r)
		_ = http.NewResponseController(w).Flush()
		<-r.Context().Done()
	}, events(addonEvent("b", 2)))
	if got, err := generations(t, c, 2); err != nil || fmt.Sprint(got) != "[1 2]" {
		t.Errorf("got %v, %v", got, err)
	}
}

func TestWatch_StopsOnCancel(t *testing.T) {
	t.Parallel()
	why := errors.New("interrupted")
	ctx, cancel := context.WithCancelCause(t.Context())
	c, _ := eventServer(t, func(w http.ResponseWriter, r *http.Request) {
		events(addonEvent("a", 1))(w, r)
		_ = http.NewResponseController(w).Flush()
		<-r.Context().Done()
	})
	err := c.Watch(ctx, "example", func(*Response[apitype.AddonChart]) (bool, error) {
		cancel(why)
		return false, nil
	})
	if !errors.Is(err, why) {
		t.Errorf("got %v", err)
	}
}

// lists watches until the joined addon names equal last, and returns all lists that it saw.
func lists(t *testing.T, c *Client, last string) ([]string, error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	var all []string
	err := c.WatchList(ctx, func(a *Response[apitype.Addons]) (bool, error) {
		var names []string
		for _, one := range a.Doc.Addons {
			names = append(names, one.Name)
		}
		all = append(all, strings.Join(names, "+"))
		return all[len(all)-1] == last, nil
	})
	return all, err
}

func TestWatchList_ResumesStream(t *testing.T) {
	t.Parallel()
	var opened atomic.Int32
	var resumed atomic.Value
	c := newTestClient(t, func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path != apitype.PathAddons+"/events":
			t.Errorf("%s %s", r.Method, r.URL)
		case opened.Add(1) == 1:
			events("event: addons\nid: a\ndata: {\"addons\":[]}\n\nevent: deleted\ndata: {}\n\n"+
				"event: addons\nid: b\ndata: {\"addons\":[{\"name\":\"one\"}]}\n\nevent: end\ndata: {\"reason\":\"slow\"}\n\n")(w, r)
		default:
			resumed.Store(r.Header.Get("Last-Event-ID"))
			events("event: addons\nid: c\ndata: {\"addons\":[{\"name\":\"one\"},{\"name\":\"two\"}]}\n\n")(w, r)
		}
	}, fastPolling)
	got, err := lists(t, c, "one+two")
	if err != nil || fmt.Sprintf("%q", got) != `["" "one" "one+two"]` || resumed.Load() != "b" {
		t.Errorf("got %q, %v, resumed with %v", got, err, resumed.Load())
	}
}

func TestWatchList_FallsBackToPolling(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		options func(*Options)
		refusal http.HandlerFunc
	}{
		"a server without streams":    {fastPolling, send(405, apitype.ProblemType, `{"status":405,"code":"malformed","detail":"method not allowed"}`)},
		"another server":              {fastPolling, send(404, apitype.ProblemType, `{"status":404,"code":"not-found","detail":"no such endpoint"}`)},
		"too many streams":            {fastPolling, send(429, apitype.ProblemType, `{"status":429,"code":"rate-limited"}`)},
		"a proxy that never responds": {idleTimeout(300 * time.Millisecond), func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var read atomic.Int32
			c := newTestClient(t, func(w http.ResponseWriter, r *http.Request) {
				if strings.HasSuffix(r.URL.Path, "/events") {
					tc.refusal(w, r)
					return
				}
				send(200, "application/json", fmt.Sprintf(`{"addons":[{"name":"n%d"}]}`, read.Add(1)))(w, r)
			}, tc.options)
			got, err := lists(t, c, "n3")
			if err != nil || fmt.Sprint(got) != "[n1 n2 n3]" {
				t.Errorf("got %v, %v", got, err)
			}
		})
	}
}

func TestWatchList_SurvivesRestart(t *testing.T) {
	t.Parallel()
	const away = `{"status":502,"code":"cluster-failed","detail":"away"}`
	for name, tc := range map[string]struct {
		failures int32
		code     fault.Code
	}{
		"a few failures": {maxFailures, ""},
		"too many":       {maxFailures + 1, fault.Cluster},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var read atomic.Int32
			c := newTestClient(t, func(w http.ResponseWriter, r *http.Request) {
				switch {
				case strings.HasSuffix(r.URL.Path, "/events"):
					send(405, apitype.ProblemType, `{"status":405,"code":"malformed"}`)(w, r)
				case read.Add(1) <= tc.failures:
					send(502, apitype.ProblemType, away)(w, r)
				default:
					send(200, "application/json", `{"addons":[{"name":"there"}]}`)(w, r)
				}
			}, fastPolling)
			if _, err := lists(t, c, "there"); fault.CodeOf(err) != tc.code {
				t.Errorf("got %v", err)
			}
		})
	}
}

func TestWatch_OutlastsOutage(t *testing.T) {
	t.Parallel()
	var requests, notes atomic.Int32
	c := newTestClient(t, func(w http.ResponseWriter, r *http.Request) {
		switch n := requests.Add(1); {
		case n == 1:
			events(addonEvent("a", 1))(w, r)
		case n < 10*maxFailures:
			send(502, "text/html", "Bad Gateway")(w, r)
		default:
			send(200, "application/json", `{"name":"example","generation":2}`)(w, r)
		}
	}, fastPolling, func(o *Options) { o.OnOutage = func(error) { notes.Add(1) } })
	if got, err := generations(t, c, 2); err != nil || fmt.Sprint(got) != "[1 2]" || notes.Load() != 1 || c.Outage() != nil {
		t.Errorf("got %v, %v after %d notes; outage %v", got, err, notes.Load(), c.Outage())
	}
}

package sse

import (
	"context"
	"net/http"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/auth"
)

// Message is an event of a Feed. ID is optional.
type Message struct {
	Event, ID string
	Data      any
}

// End returns the message that closes a stream.
func End(reason apitype.EndReason) Message {
	return Message{Event: apitype.EventEnd, Data: apitype.StreamEnd{Reason: reason}}
}

// Feed produces the events of a single stream.
type Feed interface {
	// Run sends messages and returns the last one, which is ignored if ctx is done. send blocks while the client is
	// behind.
	Run(ctx context.Context, send func(Message)) Message
	Close()
}

// ServeFeed is like Serve, for a stream that is not shared. It closes the feed.
func (h *Hub) ServeFeed(w http.ResponseWriter, r *http.Request, from auth.Caller, feed Feed) {
	defer feed.Close()
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	feedCtx, stopFeed := context.WithCancel(ctx)
	defer stopFeed()
	defer context.AfterFunc(h.stopped, stopFeed)()

	events, done := make(chan *event), make(chan struct{})
	push := func(m Message, final bool) {
		select {
		case events <- &event{frame: frame(m.Event, m.ID, encode(m.Data)), final: final}:
		case <-ctx.Done():
		}
	}
	go func() {
		defer close(done)
		last := feed.Run(feedCtx, func(m Message) { push(m, false) })
		if feedCtx.Err() != nil {
			last = End(apitype.EndShutdown)
		}
		push(last, true)
	}()
	h.Serve(w, r, from, &Subscriber{events: events, unsubscribe: cancel})
	<-done
}

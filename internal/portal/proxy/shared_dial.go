package proxy

import (
	"context"
	"net"
	"sync"
	"time"
)

// sharedRedial limits the wait for the later attempts, whose refusals Linux may delay; see sharedDialer.
var sharedRedial = Redial{AfterFailure: RedialTime + 400*time.Millisecond}

// sharedDialer keeps the 503 of a shared addon prompt. A Service without endpoints refuses connections with ICMP errors,
// and Linux limits those to about one a second. Further attempts would use them up, and delay every later request's
// refusal by seconds. So an address gets only one attempt for as long as it is down.
type sharedDialer struct {
	dialOnce func(ctx context.Context, network, addr string) (net.Conn, error)
	// down has the addresses whose last connection has failed.
	down sync.Map
}

func (d *sharedDialer) dial(ctx context.Context, network, addr string) (conn net.Conn, err error) {
	attempt := func(ctx context.Context) (net.Conn, error) { return d.dialOnce(ctx, network, addr) }
	if _, isDown := d.down.Load(addr); isDown {
		conn, err = attempt(ctx)
	} else {
		conn, err = sharedRedial.connect(ctx, attempt)
	}

	if err == nil {
		d.down.Delete(addr)
	} else if ctx.Err() == nil && routingMayLag(err) {
		d.down.Store(addr, true)
	}
	return conn, err
}

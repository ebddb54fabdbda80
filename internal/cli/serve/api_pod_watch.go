package serve

import (
	"net"
	"net/http"
	"time"

	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// With these, a silent connection is closed after seven seconds instead of client-go's 45. The Kubernetes API server
// answers pings without queuing them, so slow requests do not close it.
const (
	podWatchPingInterval = 2 * time.Second
	podWatchPingTimeout  = 5 * time.Second
)

// podWatchClient returns the client with which the proxy watches pods and Services. Once its cache is stale, a pod's
// address may belong to another addon, so it has a connection of its own that is checked more often.
func podWatchClient(config *rest.Config, o client.Options) (client.WithWatch, error) {
	config = portalConfig(config)
	if config.Dial == nil { // without a dialer, client-go shares the transport with other clients
		config.Dial = (&net.Dialer{Timeout: 30 * time.Second}).DialContext
	}
	config.Wrap(func(transport http.RoundTripper) http.RoundTripper {
		shortenPings(transport)
		return transport
	})
	return client.NewWithWatch(config, o)
}

// shortenPings changes client-go's own transport, because a replacement would not reload rotated certificates.
func shortenPings(transport http.RoundTripper) {
	switch t := transport.(type) {
	case *http.Transport:
		t.HTTP2 = &http.HTTP2Config{SendPingTimeout: podWatchPingInterval, PingTimeout: podWatchPingTimeout}
	case utilnet.RoundTripperWrapper:
		shortenPings(t.WrappedRoundTripper())
	}
}

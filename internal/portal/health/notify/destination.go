package notify

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
)

// KeyHeartbeat is the key of the heartbeat's URL.
const KeyHeartbeat = "heartbeat"

const (
	requestTimeout = 10 * time.Second
	// unknownCheck is the body with which Healthchecks.io discards a ping, although its status is 200.
	unknownCheck = "OK (not found)"
)

// ErrNoSecret means that the mounted directory has no keys.
var ErrNoSecret = errors.New("the Secret is missing or empty")

// Destinations are the URLs in the notification Secret. They are credentials, so no error quotes them or a response.
type Destinations struct {
	// Format is empty if the Secret has only a heartbeat.
	Format              string
	messages, heartbeat string
}

// Load reads the Secret's keys from the directory in which it is mounted.
func Load(dir fs.FS) (Destinations, error) {
	var d Destinations
	entries, _ := fs.ReadDir(dir, ".") // a missing directory is reported like an empty one
	known := strings.Join(slices.Sorted(maps.Keys(formats)), ", ") + " or " + KeyHeartbeat
	for _, entry := range entries {
		key := entry.Name()
		if strings.HasPrefix(key, ".") { // the kubelet's own entries
			continue
		}
		if formats[key] == nil && key != KeyHeartbeat {
			return Destinations{}, fmt.Errorf("the Secret has the unknown key %q; use %s", key, known)
		}
		address, err := readURL(dir, key)
		switch {
		case err != nil:
			return Destinations{}, err
		case key == KeyHeartbeat:
			d.heartbeat = address
		case d.Format != "":
			return Destinations{}, fmt.Errorf("the Secret has the keys %s and %s; keep one of them", d.Format, key)
		default:
			d.Format, d.messages = key, address
		}
	}
	if d == (Destinations{}) {
		return d, fmt.Errorf("%w; it needs the key %s", ErrNoSecret, known)
	}
	return d, nil
}

func readURL(dir fs.FS, key string) (string, error) {
	content, err := fs.ReadFile(dir, key)
	if err != nil {
		return "", fmt.Errorf("cannot read the key %s of the Secret", key)
	}
	address := strings.TrimSpace(strings.TrimPrefix(string(content), "\ufeff"))
	u, err := url.Parse(address)
	if err != nil || u.Host == "" || !slices.Contains([]string{"https", "http"}, u.Scheme) {
		return "", fmt.Errorf("the key %s of the Secret is not an https:// or http:// URL", key)
	}
	return address, nil
}

// HasHeartbeat reports whether the Secret has a heartbeat URL.
func (d Destinations) HasHeartbeat() bool { return d.heartbeat != "" }

// Send delivers a message once.
func (d Destinations) Send(ctx context.Context, m *Message) error {
	header, body := formats[d.Format](m)
	_, err := request(ctx, http.MethodPost, d.messages, header, body)
	if err != nil && d.wrongFormatForDiscord() {
		return fmt.Errorf("%w; for Discord, use the key slack and end the URL's path with /slack", err)
	}
	return err
}

// wrongFormatForDiscord reports whether the URL has the path of a Discord webhook that cannot accept the format.
func (d Destinations) wrongFormatForDiscord() bool {
	path, _, _ := strings.Cut(d.messages, "?")
	compatible := d.Format == "slack" && strings.HasSuffix(path, "/slack")
	return strings.Contains(path, "/api/webhooks/") && !compatible
}

// Beat requests the heartbeat URL.
func (d Destinations) Beat(ctx context.Context) error {
	answer, err := request(ctx, http.MethodGet, d.heartbeat, nil, nil)
	if err != nil {
		return err
	}
	if answer == unknownCheck {
		return errors.New("the service does not know this check")
	}
	return nil
}

// request returns the first bytes of the response.
func request(ctx context.Context, method, address string, header http.Header, body []byte) (string, error) {
	r, err := http.NewRequestWithContext(ctx, method, address, bytes.NewReader(body))
	if err != nil {
		return "", errors.New("the URL is invalid")
	}
	maps.Copy(r.Header, header)
	r.Header.Set("User-Agent", "zae")
	client := http.Client{
		Timeout:   requestTimeout,
		Transport: &http.Transport{Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true},
		// A redirect to a sign-in page would drop the message and report success.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	response, err := client.Do(r)
	if err != nil {
		return "", withoutURL(err)
	}
	defer response.Body.Close()
	if response.StatusCode >= http.StatusMultipleChoices {
		return "", fmt.Errorf("the destination responded with status %d", response.StatusCode)
	}
	start, _ := io.ReadAll(io.LimitReader(response.Body, int64(len(unknownCheck)))) // the status has confirmed the delivery
	return string(start), nil
}

func withoutURL(err error) error {
	var dns *net.DNSError
	var certificate *tls.CertificateVerificationError
	switch {
	case errors.As(err, &dns):
		return errors.New("cannot resolve the destination's host")
	case errors.As(err, &certificate):
		return errors.New("the destination's certificate is not valid or not trusted; for a private CA, set the value privateCA")
	case errors.Is(err, context.DeadlineExceeded):
		return errors.New("the destination timed out")
	}
	return errors.New("cannot connect to the destination")
}

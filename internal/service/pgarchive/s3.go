package pgarchive

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/aws/aws-sdk-go-v2/aws"
	sigv4 "github.com/aws/aws-sdk-go-v2/aws/signer/v4"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
)

// The keys of a Secret for an object store, which are also the AWS CLI's environment variables.
const (
	KeyAccessKeyID     = "AWS_ACCESS_KEY_ID"
	KeySecretAccessKey = "AWS_SECRET_ACCESS_KEY"
	KeySessionToken    = "AWS_SESSION_TOKEN"
	KeyRegion          = "AWS_REGION"
	KeyDefaultRegion   = "AWS_DEFAULT_REGION"
	KeyCA              = "ca.crt"
)

const (
	requestTimeout = 30 * time.Second
	maxDocument    = 4 << 20
)

// ErrNoBucket means that the bucket of the destination does not exist.
var ErrNoBucket = errors.New("the bucket does not exist")

var errNotFound = errors.New("a file is missing from the archive")

// Store is a backup destination in an S3-compatible object store. Its errors quote neither credentials nor responses.
type Store struct {
	endpoint, bucket, prefix, region string
	secret                           func(key string) string
	client                           *http.Client
}

// Open prepares requests to a destination. secret returns the value of a Key constant, or "". The store takes over transport.
func Open(storage servicesv1.ObjectStorage, secret func(key string) string, transport *http.Transport) (*Store, error) {
	location, ok := strings.CutPrefix(storage.Destination, "s3://")
	bucket, prefix, _ := strings.Cut(strings.TrimSuffix(location, "/")+"/", "/")
	if !ok || bucket == "" {
		return nil, errors.New("the destination must have the form s3://BUCKET[/PATH]")
	}
	if ca := secret(KeyCA); ca != "" {
		transport.TLSClientConfig = &tls.Config{RootCAs: x509.NewCertPool(), MinVersion: tls.VersionTLS12}
		if !transport.TLSClientConfig.RootCAs.AppendCertsFromPEM([]byte(ca)) {
			return nil, errors.New("the CA bundle has no PEM certificate")
		}
	}
	transport.DisableKeepAlives, transport.DisableCompression = true, true
	return &Store{
		endpoint: strings.TrimSuffix(storage.Endpoint, "/"),
		bucket:   bucket,
		prefix:   prefix,
		secret:   secret,
		region:   cmp.Or(secret(KeyRegion), secret(KeyDefaultRegion), "us-east-1"),
		client: &http.Client{
			Transport:     transport,
			Timeout:       requestTimeout,
			CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
		},
	}, nil
}

var regionName = lazy.Regexp(`^[-a-z0-9]+$`)

// do sends a request for a key of the bucket. The caller closes the body.
func (s *Store) do(ctx context.Context, method, key string, query url.Values, body []byte) (io.ReadCloser, error) {
	for redirected := false; ; redirected = true {
		if s.endpoint == "" && !regionName().MatchString(s.region) {
			return nil, errors.New("invalid region")
		}

		path := "/" + s.bucket + "/" + strings.NewReplacer("+", "%20", "%2F", "/").Replace(url.QueryEscape(key))
		address := cmp.Or(s.endpoint, "https://s3."+s.region+".amazonaws.com") + path
		request, err := http.NewRequestWithContext(ctx, method, address, bytes.NewReader(body))
		if err != nil {
			return nil, errors.New("invalid endpoint")
		}
		request.URL.RawQuery = query.Encode()

		if err := s.sign(request, body); err != nil {
			return nil, errors.New("cannot sign the request")
		}

		response, err := s.client.Do(request)
		if err != nil {
			return nil, connectionError(err)
		}
		if response.StatusCode == http.StatusOK {
			return response.Body, nil
		}
		_ = response.Body.Close()
		switch region := response.Header.Get("X-Amz-Bucket-Region"); {
		case region != "" && region != s.region && !redirected:
			s.region = region
		case response.StatusCode == http.StatusNotFound && key != "" && method == http.MethodGet:
			return nil, errNotFound
		case response.StatusCode == http.StatusNotFound:
			return nil, ErrNoBucket
		case response.StatusCode == http.StatusForbidden, response.StatusCode == http.StatusUnauthorized:
			return nil, errors.New("the object store rejected the credentials, or they lack a permission for the bucket")
		case response.StatusCode == http.StatusBadRequest:
			return nil, fmt.Errorf("the object store returned HTTP status 400; if it requires a region, set %s in the Secret", KeyRegion)
		default:
			return nil, fmt.Errorf("the object store returned HTTP status %d", response.StatusCode)
		}
	}
}

// connectionError names the cause of a failed request. It omits err's text, which quotes the URL and varies between attempts.
func connectionError(err error) error {
	if _, untrusted := errors.AsType[*tls.CertificateVerificationError](err); untrusted {
		return errors.New("the endpoint's certificate is not trusted")
	}

	const failed = "cannot connect to the endpoint"
	if _, unresolved := errors.AsType[*net.DNSError](err); unresolved {
		return errors.New(failed + ": cannot resolve its host name")
	}
	if errors.Is(err, syscall.ECONNREFUSED) {
		return errors.New(failed + ": connection refused")
	}
	if netErr, ok := errors.AsType[net.Error](err); ok && netErr.Timeout() {
		return errors.New(failed + ": timed out")
	}
	return errors.New(failed)
}

// sign adds an AWS Signature Version 4.
func (s *Store) sign(r *http.Request, body []byte) error {
	payload := fmt.Sprintf("%x", sha256.Sum256(body))
	r.Header.Set("X-Amz-Content-Sha256", payload)
	credentials := aws.Credentials{AccessKeyID: s.secret(KeyAccessKeyID), SecretAccessKey: s.secret(KeySecretAccessKey), SessionToken: s.secret(KeySessionToken)}
	// Unlike other services, S3 signs the path as it is sent.
	signer := sigv4.NewSigner(func(o *sigv4.SignerOptions) { o.DisableURIPathEscaping = true })
	return signer.SignHTTP(r.Context(), credentials, r, payload, "s3", s.region, time.Now())
}

// readDocument reads a small response.
func (s *Store) readDocument(ctx context.Context, key string, query url.Values) ([]byte, error) {
	body, err := s.do(ctx, http.MethodGet, key, query, nil)
	if err != nil {
		return nil, err
	}
	defer func() { _ = body.Close() }()
	data, err := io.ReadAll(io.LimitReader(body, maxDocument))
	if err != nil {
		return nil, errors.New("the object store's response is incomplete")
	}
	return data, nil
}

// list returns the sorted names in a directory of the destination that start with prefix. dir is empty or ends with a slash.
func (s *Store) list(ctx context.Context, dir, prefix string) (names []string, _ error) {
	query := url.Values{"list-type": {"2"}, "delimiter": {"/"}, "prefix": {s.prefix + dir + prefix}}
	for {
		data, err := s.readDocument(ctx, "", query)
		if err != nil {
			return nil, err
		}
		var page struct {
			XMLName               xml.Name `xml:"ListBucketResult"`
			Files                 []string `xml:"Contents>Key"`
			Dirs                  []string `xml:"CommonPrefixes>Prefix"`
			IsTruncated           bool
			NextContinuationToken string
		}
		if xml.Unmarshal(data, &page) != nil || (page.IsTruncated && page.NextContinuationToken == "") {
			return nil, errors.New("the endpoint's response is not a complete S3 listing")
		}
		for _, key := range slices.Concat(page.Files, page.Dirs) {
			if name := strings.TrimSuffix(strings.TrimPrefix(key, s.prefix+dir), "/"); name != "" {
				names = append(names, name)
			}
		}
		if !page.IsTruncated {
			slices.Sort(names)
			return names, nil
		}
		query.Set("continuation-token", page.NextContinuationToken)
	}
}

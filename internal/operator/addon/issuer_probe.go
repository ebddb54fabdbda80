package addon

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
)

const (
	// maxIssuerWait starts once a requested certificate is issued. There is a limit, because pods may reach what the operator cannot.
	maxIssuerWait      = 3 * time.Minute
	issuerProbeTimeout = 5 * time.Second
)

// issuerState tracks whether an addon's OpenID Connect issuer can be reached from the pod network.
type issuerState struct {
	waitingSince, probedAt time.Time
	running                atomic.Bool
	result                 atomic.Pointer[condition]
}

// awaitIssuer holds the apply that turns on OpenID Connect until the issuer answers, because many applications read its
// configuration only when they start. It returns nil if the apply can proceed.
func (r *reconciler) awaitIssuer(a *v1alpha1.ZaentrumAddon, p *engine.Previewed) *outcome {
	s := &r.state(a).issuer
	if r.probes.prober == nil || !p.PlannedRoute().HasOIDC() || a.DeployedRoute().HasOIDC() {
		s.waitingSince = time.Time{}
		return nil
	}
	if s.waitingSince.IsZero() || meta.IsStatusConditionFalse(a.Status.Conditions, v1alpha1.ConditionCertificateReady) {
		s.waitingSince = r.now()
	}
	result := r.probeIssuer(a, clusterRetry)
	message := "waiting for the addon's OpenID Connect issuer"
	if result != nil {
		if result.status == metav1.ConditionTrue || r.now().Sub(s.waitingSince) >= maxIssuerWait {
			return nil
		}
		message += ": " + result.message
	}
	o := planOutcome(a, p)
	o.phase = v1alpha1.PhaseInstalling
	o.message = message
	o.ready = condition{metav1.ConditionFalse, reasonProgressing, message}
	return o
}

// refreshIssuer probes a deployed issuer, and ends the steady state if the status lacks the result.
func (r *reconciler) refreshIssuer(a *v1alpha1.ZaentrumAddon) {
	if r.probes.prober == nil || !a.DeployedRoute().HasOIDC() || !r.apps.Enabled() {
		return
	}
	reported := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionIssuerReachable)
	result := r.probeIssuer(a, slowRetry)
	if result == nil {
		return
	}
	if reported == nil || reported.Reason != result.reason {
		r.state(a).steady = nil
	}
}

// setIssuerCondition sets IssuerReachable in the next status. Until a probe has a result, the status keeps its own.
func (r *reconciler) setIssuerCondition(s *v1alpha1.ZaentrumAddonStatus, a *v1alpha1.ZaentrumAddon) {
	deployed := s.Route != nil && s.Route.HasOIDC()
	awaited := s.Phase == v1alpha1.PhaseInstalling && !r.state(a).issuer.waitingSince.IsZero()
	if !deployed && !awaited {
		meta.RemoveStatusCondition(&s.Conditions, v1alpha1.ConditionIssuerReachable)
	} else if result := r.state(a).issuer.result.Load(); result != nil {
		setCondition(s, a, v1alpha1.ConditionIssuerReachable, *result, metav1.NewTime(r.now()))
	}
}

// probeIssuer returns the latest result or nil, and starts a probe if one is due. A failed one is due again after retry.
func (r *reconciler) probeIssuer(a *v1alpha1.ZaentrumAddon, retry time.Duration) *condition {
	s := &r.state(a).issuer
	request := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(a)}
	last := s.result.Load()
	interval := r.resync
	if last == nil || last.status != metav1.ConditionTrue {
		interval = min(retry, r.maxRetryDelay)
		r.probes.queue.AddAfter(request, interval)
	}
	if r.now().Sub(s.probedAt) < interval || !s.running.CompareAndSwap(false, true) {
		return last
	}
	s.probedAt = r.now()
	r.probes.running.Go(func() {
		defer s.running.Store(false)
		result := r.fetchIssuerKeys(r.probes.ctx, r.apps.OIDCIssuer(request.Name))
		if changed := last == nil || *last != result; changed && r.probes.ctx.Err() == nil {
			s.result.Store(&result)
			r.probes.queue.Add(request)
		}
	})
	return last
}

// fetchIssuerKeys connects as a pod does that uses the chart's host aliases and CA.
func (r *reconciler) fetchIssuerKeys(ctx context.Context, issuer string) condition {
	ctx, cancel := context.WithTimeout(ctx, issuerProbeTimeout)
	defer cancel()

	roots, _ := x509.SystemCertPool()
	roots = cmp.Or(roots, x509.NewCertPool())
	roots.AppendCertsFromPEM([]byte(r.apps.CA))
	transport := &http.Transport{
		TLSClientConfig:     &tls.Config{RootCAs: roots},
		TLSHandshakeTimeout: issuerProbeTimeout,
		DisableKeepAlives:   true,
		DialContext: func(_ context.Context, network, address string) (net.Conn, error) {
			host, port, _ := net.SplitHostPort(address)
			return r.probes.prober.Dial(ctx, network, net.JoinHostPort(cmp.Or(r.apps.IngressIP, host), port))
		},
	}

	failed := func(reason, cause string) condition {
		return condition{metav1.ConditionFalse, reason, "pods cannot reach " + issuer + ": " + cause}
	}

	request, _ := http.NewRequestWithContext(ctx, http.MethodGet, issuer+"/keys", nil) // the name and the domain are valid
	response, err := transport.RoundTrip(request)
	operation, _ := errors.AsType[*net.OpError](err)
	switch alert := operation != nil && operation.Op == "remote error"; {
	case alert, errors.As(err, new(x509.HostnameError)):
		return failed("CertificateInvalid", "the ingress controller has no certificate for it yet")
	case errors.As(err, new(*tls.CertificateVerificationError)):
		return failed("CertificateInvalid", "its certificate is not trusted; if a private CA issues it, set privateCA in zae's chart")
	case errors.As(err, new(*net.DNSError)):
		return failed("NameNotResolved", "its host name does not resolve; "+r.connectionAdvice())
	case err != nil:
		return failed("ConnectionFailed", "the connection fails; "+r.connectionAdvice())
	}
	defer func() { _ = response.Body.Close() }()

	var set struct{ Keys []any }
	err = json.NewDecoder(io.LimitReader(response.Body, 1<<20)).Decode(&set)
	if err != nil || len(set.Keys) == 0 {
		return failed("UnexpectedResponse",
			fmt.Sprintf("it answers %d without its keys; check the ingress and zae's API server", response.StatusCode))
	}
	return condition{metav1.ConditionTrue, "Reachable", "pods can reach " + issuer}
}

func (r *reconciler) connectionAdvice() string {
	if r.apps.Scheme == "https" {
		return "set apps.ingressIP in zae's chart to the cluster IP of the ingress controller's Service"
	}
	if r.apps.IngressIP == "" { // only a domain under localhost can use HTTP
		return "set portForward=true in zae's chart"
	}
	return "check zae's API server, and restart the operator if the Service zae-api was recreated"
}

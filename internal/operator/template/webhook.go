package template

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"sync/atomic"
	"time"

	registrationv1 "k8s.io/api/admissionregistration/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/template"
)

const certificateSecret = Name + "-webhook"

var webhookKind = registrationv1.SchemeGroupVersion.WithKind("ValidatingWebhookConfiguration")

// webhookServer serves the admission webhook on every replica. The leader also maintains its Secret and its
// configuration. Both are installed empty, so that RBAC rules can be restricted to their names.
type webhookServer struct {
	*reconciler
	host         string
	username     string // the controller's own
	certificate  atomic.Pointer[tls.Certificate]
	registration atomic.Pointer[error] // the leader's last result
	attempted    chan struct{}         // closed once registration is set
}

func newWebhookServer(r *reconciler) (*webhookServer, error) {
	w := &webhookServer{reconciler: r, host: Name + "." + r.Namespace + ".svc", attempted: make(chan struct{})}
	if r.WebhookURL != nil {
		w.host = r.WebhookURL.Hostname()
	}
	server := &manager.Server{
		Name:            "webhook",
		ShutdownTimeout: new(5 * time.Second),
		Listener: tls.NewListener(r.Webhook, &tls.Config{
			GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return w.certificate.Load(), nil },
		}),
		Server: &http.Server{Handler: &admission.Webhook{Handler: admission.HandlerFunc(r.admit)}, ReadTimeout: 30 * time.Second, IdleTimeout: 2 * time.Minute},
	}
	return w, errors.Join(r.shard.Manager.Add(server), r.shard.Manager.Add(w))
}

// ready returns an error unless strict objects are protected. w may be nil.
func (w *webhookServer) ready(ctx context.Context) error {
	if w == nil {
		return errors.New("sync: strict needs the admission webhook, which is disabled; see --webhook-addr and --webhook-url")
	}
	select {
	case <-w.attempted:
		return *w.registration.Load()
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (*webhookServer) NeedLeaderElection() bool { return false }

// Start keeps the certificate and the configuration up to date until ctx is canceled.
func (w *webhookServer) Start(ctx context.Context) error {
	changed := make(chan struct{}, 1)
	sub := w.watches.newSubscriber(func(scope) { async.Signal(changed) })
	for elected := w.shard.Manager.Elected(); ctx.Err() == nil; {
		leader := w.shard.IsLeader()
		err := w.refresh(ctx, sub, leader)
		sub.commit() // also after an error, so that an event triggers the retry
		delay := time.Hour
		if _, waiting := errors.AsType[waitingError](err); waiting || isConflict(err) {
			delay = time.Second
		} else if err != nil && ctx.Err() == nil {
			delay = w.MaxRetryDelay
			w.Log.Error("cannot set up the admission webhook", telemetry.KeyError, err)
		}
		if leader && w.registration.Swap(&err) == nil {
			close(w.attempted)
			elected = nil
		}
		select {
		case <-ctx.Done():
		case <-elected:
		case <-changed:
		case <-time.After(delay):
		}
	}
	return nil
}

func (w *webhookServer) refresh(ctx context.Context, sub *subscriber, leader bool) error {
	var secret corev1.Secret
	if err := readInstalled(ctx, sub, scope{kind: secretKind, namespace: w.Namespace, name: certificateSecret}, &secret); err != nil {
		return err
	}
	w.certificate.Store(keyPairs(secret.Data).serving(w.host, w.Now()))
	if !leader {
		return nil
	}
	rotated, err := keyPairs(secret.Data).rotate(w.host, w.Now())
	if err != nil {
		return err
	}
	if rotated != nil { // the Secret's watch event triggers loading the new certificate
		patch := operator.OptimisticPatch(&secret)
		secret.Data = rotated
		if err := w.client.Patch(ctx, &secret, patch); err != nil {
			return patchError(err, "the webhook's certificate")
		}
	}
	return w.configure(ctx, sub, keyPairs(secret.Data).bundle(w.host, w.Now()))
}

func (w *webhookServer) configure(ctx context.Context, sub *subscriber, bundle []byte) error {
	if w.username == "" {
		var review authenticationv1.SelfSubjectReview
		if err := w.client.Create(ctx, &review); err != nil {
			return apply.RequestError(err, "look up the controller's username")
		}
		w.username = review.Status.UserInfo.Username
	}
	var config registrationv1.ValidatingWebhookConfiguration
	if err := readInstalled(ctx, sub, scope{kind: webhookKind, name: Name}, &config); err != nil {
		return err
	}
	desired := []registrationv1.ValidatingWebhook{w.definition(bundle)}
	if len(config.Webhooks) == 1 { // some platforms add a selector to exempt their own namespaces
		desired[0].NamespaceSelector = config.Webhooks[0].NamespaceSelector
	}
	if equality.Semantic.DeepEqual(desired, config.Webhooks) {
		return nil
	}
	patch := operator.OptimisticPatch(&config)
	config.Webhooks = desired
	return patchError(w.client.Patch(ctx, &config, patch), "the webhook configuration")
}

// definition returns the desired webhook. It sets the API server's defaults explicitly, so that the result can be
// compared with the stored webhook.
func (w *webhookServer) definition(bundle []byte) registrationv1.ValidatingWebhook {
	target := registrationv1.WebhookClientConfig{CABundle: bundle}
	if w.WebhookURL != nil {
		target.URL = new(w.WebhookURL.String())
	} else {
		target.Service = &registrationv1.ServiceReference{Namespace: w.Namespace, Name: Name, Port: new(int32(443))}
	}
	all := []string{"*"} // excludes subresources such as status
	return registrationv1.ValidatingWebhook{
		Name:         "strict." + templatesv1.GroupVersion.Group,
		ClientConfig: target,
		Rules: []registrationv1.RuleWithOperations{{
			Operations: []registrationv1.OperationType{registrationv1.Update, registrationv1.Delete},
			APIGroups:  all, APIVersions: all, Resources: all, Scope: new(registrationv1.AllScopes),
		}},
		ObjectSelector: &metav1.LabelSelector{MatchLabels: map[string]string{template.LabelStrict: "true"}},
		// The API server evaluates these itself, so they also apply while the webhook is unavailable.
		MatchConditions: []registrationv1.MatchCondition{
			{Name: "not-the-controller", Expression: fmt.Sprintf("request.userInfo.username != %q", w.username)},
			{Name: "not-namespace-deletion", Expression: `request.userInfo.username != "system:serviceaccount:kube-system:namespace-controller"`},
			{Name: "not-a-copy", Expression: fmt.Sprintf(`oldObject.metadata.?annotations[?%q].orValue("").startsWith(request.kind.kind + "/")`, template.AnnotationObject)},
		},
		FailurePolicy:           new(registrationv1.Fail),
		MatchPolicy:             new(registrationv1.Equivalent),
		SideEffects:             new(registrationv1.SideEffectClassNone),
		TimeoutSeconds:          new(int32(10)),
		AdmissionReviewVersions: []string{"v1"},
	}
}

// readInstalled reads and watches an object that the manifests create.
func readInstalled(ctx context.Context, sub *subscriber, s scope, into client.Object) error {
	store, err := sub.read(ctx, s, func(*event) bool { return true })
	if err != nil {
		return err
	}
	items := store.List()
	if len(items) == 0 {
		return fmt.Errorf("%s %q not found; run zae install --set templates.enabled=true, or apply deploy/templates.yaml", s.kind.Kind, s.name)
	}
	return runtime.DefaultUnstructuredConverter.FromUnstructured(items[0].Object, into)
}

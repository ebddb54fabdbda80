package helmrelease

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
)

// markedSecrets adds the marks to every write of a release record. Helm drops annotations on each update, and a
// separate patch would leave the release unmarked after a crash.
type markedSecrets struct {
	corev1client.SecretInterface

	marks Marks
}

func (c *Client) secrets(config *rest.Config, namespace string) (*markedSecrets, error) {
	core, err := corev1client.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	return &markedSecrets{core.Secrets(namespace), c.marks}, nil
}

func (s *markedSecrets) Create(ctx context.Context, secret *corev1.Secret, opts metav1.CreateOptions) (*corev1.Secret, error) {
	s.marks.Stamp(secret)
	return s.SecretInterface.Create(ctx, secret, opts)
}

// Update skips records that zae does not own. Helm marks an uninstalled record as superseded before it creates the next
// one, and a crash in between would make the user's old release appear installed.
func (s *markedSecrets) Update(ctx context.Context, secret *corev1.Secret, opts metav1.UpdateOptions) (*corev1.Secret, error) {
	if !s.marks.labeled(secret) {
		return secret, nil
	}
	s.marks.Stamp(secret)
	return s.SecretInterface.Update(ctx, secret, opts)
}

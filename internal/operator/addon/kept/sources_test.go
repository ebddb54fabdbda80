package kept

import (
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestAnnotatedInputs_PrefersTheNewestSecret(t *testing.T) {
	secret := func(name string, createdAt int64, inputs string) *metav1.PartialObjectMetadata {
		return &metav1.PartialObjectMetadata{
			Name: name, CreationTimestamp: metav1.Unix(createdAt, 0), Annotations: map[string]string{v1alpha1.AnnotationKeptInputs: inputs},
		}
	}
	var got []string
	secrets := []*metav1.PartialObjectMetadata{secret("old", 1, `["token","url"]`), secret("new", 2, `["token"]`), secret("unused", 3, "")}
	for _, source := range annotatedInputs(secrets) {
		got = append(got, source.TargetPath+"="+source.Name)
	}
	if want := []string{"token=new", "url=old"}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

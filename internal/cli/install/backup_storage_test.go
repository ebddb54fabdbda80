package install

import (
	"context"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/cli/shared/embeddedchart"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/kube/manifest"
)

func TestCheckBackupStorage_LeavesOnlyTheTaskOfAFailure(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		phase  v1alpha1.BackupPhase
		reason string
		output string
		stays  bool
	}{
		{v1alpha1.BackupSucceeded, "", "take a first backup", false},
		{v1alpha1.BackupFailed, v1alpha1.BackupNotFound, "take a first backup", false},
		{v1alpha1.BackupFailed, v1alpha1.BackupWrongCredentials, "backups will fail", true},
	} {
		var task *unstructured.Unstructured
		finishAtOnce := func(ctx context.Context, c client.WithWatch, o client.Object, _ ...client.CreateOption) error {
			task = o.(*unstructured.Unstructured)
			task.Object["status"] = map[string]any{"phase": string(tc.phase), "reason": tc.reason}
			return c.Create(ctx, task)
		}
		cluster := fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{Create: finishAtOnce}).Build()
		operator := parse(t, "apiVersion: apps/v1, kind: Deployment, metadata: {name: "+operatorName+"}")
		in := &installation{
			Release: &embeddedchart.Release{Cluster: &embeddedchart.Cluster{Kube: cluster}},
			spec:    helmrelease.Spec{Values: map[string]any{"addonBackups": map[string]any{"repository": "s3:backups"}}},
			desired: &helmrelease.Rendered{Objects: manifest.Set{operator}},
		}
		a, output := newApp()
		a.Process.Now = time.Now

		if err := in.checkBackupStorage(t.Context(), a, time.Minute); err != nil || !strings.Contains(output.String(), tc.output) {
			t.Fatalf("%s %s: got %v and the output %q, want %q", tc.phase, tc.reason, err, output, tc.output)
		}
		err := cluster.Get(t.Context(), client.ObjectKeyFromObject(task), task.DeepCopy())
		if stays := err == nil; stays != tc.stays {
			t.Errorf("%s %s: the task exists: %t, want %t", tc.phase, tc.reason, stays, tc.stays)
		}
	}
}

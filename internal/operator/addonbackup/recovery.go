package addonbackup

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/values"
)

// A recovery is the restore of another installation's backup. The operator may not change zae's release, and values may be
// secret, so it leaves that installation's values in a Secret for an admin to apply.

const (
	recoverySecret = v1alpha1.ReservedPrefix + "recovery"
	// The ID of the installation follows these keys.
	missingValuesKey = "missing-"
	allValuesKey     = "all-"
)

// clusterValues describe the lost cluster, or volumes that the new installation has already created.
var clusterValues = []string{
	"image", "imagePullSecrets", "hostAliases", "nodeSelector", "affinity", "api.storage", "apps.ingressIP", "dex.createCRDs",
	"ingress.className", "platform.create", "platform.media",
}

// missingValues returns the saved values that can be added to the current ones, and the paths of the others that differ.
func missingValues(saved, current map[string]any) (missing map[string]any, skipped []string) {
	missing = map[string]any{}
	for _, path := range values.LeafPaths(saved) {
		savedValue, _ := values.Get(saved, path)
		currentValue, isSet := values.Get(current, path)
		if isSet && reflect.DeepEqual(savedValue, currentValue) {
			continue
		}
		name := values.JoinPath(path)
		describesCluster := slices.ContainsFunc(clusterValues, func(parent string) bool { return strings.HasPrefix(name+".", parent+".") })
		if isSet || describesCluster {
			skipped = append(skipped, name)
			continue
		}
		values.Set(missing, path, savedValue)
	}
	return missing, skipped
}

func (r syncSteps) currentValues() map[string]any {
	return releaseValues(r.cached.cachedRelease(r.task.Namespace))
}

// planRecovery describes what returns of an installation, and stores its values for restoreValues.
func (r syncSteps) planRecovery(ctx context.Context, out result, installation string) (*v1alpha1.Recovery, error) {
	plan := &v1alpha1.Recovery{UsersSavedAt: usersSavedAt(out, installation), LeftOut: []string{"API tokens", "the audit log"}}
	saved := decodeValues(out.Values[installation])
	if saved == nil {
		plan.LeftOut = append(plan.LeftOut, "zae's values and Secrets")
		return plan, nil
	}
	plan.LeftOut = append(plan.LeftOut, "certificates", "registry logins")
	missing, skipped := missingValues(saved.Values, r.currentValues())
	plan.SkippedValues = skipped
	for _, path := range values.LeafPaths(missing) {
		plan.Values = append(plan.Values, values.JoinPath(path))
	}
	if len(missing) > 0 {
		plan.Commands = applyCommands(r.task.Namespace, installation)
	}
	for _, name := range namedSecrets(saved.Values) {
		if len(saved.Secrets[name]) == 0 {
			continue
		}
		exists, err := r.objects.get(ctx, name, &corev1.Secret{})
		if err != nil {
			return nil, err
		}
		if !exists {
			plan.Secrets = append(plan.Secrets, name)
		}
	}
	return plan, r.blobs.put(ctx, blobValues, out.Values[installation])
}

func usersSavedAt(out result, installation string) *metav1.Time {
	if len(out.Users[installation]) == 0 {
		return nil
	}
	for _, s := range slices.Backward(out.Snapshots) {
		if s.value(tagUsers) == installation {
			return new(metav1.NewTime(s.Time))
		}
	}
	return nil
}

func applyCommands(namespace, installation string) []string {
	file := "zae-" + installation + ".yaml"
	return []string{
		fmt.Sprintf("kubectl -n %s get secret %s -o jsonpath='{.data.%s}' | base64 -d >%s", namespace, recoverySecret, missingValuesKey+installation, file),
		fmt.Sprintf("zae install -n %s -f %s", namespace, file),
	}
}

// restoreValues carries out the plan's recovery. The addon is restored even if the cluster refuses that.
func (r syncSteps) restoreValues(ctx context.Context) error {
	status := &r.task.Status
	if status.Plan.Recovery == nil || status.Restore.ValuesStored {
		return nil
	}
	data, err := r.blobs.get(ctx, blobValues)
	if err != nil {
		return err
	}
	saved := decodeValues(data)
	if saved == nil {
		return nil
	}
	err = r.writeRecoveredSecrets(ctx, saved)
	if apierrors.IsForbidden(err) || apierrors.IsInvalid(err) { // the message could quote a value
		r.warn("zae's values are not restored, because the cluster refuses a Secret (%s)", apierrors.ReasonForError(err))
		return nil
	}
	if err != nil {
		return err
	}
	status.Restore.ValuesStored = true
	return nil
}

func (r syncSteps) writeRecoveredSecrets(ctx context.Context, saved *savedValues) error {
	plan := r.task.Status.Plan
	for _, name := range plan.Recovery.Secrets {
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: r.task.Namespace, Name: name}, Data: saved.Secrets[name]}
		if err := r.live.Create(ctx, secret); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
	}
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: r.task.Namespace, Name: recoverySecret}}
	exists, err := r.objects.get(ctx, secret.Name, secret)
	if err != nil {
		return err
	}
	before := operator.OptimisticPatch(secret)
	if secret.Data == nil {
		secret.Data = map[string][]byte{}
	}
	missing, _ := missingValues(saved.Values, r.currentValues())
	for key, tree := range map[string]map[string]any{missingValuesKey: missing, allValuesKey: saved.Values} {
		secret.Data[key+plan.Backup.Installation], _ = yaml.Marshal(tree) // decoded from JSON
	}
	if !exists {
		return r.live.Create(ctx, secret)
	}
	return r.live.Patch(ctx, secret, before)
}

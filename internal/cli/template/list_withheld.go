package template

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/template"
)

// withheldKeys are the keys of an instance that have left its former namespaces, because other tenants received those.
type withheldKeys struct {
	Instance string `json:"instance"`
	// Secrets had the keys. Their fields are not named, because such a name can come from a secret.
	Secrets       []string `json:"secrets"`
	DeleteCommand string   `json:"deleteCommand"`
}

// findWithheldKeys returns the withheld keys of the instances in a namespace, or in all namespaces for "". The instances
// may no longer exist.
func (c *cluster) findWithheldKeys(ctx context.Context, namespace string) (found []withheldKeys, _ error) {
	store, err := c.withheldKeysSecret(ctx)
	if err != nil {
		return nil, cmdutil.KubeError(err)
	}

	byInstance := map[string][]template.SavedKey{}
	for _, key := range template.WithheldKeys(store.Data) {
		if namespace == metav1.NamespaceAll || strings.HasPrefix(key.Instance, namespace+"/") {
			byInstance[key.Instance] = append(byInstance[key.Instance], key)
		}
	}

	for _, instance := range slices.Sorted(maps.Keys(byInstance)) {
		secrets := sets.New[string]()
		fields := map[string]any{}
		for _, key := range byInstance[instance] {
			secrets.Insert(key.Secret.String())
			fields[key.Name] = nil
		}
		patch, err := json.Marshal(map[string]any{"data": fields})
		if err != nil {
			return nil, err
		}
		command := c.commandLine("kubectl", "patch", "secret", store.Name, "-n", store.Namespace, "-p", string(patch))
		found = append(found, withheldKeys{Instance: instance, Secrets: sets.List(secrets), DeleteCommand: command})
	}
	return found, nil
}

// withheldKeysSecret returns template.WithheldKeysSecret, or an empty Secret if the caller cannot read it. The controller's
// namespace is not known, but is usually the selected one.
func (c *cluster) withheldKeysSecret(ctx context.Context) (corev1.Secret, error) {
	for _, namespace := range []string{c.namespace, metav1.NamespaceAll} {
		var list corev1.SecretList
		err := c.client.List(ctx, &list, client.InNamespace(namespace), client.MatchingFields{"metadata.name": template.WithheldKeysSecret})
		if err != nil && !apierrors.IsForbidden(err) { // listing the instances does not need this permission
			return corev1.Secret{}, err
		}
		if len(list.Items) > 0 {
			return list.Items[0], nil
		}
	}
	return corev1.Secret{}, nil
}

func printWithheldKeys(a *cmdutil.App, found []withheldKeys) {
	for _, keys := range found {
		a.Out.Printf("\n%s\n", ui.Style(ui.Strong, "Keys of "+keys.Instance+" that are withheld from its former namespaces"))
		for _, name := range keys.Secrets {
			a.Out.Printf("  %s\n", name)
		}
		printHints(a.Err, "unless its data still needs them, delete them permanently: "+keys.DeleteCommand)
	}
}

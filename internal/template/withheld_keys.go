package template

import (
	"encoding/json"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/internal/kube/apply/object"
)

// WithheldKeysSecret names the Secret in the controller's namespace that holds the keys of the namespaces' former tenants.
const WithheldKeysSecret = "zae-templates-keys"

// withheldEntry is the format of a field of that Secret.
type withheldEntry struct {
	Namespace     string    `json:"namespace"`
	NamespaceUID  types.UID `json:"namespaceUID"`
	Secret        string    `json:"secret"`
	Field         string    `json:"field"`
	Value         []byte    `json:"value"`
	Instance      string    `json:"instance"`
	InheritedFrom string    `json:"inheritedFrom,omitempty"`
	Root          string    `json:"root"`
	Time          time.Time `json:"time"`
	Shared        bool      `json:"shared,omitempty"`
	Superseded    bool      `json:"superseded,omitempty"`
}

// WithheldKeys decodes the data of WithheldKeysSecret. It skips the fields that zae did not write.
func WithheldKeys(data map[string][]byte) (keys []SavedKey) {
	for _, name := range slices.Sorted(maps.Keys(data)) {
		var entry withheldEntry
		if err := json.Unmarshal(data[name], &entry); err != nil || entry.NamespaceUID == "" {
			continue
		}
		keys = append(keys, SavedKey{
			Name:          name,
			Secret:        secretID(entry.Namespace, entry.Secret),
			Field:         entry.Field,
			Value:         string(entry.Value),
			Instance:      entry.Instance,
			InheritedFrom: entry.InheritedFrom,
			Root:          entry.Root,
			Time:          entry.Time,
			Shared:        entry.Shared,
			Superseded:    entry.Superseded,
			WithheldFrom:  entry.NamespaceUID,
		})
	}
	return keys
}

// EncodeWithheld returns the name and the value of the key's field in WithheldKeysSecret. The name is the same for a retry.
func (k SavedKey) EncodeWithheld() (name string, value []byte) {
	const nameLength = 20
	name = object.Hash([]string{k.Instance, k.String(), base64Of(k.Value)})[:nameLength]
	value, _ = json.Marshal(withheldEntry{
		Namespace:     k.Secret.Namespace,
		NamespaceUID:  k.WithheldFrom,
		Secret:        k.Secret.Name,
		Field:         k.Field,
		Value:         []byte(k.Value),
		Instance:      k.Instance,
		InheritedFrom: k.InheritedFrom,
		Root:          k.Root,
		Time:          k.Time.UTC(),
		Shared:        k.Shared,
		Superseded:    k.Superseded,
	})
	return name, value
}

// IsWithheld reports whether the key is stored in WithheldKeysSecret.
func (k SavedKey) IsWithheld() bool { return k.WithheldFrom != "" }

// WithheldFor selects the withheld keys that may return to the instance with this key. uidOf returns the UID of a
// Namespace, or "" if it does not exist.
func WithheldFor(instance string, withheld []SavedKey, uidOf func(namespace string) (types.UID, error)) (own []SavedKey, _ error) {
	for _, key := range withheld {
		if key.Instance != instance || key.Superseded {
			continue
		}
		uid, err := uidOf(key.Secret.Namespace)
		if err != nil {
			return nil, err
		}
		if uid == key.WithheldFrom || key.isSharedBy(instance) {
			own = append(own, key)
		}
	}
	return own, nil
}

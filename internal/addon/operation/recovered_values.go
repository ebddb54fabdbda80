package operation

import (
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
)

const (
	// RecoverySecret holds the values that a restore has recovered from lost installations.
	RecoverySecret = v1alpha1.ReservedPrefix + "recovery"
	// MissingValuesKey starts the key with the values to apply. The ID of an installation follows it.
	MissingValuesKey = "missing-"
)

// clusterValues describe the lost cluster, or volumes that the new installation has already created.
var clusterValues = []string{
	"image", "imagePullSecrets", "hostAliases", "nodeSelector", "affinity", "api.storage", "apps.ingressIP", "dex.createCRDs",
	"ingress.className", "platform.create", "platform.media", "portForward", "backup", "api.strategy",
}

// databaseValues depend on the cluster if a service holds zae's database.
var databaseValues = []string{"postgresql", "api.replicas"}

// IsClusterValue reports whether the value of zae at a path is specific to its cluster, so that a recovery does not apply it.
func IsClusterValue(path string, databaseIsService bool) bool {
	isParent := func(parent string) bool { return strings.HasPrefix(path+".", parent+".") }
	if databaseIsService && slices.ContainsFunc(databaseValues, isParent) {
		return true
	}
	return slices.ContainsFunc(clusterValues, isParent)
}

// ApplyValuesCommands returns the commands that apply the recovered values of an installation.
func ApplyValuesCommands(namespace, installation string) []string {
	file := "zae-" + installation + ".yaml"
	return []string{
		fmt.Sprintf("kubectl -n %s get secret %s -o jsonpath='{.data.%s}' | base64 -d >%s", namespace, RecoverySecret, MissingValuesKey+installation, file),
		fmt.Sprintf("zae install -n %s -f %s", namespace, file),
	}
}

package operation

import (
	"fmt"

	"zaentrum.io/zae/api/v1alpha1"
)

const (
	// RecoverySecret holds the values that a restore has recovered from lost installations.
	RecoverySecret = v1alpha1.ReservedPrefix + "recovery"
	// MissingValuesKey starts the key with the values to apply. The ID of an installation follows it.
	MissingValuesKey = "missing-"
)

// ApplyValuesCommands returns the commands that apply the recovered values of an installation.
func ApplyValuesCommands(namespace, installation string) []string {
	file := "zae-" + installation + ".yaml"
	return []string{
		fmt.Sprintf("kubectl -n %s get secret %s -o jsonpath='{.data.%s}' | base64 -d >%s", namespace, RecoverySecret, MissingValuesKey+installation, file),
		fmt.Sprintf("zae install -n %s -f %s", namespace, file),
	}
}

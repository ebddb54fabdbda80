package operation

import "fmt"

// ReadyMessage is the status message of a Ready addon that has nothing else to report.
func ReadyMessage(components int) string {
	return fmt.Sprintf("%d of %[1]d components are ready", components)
}

package fault

import (
	"fmt"
	"strings"
)

const maxListed = 8

// JoinFirst joins the first few items for a message and counts the rest.
func JoinFirst(list []string) string {
	if len(list) <= maxListed {
		return strings.Join(list, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(list[:maxListed], ", "), len(list)-maxListed)
}

package fault

import (
	"fmt"
	"strings"
)

// maxListed is how many texts of a list are named in one line.
const maxListed = 8

// Some are the first texts of a list, for a message, and how many more there are.
func Some(list []string) string {
	if len(list) <= maxListed {
		return strings.Join(list, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(list[:maxListed], ", "), len(list)-maxListed)
}

package fault

import "zaentrum.io/zae/internal/base/display"

const maxListed = 8

// JoinFirst joins the first few items for a message and counts the rest.
func JoinFirst(list []string) string { return display.JoinFirst(list, maxListed) }

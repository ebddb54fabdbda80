package compare_test

import (
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/addon/compare"
)

// rendered returns a version with the objects in a YAML list. <version> stands for its number.
func rendered(t *testing.T, number, objects string) *compare.Version {
	t.Helper()
	list := decode(t, "objects: ["+strings.ReplaceAll(objects, "<version>", number)+"]")["objects"]
	return version(number, list.([]any)...)
}

func workload(kind, name, pod string) string {
	return "{kind: " + kind + ", metadata: {name: " + name + "}, spec: {template: {spec: {" + pod + "}}}},"
}

func findingIDs(before, after *compare.Version) string {
	var ids []string
	for _, f := range compare.Versions(before, after) {
		ids = append(ids, f.ID)
	}
	return strings.Join(ids, " ")
}

// findingLines returns one line with the ID and the message of each finding.
func findingLines(before, after *compare.Version) string {
	var lines []string
	for _, f := range compare.Versions(before, after) {
		lines = append(lines, f.ID+": "+f.String())
	}
	return strings.Join(lines, "\n")
}

// linesWithID is findingLines for one kind of finding.
func linesWithID(id string, before, after *compare.Version) string {
	lines := strings.Split(findingLines(before, after), "\n")
	lines = slices.DeleteFunc(lines, func(line string) bool { return !strings.HasPrefix(line, id+": ") })
	return strings.Join(lines, "\n")
}

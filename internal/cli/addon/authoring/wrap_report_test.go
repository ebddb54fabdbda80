package authoring

import (
	"bytes"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/chart"
)

func TestPrintWrapperStep_LargeWrapperNeedsRegistry(t *testing.T) {
	for size, want := range map[int]string{
		chart.MaxStoredBytes:     "zae addon add ./notes",
		chart.MaxStoredBytes + 1: "zae addon push ./notes",
	} {
		a := offlineApp(t)
		printWrapperStep(a.Out, "notes", "notes", &chart.Archive{Bytes: make([]byte, size)}, false)
		if got := a.Out.Writer.(*bytes.Buffer).String(); !strings.Contains(got, want) {
			t.Errorf("%d bytes: got %q, want %q", size, got, want)
		}
	}
}

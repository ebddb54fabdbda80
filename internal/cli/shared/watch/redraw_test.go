package watch

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/ui"
)

func TestRedraw_ErasesTheRowsOfALongCommand(t *testing.T) {
	t.Parallel()
	const width = 60
	reason := "run kubectl describe " + strings.Repeat("pod/web ", 20) + "--namespace zaentrum"
	var out strings.Builder
	printer := &ui.Printer{Writer: &out, Redactor: new(ui.Redactor), Live: true, Width: width, Height: 40}
	progress := Progress{Printer: printer, Now: func() time.Time { return time.Time{} }, Name: "notes"}
	list := Table{Printer: printer}

	for name, update := range map[string]func(){
		"progress": func() {
			web := v1alpha1.Component{Name: "web", Desired: 1, Reason: reason}
			progress.Update(&apitype.AddonChart{Phase: v1alpha1.PhaseInstalling, Components: []v1alpha1.Component{web}}, 0)
		},
		"table": func() { list.Update(ui.Table{Rows: [][]any{{"NAME", "MESSAGE"}, {"web", ui.Advice(reason)}}}) },
	} {
		out.Reset()
		update()
		rows := 0
		for line := range strings.Lines(out.String()) {
			rows += (ui.Width(strings.TrimSuffix(line, "\n")) + width - 1) / width
		}
		if rows <= strings.Count(out.String(), "\n") {
			t.Fatalf("%s has no line that is longer than the terminal:\n%s", name, &out)
		}

		out.Reset()
		update()
		if want := fmt.Sprintf("\x1b[%dA\x1b[J", rows); !strings.HasPrefix(out.String(), want) {
			t.Errorf("%s is redrawn with %q, want it to begin with %q", name, &out, want)
		}
	}
}

package lint

import (
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf8"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values/inputs"
)

func TestMarkers_PreserveOutput(t *testing.T) {
	t.Parallel()
	dirs, err := filepath.Glob("../../examples/lint/*")
	if err != nil {
		t.Fatal(err)
	}
	dirs = append(dirs, "../../examples/example/1.2.0", "../../examples/example/1.3.0", "../../examples/tiny", "../cli/addon/authoring/scaffold/chart")
	compared, found := 0, 0
	for _, dir := range dirs {
		archive, err := chart.ReadLocal(dir)
		if err != nil {
			continue
		}
		files, err := chart.Files(archive)
		if err != nil {
			t.Fatal(err)
		}
		var direct worker.Direct
		c, err := direct.Inspect(t.Context(), archive)
		if err != nil || c.SchemaError != "" {
			continue
		}
		loaded, err := chart.Load(archive)
		if err != nil {
			t.Fatal(err)
		}
		schema, err := inputs.Parse(c.Schema)
		if err != nil {
			t.Fatal(err)
		}
		space := explore.NewSpace(schema, loaded, loaded.Defaults, explore.Options{})
		scenarios, _ := space.Scenarios(10)
		for _, named := range []bool{true, false} {
			marked, m := source.MarkFiles(files, named)
			again, err := chart.Repack(c.Facts.Name, marked)
			if err != nil {
				t.Fatal(err)
			}
			for _, row := range scenarios {
				job := space.Values(row).Job(c.Facts.Name, explore.DefaultPlatform())
				job.Texts = true
				plain, err1 := direct.Render(t.Context(), archive, job)
				with, err2 := direct.Render(t.Context(), again, job)
				if err1 != nil || err2 != nil {
					t.Fatal(err1, err2)
				}
				if strings.HasSuffix(dir, "random") || strings.HasSuffix(dir, "clock") {
					continue
				}
				compared++
				for i, text := range plain.Texts {
					read := m.Strip(with.Texts[i].Text)
					if read.Text != text.Text {
						t.Errorf("%s: markers change the output of %s", dir, text.File)
					}
					found += utf8.RuneCountInString(with.Texts[i].Text) - utf8.RuneCountInString(read.Text)
				}
			}
		}
	}
	if compared < 100 || found < 2000 {
		t.Errorf("%d renders compared, with %d marks", compared, found)
	}
}

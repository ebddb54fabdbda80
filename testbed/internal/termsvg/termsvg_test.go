package termsvg

import (
	"encoding/xml"
	"slices"
	"testing"

	"charm.land/cvt"
)

func TestDraw_ShowsTheFinalScreen(t *testing.T) {
	screen := cvt.NewEmulator(20, 10)
	defer screen.Close()
	const redrawLastRow = "\x1b[1A\x1b[J"
	if _, err := screen.WriteString("a  <b> & c\r\nwaiting\r\n" + redrawLastRow + "\x1b[1;32m✔\x1b[m done \x1b[2m1s\x1b[m\r\n"); err != nil {
		t.Fatal(err)
	}

	type row struct {
		Markup string `xml:",innerxml"`
	}
	var picture struct {
		Rows []row `xml:"text"`
	}
	if err := xml.Unmarshal([]byte(Draw(screen)), &picture); err != nil {
		t.Fatalf("the picture is not valid XML: %v", err)
	}
	want := []row{{"a  &lt;b&gt; &amp; c"}, {`<tspan class="bold green">✔</tspan> done <tspan class="faint">1s</tspan>`}}
	if !slices.Equal(picture.Rows, want) {
		t.Errorf("got the rows %q, want %q", picture.Rows, want)
	}
}

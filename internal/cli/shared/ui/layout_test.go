package ui

import (
	"slices"
	"strings"
	"testing"
)

// fakeTree takes any word after addon or service for a command.
func fakeTree(words []string) Command {
	if len(words) < 2 || (words[0] != "addon" && words[0] != "service") {
		return Command{}
	}
	return Command{PathLength: 2, TakesArgs: words[1] != "list", NeedsURL: !slices.Contains(words, "--url")}
}

func terminal(width int) (*Printer, *strings.Builder) {
	out := new(strings.Builder)
	return &Printer{Writer: out, Redactor: NewRedactor(), Width: width, Commands: fakeTree}, out
}

// layouts are the ways to print prose.
var layouts = map[string]func(p *Printer, text string){
	"Printf":  func(p *Printer, text string) { p.Printf("%s\n", text) },
	"Message": func(p *Printer, text string) { p.Notef("%s", text) },
	"Section": func(p *Printer, text string) { p.Section("Title", []string{text}) },
	"styled": func(p *Printer, text string) {
		p.color = true
		p.Printf("%s\n", Style(Bad, text))
	},
	"last column": func(p *Printer, text string) {
		t := Table{}
		t.AdviceField("a rather long label", text)
		t.Print(p)
	},
	"middle column": func(p *Printer, text string) {
		t := Table{}
		t.Header("NAME", "MESSAGE", "NOTE")
		t.Row("notes", Advice(text), "a note that needs several lines of its own")
		t.Print(p)
	},
}

func TestLayout_NeverBreaksACommand(t *testing.T) {
	t.Parallel()
	for _, command := range []string{
		"zae addon rollback notes",
		"zae addon logs to and --follow",
		"zae addon logs in web",
		`zae addon upgrade notes --set 'title=a; b, c.  It'\''s (d)' --set a=b. --set c=d, --role '"Sales, EMEA"' --wait`,
		"zae addon add . --name notes",
		"zae addon exec notes -- echo the answer is zae addon list",
		"zae --debug addon status notes",
		"kubectl -n zae create secret generic zae-notifications --from-literal=ntfy=URL",
		"kubectl get secret a -o jsonpath='{.data.b}' | base64 -d > file",
		"kubectl get namespaces -o yaml | zae addon diff --file -",
		"while sleep 1; do kubectl -n zaentrum port-forward svc/zae-api 8080:80; done",
		"while ($true) { kubectl port-forward svc/zae-api 8080:80; sleep 1 }",
		"--bind database.host=postgres/wiki:host --bind database.user=postgres/wiki:user --set-secret token",
	} {
		for _, sentence := range []string{"%", "the chart's author advises: %; it isn't slow", "run %, or wait (see %)", "run % to repair it"} {
			text := strings.ReplaceAll(sentence, "%", command)
			for name, printText := range layouts {
				for width := 10; width <= 100; width += 5 {
					p, out := terminal(width)
					printText(p, text)
					if strings.Count(out.String(), command) != strings.Count(text, command) {
						t.Fatalf("%s at %d columns breaks %s:\n%s", name, width, command, out)
					}
				}
			}
		}
	}
}

func TestLayout_KeepsTheLinesOfAPipe(t *testing.T) {
	t.Parallel()
	text := strings.Repeat("to retry:  zae addon rerun notes migrate; ", 20) + "done"
	for name, printText := range layouts {
		p, out := terminal(0)
		printText(p, text)
		if !strings.Contains(out.String(), text) {
			t.Errorf("%s changed the text:\n%s", name, out)
		}
	}
}

func TestLayout_SplitsNoTokenOutsideTables(t *testing.T) {
	t.Parallel()
	const address = "https://charts.example.org/stable/notes-1.0.0.tgz?token=0123456789"
	for _, name := range []string{"Printf", "Message", "Section"} {
		p, out := terminal(30)
		layouts[name](p, "open "+address+" in a browser")
		if !strings.Contains(out.String(), " "+address+"\n") {
			t.Errorf("%s split the URL:\n%s", name, out)
		}
	}
}

func TestPrintf_WrapsCompleteLines(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"zae cannot see inside an image, so check its manual\n":    "zae cannot see inside an image, so check\n  its manual\n",
		"run zae addon list to see the addons that are there\n":    "run zae addon list to see the addons\n  that are there\n",
		"see: zae addon logs a; or: zae addon rerun a\n":           "see: zae addon logs a;\n  or: zae addon rerun a\n",
		"to add it again: zae addon add builtin/notes\n":           "to add it again:\n  zae addon add builtin/notes\n",
		"  name    a description that is longer than the line\n":   "  name    a description that is longer\n          than the line\n",
		"  a-name-that-leaves-no-room  and its description\n":      "  a-name-that-leaves-no-room\n        and its description\n",
		"a prompt is not a complete line, so it is left as it is ": "a prompt is not a complete line, so it is left as it is ",
	} {
		p, out := terminal(40)
		p.Printf(text)
		if out.String() != want {
			t.Errorf("got:\n%s\nwant:\n%s", out, want)
		}
	}
}

func TestTable_MovesALongCommandBelowItsRow(t *testing.T) {
	t.Parallel()
	p, out := terminal(50)
	table := Table{}
	table.Header("NAME", "MESSAGE", "SIZE")
	table.Row("main", Advice("its data is lost; run zae service update postgres/main --accept-data-loss 1234, or restore it"), "1 GiB")
	table.Print(p)
	const want = `NAME  MESSAGE                                SIZE
main  its data is lost; run                  1 GiB
      zae service update postgres/main --accept-data-loss 1234,
      or restore it
`
	if out.String() != want {
		t.Errorf("got:\n%s\nwant:\n%s", out, want)
	}
}

func TestLayouts_AddTheServerURL(t *testing.T) {
	t.Parallel()
	for name, printText := range layouts {
		for _, width := range []int{0, 30, 80} {
			p, out := terminal(width)
			p.ServerURL = func() string { return "https://staging" }
			printText(p, "roll it back: zae addon rollback notes")
			if !strings.Contains(out.String(), "zae addon rollback --url https://staging notes") {
				t.Errorf("%s at %d columns lost --url:\n%s", name, width, out)
			}
		}
	}
}

func TestServerURL_LeavesValuesAndDocuments(t *testing.T) {
	t.Parallel()
	const text = "+ a line of a document that mentions zae addon list"
	p, out := terminal(20)
	p.ServerURL = func() string { return "https://staging" }
	p.Verbatimf("%s\n", text)
	if out.String() != text+"\n" {
		t.Errorf("Verbatimf printed %q", out)
	}

	p.WrappedLiteral("", text)
	table := Table{}
	table.Row("plain", text)
	table.Row("styled", Style(Changed, text))
	table.Field("field", text)
	table.Print(p)
	if strings.Contains(out.String(), "--url") {
		t.Errorf("a value was rewritten:\n%s", out)
	}
}

func TestTable_AddsTheServerURLOnce(t *testing.T) {
	t.Parallel()
	p, _ := terminal(80)
	p.ServerURL = func() string { return "https://staging" }
	table := Table{}
	table.Header("COMMAND")
	table.Row(ServerCommand("zae kite scan"))
	table.Row(Advice("zae addon list"))
	table.Fit(p)
	want := []string{"COMMAND", "zae kite scan --url https://staging", "zae addon list --url https://staging"}
	if got := table.Lines(p); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestPastable_OmitsAChangedCommand(t *testing.T) {
	t.Parallel()
	p, _ := terminal(80)
	p.ASCII = true
	p.Redactor.Add("admin")
	const arrow = "zae addon upgrade notes --set 'title=a → b'"
	if got := p.Sanitize("1 → 2: " + p.Pastable(arrow)); got != "1 -> 2: "+arrow {
		t.Errorf("got %q, want the command unchanged", got)
	}
	if got := p.Pastable("zae addon upgrade notes --set to=admin@example.org"); got != "" {
		t.Errorf("got %q, want no command", got)
	}
}

// FuzzLayout checks that wrapping changes nothing but spaces.
func FuzzLayout(f *testing.F) {
	for _, s := range []string{"", "  a  b", "zae addon 'a", `"a\`, "while sleep", "git |", "\x1b", "--a ( . `", "zae addon a | | b"} {
		f.Add(s, 3)
	}
	f.Fuzz(func(t *testing.T, text string, width int) {
		p, _ := terminal(width % 100)
		p.ServerURL = func() string { return "" }
		if got := p.WithServerURL(text); got != text {
			t.Errorf("without a URL, %q became %q", text, got)
		}
		withoutSpaces := strings.NewReplacer(" ", "").Replace
		if got := strings.Join(p.layout().Line(text), ""); withoutSpaces(got) != withoutSpaces(text) {
			t.Errorf("%q became %q", text, got)
		}
	})
}

package cmdutil

import (
	"context"
	"os"

	"golang.org/x/term"

	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
)

// Interactive tells whether there is somebody to ask.
func (a *App) Interactive() bool {
	return !a.StdinTaken && !a.Flags.Events && ui.IsTerminal(a.Process.Stdin) && ui.IsTerminal(a.Process.Stderr)
}

// RequireConfirmable refuses a write that nobody can be asked about.
func (a *App) RequireConfirmable(yes bool) error {
	if yes || a.Interactive() {
		return nil
	}
	why := "there is no terminal to ask on"
	switch {
	case a.Flags.Events:
		why = "with --events nobody is asked"
	case a.StdinTaken:
		why = "standard input is read for an input, so nobody can answer there"
	}
	return fault.New(fault.Usage, "nothing was sent: %s", why).WithHint("give --yes to go on without being asked")
}

// Prompter is how this person is asked: with forms where the terminal may be drawn on, else line by line.
func (a *App) Prompter() prompt.Prompter {
	in, inOK := a.Process.Stdin.(*os.File)
	out, outOK := a.Process.Stderr.(*os.File)
	if !inOK || !outOK || !a.Err.Live || a.Err.ASCII || !term.IsTerminal(int(in.Fd())) || !a.supportsForms() {
		return a.LinePrompter()
	}
	return &prompt.Forms{Printer: a.Err, In: in, Out: out, Term: a.Env("TERM"), Interrupt: a.Interrupt}
}

func (a *App) LinePrompter() *prompt.Lines {
	return &prompt.Lines{Printer: a.Err, In: a.stdinLines, Stdin: a.Process.Stdin, Interrupt: a.Interrupt}
}

// supportsForms tells whether the environment names a terminal that forms can be drawn on. TEA_TRACE would have
// their library write what is typed to a file.
func (a *App) supportsForms() bool { return a.Env("TERM") != "" && a.Env("TEA_TRACE") == "" }

// Confirm asks a question whose default is no. It is nil for yes and fault.Declined for anything else.
func (a *App) Confirm(ctx context.Context, title string) error {
	yes, err := a.Prompter().Confirm(ctx, title)
	switch {
	case err != nil:
		return err
	case !yes:
		return fault.New(fault.Declined, "declined")
	default:
		return nil
	}
}

// AskSecret asks for a line that is not shown while it is typed, nor afterwards.
func (a *App) AskSecret(ctx context.Context, q prompt.Question) (string, error) {
	q.Secret = true
	text, err := a.Prompter().Text(ctx, q)
	if err != nil {
		return "", err
	}
	a.Err.Redactor.Add(text)
	return text, nil
}

// AskValue asks for an input that is no secret.
func (a *App) AskValue(ctx context.Context, in inputs.Input, q prompt.Question) (any, error) {
	if values := prompt.Choices(in); len(values) > 0 {
		var options []string
		for _, v := range values {
			options = append(options, prompt.OptionText(v))
		}
		i, err := a.Prompter().Choose(ctx, q, options)
		if err != nil {
			return nil, err
		}
		return values[i], nil
	}
	text, err := a.Prompter().Text(ctx, q)
	if err != nil {
		return nil, err
	}
	return prompt.ParseAnswer(in, text)
}

package prompt

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"unicode"

	tea "charm.land/bubbletea/v2"
	"charm.land/huh/v2"
	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/colorprofile"

	"zaentrum.io/zae/internal/cli/ui"
)

// Forms asks with what huh draws, on the streams it is given and on nothing else. What was asked and
// answered stays on the screen as the line that lineByLine would have left there.
type Forms struct {
	Printer   *ui.Printer
	In, Out   *os.File
	Term      string
	Interrupt func() // what Ctrl-C does while the terminal makes no signal of it
}

func (f *Forms) KeyHelp() string { return "Enter takes an answer, Esc or Ctrl-C ends" }

func (f *Forms) Confirm(ctx context.Context, title string) (bool, error) {
	title = f.Printer.Sanitize(title) + " [y/N]"
	yes := false
	field := huh.NewConfirm().Title(title + " ").Inline(true).WithButtonAlignment(lipgloss.Left).Value(&yes)
	if err := f.run(ctx, field, title, new(keyFilter)); err != nil {
		return false, err
	}
	answer := "no"
	if yes {
		answer = "yes"
	}
	f.Printer.Printf("%s %s\n", title, answer)
	return yes, nil
}

func (f *Forms) Text(ctx context.Context, q Question) (string, error) {
	text := q.Default
	k := new(keyFilter)
	field := huh.NewInput().Title(f.Printer.Sanitize(q.Label)).Description(f.Printer.Sanitize(q.Help)).Prompt("> ").Value(&text).
		Validate(func(text string) error {
			switch {
			case k.droppedPaste:
				k.droppedPaste = false
				return errMultilinePaste
			case q.Validate == nil:
				return nil
			}
			if err := q.Validate(text); err != nil {
				return errors.New(f.Printer.Sanitize(err.Error()))
			}
			return nil
		})
	if q.Secret {
		field.EchoMode(huh.EchoModePassword)
	}
	if err := f.run(ctx, field, q.Label, k); err != nil {
		return "", err
	}
	shown := text
	if q.Secret {
		shown = ""
	}
	f.Printer.Printf("%s\n", strings.TrimRight(q.Label+" "+shown, " "))
	return text, nil
}

func (f *Forms) Choose(ctx context.Context, q Question, options []string) (int, error) {
	chosen := max(slices.Index(options, q.Default), 0)
	var list []huh.Option[int]
	for i, text := range options {
		list = append(list, huh.NewOption(f.Printer.Sanitize(text), i))
	}
	field := huh.NewSelect[int]().Title(f.Printer.Sanitize(q.Label)).Description(f.Printer.Sanitize(q.Help)).Options(list...).Value(&chosen)
	if err := f.run(ctx, field, q.Label, new(keyFilter)); err != nil {
		return 0, err
	}
	f.Printer.Printf("%s %s\n", q.Label, options[chosen])
	return chosen, nil
}

// run shows one field until it is answered or given up. Afterwards nothing of it is on the screen.
func (f *Forms) run(ctx context.Context, field huh.Field, label string, k *keyFilter) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	keys := huh.NewDefaultKeyMap()
	keys.Quit.SetKeys(cancelKeys...)
	keys.Select.Filter.SetEnabled(false) // it would take Esc
	form := huh.NewForm(huh.NewGroup(field)).
		WithAccessible(false).WithShowHelp(false).WithTheme(huh.ThemeFunc(theme)).WithKeyMap(keys).
		WithViewHook(func(v tea.View) tea.View { v.ReportFocus = false; return v }).
		WithProgramOptions(
			tea.WithInput(f.In), tea.WithOutput(&escapeFilter{tty: f.Out}),
			tea.WithEnvironment([]string{"TERM=" + f.Term}), tea.WithColorProfile(colorprofile.ANSI),
			tea.WithoutSignalHandler(), tea.WithFilter(k.filter),
		)
	flushInput(f.In)
	err := form.RunWithContext(ctx)
	if err == nil {
		return nil
	}
	f.Printer.Printf("%s\n", label)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case k.cancelKey == "ctrl+c":
		f.Interrupt()
		<-ctx.Done()
		return context.Cause(ctx)
	case errors.Is(err, huh.ErrUserAborted):
		return noAnswer(err)
	default:
		return fmt.Errorf("the question could not be shown: %w", err)
	}
}

var cancelKeys = []string{"ctrl+c", "ctrl+d", "esc"}

// errMultilinePaste is what is said of a text that a field would have changed without a word.
var errMultilinePaste = errors.New("a text of several lines cannot be pasted here: end with Ctrl-C, and give it in a file")

// keyFilter looks at what comes from the person before a form does.
type keyFilter struct {
	cancelKey    string // the key that ended it
	droppedPaste bool   // something was pasted that does not fit in a line, and was dropped
}

func (k *keyFilter) filter(_ tea.Model, msg tea.Msg) tea.Msg {
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		key := msg.String()
		for _, end := range cancelKeys {
			if key == end && k.cancelKey == "" {
				k.cancelKey = key
			}
		}
		if key == "ctrl+v" {
			return nil // would run a program to read the clipboard; a terminal pastes by itself
		}
	case tea.PasteMsg:
		msg.Content = strings.TrimRight(msg.Content, "\r\n")
		if strings.ContainsFunc(msg.Content, unicode.IsControl) {
			k.droppedPaste = true
			return nil
		}
		return msg
	}
	return msg
}

// theme is how forms look.
func theme(dark bool) *huh.Styles {
	t := huh.ThemeBase(dark)
	field := &t.Focused
	field.Base = lipgloss.NewStyle()
	field.Title = ui.Strong.Style()
	field.Description = ui.Faint.Style()
	field.ErrorIndicator = ui.Bad.Style().SetString(" !")
	field.ErrorMessage = ui.Bad.Style()
	field.SelectSelector = ui.Strong.Style().SetString("> ")
	field.SelectedOption = ui.Strong.Style()
	field.UnselectedOption = ui.Normal.Style()
	button := lipgloss.NewStyle().Padding(0, 1)
	field.FocusedButton = button.Reverse(true)
	field.BlurredButton = button
	t.Blurred = t.Focused
	return t
}

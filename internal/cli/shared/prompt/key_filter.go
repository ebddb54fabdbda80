package prompt

import (
	"slices"
	"strings"
	"time"
	"unicode"

	tea "charm.land/bubbletea/v2"
)

var cancelKeys = []string{"ctrl+c", "ctrl+d", "esc"}

// keyFilter inspects input before the form receives it. It holds Enter back until the input pauses, because a terminal
// without bracketed paste sends a pasted line break as that key.
type keyFilter struct {
	confirms bool // the form asks for yes or no

	cancelKey    string
	droppedPaste bool // a bracketed paste was ignored
	cutPaste     bool // text followed Enter, so the field has only the first line of a paste

	holdsEnter bool
	moreText   bool // text has arrived since the last pauseMsg
}

// pauseMsg makes the filter check whether the input has paused.
type pauseMsg struct{}

func checkPauseAfter(d time.Duration) tea.Msg {
	return tea.BatchMsg{tea.Tick(d, func(time.Time) tea.Msg { return pauseMsg{} })}
}

func (k *keyFilter) filter(_ tea.Model, msg tea.Msg) tea.Msg {
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		return k.filterKey(msg)
	case tea.PasteMsg:
		return k.filterPaste(msg)
	case pauseMsg:
		return k.releaseEnter()
	default:
		return msg
	}
}

func (k *keyFilter) filterKey(msg tea.KeyPressMsg) tea.Msg {
	key := msg.String()
	switch {
	case k.holdsEnter && key != "ctrl+c":
		k.moreText = k.moreText || hasText(msg.Text)
		return nil
	case k.cancelKey == "" && slices.Contains(cancelKeys, key):
		k.cancelKey = key
		return msg
	case key == "ctrl+v":
		return nil // would run a clipboard program; terminals paste on their own
	case key == "enter", key == "ctrl+j": // CR or LF
		k.holdsEnter = true
		return checkPauseAfter(pasteGap)
	default:
		return msg
	}
}

func (k *keyFilter) releaseEnter() tea.Msg {
	if k.moreText {
		k.moreText = false
		k.cutPaste = true
		return checkPauseAfter(pasteEnd)
	}

	k.holdsEnter = false
	return tea.KeyPressMsg{Code: tea.KeyEnter}
}

func (k *keyFilter) filterPaste(msg tea.PasteMsg) tea.Msg {
	if k.confirms || k.holdsEnter {
		return nil
	}

	msg.Content = strings.TrimRight(msg.Content, "\r\n")
	if strings.ContainsFunc(msg.Content, unicode.IsControl) {
		k.droppedPaste = true
		return nil
	}
	return msg
}

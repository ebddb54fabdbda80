package notify

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/portal/health/problem"
)

// maxText leaves room for a title and a link within Discord's 2,000 characters. ntfy and Slack allow about twice as much.
const maxText = 1500

// Message is a notification, and the body of the JSON webhook.
type Message struct {
	// Installation is the portal's host, or else its namespace.
	Installation string                  `json:"installation"`
	Test         bool                    `json:"test,omitempty"`
	Started      []apitype.HealthProblem `json:"started,omitempty"`
	Ended        []End                   `json:"ended,omitempty"`
	// URL leads to the settings page. It is empty if the server does not know its public address.
	URL string `json:"url,omitempty"`
	// Omitted counts the problems that are not reported because there are thousands of others.
	Omitted int `json:"omitted,omitempty"`
}

// End is the end of a problem.
type End struct {
	ID      string    `json:"id"`
	Summary string    `json:"summary"`
	Since   time.Time `json:"since"`
	EndedAt time.Time `json:"endedAt"`
	// StartUnsent is true if no message about the problem's start was delivered.
	StartUnsent bool `json:"startUnsent,omitempty"`
}

func newEnd(id string, r Record) End {
	return End{ID: id, Summary: problem.Summary(id), Since: r.Found, EndedAt: r.Absent, StartUnsent: r.Unsent}
}

func (e End) text() string {
	text := "resolved: " + display.Visible(problem.Resolution(e.ID))
	if e.StartUnsent {
		text += fmt.Sprintf("\n  it lasted from %s to %s UTC; its start was not sent", e.Since.UTC().Format(time.DateTime), e.EndedAt.UTC().Format(time.DateTime))
	}
	return text
}

func startText(p apitype.HealthProblem) string {
	lines := []string{
		fmt.Sprintf("%s: %s (%s)", p.Label(), p.Summary, p.Reason),
		"Impact: " + p.Impact,
		p.Next.Text + ": " + p.Next.Command,
	}
	for i, line := range lines {
		lines[i] = display.Visible(line)
	}
	return strings.Join(lines, "\n  ")
}

// LinkTo sets the URL: the page of the addon or service if the message starts only one problem, and otherwise the list.
func (m *Message) LinkTo(origin string) {
	if origin == "" {
		return
	}
	m.URL = origin + apitype.PathSettingsPage + "/"
	if len(m.Started) != 1 {
		return
	}
	switch object := m.Started[0].Object; object.Kind {
	case "addon":
		m.URL += "addon/" + object.Name
	case "service":
		m.URL += "services/" + object.Name
	}
}

func (m *Message) withLink(text string) string {
	if m.URL == "" {
		return text
	}
	return text + "\n" + m.URL
}

func (m *Message) urgent() bool {
	return slices.ContainsFunc(m.Started, func(p apitype.HealthProblem) bool { return p.Outage || p.Severity == apitype.SeverityFailure })
}

func (m *Message) title() string {
	var parts []string
	if m.Test {
		parts = append(parts, "test message")
	}
	if len(m.Started) > 0 {
		parts = append(parts, display.Count(len(problem.Groups(m.Started)), "new problem"))
	}
	if len(m.Ended) > 0 {
		parts = append(parts, display.Count(len(m.Ended), "problem")+" resolved")
	}
	return "zae at " + m.Installation + ": " + strings.Join(parts, ", ")
}

func (m *Message) text() string {
	if m.Test {
		return "Notifications work."
	}
	var entries []string
	for _, group := range problem.Groups(m.Started) {
		entries = append(entries, startText(group.HealthProblem))
	}
	for _, end := range m.Ended {
		entries = append(entries, end.text())
	}
	shown, size := 0, 0
	for ; shown < len(entries) && size+len(entries[shown]) < maxText; shown++ {
		size += len(entries[shown]) + 1
	}
	if more := len(entries) - shown + m.Omitted; more > 0 {
		entries = append(entries[:shown], display.More(more)+"; run zae problem list")
	}
	return strings.Join(entries, "\n")
}

// formats has the encoder of each format, under the name of its key in the Secret.
var formats = map[string]func(*Message) (http.Header, []byte){"webhook": webhook, "slack": slack, "ntfy": ntfy}

func jsonBody(value any) (http.Header, []byte) {
	body, _ := json.Marshal(value) // plain data always encodes
	return http.Header{"Content-Type": {"application/json"}}, body
}

func webhook(m *Message) (http.Header, []byte) {
	return jsonBody(struct {
		Title string `json:"title"`
		Text  string `json:"text"`
		*Message
	}{m.title(), m.withLink(m.text()), m})
}

// slack puts the text in a code block, since compatible services ignore Slack's switch for plain text. They also treat a
// bare @name as a mention, which a zero-width space prevents.
func slack(m *Message) (http.Header, []byte) {
	escape := strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", "@", "@\u200b", "`", "'").Replace
	return jsonBody(map[string]string{"text": m.withLink(escape(m.title()) + "\n```\n" + escape(m.text()) + "\n```")})
}

func ntfy(m *Message) (http.Header, []byte) {
	header := http.Header{"Content-Type": {"text/plain; charset=utf-8"}, "X-Title": {m.title()}, "X-Tags": {"white_check_mark"}}
	if len(m.Started) > 0 {
		header.Set("X-Tags", "warning")
	}
	if m.urgent() {
		header.Set("X-Priority", "high")
	}
	if m.URL != "" {
		header.Set("X-Click", m.URL)
	}
	return header, []byte(m.withLink(m.text()))
}

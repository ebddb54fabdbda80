package cli

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/fault"
)

// topics are texts of help that are about no single command.
func topics() []*cobra.Command {
	return []*cobra.Command{
		{
			Use: "environment", Short: "the variables that zae reads",
			Long: environmentText,
		},
		{
			Use: "exit-codes", Short: "what each exit status means, for scripts",
			Long: exitCodesText(),
		},
	}
}

// addTopics adds the topics, which only help shows: zae help exit-codes.
func addTopics(root *cobra.Command) {
	for _, topic := range topics() {
		topic.DisableFlagsInUseLine = true
		root.AddCommand(topic)
	}
}

// exitCodes are the exit statuses in the words of decisions.
var exitCodes = map[int]string{
	0:   "done",
	1:   "refused or failed by the instance, a blocked plan, declined, not Ready in time, a failed check",
	2:   "wrong usage; nothing was sent, or what was sent was not installed",
	3:   "not offered: no such addon, or this instance cannot manage chart addons",
	4:   "undetermined: the instance could not be reached, or did not answer as one",
	5:   "not allowed: no bearer, one that is refused, or an expired session",
	130: "interrupted with Ctrl-C (SIGINT)",
	141: "nobody reads the answer any more, as after | head -1",
	143: "terminated (SIGTERM), or the terminal was closed",
}

// exitCodesText is made from the table of faults, so that no code is left out.
func exitCodesText() string {
	codes := map[int][]string{}
	for _, c := range fault.Codes() {
		exit := c.Means().Exit
		codes[exit] = append(codes[exit], string(c))
	}
	var b strings.Builder
	b.WriteString("Exit status, and the codes that errors have with -o json and --events:\n\n")
	for _, exit := range slices.Sorted(maps.Keys(exitCodes)) {
		fmt.Fprintf(&b, "  %-4d %s\n", exit, exitCodes[exit])
		for _, line := range wrapped(codes[exit], 92) {
			fmt.Fprintf(&b, "       %s\n", line)
		}
	}
	b.WriteString(`
With -o json an error is one line of JSON, the last of standard error:
  {"code":"plan-blocked","exit":1,"message":"…","hint":"…","findings":[{"message":"…","hint":"…"}]}
Codes never change their meaning; messages may.`)
	return b.String()
}

// wrapped puts words into lines, with commas between.
func wrapped(words []string, width int) []string {
	var out []string
	line := ""
	for i, word := range words {
		if i < len(words)-1 {
			word += ","
		}
		switch {
		case line == "":
			line = word
		case len(line)+1+len(word) > width:
			out = append(out, line)
			line = word
		default:
			line += " " + word
		}
	}
	if line != "" {
		out = append(out, line)
	}
	return out
}

const environmentText = `Variables that zae reads:

  ZAE_URL           the instance; --url comes before it, the config file after it
  ZAE_CONTEXT       the name of the context whose instance it is; ZAE_URL comes before it
  ZAE_TOKEN         the bearer; comes before any stored session, and is never stored or shown
  ZAE_SESSIONS      file keeps new sessions in a file, and not in the system's keyring
  BROWSER           commands that open a browser for zae login, divided by a colon
  DISPLAY, WAYLAND_DISPLAY, SSH_CONNECTION, SSH_TTY
                    whether a browser can be opened here
  DBUS_SESSION_BUS_ADDRESS
                    where the system's keyring is asked for
  NO_COLOR          set to anything: no colours, no moving lines, no escape byte
  TERM              dumb is like NO_COLOR
  CI                set to anything is like NO_COLOR, and opens no browser
  COLUMNS           the width of help; else it is the terminal's
  LC_ALL, LC_CTYPE, LANG
                    the first that is set says whether the terminal takes UTF-8; else signs are ASCII
  HTTPS_PROXY, HTTP_PROXY, NO_PROXY
                    the proxy for https and http, and the hosts that are reached without one
  SSL_CERT_FILE, SSL_CERT_DIR
                    certificate authorities, in place of the system's
  XDG_CONFIG_HOME, HOME
                    where the config file and sessions are: zae/ below the first, or below ~/.config
  XDG_CACHE_HOME    where what can be fetched again is kept
  GITHUB_WORKSPACE  the repository that lint names files in

Any variable can hold a secret input: --set-secret PATH=env:NAME.

A terminal is known by its streams: where standard input or standard error is none, nobody is asked,
and a command that writes needs --yes. zae never asks the terminal itself anything.`

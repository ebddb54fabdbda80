package cli

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/fault"
)

func topics() []*cobra.Command {
	return []*cobra.Command{
		{
			Use: "environment", Short: "environment variables",
			Long: environmentText,
		},
		{
			Use: "exit-codes", Short: "exit codes and error codes for scripts",
			Long: exitCodesText(),
		},
	}
}

func addTopics(root *cobra.Command) {
	for _, topic := range topics() {
		topic.DisableFlagsInUseLine = true
		root.AddCommand(topic)
	}
}

var exitCodes = map[int]string{
	0:   "success",
	1:   "refused, failed, declined or timed out",
	2:   "invalid usage; nothing was installed",
	3:   "addon not found, or chart addons are unavailable on this server",
	4:   "server unreachable, or not a zae server",
	5:   "not signed in, invalid or expired token, or forbidden",
	130: "interrupted with Ctrl-C (SIGINT)",
	141: "stdout was closed, as by | head -1",
	143: "terminated (SIGTERM), or the terminal was closed",
}

// exitCodesText is generated from the fault table, so that it lists every code.
func exitCodesText() string {
	codes := map[int][]string{}
	for _, c := range fault.Codes() {
		exit := c.Means().Exit
		codes[exit] = append(codes[exit], string(c))
	}
	var b strings.Builder
	b.WriteString("Exit codes, with the error codes reported by -o json and --events:\n\n")
	for _, exit := range slices.Sorted(maps.Keys(exitCodes)) {
		fmt.Fprintf(&b, "  %-4d %s\n", exit, exitCodes[exit])
		for _, line := range wrapped(codes[exit], 92) {
			fmt.Fprintf(&b, "       %s\n", line)
		}
	}
	b.WriteString(`
With -o json, an error is printed as one line of JSON at the end of stderr:
  {"code":"plan-blocked","exit":1,"message":"…","hint":"…","findings":[{"message":"…","hint":"…"}]}
Codes are stable; messages may change.`)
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

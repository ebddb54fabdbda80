package cli

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// misspellings returns each abbreviation of name, and name with each letter dropped, doubled, replaced or swapped.
func misspellings(name string) (all []string) {
	for i := 1; i < len(name); i++ {
		head, rest := name[:i], name[i+1:]
		letter := name[i : i+1]
		all = append(all, head, head+rest, head+letter+letter+rest, head+"q"+rest, name[:i-1]+letter+name[i-1:i]+rest)
	}
	return append(all, "no-"+name, "un"+name, name+"s", strings.TrimPrefix(name, "no-"))
}

// soundsRisky matches the help of a flag that must not be suggested, so that a new one cannot be forgotten.
var soundsRisky = regexp.MustCompile(`^(also |permanently )?(delete|discard|remove|clear|replace|admit)\b|is lost|and delete|without (sign-in|a backup)|replaces the list`)

func TestFlagHint_EveryMisspelling(t *testing.T) {
	t.Parallel()
	suggestedFlag := regexp.MustCompile(`--([a-z-]+)`)
	for _, cmd := range allCommands(t) {
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			corrected := false
			for _, typed := range misspellings(f.Name) {
				suggestion, ok := strings.CutPrefix(flagHint(cmd, "--"+typed), "did you mean")
				if !ok || cmd.Flag(typed) != nil {
					continue
				}
				for _, match := range suggestedFlag.FindAllStringSubmatch(suggestion, -1) {
					suggested := cmd.Flag(match[1])
					if suggested == nil || isRiskyFlag(suggested.Name) || soundsRisky.MatchString(suggested.Usage) {
						t.Errorf("%s --%s suggests --%s", cmd.CommandPath(), typed, match[1])
					}
					corrected = corrected || suggested == f
				}
			}
			if !corrected && !isRiskyFlag(f.Name) {
				t.Errorf("%s: no misspelling of --%s is corrected", cmd.CommandPath(), f.Name)
			}
		})
	}
}

func TestFlagLists_NameExistingFlags(t *testing.T) {
	t.Parallel()
	commands := allCommands(t)
	for _, name := range slices.Concat(riskyFlags, refusedIfEmpty, refusedIfEmptyInChange, handledIfEmpty) {
		if !slices.ContainsFunc(commands, func(cmd *cobra.Command) bool { return cmd.Flag(name) != nil }) {
			t.Errorf("no command has the flag --%s", name)
		}
	}
}

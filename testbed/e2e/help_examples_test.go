package e2e

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// exampleNeeds is what an example assumes, or why the demo cannot complete it.
type exampleNeeds struct {
	// before and after are shell commands.
	before, after string
	// exit and output are what the example ends with instead of success.
	exit   int
	output string
}

var withoutBackups = exampleNeeds{exit: 3, output: "the installation has no backup repository"}

const addNotes = `cp -r examples/notes notes
zae addon add ./notes --set-secret smtpPassword=env:DATABASE_URL --yes`

const ensureExample = `zae addon status example ||
	zae addon add oci://$REGISTRY/charts/example --set-secret database.url=env:DATABASE_URL --yes --wait`

// addonExampleNeeds has an entry for the examples that start with its key.
var addonExampleNeeds = map[string]exampleNeeds{
	"outdated --images": {before: `[ "$(zae addon list -o name)" = example ]`}, // another addon's image may be in a real registry
	"remove":            {before: ensureExample},
	"suspend":           {after: "zae addon resume example"},
	"upgrade notes":     {before: addNotes, after: "rm -r notes"},

	// The demo has no backup repository, no containers, and no Service to register by address.
	"backup":                       withoutBackups,
	"restore":                      withoutBackups,
	"rollback example --with-data": withoutBackups,
	"exec":                         {exit: 1, output: "unable to upgrade connection"},
	"logs":                         {exit: 1, output: "the node did not return it"},
	"logs example example-":        {},
	"refresh":                      {exit: 3, output: "addon my-addon not found"},
}

// exampleFiles creates the files that the examples name.
const exampleFiles = `mkdir charts addons
cp -r examples/example/1.3.0 example
cp -r examples/example/1.3.0 charts/example
zae addon package examples/example/1.2.0
kubectl get zaddon example -o yaml > addons/example.yaml
echo 'worker: {logLevel: debug}' > values.yaml
echo "$DATABASE_URL" > url.txt
echo "database: {url: $DATABASE_URL}" > secrets.yaml`

var (
	exampleHost    = regexp.MustCompile(`://(ghcr\.io/example|[a-z.]+\.example\.org)\b`)
	subcommandLine = regexp.MustCompile(`(?m)^  ([a-z][a-z-]+)  +\S`)
	// streams matches the examples that run until Ctrl-C.
	streams = regexp.MustCompile(` --(watch|follow)\b`)
)

func TestHelp_AddonExamplesRunOnTheDemo(t *testing.T) {
	slow(t)
	runParallel(t, true)
	s := startDemo(t)
	linkExamples(s)
	s.env = append(s.env, "DATABASE_URL="+s.canary, "EDITOR=true", "BROWSER=true")
	s.run(exampleFiles)

	unused := maps.Clone(addonExampleNeeds)
	for _, example := range addonExamples(s) {
		if exampleHost.MatchString(example) {
			continue
		}
		var needs exampleNeeds
		for _, start := range slices.Sorted(maps.Keys(addonExampleNeeds)) { // the longest match is the last
			if strings.HasPrefix(example, "zae addon "+start) {
				needs = addonExampleNeeds[start]
				delete(unused, start)
			}
		}
		needs.run(s, example)
	}
	for start := range unused {
		t.Errorf("no example starts with %q", start)
	}
}

func (n exampleNeeds) run(s *shell, example string) {
	s.Helper()
	if n.before != "" {
		s.run(n.before)
	}
	if streams.MatchString(example) {
		example = "timeout --foreground 1 " + example + " || [ $? != 2 ]" // any end but a usage error
	}
	prints(n.output)(s, s.runOnTerminal(example, wideColumns, n.exit))
	if n.after != "" {
		s.run(n.after)
	}
}

// addonExamples returns the examples in the help of zae addon and of each subcommand. Those that add or remove an addon
// come last.
func addonExamples(s *shell) []string {
	s.Helper()
	help := s.run("zae addon --help")
	examples := examplesIn(s, help)
	var last []string
	for _, match := range subcommandLine.FindAllStringSubmatch(help, -1) {
		found := examplesIn(s, s.run("zae addon "+match[1]+" --help"))
		if match[1] == "add" || match[1] == "remove" {
			last = append(last, found...)
		} else {
			examples = append(examples, found...)
		}
	}
	if len(examples) < 80 {
		s.Fatalf("found only %d examples", len(examples))
	}
	return append(examples, last...)
}

func examplesIn(s *shell, help string) (examples []string) {
	s.Helper()
	_, rest, found := strings.Cut(help, "\nExamples:\n")
	if !found {
		s.Fatalf("the help has no examples:\n%s", help)
	}
	section, _, _ := strings.Cut(rest, "\n\n")
	for line := range strings.Lines(strings.ReplaceAll(section, "\\\n", "")) {
		examples = append(examples, strings.Join(strings.Fields(line), " "))
	}
	return examples
}

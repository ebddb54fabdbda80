package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
)

const pipelinePage = "docs/addons/pipelines.md"

var pipelineGuide = guide{
	page:    pipelinePage,
	apps:    true,
	apiArgs: demoAPIArgs,
	setup: func(s *shell) {
		linkExamples(s)
		installExample(s) // the token must not change it
	},
	exits: map[string]int{"IMAGE_TAG=1.2.0": 1},
	after: steps{
		"token create":                  checkTokenScope,
		"pipeline.sh deploy":            runsShop("1.0.0"),
		"pipeline.sh comment":           checkComment,
		"1.1.0 repo/pipeline.sh deploy": runsShop("1.1.0"),
		"1.2.0 repo/pipeline.sh deploy": runsShop("1.1.0"),
		"pipeline.sh rollback":          runsShop("1.0.0"),
		"ADDON=shop-staging":            checkStaging,
		"zae addon rerun shop":          leaves("zaddon/shop", ".status.schedules[0].lastRun.state", "Complete"),
	},
}

// checkStaging uses kubectl, because get cannot read the demo's cluster.
func checkStaging(s *shell, _ string) {
	s.must(wait.Equal(s.kubectl("get", "cm/shop-staging", "-o", "jsonpath={.data.BANNER}"), "Staging"))
	s.must(wait.Equal(s.kubectl("get", "cm/shop", "-o", "jsonpath={.data.BANNER}"), "Winter sale"))
}

// runsShop checks that the Deployment has an image when the command exits, and waits until no pod has another one.
func runsShop(tag string) func(*shell, string) {
	return func(s *shell, _ string) {
		s.Helper()
		image := "ghcr.io/example/shop:" + tag
		s.must(wait.Equal(s.kubectl("get", "deploy/shop", "-o", "jsonpath={.spec.template.spec.containers[0].image}"), image))
		leaves("pod -l app=shop", ".items[*].spec.containers[0].image", image+" "+image)(s, "")
	}
}

func checkTokenScope(s *shell, _ string) {
	const forbidden = 5
	for _, command := range []string{
		"zae addon upgrade example --set worker.replicas=4 --yes",
		"zae addon remove example --yes",
		"zae service create postgres/shop --yes",
	} {
		prints("shop")(s, s.runOnTerminal(command, wideColumns, forbidden))
	}
	s.must(wait.NotEqual(s.kubectl("get", "zaddon/example", "-o", "jsonpath={.spec.values.worker.replicas}"), "4"))
}

var quotedComment = regexp.MustCompile(`(?m)^<!-- recorded comment -->\n((?:>.*\n)+)`)

// checkComment compares the comment with the page's quotation of it. A console block cannot hold the comment's own fences.
func checkComment(s *shell, _ string) {
	runsShop("1.0.0")(s, "")
	var quoted strings.Builder
	for line := range strings.Lines(strings.TrimSpace(s.withExampleNames(s.read("comment.md")))) {
		quoted.WriteString(strings.TrimSpace("> "+line) + "\n")
	}
	page := readPage(s.T, pipelinePage)
	match := quotedComment.FindStringSubmatch(page)
	if match == nil {
		s.Fatalf("%s quotes no comment", pipelinePage)
	}
	if match[1] == quoted.String() {
		return
	}
	if !*update {
		s.Fatalf("%s is out of date; run the test with -update\nrecorded:\n%s\nprinted:\n%s", pipelinePage, match[1], &quoted)
	}
	page = strings.Replace(page, match[1], quoted.String(), 1)
	s.must(os.WriteFile(filepath.Join(testbed.Root(), pipelinePage), []byte(page), 0o600))
}

func TestPipeline_GuideShowsTheCommand(t *testing.T) {
	script := strings.NewReplacer(
		`"$addon"`, "shop",
		`"$values"`, "production.yaml",
		"${IMAGE_TAG:?}", "$IMAGE_TAG",
		`"$public_paths"`, `""`,
	).Replace(readPage(t, "examples/pipeline/pipeline.sh"))
	squeeze := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	shown := squeeze(codeBlocks(readPage(t, pipelinePage))[0].text)
	if !strings.Contains(squeeze(script), "exec "+shown+` "$@"`) {
		t.Errorf("pipeline.sh does not run the guide's first command: %s", shown)
	}
}

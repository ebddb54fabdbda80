package cli

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"zaentrum.io/zae/internal/values"
)

// valuesSection has the shapes of a public chart's values. A long file repeats it with another NAME.
const valuesSection = `## Settings of NAME.
NAME:
  image:
    ## The registry.
    ## It may be a mirror.
    ##
    registry: example.org
    # The tag.
    tag: "1.0"

  resources:
    requests:
      cpu: 10m
      memory: 64Mi
      storage: 1Gi
    limits: {}
  env:
    - name: A
      valueFrom:
        secretKeyRef:
          name: a
          key: b
    - name: B
      value: "b"
  hosts:
  - host: a.example.org
    paths: [/]
  - host: b.example.org
  script: |
    set -e
    run
  # tolerations:
  #   - key: a
  #     operator: Exists
  enabled: true
`

// moveLine returns the lines with a random one moved by one space, and that line's number. It never picks a comment.
func moveLine(r *rand.Rand, lines []string) (text string, line int) {
	for {
		i := r.IntN(len(lines))
		if content := strings.TrimSpace(lines[i]); content == "" || content[0] == '#' {
			continue
		}
		moved := slices.Clone(lines)
		moved[i] = " " + lines[i]
		if outdented, ok := strings.CutPrefix(lines[i], " "); ok && r.IntN(2) == 0 {
			moved[i] = outdented
		}
		return strings.Join(moved, "\n"), i + 1
	}
}

func TestValuesFile_ErrorNamesTheMovedLine(t *testing.T) {
	t.Parallel()
	p := scripts(t)
	p.Dir = t.TempDir()
	var file strings.Builder
	for i := range 15 {
		file.WriteString(strings.ReplaceAll(valuesSection, "NAME", fmt.Sprint("part", i)))
	}
	lines := strings.Split(file.String(), "\n")

	var script, files strings.Builder
	r := rand.New(rand.NewPCG(1, 2))
	invalid := 0
	for i := range 50 {
		text, line := moveLine(r, lines)
		if _, err := values.DecodeFile([]byte(text)); err == nil {
			continue
		}
		invalid++
		name := fmt.Sprintf("moved%d.yaml", i)
		fmt.Fprintf(&files, "-- %s --\n%s", name, text)
		near := fmt.Sprintf("(%d|%d|%d|%d|%d)", line-2, line-1, line, line+1, line+2)
		for _, command := range []string{
			"exits 2 zae addon plan ./chart",
			"exits 2 zae addon upgrade example --yes",
			"exits 2 zae addon lint ./chart",
			"exits 1 zae template render",
		} {
			fmt.Fprintf(&script, "%s -f %s\nstderr '%[2]s: line %s: not valid YAML'\n", command, name, near)
		}
		fmt.Fprintf(&script, "cp %s chart/values.yaml\nexits 1 zae addon lint ./chart -o github\nstdout 'file=chart/values.yaml,line=%s,'\n", name, near)
	}
	t.Logf("%d of 50 moves made the file of %d lines invalid", invalid, len(lines))
	if invalid < 30 {
		t.Fatal("too few moves made the file invalid")
	}

	files.WriteString("-- chart/Chart.yaml --\n{apiVersion: v2, name: chart, version: 1.0.0}\n")
	if err := os.WriteFile(filepath.Join(p.Dir, "moves.txtar"), []byte(script.String()+files.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	testscript.Run(t, p)
}

package compat

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/cli"
	"zaentrum.io/zae/internal/fault"
)

const root = "../../../"

// entries describe an interface, one fact per line.
type entries []string

func (e *entries) add(words ...any) { *e = append(*e, strings.TrimSpace(fmt.Sprintln(words...))) }

// describeInterface lists what programs may rely on in this checkout.
func describeInterface(t *testing.T) []string {
	var e entries
	e.addCommand(cli.Commands())
	for _, code := range fault.Codes() {
		m := code.Meaning()
		e.add("error", code, "exit", m.Exit, "http", m.HTTP, "retry", m.Retry)
	}
	var rules []struct{ ID string }
	must(t, json.Unmarshal([]byte(zae(t, t.TempDir(), "addon", "explain", "-o", "json")), &rules))
	for _, rule := range rules {
		e.add("rule", rule.ID)
	}
	// Other tests keep these generated documents in sync with the code.
	files, err := filepath.Glob(root + "deploy/crds/*.yaml")
	must(t, err)
	nested, err := filepath.Glob(root + "deploy/crds/*/*.yaml")
	must(t, err)
	for _, file := range append(append(files, nested...), root+"docs/openapi.yaml") {
		var doc map[string]any
		must(t, yaml.Unmarshal([]byte(read(t, file)), &doc))
		name := strings.TrimSuffix(strings.TrimPrefix(filepath.Base(file), "zaentrum.io_"), ".yaml")
		for _, section := range []string{"spec", "paths", "components"} {
			e.addDocument(name+" ", doc[section])
		}
	}
	e.addChartValues(t)
	e.addSource(t)
	e.addOutput(t)
	slices.Sort(e)
	return slices.Compact(e)
}

func (e *entries) addCommand(cmd *cobra.Command) {
	path := cmd.CommandPath()
	e.add("command", path)
	for _, alias := range cmd.Aliases {
		e.add("command", path, "alias", alias)
	}
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		e.add("flag", path, "--"+f.Name, "default="+f.DefValue, "bare="+f.NoOptDefVal)
		if f.Shorthand != "" {
			e.add("flag", path, "--"+f.Name, "-"+f.Shorthand)
		}
	})
	for _, sub := range cmd.Commands() {
		e.addCommand(sub)
	}
}

// significant are the keys of CRD and OpenAPI documents that programs depend on.
var significant = []string{
	"$ref", "const", "default", "enum", "group", "in", "jsonPath", "kind", "operationId", "plural", "scope", "served",
	"shortNames", "type", "x-kubernetes-list-type", "x-kubernetes-preserve-unknown-fields",
}

func (e *entries) addDocument(path string, node any) {
	switch node := node.(type) {
	case map[string]any:
		for key, child := range node {
			if key != "example" && key != "examples" {
				e.addDocument(path+"."+key, child)
			}
		}
	case []any:
		for _, item := range node {
			if object, _ := item.(map[string]any); object["name"] != nil {
				e.addDocument(fmt.Sprint(path, ".", object["name"]), item)
			} else {
				e.addDocument(path, item)
			}
		}
	default:
		if slices.Contains(significant, path[strings.LastIndex(path, ".")+1:]) {
			e.add(strings.NewReplacer(".properties.", ".", ".schema.openAPIV3Schema", "").Replace(path), node)
		}
	}
}

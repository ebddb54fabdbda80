// Command pins prints a Markdown list of the pinned images, charts and Go toolchains that have newer versions. It runs in
// the root of the checkout, and asks their public registries.
package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/imageref"
	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/service/capability"
)

// pin is the version of an image or a chart that a file selects.
type pin struct {
	file, name, version string
	isChart             bool
	repo                string // of a chart in a Helm repository
}

func main() {
	if err := run(context.Background()); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	images, err := imagePins(os.DirFS("."))
	if err != nil {
		return err
	}

	charts, err := chartPins()
	if err != nil {
		return err
	}

	toolchains, err := toolchainPins(os.DirFS("."))
	if err != nil {
		return err
	}

	fetcher, err := registry.NewFetcher(registry.FetcherOptions{})
	if err != nil {
		return err
	}
	defer fetcher.Close()

	propose(os.Stdout, slices.Concat(toolchains, images, charts), func(p pin) ([]string, error) {
		if !p.isChart {
			return fetcher.ImageTags(ctx, p.name)
		}
		published, err := fetcher.Catalog(ctx, p.repo, p.name)
		if err != nil {
			return nil, err
		}
		return published.Versions, nil
	})

	return nil
}

// imagePattern matches a whole reference, or a chart's repository and tag.
var imagePattern = regexp.MustCompile(`((?:docker|ghcr|quay)\.io/[\w/-]+)(?::|\n +tag: ")([\w.-]+)`)

func imagePins(checkout fs.FS) (pins []pin, err error) {
	files, _ := fs.Glob(checkout, "catalog/*/values.yaml") // the pattern is valid
	for _, file := range append(files, "deploy/chart/values.yaml", "internal/operator/service/driver_redis.go") {
		text, err := fs.ReadFile(checkout, file)
		if err != nil {
			return nil, err
		}
		matches := imagePattern.FindAllStringSubmatch(string(text), -1)
		if matches == nil {
			return nil, fmt.Errorf("%s names no image", file)
		}
		for _, match := range matches {
			pins = append(pins, pin{file: file, name: match[1], version: match[2]})
		}
	}
	return pins, nil
}

var toolchainPattern = regexp.MustCompile(`(?m)^toolchain go(\S+)`)

// toolchainPins treats Go as its official image, which has a tag for each release.
func toolchainPins(checkout fs.FS) (pins []pin, err error) {
	for _, file := range []string{"go.mod", "testbed/go.mod"} {
		text, err := fs.ReadFile(checkout, file)
		if err != nil {
			return nil, err
		}
		match := toolchainPattern.FindSubmatch(text)
		if match == nil {
			return nil, fmt.Errorf("%s has no toolchain line", file)
		}
		pins = append(pins, pin{file: file, name: "golang", version: string(match[1])})
	}
	return pins, nil
}

func chartPins() (pins []pin, err error) {
	catalog, err := capability.LoadCatalog("")
	if err != nil {
		return nil, err
	}
	add := func(c capability.Chart) {
		pins = append(pins, pin{file: "internal/service/capability/catalog.yaml", name: cmp.Or(c.Ref, c.Name), version: c.Version, isChart: true, repo: c.Repo})
	}
	for _, operator := range catalog.Capabilities {
		add(operator.Chart)
	}
	for _, workload := range catalog.Workloads {
		add(workload.Chart)
	}
	return pins, nil
}

// propose prints a line for each pin that is not known to be the newest.
func propose(w io.Writer, pins []pin, list func(pin) ([]string, error)) {
	for _, p := range pins {
		published, err := list(p)
		text := advice(p.version, published)
		if err != nil {
			text = "not checked: " + err.Error()
		}
		if text != "" {
			fmt.Fprintf(w, "- `%s` %s in `%s`: %s\n", p.name, p.version, p.file, text)
		}
	}
}

func advice(version string, published []string) string {
	if !slices.Contains(published, version) {
		return "**this version is not published**"
	}
	newer := imageref.Newer(published, version)
	if len(newer) == 0 {
		return ""
	}
	series := version[:strings.LastIndex(version, ".")+1]
	if patch := slices.IndexFunc(newer, func(v string) bool { return strings.HasPrefix(v, series) }); patch > 0 {
		return "update to " + newer[0] + ", or to the patch release " + newer[patch]
	}
	return "update to " + newer[0]
}

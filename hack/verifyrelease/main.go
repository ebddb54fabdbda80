// Command verifyrelease checks goreleaser's output: the contents of archives, packages and images, SBOMs, checksums,
// package installation, and that a second build is byte-identical.
//
//	go run ./hack/verifyrelease [-only 'linux_amd64 darwin_arm64'] dist OTHER/dist
//
// Use -only for a release built with RELEASE_ONLY.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

func main() {
	only := flag.String("only", "", "space-separated `targets` to verify (default all)")
	flag.Parse()
	wanted, err := parseTargets(*only)
	if err != nil || flag.NArg() != 2 {
		fmt.Fprintln(os.Stderr, "usage: verifyrelease [-only 'TARGET...'] DIST OTHER-DIST")
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
		}
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err = check(ctx, ".", wanted, flag.Arg(0), flag.Arg(1))
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "verifyrelease:", err)
		os.Exit(1)
	}
}

type target struct{ os, arch string }

func (t target) String() string { return t.os + "_" + t.arch }

var allTargets = []target{
	{"darwin", "amd64"}, {"darwin", "arm64"},
	{"linux", "amd64"}, {"linux", "arm64"},
	{"windows", "amd64"}, {"windows", "arm64"},
}

// parseTargets returns the named targets, or all of them if only is empty.
func parseTargets(only string) ([]target, error) {
	names := strings.Fields(only)
	if len(names) == 0 {
		return allTargets, nil
	}
	var out []target
	for _, t := range allTargets {
		if at := slices.Index(names, t.String()); at >= 0 {
			out, names = append(out, t), slices.Delete(names, at, at+1)
		}
	}
	if len(names) > 0 {
		return nil, fmt.Errorf("unknown targets %q", names)
	}
	return out, nil
}

var packageFormats = []string{"apk", "deb", "rpm"}

// release holds the expected contents of a release and the problems found so far.
type release struct {
	targets     []target
	source      string // the checkout
	goroot      string
	dir         string
	version     string
	commit      string
	time        time.Time // commit time, which must be the mtime of every file
	docs        map[string]digest
	manPages    map[string]digest // man pages
	completions map[string]digest // completions
	deploy      map[string]digest // chart, CRDs and manifests
	page        map[string][]byte // embedded settings page
	binary      map[target]digest
	problems    []string
}

func (r *release) errorf(format string, a ...any) {
	r.problems = append(r.problems, fmt.Sprintf(format, a...))
}

// check verifies the release in dist against the checkout in source and a second build in other.
func check(ctx context.Context, source string, targets []target, dist, other string) error {
	r, err := open(ctx, source, dist)
	if err != nil {
		return err
	}
	r.targets = targets

	temp, err := os.MkdirTemp("", "released-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)

	r.checkFileList()
	r.checkChecksums()
	r.checkArchives(ctx, temp)
	r.checkPackages(ctx)
	r.checkImages(ctx, temp)
	r.checkInstall(ctx, temp)
	r.checkReproducible(other)

	if len(r.problems) > 0 {
		slices.Sort(r.problems)
		return errors.New("\n  " + strings.Join(r.problems, "\n  "))
	}

	names := make([]string, len(targets))
	for i, t := range targets {
		names[i] = t.String()
	}

	fmt.Printf("verified %s (%.12s) for %s: archives, packages, images, SBOMs, checksums and reproducibility\n",
		r.version, r.commit, strings.Join(names, ", "))
	return nil
}

// open reads the release metadata and the files that ship with the binaries.
func open(ctx context.Context, source, dist string) (*release, error) {
	text, err := os.ReadFile(filepath.Join(dist, "metadata.json"))
	if err != nil {
		return nil, fmt.Errorf("no release found (run make snapshot): %w", err)
	}

	var reported struct{ Version, Commit string }
	if err := json.Unmarshal(text, &reported); err != nil {
		return nil, fmt.Errorf("metadata.json: %w", err)
	}

	r := &release{source: source, dir: dist, version: reported.Version, commit: reported.Commit, binary: map[target]digest{}}
	if r.goroot, err = run(ctx, "go", "env", "GOROOT"); err != nil {
		return nil, err
	}
	r.goroot = strings.TrimSpace(r.goroot)

	head, err := run(ctx, "git", "-C", source, "show", "-s", "--format=%H %ct", "HEAD")
	if err != nil {
		return nil, err
	}

	commit, seconds, _ := strings.Cut(strings.TrimSpace(head), " ")
	stamp, err := strconv.ParseInt(seconds, 10, 64)
	if err != nil {
		return nil, fmt.Errorf("parse commit time: %w", err)
	}
	r.time = time.Unix(stamp, 0).UTC()

	if r.commit != commit {
		return nil, fmt.Errorf("release was built from commit %s, but the checkout is at %s; rebuild it", r.commit, commit)
	}

	r.docs = map[string]digest{}
	for _, name := range []string{"README.md", "CHANGELOG.md", "LICENSE"} {
		if r.docs[name], err = digestOf(filepath.Join(source, name)); err != nil {
			return nil, err
		}
	}

	if r.manPages, err = readTree(filepath.Join(source, "dist-docs", "man"), digestOf); err != nil {
		return nil, err
	}
	if r.completions, err = readTree(filepath.Join(source, "dist-docs", "completions"), digestOf); err != nil {
		return nil, err
	}
	if r.deploy, err = readTree(filepath.Join(source, "dist-docs", "deploy"), digestOf); err != nil {
		return nil, err
	}
	if r.page, err = page(source); err != nil {
		return nil, err
	}

	if _, ok := r.manPages["zae.1"]; !ok || len(r.manPages) < 20 {
		r.errorf("found %d man pages (zae.1 present: %t), want at least 20 including zae.1", len(r.manPages), ok)
	}
	if len(r.completions) != 4 {
		r.errorf("found completions for %d shells, want 4", len(r.completions))
	}
	return r, nil
}

func (r *release) archive(t target) string {
	if t.os == "windows" {
		return r.packageName(t, "zip")
	}
	return r.packageName(t, "tar.gz")
}

func (r *release) bom(t target) string { return r.packageName(t, "cdx.json") }

func (r *release) packageName(t target, kind string) string {
	return "zae_" + r.version + "_" + t.String() + "." + kind
}

func (r *release) image(t target) string { return r.packageName(t, "image.tar") }

// files lists the published files, except checksums.txt.
func (r *release) files() []string {
	var names []string
	for _, t := range r.targets {
		names = append(names, r.archive(t), r.bom(t))
		if t.os != "linux" {
			continue
		}
		names = append(names, r.image(t))
		for _, kind := range packageFormats {
			names = append(names, r.packageName(t, kind))
		}
	}
	return names
}

// run returns a command's stdout. Errors include its stderr.
func run(ctx context.Context, name string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, name, args...)
	var output strings.Builder
	cmd.Stderr = &output
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w: %s", name, strings.Join(args, " "), err, strings.TrimSpace(output.String()))
	}
	return string(out), nil
}

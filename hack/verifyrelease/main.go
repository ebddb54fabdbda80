// Command released proves of what goreleaser made that it is what a release promises (docs/releasing.md): a binary for each
// system and architecture, in archives and packages that hold all that belongs to it, with bills of materials and checksums
// that are true, installable, and the same bytes when it is made again elsewhere. It says what is not so, and fails.
//
//	go run ./hack/verifyrelease [-only 'linux_amd64 darwin_arm64'] dist OTHER/dist
//
// With -only, a release that was made for those only (RELEASE_ONLY).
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
	only := flag.String("only", "", "the `targets` that the release is for, instead of all")
	flag.Parse()
	wanted, err := chosen(*only)
	if err != nil || flag.NArg() != 2 {
		fmt.Fprintln(os.Stderr, "usage: released [-only 'TARGET …'] DIST OTHER-DIST")
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
		}
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err = check(ctx, ".", wanted, flag.Arg(0), flag.Arg(1))
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "released:", err)
		os.Exit(1)
	}
}

// target is a system and an architecture that a release is for.
type target struct{ os, arch string }

func (t target) String() string { return t.os + "_" + t.arch }

var all = []target{
	{"darwin", "amd64"}, {"darwin", "arm64"},
	{"linux", "amd64"}, {"linux", "arm64"},
	{"windows", "amd64"}, {"windows", "arm64"},
}

// chosen are the targets that are wanted: all, or those whose names are in only.
func chosen(only string) ([]target, error) {
	names := strings.Fields(only)
	if len(names) == 0 {
		return all, nil
	}
	var out []target
	for _, t := range all {
		if at := slices.Index(names, t.String()); at >= 0 {
			out, names = append(out, t), slices.Delete(names, at, at+1)
		}
	}
	if len(names) > 0 {
		return nil, fmt.Errorf("no release is for %q", names)
	}
	return out, nil
}

// packages are the kinds of packages for Linux, by the endings of their names.
var packages = []string{"apk", "deb", "rpm"}

// release is what was made, and what it was made of.
type release struct {
	targets []target
	source  string // the checkout
	goroot  string
	dir     string
	version string
	commit  string
	time    time.Time // of the commit: no file is of another
	docs    map[string]digest
	pages   map[string]digest // man pages
	shells  map[string]digest // completions
	page    map[string][]byte // the settings page, which is inside the binaries
	binary  map[target]digest
	found   []string
}

func (r *release) finding(format string, a ...any) {
	r.found = append(r.found, fmt.Sprintf(format, a...))
}

// check says what is wrong with the release for some targets in dist, made from the checkout source, and made again as other.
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

	r.names()
	r.checksums()
	r.archives(ctx, temp)
	r.packages(ctx)
	r.images(ctx, temp)
	r.install(ctx, temp)
	r.same(other)
	if len(r.found) > 0 {
		slices.Sort(r.found)
		return errors.New("\n  " + strings.Join(r.found, "\n  "))
	}
	names := make([]string, len(targets))
	for i, t := range targets {
		names[i] = t.String()
	}
	fmt.Printf("%s of %.12s for %s: archives, packages and images, each with all that belongs to it and a bill of materials; installed; checksums are true; made twice, and the same\n",
		r.version, r.commit, strings.Join(names, ", "))
	return nil
}

// open reads what the release says of itself, and the files that belong beside its binaries.
func open(ctx context.Context, source, dist string) (*release, error) {
	text, err := os.ReadFile(filepath.Join(dist, "metadata.json"))
	if err != nil {
		return nil, fmt.Errorf("there is no release (make snapshot): %w", err)
	}
	var told struct{ Version, Commit string }
	if err := json.Unmarshal(text, &told); err != nil {
		return nil, fmt.Errorf("metadata.json: %w", err)
	}
	r := &release{source: source, dir: dist, version: told.Version, commit: told.Commit, binary: map[target]digest{}}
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
		return nil, fmt.Errorf("the time of the commit: %w", err)
	}
	r.time = time.Unix(stamp, 0).UTC()
	if r.commit != commit {
		return nil, fmt.Errorf("the release is of commit %s, and the checkout of %s: make it again", r.commit, commit)
	}
	r.docs = map[string]digest{}
	for _, name := range []string{"README.md", "CHANGELOG.md", "LICENSE"} {
		if r.docs[name], err = digestOf(filepath.Join(source, name)); err != nil {
			return nil, err
		}
	}
	if r.pages, err = digests(filepath.Join(source, "dist-docs", "man")); err != nil {
		return nil, err
	}
	if r.shells, err = digests(filepath.Join(source, "dist-docs", "completions")); err != nil {
		return nil, err
	}
	if r.page, err = page(source); err != nil {
		return nil, err
	}
	if _, ok := r.pages["zae.1"]; !ok || len(r.pages) < 20 {
		r.finding("%d man pages, zae.1 among them: %t", len(r.pages), ok)
	}
	if len(r.shells) != 4 {
		r.finding("completions of %d shells", len(r.shells))
	}
	return r, nil
}

func (r *release) archive(t target) string {
	ending := ".tar.gz"
	if t.os == "windows" {
		ending = ".zip"
	}
	return "zae_" + r.version + "_" + t.String() + ending
}

func (r *release) bom(t target) string { return "zae_" + r.version + "_" + t.String() + ".cdx.json" }

func (r *release) pack(t target, kind string) string {
	return "zae_" + r.version + "_" + t.String() + "." + kind
}

func (r *release) image(t target) string { return "zae_" + r.version + "_" + t.String() + ".image.tar" }

// files are what is published, beside the checksums.
func (r *release) files() []string {
	var names []string
	for _, t := range r.targets {
		names = append(names, r.archive(t), r.bom(t))
		if t.os != "linux" {
			continue
		}
		names = append(names, r.image(t))
		for _, kind := range packages {
			names = append(names, r.pack(t, kind))
		}
	}
	return names
}

// run is the standard output of a program; what it says on standard error is in the error.
func run(ctx context.Context, name string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, name, args...)
	var said strings.Builder
	cmd.Stderr = &said
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w: %s", name, strings.Join(args, " "), err, strings.TrimSpace(said.String()))
	}
	return string(out), nil
}

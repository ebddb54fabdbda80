package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
)

// archives looks into each archive, and at the binary in it.
func (r *release) archives(ctx context.Context, temp string) {
	for _, t := range r.targets {
		name := r.archive(t)
		b, err := os.ReadFile(filepath.Join(r.dir, name))
		if err != nil {
			continue // names has said so
		}
		have, err := unpack(t, b)
		if err != nil {
			r.finding("%s: %v", name, err)
			continue
		}
		program := "zae"
		if t.os == "windows" {
			program = "zae.exe"
		}
		binary := have[program].body
		r.binary[t] = sum(binary)
		r.holds(name, have, r.inArchive(program, r.binary[t]))
		r.program(name, t, binary)
		r.shows(name, binary)
		r.materials(t, binary)
		if t.os == runtime.GOOS && t.arch == runtime.GOARCH {
			r.runs(ctx, filepath.Join(temp, program), binary)
		}
	}
}

func unpack(t target, b []byte) (tree, error) {
	if t.os == "windows" {
		return fromZip(b)
	}
	plain, err := gzip.NewReader(bytes.NewReader(b))
	if err != nil {
		return nil, err
	}
	return fromTar(plain)
}

func (r *release) inArchive(program string, binary digest) map[string]want {
	all := map[string]want{program: {binary, 0o755}}
	for name, d := range r.docs {
		all[name] = want{d, 0o644}
	}
	for name, d := range r.pages {
		all["man/"+name] = want{d, 0o644}
	}
	for name, d := range r.shells {
		all["completions/"+name] = want{d, 0o644}
	}
	return all
}

// runs starts the binary of this system: it says the release's version and commit, and has the completions that are beside it.
func (r *release) runs(ctx context.Context, path string, binary []byte) {
	if err := os.WriteFile(path, binary, 0o755); err != nil {
		r.finding("%v", err)
		return
	}
	r.says(ctx, "the binary", path)
	for name, shell := range map[string]string{"zae.bash": "bash", "_zae": "zsh", "zae.fish": "fish", "zae.ps1": "powershell"} {
		out, err := run(ctx, path, "completion", shell)
		if err != nil || sum([]byte(out)) != r.shells[name] {
			r.finding("completions/%s is not what zae completion %s writes: %v", name, shell, err)
		}
	}
}

// says runs a program's version command.
func (r *release) says(ctx context.Context, which string, program ...string) {
	out, err := run(ctx, program[0], append(slices.Clone(program[1:]), "version", "-o", "json")...)
	var told struct{ Version, Commit, Go, Platform string }
	if err == nil {
		err = json.Unmarshal([]byte(out), &told)
	}
	if err != nil {
		r.finding("%s: version: %v", which, err)
		return
	}
	if told.Version != r.version || told.Commit != r.commit || told.Platform != runtime.GOOS+"/"+runtime.GOARCH {
		r.finding("%s says that it is %s", which, strings.TrimSpace(out))
	}
}

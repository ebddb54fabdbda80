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

// checkArchives verifies each archive and the binary in it.
func (r *release) checkArchives(ctx context.Context, temp string) {
	for _, t := range r.targets {
		name := r.archive(t)
		b, err := os.ReadFile(filepath.Join(r.dir, name))
		if err != nil {
			continue // reported by checkFileList
		}
		have, err := unpack(t, b)
		if err != nil {
			r.errorf("%s: %v", name, err)
			continue
		}
		program := "zae"
		if t.os == "windows" {
			program = "zae.exe"
		}
		binary := have[program].body
		r.binary[t] = sum(binary)
		r.checkTree(name, have, r.archiveFiles(program, r.binary[t]))
		r.checkBinary(name, t, binary)
		r.checkEmbeddedPage(name, binary)
		r.checkSBOM(t, binary)
		if t.os == runtime.GOOS && t.arch == runtime.GOARCH {
			r.checkNativeBinary(ctx, filepath.Join(temp, program), binary)
		}
	}
}

func unpack(t target, b []byte) (tree, error) {
	if t.os == "windows" {
		return fromZip(b)
	}
	return fromTarGzip(b)
}

func fromTarGzip(b []byte) (tree, error) {
	plain, err := gzip.NewReader(bytes.NewReader(b))
	if err != nil {
		return nil, err
	}
	return fromTar(plain)
}

func (r *release) archiveFiles(program string, binary digest) map[string]want {
	all := map[string]want{program: {binary, 0o755}}
	expectFiles(all, "", r.docs)
	expectFiles(all, "deploy/", r.deploy)
	expectFiles(all, "man/", r.manPages)
	expectFiles(all, "completions/", r.completions)
	return all
}

// checkNativeBinary runs the host platform's binary to verify its version and the shipped completions.
func (r *release) checkNativeBinary(ctx context.Context, path string, binary []byte) {
	if err := os.WriteFile(path, binary, 0o755); err != nil {
		r.errorf("%v", err)
		return
	}
	r.checkVersion(ctx, "the binary", path)
	for name, shell := range map[string]string{"zae.bash": "bash", "_zae": "zsh", "zae.fish": "fish", "zae.ps1": "powershell"} {
		out, err := run(ctx, path, "completion", shell)
		if err != nil || sum([]byte(out)) != r.completions[name] {
			r.errorf("completions/%s differs from the output of zae completion %s: %v", name, shell, err)
		}
	}
}

func (r *release) checkVersion(ctx context.Context, which string, program ...string) {
	out, err := run(ctx, program[0], append(slices.Clone(program[1:]), "version", "-o", "json")...)
	var reported struct{ Version, Commit, Go, Platform string }
	if err == nil {
		err = json.Unmarshal([]byte(out), &reported)
	}
	if err != nil {
		r.errorf("%s: version: %v", which, err)
		return
	}
	if reported.Version != r.version || reported.Commit != r.commit || reported.Platform != runtime.GOOS+"/"+runtime.GOARCH {
		r.errorf("%s reports an unexpected version: %s", which, strings.TrimSpace(out))
	}
}

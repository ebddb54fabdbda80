package main

import (
	"bytes"
	"debug/buildinfo"
	"debug/elf"
	"debug/macho"
	"debug/pe"
	"fmt"
	"runtime"
)

// checkBinary verifies a binary's headers, build info and version, and that it contains no build paths.
func (r *release) checkBinary(where string, t target, b []byte) {
	if err := checkHeader(t, b); err != nil {
		r.errorf("%s: the binary: %v", where, err)
		return
	}

	info, err := buildinfo.Read(bytes.NewReader(b))
	if err != nil {
		r.errorf("%s: the binary: %v", where, err)
		return
	}

	settings := map[string]string{}
	for _, s := range info.Settings {
		settings[s.Key] = s.Value
	}

	for key, value := range map[string]string{"GOOS": t.os, "GOARCH": t.arch, "CGO_ENABLED": "0", "-trimpath": "true"} {
		if settings[key] != value {
			r.errorf("%s: the binary was built with %s=%s", where, key, settings[key])
		}
	}

	if info.GoVersion != runtime.Version() {
		r.errorf("%s: the binary was built with %s, not with %s", where, info.GoVersion, runtime.Version())
	}
	if !bytes.Contains(b, []byte(r.version)) || !bytes.Contains(b, []byte(r.commit)) {
		r.errorf("%s: the binary does not contain the version and commit", where)
	}

	for _, dir := range []string{abs(r.source) + "/internal/", abs(r.goroot) + "/src/"} {
		if bytes.Contains(b, []byte(dir)) {
			r.errorf("%s: the binary contains the build path %s", where, dir)
		}
	}
}

// checkHeader verifies the executable format and architecture.
func checkHeader(t target, b []byte) error {
	in := bytes.NewReader(b)
	switch t.os {
	case "linux":
		f, err := elf.NewFile(in)
		if err != nil {
			return err
		}
		if want := map[string]elf.Machine{"amd64": elf.EM_X86_64, "arm64": elf.EM_AARCH64}[t.arch]; f.Machine != want || f.Class != elf.ELFCLASS64 {
			return fmt.Errorf("was built for the wrong architecture: %v, %v", f.Machine, f.Class)
		}

		for _, p := range f.Progs {
			if p.Type == elf.PT_INTERP {
				return fmt.Errorf("needs the system's dynamic linker")
			}
		}
	case "darwin":
		f, err := macho.NewFile(in)
		if err != nil {
			return err
		}
		if want := map[string]macho.Cpu{"amd64": macho.CpuAmd64, "arm64": macho.CpuArm64}[t.arch]; f.Cpu != want || f.Type != macho.TypeExec {
			return fmt.Errorf("has the wrong file type or architecture: %v, %v", f.Type, f.Cpu)
		}
		if !hasUUID(f) {
			return fmt.Errorf("has no UUID, which macOS 26 requires")
		}
	case "windows":
		f, err := pe.NewFile(in)
		if err != nil {
			return err
		}
		if want := map[string]uint16{"amd64": pe.IMAGE_FILE_MACHINE_AMD64, "arm64": pe.IMAGE_FILE_MACHINE_ARM64}[t.arch]; f.Machine != want {
			return fmt.Errorf("was built for the wrong machine type %#x", f.Machine)
		}
	default:
		return fmt.Errorf("no executable format is known for %s", t.os)
	}

	return nil
}

// hasUUID looks for the load command LC_UUID.
func hasUUID(f *macho.File) bool {
	for _, l := range f.Loads {
		if raw := l.Raw(); len(raw) >= 4 && f.ByteOrder.Uint32(raw) == 0x1b {
			return true
		}
	}
	return false
}

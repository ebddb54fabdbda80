package main

import (
	"bytes"
	"debug/buildinfo"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
)

// component is a module in a CycloneDX SBOM.
type component struct {
	Name    string
	Version string
	Purl    string `json:"purl"`
	Hashes  []struct{ Alg, Content string }
}

func (c component) sha256() string {
	for _, h := range c.Hashes {
		if h.Alg == "SHA-256" {
			return h.Content
		}
	}
	return ""
}

// checkSBOM verifies that the SBOM lists exactly the modules, versions and checksums in the binary's build info.
func (r *release) checkSBOM(t target, binary []byte) {
	name := r.bom(t)
	text, err := os.ReadFile(filepath.Join(r.dir, name))
	if err != nil {
		return // reported by checkFileList
	}

	var bom struct {
		BOMFormat  string `json:"bomFormat"`
		Metadata   struct{ Component component }
		Components []component
	}

	if err := json.Unmarshal(text, &bom); err != nil || bom.BOMFormat != "CycloneDX" {
		r.errorf("%s is not a CycloneDX SBOM: %v", name, err)
		return
	}

	info, err := buildinfo.Read(bytes.NewReader(binary))
	if err != nil {
		return // reported by checkBinary
	}
	if c := bom.Metadata.Component; c.Name != info.Main.Path || strings.TrimPrefix(c.Version, "v") != r.version {
		r.errorf("%s describes %s %s, which is not the released module and version", name, c.Name, c.Version)
	}

	reported := map[string]component{}
	for _, c := range bom.Components {
		reported[c.Name+" "+c.Version] = c
	}

	if len(reported) != len(bom.Components) {
		r.errorf("%s has a module twice", name)
	}

	std := "std " + info.GoVersion
	if _, ok := reported[std]; !ok {
		r.errorf("%s does not list the standard library, %s", name, info.GoVersion)
	}
	delete(reported, std)

	for _, m := range info.Deps {
		if m.Replace != nil {
			m = m.Replace
		}

		c, ok := reported[m.Path+" "+m.Version]
		if !ok {
			r.errorf("%s does not list %s %s, which is in the binary", name, m.Path, m.Version)
			continue
		}
		if h, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(m.Sum, "h1:")); err != nil || c.sha256() != hex.EncodeToString(h) {
			r.errorf("%s has a different checksum for %s than the binary", name, m.Path)
		}

		delete(reported, m.Path+" "+m.Version)
	}

	for module := range reported {
		r.errorf("%s names %s, which is not in the binary", name, module)
	}
}

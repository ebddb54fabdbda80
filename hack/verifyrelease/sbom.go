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

// component is a module, as a bill of materials in CycloneDX's format has it.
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

// materials holds the bill of materials of a binary against what Go noted in it (go version -m): the same modules, versions and
// sums, no more and no less.
func (r *release) materials(t target, binary []byte) {
	name := r.bom(t)
	text, err := os.ReadFile(filepath.Join(r.dir, name))
	if err != nil {
		return // names has said so
	}
	var bom struct {
		BOMFormat  string `json:"bomFormat"`
		Metadata   struct{ Component component }
		Components []component
	}
	if err := json.Unmarshal(text, &bom); err != nil || bom.BOMFormat != "CycloneDX" {
		r.finding("%s is no bill of materials: %v", name, err)
		return
	}
	info, err := buildinfo.Read(bytes.NewReader(binary))
	if err != nil {
		return // program has said so
	}
	if c := bom.Metadata.Component; c.Name != info.Main.Path || strings.TrimPrefix(c.Version, "v") != r.version {
		r.finding("%s is of %s %s", name, c.Name, c.Version)
	}
	told := map[string]component{}
	for _, c := range bom.Components {
		told[c.Name+" "+c.Version] = c
	}
	if len(told) != len(bom.Components) {
		r.finding("%s has a module twice", name)
	}
	std := "std " + info.GoVersion
	if _, ok := told[std]; !ok {
		r.finding("%s does not name Go's own library, %s", name, info.GoVersion)
	}
	delete(told, std)
	for _, m := range info.Deps {
		if m.Replace != nil {
			m = m.Replace
		}
		c, ok := told[m.Path+" "+m.Version]
		if !ok {
			r.finding("%s does not name %s %s, which is in the binary", name, m.Path, m.Version)
			continue
		}
		if h, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(m.Sum, "h1:")); err != nil || c.sha256() != hex.EncodeToString(h) {
			r.finding("%s has another sum of %s than the binary", name, m.Path)
		}
		delete(told, m.Path+" "+m.Version)
	}
	for module := range told {
		r.finding("%s names %s, which is not in the binary", name, module)
	}
}

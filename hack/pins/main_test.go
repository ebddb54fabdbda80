package main

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/base/imageref"
)

func TestPins_AreFoundAndComparable(t *testing.T) {
	images, imageErr := imagePins(os.DirFS("../.."))
	charts, chartErr := chartPins()
	if err := errors.Join(imageErr, chartErr); err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, p := range append(images, charts...) {
		if !imageref.IsVersion(p.version) {
			t.Errorf("%+v has no version that can be compared", p)
		}
		names = append(names, p.name)
	}
	for _, want := range []string{"docker.io/gitea/gitea", "ghcr.io/dexidp/dex", "quay.io/opstree/redis", "cloudnative-pg", "meilisearch"} {
		if !slices.Contains(names, want) {
			t.Errorf("%s is not among %q", want, names)
		}
	}
}

func TestToolchainPins_AreEqualAndComparable(t *testing.T) {
	pins, err := toolchainPins(os.DirFS("../.."))
	if err != nil {
		t.Fatal(err)
	}
	if pins[0].version != pins[1].version || !imageref.IsVersion(pins[0].version) {
		t.Errorf("got %+v, want one version for both modules", pins)
	}
}

func TestPropose(t *testing.T) {
	list := func(p pin) ([]string, error) {
		if p.version == "down" {
			return nil, errors.New("status 503")
		}
		return strings.Fields("latest 7.2.9 7.2.10 8.0.0 9.0.0-rc1"), nil
	}
	for version, want := range map[string]string{
		"8.0.0":  "",
		"7.2.10": "update to 8.0.0\n",
		"7.2.9":  "update to 8.0.0, or to the patch release 7.2.10\n",
		"8.0.1":  "**this version is not published**\n",
		"down":   "not checked: status 503\n",
	} {
		var out strings.Builder
		propose(&out, []pin{{version: version}}, list)
		if _, got, _ := strings.Cut(out.String(), ": "); got != want {
			t.Errorf("%s: got %q, want %q", version, got, want)
		}
	}
}

package main

import (
	"os"
	"path/filepath"
)

// sharedDirs are the directories of deploy that the chart needs too.
var sharedDirs = []string{"crds", "monitoring"}

// copyIntoChart replaces the chart's copies of sharedDirs. Symbolic links would not work, because Flux omits them.
func copyIntoChart(deployDir, chartDir string) error {
	for _, name := range sharedDirs {
		target := filepath.Join(chartDir, name)
		if err := os.RemoveAll(target); err != nil {
			return err
		}
		if err := os.CopyFS(target, os.DirFS(filepath.Join(deployDir, name))); err != nil {
			return err
		}
	}

	// Most clusters bring their own Tenant kind.
	return os.RemoveAll(filepath.Join(chartDir, "crds", "tenancy"))
}

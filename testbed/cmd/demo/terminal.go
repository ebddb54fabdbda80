package main

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"

	"zaentrum.io/zae/testbed/stack"
)

// keepRunning prints how to use the demo from another terminal, and blocks until ctx is done.
func keepRunning(ctx context.Context, s *stack.Stack) error {
	bin, err := linkPrograms(s)
	if err != nil {
		return err
	}
	title("The demo runs until Ctrl-C. Paste this into another terminal:")
	fmt.Printf("export PATH=\"%s:$PATH\"\n", bin)
	for _, variable := range s.Env() {
		name, value, _ := strings.Cut(variable, "=")
		if name == "XDG_CONFIG_HOME" || strings.HasPrefix(name, "ZAE_") {
			fmt.Printf("export %s=%q\n", name, value)
		}
	}
	fmt.Printf("export KUBECONFIG=%q\n", s.Bed.Kubeconfig)
	fmt.Printf("export REGISTRY=%q\n\n", s.Bed.Registry)
	if err := printPageURL(ctx, http.DefaultClient, s); err != nil {
		return err
	}
	fmt.Println("logs: " + s.Bed.LogDir)
	fmt.Println("\nPods and PostgreSQL are simulated: example is the only addon that really runs.")
	fmt.Println("In the guides, skip zae install: services and templates are already enabled.")
	fmt.Println("Next: run zae addon list, or follow docs/start/try-locally.md")
	<-ctx.Done()
	return nil
}

// linkPrograms returns a directory with zae and kubectl. Aliases would not apply to scripts, or to commands that are
// pasted together with them.
func linkPrograms(s *stack.Stack) (string, error) {
	bin := filepath.Join(s.Home, "bin")
	if err := os.Mkdir(bin, 0o700); err != nil {
		return "", err
	}
	for name, path := range map[string]string{"zae": s.Binary(), "kubectl": s.Bed.Binaries.Kubectl} {
		target, err := filepath.Abs(path)
		if err != nil {
			return "", err
		}
		if err := os.Symlink(target, filepath.Join(bin, name)); err != nil {
			return "", err
		}
	}
	return bin, nil
}

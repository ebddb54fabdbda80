// Command image builds a reproducible container image with a Linux zae binary, Mozilla's CA certificates and /tmp.
// The archive works with docker load, podman load, ctr image import and crane push.
//
//	SOURCE_DATE_EPOCH=$(git log -1 --format=%ct) go run ./hack/image bin/zae bin/zae.image.tar 1.2.3
package main

import (
	"fmt"
	"os"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/tarball"

	"zaentrum.io/zae/hack/epoch"
	"zaentrum.io/zae/internal/cli/image"
)

func main() {
	if len(os.Args) != 4 {
		fmt.Fprintln(os.Stderr, "usage: image BINARY ARCHIVE VERSION")
		os.Exit(2)
	}
	if err := write(os.Args[1], os.Args[2], os.Args[3], os.Getenv("SOURCE_DATE_EPOCH")); err != nil {
		fmt.Fprintln(os.Stderr, "image:", err)
		os.Exit(1)
	}
}

// write creates an archive with the image zae:VERSION.
func write(binary, archive, version, date string) error {
	created, err := epoch.Parse(date)
	if err != nil {
		return err
	}
	tag, err := name.NewTag("zae:" + version)
	if err != nil {
		return err
	}
	program, err := os.ReadFile(binary)
	if err != nil {
		return err
	}
	built, err := image.Build(program, version, created)
	if err != nil {
		return fmt.Errorf("%s: %w", binary, err)
	}
	return tarball.WriteToFile(archive, tag, built)
}

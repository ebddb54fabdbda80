// Command publish pushes the image archives of a release as IMAGE:VERSION, and its chart to IMAGE/charts. It uses the
// login of docker login.
//
//	go run ./hack/publish registry.example.org/zae dist-docs/deploy/chart.tgz dist/*.image.tar
package main

import (
	"context"
	"crypto/sha256"
	"fmt"
	"os"
	"strings"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
	"github.com/google/go-containerregistry/pkg/v1/types"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/chart/registry"
)

func main() {
	if len(os.Args) < 4 {
		fmt.Fprintln(os.Stderr, "usage: publish IMAGE CHART IMAGE-ARCHIVE...")
		os.Exit(2)
	}
	if err := publish(context.Background(), os.Args[1], os.Args[2], os.Args[3:]); err != nil {
		fmt.Fprintln(os.Stderr, "publish:", err)
		os.Exit(1)
	}
}

// publish pushes the chart last, so that it never refers to a missing image.
func publish(ctx context.Context, repository, chartFile string, archives []string) error {
	packaged, err := os.ReadFile(chartFile)
	if err != nil {
		return err
	}
	index, version, err := combine(archives)
	if err != nil {
		return err
	}
	tag, err := name.NewTag(repository+":"+version, name.StrictValidation) // no default registry
	if err != nil {
		return err
	}
	if err := remote.WriteIndex(tag, index, remote.WithContext(ctx), remote.WithAuthFromKeychain(authn.DefaultKeychain)); err != nil {
		return err
	}
	options := registry.PushOptions{Keychain: authn.DefaultKeychain}
	if host := tag.RegistryStr(); strings.HasPrefix(host, "127.0.0.1:") {
		options.AllowLoopback = []string{host}
	}
	archive := &chart.Archive{Bytes: packaged, Digest: fmt.Sprintf("sha256:%x", sha256.Sum256(packaged))}
	pushed, err := registry.Push(ctx, archive, "oci://"+repository+"/charts", options)
	if err == nil {
		fmt.Printf("pushed %s\npushed %s\n", tag, pushed.Reference)
	}
	return err
}

// combine returns an index of the images, which must have one version.
func combine(archives []string) (index v1.ImageIndex, version string, _ error) {
	index = mutate.IndexMediaType(empty.Index, types.DockerManifestList)
	for _, path := range archives {
		image, err := tarball.ImageFromPath(path, nil)
		if err != nil {
			return nil, "", err
		}
		config, err := image.ConfigFile()
		if err != nil {
			return nil, "", err
		}
		own := config.Config.Labels["org.opencontainers.image.version"]
		if version != "" && own != version {
			return nil, "", fmt.Errorf("%s has version %s, but %s has %s", path, own, archives[0], version)
		}
		version = own
		index = mutate.AppendManifests(index, mutate.IndexAddendum{Add: image, Platform: config.Platform()})
	}
	return index, version, nil
}

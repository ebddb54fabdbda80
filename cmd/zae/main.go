// Command zae manages addons, services and tenant templates on Kubernetes. It is the CLI, the controllers and the API
// server.
package main

import (
	"os"
	"time"
	_ "time/tzdata" // the image has no time zone database

	"zaentrum.io/zae/internal/cli"
)

func main() {
	os.Exit(cli.Main(cli.Process{
		Args:      os.Args[1:],
		Env:       os.LookupEnv,
		Stdin:     os.Stdin,
		Stdout:    os.Stdout,
		Stderr:    os.Stderr,
		ConfigDir: os.UserConfigDir,
		CacheDir:  os.UserCacheDir,
		Now:       time.Now,
	}))
}

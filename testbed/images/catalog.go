package images

import (
	"archive/tar"
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/debian"
)

// The images in this file stand in for the published ones that the built-in charts name. Each has the real program, and the
// user, entry point, environment and paths of its project's Dockerfile. The entry point scripts only start the program.
// Each function also returns the program's version, which can be older than the chart's.

// NodeRED follows .docker/Dockerfile.alpine in node-red/node-red-docker.
func NodeRED(ctx context.Context, progress io.Writer) (Image, string, error) {
	const version = "5.0.12"
	node, app, err := npmPackage(ctx, progress, "node-red", version)
	if err != nil {
		return Image{}, "", err
	}
	const home = "/usr/src/node-red"
	image, err := application(ctx, progress, []string{node, app}, map[string]string{
		"/etc/passwd":           "node-red:x:1000:1000::" + home + ":/bin/sh\n",
		home + "/entrypoint.sh": launcher("node " + app + "/node_modules/node-red/red.js --userDir /data $FLOWS"),
	}, v1.Config{User: "node-red", WorkingDir: home, Env: []string{"FLOWS=flows.json"}, Entrypoint: []string{"./entrypoint.sh"}})
	return image, version, err
}

// CodeServer follows ci/release-image/Dockerfile in coder/code-server.
func CodeServer(ctx context.Context, progress io.Writer) (Image, string, error) {
	const version = "4.114.0"
	prefix, err := condaPrefix(ctx, progress, "code-server", version)
	if err != nil {
		return Image{}, "", err
	}
	image, err := application(ctx, progress, []string{prefix}, map[string]string{
		"/etc/passwd":            "coder:x:1000:1000::/home/coder:/bin/bash\n",
		"/usr/bin/entrypoint.sh": launcher("node " + prefix + "/share/code-server/out/node/entry.js"),
	}, v1.Config{User: "1000", WorkingDir: "/home/coder", Entrypoint: []string{"/usr/bin/entrypoint.sh", "--bind-addr", "0.0.0.0:8080", "."}})
	return image, version, err
}

// JupyterLab follows images/base-notebook/Dockerfile in jupyter/docker-stacks.
func JupyterLab(ctx context.Context, progress io.Writer) (Image, string, error) {
	const version = "4.6.4"
	prefix, err := condaPrefix(ctx, progress, "jupyterlab", version)
	if err != nil {
		return Image{}, "", err
	}
	image, err := application(ctx, progress, []string{prefix}, map[string]string{
		"/etc/passwd":                      "jovyan:x:1000:100::/home/jovyan:/bin/bash\n",
		"/usr/local/bin/start.sh":          launcher(""),
		"/usr/local/bin/start-notebook.py": launcher("jupyter lab --ip= --no-browser"),
	}, v1.Config{
		User: "1000", WorkingDir: "/home/jovyan", Env: []string{"HOME=/home/jovyan", "JUPYTER_PORT=8888"},
		Entrypoint: []string{"start.sh"}, Cmd: []string{"start-notebook.py"},
	})
	return image, version, err
}

// Radicale follows the Dockerfile in Kozea/Radicale. It has Debian's release, which lacks one of the chart's options.
func Radicale(ctx context.Context, progress io.Writer) (Image, string, error) {
	python, err := condaPrefix(ctx, progress, "python", "3.11")
	if err != nil {
		return Image{}, "", err
	}
	app, err := debian.Unpack(ctx, progress, "python3-radicale", "python3-dateutil", "python3-defusedxml", "python3-passlib",
		"python3-pkg-resources", "python3-six", "python3-tz", "python3-vobject")
	if err != nil {
		return Image{}, "", err
	}
	image, err := application(ctx, progress, []string{python, app, "/usr/share/zoneinfo"}, map[string]string{
		"/etc/passwd":       "radicale:x:1000:1000::/var/lib/radicale:/bin/false\n",
		"/app/bin/python":   launcher("env PYTHONPATH=" + app + "/usr/lib/python3/dist-packages python"),
		"/app/bin/radicale": "import sys, radicale.__main__\nsys.argv.remove('--web-prefer-browser-login')\nradicale.__main__.run()\n",
	}, v1.Config{
		User: "radicale", WorkingDir: "/app",
		Entrypoint: []string{"/app/bin/python", "/app/bin/radicale"}, Cmd: []string{"--hosts", "0.0.0.0:5232,[::]:5232"},
	})
	return image, "3.1.8", err
}

// Gitea follows Dockerfile.rootless in go-gitea/gitea.
func Gitea(ctx context.Context, progress io.Writer) (Image, string, error) {
	prefix, err := condaPrefix(ctx, progress, "gitea", giteaVersion)
	if err != nil {
		return Image{}, "", err
	}
	const work = "/var/lib/gitea"
	image, err := application(ctx, progress, []string{prefix}, map[string]string{
		"/etc/passwd":                         "git:x:1000:1000::" + work + "/git:/bin/bash\n",
		"/usr/local/bin/gitea":                launcher(prefix + "/bin/gitea -c /etc/gitea/app.ini"),
		"/usr/local/bin/docker-entrypoint.sh": "#!/bin/sh\nmkdir -p $HOME $GITEA_CUSTOM $TMPDIR\n" + launcher(""),
	}, v1.Config{
		User: "1000:1000", WorkingDir: work, Entrypoint: []string{"/usr/local/bin/docker-entrypoint.sh"},
		Env: []string{
			"GITEA_WORK_DIR=" + work, "GITEA_CUSTOM=" + work + "/custom", "GITEA_APP_INI=/etc/gitea/app.ini", "HOME=" + work + "/git",
			"TMPDIR=/tmp/gitea",
		},
	})
	return image, giteaVersion, err
}

// Actual follows the sync server's Dockerfile in actualbudget/actual, which creates the user 1001 but does not select it.
func Actual(ctx context.Context, progress io.Writer) (Image, string, error) {
	const name, version = "@actual-app/sync-server", "26.9.0"
	node, app, err := npmPackage(ctx, progress, name, version, "better-sqlite3")
	if err != nil {
		return Image{}, "", err
	}
	image, err := application(ctx, progress, []string{node, app}, map[string]string{
		"/etc/passwd": "actual:x:1001:1001::/home/actual:/bin/sh\n",
		"/app/app.js": `process.on("SIGTERM", () => process.exit()); import("` + app + "/node_modules/" + name + `/build/app.js")`, // no tini
	}, v1.Config{WorkingDir: "/app", Env: []string{"NODE_ENV=production"}, Cmd: []string{"node", "app.js"}})
	return image, version, err
}

// npmPackage returns the directories of Node.js and of a package, whose native modules it compiles.
func npmPackage(ctx context.Context, progress io.Writer, name, version string, native ...string) (node, app string, err error) {
	if node, err = condaPrefix(ctx, progress, "nodejs", "22"); err != nil {
		return "", "", err
	}
	app, err = testbed.Cached(ctx, filepath.Base(name)+"-"+version, progress, func(dir string) error {
		commands := [][]string{{node + "/bin/npm", "install", "--prefix", dir, "--ignore-scripts", "--no-audit", name + "@" + version}}
		for _, module := range native {
			gyp := node + "/lib/node_modules/npm/node_modules/node-gyp/bin/node-gyp.js"
			commands = append(commands, []string{gyp, "rebuild", "--nodedir=" + node, "--directory=" + dir + "/node_modules/" + module})
		}
		for _, args := range commands {
			cmd := exec.CommandContext(ctx, node+"/bin/node", args...)
			cmd.Env = append(os.Environ(), "CFLAGS=-O0", "CXXFLAGS=-O0") // optimizing SQLite takes minutes
			if output, err := cmd.CombinedOutput(); err != nil {
				return fmt.Errorf("%s %s: %w\n%s", args[1], name, err, output)
			}
		}
		return nil
	})
	return node, app, err
}

func launcher(command string) string { return "#!/bin/sh\nexec " + command + " \"$@\"\n" }

// application returns an image with a shell, glibc, /tmp, files and directories of this machine. The directories keep their
// paths, because conda's packages cannot be moved. The first one's programs are in PATH.
func application(ctx context.Context, progress io.Writer, dirs []string, files map[string]string, config v1.Config) (Image, error) {
	image, err := WithPrograms(ctx, progress, "/bin/bash")
	if err != nil {
		return image, err
	}
	extra := layer{texts: files, copies: map[string]string{}, links: map[string]string{"/usr/bin/env": "/bin/env"}}
	for library := range strings.FieldsSeq("libdl.so.2 libm.so.6 libpthread.so.0 libresolv.so.2 librt.so.1 libutil.so.1") {
		found, _ := filepath.Glob("/lib/*-linux-gnu/" + library) // the pattern is valid
		for _, path := range found {
			extra.copies["/lib/"+library] = path
		}
	}
	added, err := extra.archive()
	if err != nil {
		return image, err
	}
	var tmp bytes.Buffer
	w := tar.NewWriter(&tmp)
	if err := w.WriteHeader(&tar.Header{Name: "tmp/", Typeflag: tar.TypeDir, Mode: 0o1777}); err != nil {
		return image, err
	}
	if err := w.Close(); err != nil {
		return image, err
	}
	args := strings.Fields("--create --mode=a+rX --exclude=*.a --exclude=*.h --exclude=*.map --exclude=*.d.ts --exclude=share/man")
	trees, err := exec.CommandContext(ctx, "tar", append(args, dirs...)...).Output()
	if err != nil {
		return image, fmt.Errorf("tar: %w", err)
	}
	config.Env = append(config.Env, "PATH=/usr/local/bin:"+dirs[0]+"/bin:/bin", "LD_LIBRARY_PATH="+dirs[0]+"/lib")
	return Image{Layers: append(image.Layers, tmp.Bytes(), trees, added), Config: config}, nil
}

// condaPrefix installs a package from conda-forge, and returns its directory.
func condaPrefix(ctx context.Context, progress io.Writer, name, version string) (string, error) {
	program, err := condaProgram(ctx, progress, name, version)
	return filepath.Dir(filepath.Dir(program)), err
}

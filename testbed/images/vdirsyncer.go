package images

import (
	"context"
	"io"
	"os"
	"path/filepath"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/debian"
)

// VdirsyncerProgram returns the path of Debian's vdirsyncer, a CalDAV client.
func VdirsyncerProgram(ctx context.Context, progress io.Writer) (string, error) {
	python, err := condaProgram(ctx, progress, "python", "3.11")
	if err != nil {
		return "", err
	}
	root, err := debian.Unpack(ctx, progress, "vdirsyncer", "python3-aiohttp", "python3-aiosignal", "python3-aiostream", "python3-async-timeout",
		"python3-atomicwrites", "python3-attr", "python3-certifi", "python3-chardet", "python3-charset-normalizer", "python3-click",
		"python3-click-log", "python3-frozenlist", "python3-idna", "python3-multidict", "python3-requests", "python3-requests-toolbelt",
		"python3-six", "python3-urllib3", "python3-yarl")
	if err != nil {
		return "", err
	}
	dir, err := testbed.Cached(ctx, filepath.Base(root)+"-launcher", progress, func(dir string) error {
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return err
		}
		script := launcher("env PYTHONPATH=" + root + "/usr/lib/python3/dist-packages " + python + " -m vdirsyncer")
		return os.WriteFile(filepath.Join(dir, "vdirsyncer"), []byte(script), 0o755)
	})
	return filepath.Join(dir, "vdirsyncer"), err
}

package addonbackup

import (
	"bytes"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/tier"
)

// randomTree replaces the volume's files. There are few names, so that two trees often use one for different types.
func (c *fakeCluster) randomTree(random *rand.Rand) {
	c.files("chmod -R u+rwX .; find . -mindepth 1 -delete")
	var fill func(dir string, depth int)
	fill = func(dir string, depth int) {
		names := []string{"a", ".b", "..c", "-d *", "e\nf", "old"}
		for _, i := range random.Perm(len(names))[:random.IntN(len(names)-2*depth+1)] {
			path := filepath.Join(dir, names[i])
			owner := []int{appUser, appUser, workerUser}[random.IntN(3)]
			switch random.IntN(4) {
			case 0:
				c.must(os.Symlink(names[random.IntN(len(names))], path))
			case 1:
				c.must(os.WriteFile(path, bytes.Repeat(fmt.Append(nil, random.Int()), random.IntN(3)), []fs.FileMode{0o644, 0o444}[random.IntN(2)]))
			default:
				c.must(os.Mkdir(path, 0o755))
				fill(path, depth+1)
				c.must(os.Chmod(path, []fs.FileMode{0o755, 0o555}[random.IntN(2)]))
			}
			if os.Getuid() == 0 {
				c.must(os.Lchown(path, owner, sharedGroup))
			}
		}
	}
	fill(c.volume("notes"), 0)
}

// tree describes the volume, or with asRestored what its restore must produce.
func (c *fakeCluster) tree(asRestored bool) string {
	var out strings.Builder
	root := c.volume("notes")
	c.must(filepath.Walk(root, func(path string, info fs.FileInfo, err error) error {
		if err != nil || path == root {
			return err
		}
		mode, owner := info.Mode(), info.Sys().(*syscall.Stat_t).Uid
		if asRestored && owner == workerUser && os.Getuid() == 0 {
			mode, owner = mode|mode&0o700>>3, appUser
		}
		var content []byte
		if mode.IsRegular() {
			content, err = os.ReadFile(path)
		}
		target, _ := os.Readlink(path)
		fmt.Fprintf(&out, "\n%q %s %d %q %q", strings.TrimPrefix(path, root), mode, owner, content, target)
		return err
	}))
	return out.String()
}

// interruption wraps each program that changes a volume. It kills the container at the call that the file "countdown" selects,
// after mv has moved only the first of several entries.
const interruption = `#!/bin/sh
dir=${0%/*} program=${0##*/}
read -r n <"$dir/countdown"
echo $((n - 1)) >"$dir/countdown"
[ "$n" -eq 1 ] || exec "$dir/../bin/$program" "$@"
for last; do :; done
[ "$program$1" != mv-n ] || "$dir/../bin/mv" "$2" "$last"
kill -9 0
`

// interruptAt arms the interruption, and reports whether the previous one has happened.
func (c *fakeCluster) interruptAt(call int) (happened bool) {
	dir := c.mkdir(c.dir, "faults")
	return c.shell(`cd "$1"
		[ -e mv ] || { printf %s "$2" | tee mv rm sync chmod restic >/dev/null; echo 1 >countdown; chmod 777 ./*; }
		[ "$(cat countdown)" -gt 0 ] || echo happened
		echo "$3" >countdown`, dir, interruption, strconv.Itoa(call)) != ""
}

func TestRestore_RandomTrees(t *testing.T) {
	for seed := range tier.Pick[uint64](4, 40) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			c, random := newCluster(t), rand.New(rand.NewPCG(seed, 1))
			c.randomTree(random)
			want, twoOwners := c.tree(true), c.tree(true) != c.tree(false)
			c.equal("warned of other owners", len(c.do(v1alpha1.ActionBackup, taskSpec{Live: true}, "").Warnings) > 0, twoOwners)
			c.randomTree(random)
			// The first attempt of each step is interrupted at a random call.
			tried := map[string]bool{stepRead: true, stepPrecopy: true, stepSaveVolume: true, stepRecord: true}
			c.intercept = func(pod *corev1.Pod) int32 {
				c.interruptAt(0)
				if command := pod.Spec.Containers[0].Command; len(command) > 0 && !tried[command[4]] {
					tried[command[4]] = true
					c.interruptAt(1 + random.IntN(6))
				}
				return 0
			}
			c.restore(taskSpec{InPlace: seed%4 == 3}, "")
			c.equal("the restored files", c.tree(false), want)
		})
	}
}

// A switch that is interrupted at any call can be completed or reversed, and so can its reversal.
func TestSwitch_InterruptedAtEachCall(t *testing.T) {
	for seed := range tier.Pick[uint64](1, 10) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			c, random := newCluster(t), rand.New(rand.NewPCG(seed, 2))
			const readOnly = "mkdir both; ln -s $$ both/link; chmod 555 both; touch $$.1 $$.2"
			visible := func() string {
				hidden := func(line string) bool { return strings.HasPrefix(line, `"/`+stagePrefix) }
				return strings.Join(slices.DeleteFunc(strings.Split(c.tree(false), "\n"), hidden), "\n")
			}
			c.randomTree(random)
			c.files(readOnly)
			want := map[string]string{stepSwitchVolume: c.tree(true)}
			c.backUp()
			c.randomTree(random)
			c.files(readOnly)
			want[stepRevertVolume] = c.tree(false)
			r := c.controller.newRun(c.await(c.start(restoreNotes), v1alpha1.BackupStaging))
			rec, err := r.restore.target(t.Context())
			c.must(err)
			step := func(name string) corev1.PodPhase {
				pod := &corev1.Pod{ObjectMeta: named(name), Spec: *r.restore.pods.volumePod(name, rec, rec.Volumes[0], nil)}
				c.runPod(pod, nil)
				return pod.Status.Phase
			}
			for call, interrupted := 1, true; interrupted; call++ {
				interrupted = false
				for _, steps := range [][2]string{
					{stepSwitchVolume, stepRevertVolume}, {stepSwitchVolume, stepSwitchVolume}, {stepRevertVolume, stepRevertVolume},
				} {
					c.interruptAt(call)
					step(steps[0])
					interrupted = c.interruptAt(0) || interrupted
					c.equal(fmt.Sprint(steps, " at call ", call), string(step(steps[1]))+visible(), "Succeeded"+want[steps[1]])
				}
				c.equal("the first call is interrupted", call > 1 || interrupted, true)
			}
		})
	}
}

func TestRestore_FullVolume(t *testing.T) {
	c, random := newCluster(t), rand.New(rand.NewPCG(1, 3))
	// Only this thread and its children see the mount, and the thread ends with the test.
	runtime.LockOSThread()
	if err := syscall.Unshare(syscall.CLONE_NEWNS); err != nil {
		t.Skip("needs root for a mount namespace:", err)
	}
	c.must(syscall.Mount("", "/", "", syscall.MS_REC|syscall.MS_PRIVATE, ""))
	c.must(syscall.Mount("tmpfs", c.volume("notes"), "tmpfs", 0, "size=1m,mode=777"))
	defer func() { c.must(syscall.Unmount(c.volume("notes"), 0)) }()
	// The size of the first backup shows that it does not fit. The small files of the second need more than their size.
	for _, fill := range []string{"yes $$ | head -c 600000 >large", "for n in $(seq 150); do echo $$ >$n; done"} {
		c.randomTree(random)
		c.files(fill)
		want := c.tree(true)
		c.backUp()
		c.randomTree(random)
		c.files(fill)
		before := c.tree(false)
		c.contains(c.restore(taskSpec{}, v1alpha1.BackupVolumeFull).Message, "--in-place")
		c.equal("untouched", c.tree(false) == before, true)
		c.files("yes >rest 2>&1 || :")
		c.restore(taskSpec{InPlace: true}, "")
		c.equal("restored", c.tree(false) == want, true)
	}
}

package e2e

import (
	"context"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"runtime"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// actor is the user behind one subject. It runs outside the test's goroutine, so it has its own way to fail.
type actor struct {
	*dataRun
	name   string
	random *rand.Rand
	serial int
	// killing is true during an operation that may be interrupted by a kill of the controller.
	killing bool
	// leftovers are the objects that zae no longer manages. Their data stays protected until the user deletes them.
	leftovers []leftover

	historyMu sync.Mutex
	history   []string
}

// leftover is an object and the data that is deleted with it.
type leftover struct {
	object string
	data   []string
}

// newActor gives each actor its own random stream, so that its choices do not depend on scheduling.
func (r *dataRun) newActor(name string) *actor {
	stream := fnv.New64()
	stream.Write([]byte(name))
	return &actor{dataRun: r, name: name, random: rand.New(rand.NewPCG(r.seed, stream.Sum64()))}
}

func (a *actor) newName() string {
	a.serial++
	return fmt.Sprintf("%s-%d", a.name, a.serial)
}

func (a *actor) chance(percent int) bool { return a.random.IntN(100) < percent }

func (a *actor) note(format string, args ...any) {
	a.historyMu.Lock()
	defer a.historyMu.Unlock()
	a.history = append(a.history, time.Now().Format("15:04:05.0 ")+fmt.Sprintf(format, args...))
}

// report stops the run with a message and the actor's latest actions.
func (a *actor) report(format string, args ...any) {
	a.historyMu.Lock()
	defer a.historyMu.Unlock()
	a.stop(fmt.Errorf("%s\nthe latest actions of %s:\n%s", fmt.Sprintf(format, args...), a.name,
		strings.Join(a.history[max(0, len(a.history)-25):], "\n")))
}

// fail reports a failure and exits the goroutine.
func (a *actor) fail(format string, args ...any) {
	a.report(format, args...)
	runtime.Goexit()
}

func (a *actor) must(err error) {
	if err != nil {
		a.fail("%v", err)
	}
}

func (a *actor) kubectl(args ...string) {
	a.note("  kubectl %s", strings.Join(args, " "))
	_, err := a.h.Kubectl(a.ctx, "", args...)
	a.must(err)
}

// apply applies a manifest with kubectl's own field manager, which does not prune.
func (a *actor) apply(manifest string) { a.applyAs("kubectl", manifest) }

func (a *actor) applyAs(manager, manifest string) {
	a.note("  apply as %s %.400s", manager, strings.Join(strings.Fields(manifest)[2:], " "))
	_, err := a.h.Kubectl(a.ctx, manifest, "apply", "--server-side", "--force-conflicts", "--field-manager="+manager, "-f", "-")
	a.must(err)
}

// markAsManaged leaves the mark of a random tool that prunes. manifest describes the object as it is.
func (a *actor) markAsManaged(object, manifest string) {
	switch oneOf(a.random, "label", "annotation", "field manager") {
	case "label":
		a.kubectl("label", object, oneOf(a.random, pruningLabels...)+"=apps")
	case "annotation":
		a.kubectl("annotate", object, "meta.helm.sh/release-name=apps")
	default:
		a.applyAs(unknownManager, manifest)
	}
}

func (a *actor) cascade() string { return oneOf(a.random, "background", "foreground", "orphan") }

// delete deletes an object, and waits until the garbage collector has done its part.
func (a *actor) delete(object, cascade string) {
	a.kubectl("delete", object, "--wait=false", "--cascade="+cascade)
	a.await(object, "has been seen by the garbage collector", func(o *unstructured.Unstructured) bool {
		finalizers := fieldOf(o, "metadata.finalizers")
		return !strings.Contains(finalizers, "foregroundDeletion") && !strings.Contains(finalizers, "orphan")
	})
}

func (a *actor) tryZae(format string, args ...any) stack.Result {
	command := fmt.Sprintf(format, args...)
	a.note("  zae %s", command)
	r, err := a.h.Zae(a.ctx, stack.Call{Args: strings.Fields(command)})
	a.must(err)
	if r.Exit != 0 {
		lines := strings.Split(strings.TrimSpace(r.Stderr), "\n")
		a.note("    exit %d: %s", r.Exit, strings.Join(lines[max(0, len(lines)-2):], " "))
	}
	return r
}

// zae runs a command that must succeed. It repeats one that stopped because its plan changed, as the message advises.
func (a *actor) zae(format string, args ...any) {
	r := a.tryZae(format, args...)
	for tries := 3; tries > 0 && r.Exit == 1 && strings.Contains(r.Stderr, "changed after it was shown"); tries-- {
		r = a.tryZae(format, args...)
	}
	if r.Exit != 0 {
		a.fail("%s", r)
	}
}

// zaeFails runs a command that must be refused or fail.
func (a *actor) zaeFails(format string, args ...any) {
	if r := a.tryZae(format, args...); r.Exit != 1 {
		a.fail("want exit 1: %s", r)
	}
}

// get returns nil if the object does not exist.
func (a *actor) get(object string) *unstructured.Unstructured {
	o, err := a.read(object)
	a.must(err)
	return o
}

// await waits until a condition holds for an object, which is nil if it does not exist.
func (a *actor) await(object, what string, condition func(*unstructured.Unstructured) bool) {
	deadline := time.Now().Add(wait.Timeout)
	for pause := 50 * time.Millisecond; ; pause = min(2*pause, 400*time.Millisecond) {
		o := a.get(object)
		if condition(o) {
			return
		}
		if time.Now().After(deadline) {
			a.fail("timed out waiting until %s %s; exists: %t, finalizers: %s, status: %s: %s", object, what, o != nil,
				fieldOf(o, "metadata.finalizers"), fieldOf(o, "status.phase"), fieldOf(o, "status.message"))
		}
		select {
		case <-a.ctx.Done():
			a.must(context.Cause(a.ctx))
		case <-time.After(pause):
		}
	}
}

func (a *actor) awaitGone(object string) {
	a.await(object, "is deleted", func(o *unstructured.Unstructured) bool { return o == nil })
}

func (a *actor) awaitReady(object string) {
	a.await(object, "is Ready", func(o *unstructured.Unstructured) bool { return observed(o) && fieldOf(o, "status.phase") == "Ready" })
}

// observed reports whether the status describes the current spec.
func observed(o *unstructured.Unstructured) bool {
	return o != nil && fieldOf(o, "status.observedGeneration") == fieldOf(o, "metadata.generation")
}

// fieldOf formats a field. It returns "" if the object or the field is missing.
func fieldOf(o *unstructured.Unstructured, path string) string {
	if o == nil {
		return ""
	}
	value, _, _ := unstructured.NestedFieldNoCopy(o.Object, strings.Split(path, ".")...)
	if value == nil {
		return ""
	}
	return fmt.Sprint(value)
}

// leave records objects that hold data and that zae no longer manages.
func (a *actor) leave(objects ...string) {
	for _, object := range objects {
		a.leftovers = append(a.leftovers, leftover{object, []string{object}})
	}
}

func (a *actor) deleteLeftovers() {
	args := []string{"delete", "--wait=false"}
	for _, l := range a.leftovers {
		a.allow(l.data...)
		args = append(args, l.object)
	}
	a.leftovers = nil
	a.kubectl(args...)
}

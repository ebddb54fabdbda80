package e2e

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// manifestEdit is an edit of the manifest of an addon with a PVC.
type manifestEdit struct {
	name string
	// sample runs the edit in the fast tier too.
	sample   bool
	defaults string
	// from is applied first, unless it is empty. Then meanwhile runs, if it is set.
	from      boardFile
	meanwhile func(*board)
	to        boardFile
	// unchanged is true if the diff must report no change.
	unchanged bool

	serverSide, clientSide editResult
}

// editResult is what an apply does, and what the diff says besides.
type editResult struct {
	pvc claimState
	// warning matches the diff's only warning about the values. If it is empty, there must be none.
	warning string
	// refused is true if the cluster refuses the file.
	refused bool
	// predicted is set if the diff cannot know the result. It is what the diff then says about the PVC.
	predicted claimState
}

const (
	warnsOfEmptyStorage  = `spec.values.storage loses its last key, so server-side apply can make it null, .*delete it from the file`
	warnsOfSharedStorage = `spec.values.storage loses its last key, so server-side apply can make it null, .*keep a key in it.*`
)

var (
	staysInUse = editResult{pvc: pvcUsed}
	isKept     = editResult{pvc: pvcKept}
	isDeleted  = editResult{pvc: pvcDeleted}

	titleOnly      = boardFile{values: "{title: a}"}
	withStorage    = boardFile{values: "{title: a, storage: {size: 1Gi}}"}
	emptiedStorage = boardFile{values: "{title: a, storage: {}}"}
	switchedOff    = boardFile{values: "{title: a, persistence: {enabled: false}}"}
)

func (f boardFile) annotated() boardFile {
	f.keepData = "true"
	return f
}

// pruning lets an apply delete the PVC.
func (f boardFile) pruning() boardFile {
	f.keepData = "false"
	return f
}

// patchThenCommit lets kubectl patch add the map storage, whose only key the file then takes over.
func patchThenCommit(file boardFile) func(*board) {
	return func(b *board) {
		b.patch(`{"storage": {"size": "1024Mi"}}`)
		b.commit(file)
	}
}

func enablePersistence(b *board) { b.upgrade("persistence.enabled=true") }

func switchOffAndKeep(b *board) {
	uid := b.uid("pvc/" + b.name)
	b.commit(switchedOff.annotated())
	b.waitClaimState(uid, pvcKept)
}

var manifestEdits = []manifestEdit{
	{
		name: "change a value", from: titleOnly, to: boardFile{values: "{title: b}"},
		serverSide: staysInUse, clientSide: staysInUse,
	},
	{
		name: "add a map", from: titleOnly, to: boardFile{values: "{title: a, resources: {limits: {memory: 128Mi}}}"},
		serverSide: staysInUse, clientSide: staysInUse,
	},
	{
		name: "add an empty map", from: titleOnly, to: emptiedStorage,
		serverSide: staysInUse, clientSide: staysInUse,
	},
	{
		name: "delete one of two keys", from: boardFile{values: "{title: a, storage: {size: 1Gi, note: x}}"}, to: withStorage,
		serverSide: staysInUse, clientSide: staysInUse,
	},
	{
		name: "delete a map", from: withStorage, to: titleOnly,
		serverSide: staysInUse, clientSide: staysInUse,
	},
	{
		name: "delete the values", from: withStorage, to: boardFile{},
		serverSide: staysInUse, clientSide: staysInUse,
	},
	{
		name: "switch the PVC off", from: titleOnly, to: switchedOff,
		serverSide: isKept, clientSide: isKept,
	},
	{
		name: "delete the key that switches the PVC on", defaults: pvcOnRequest,
		from: boardFile{values: "{title: a, persistence: {enabled: true}}"}, to: titleOnly,
		serverSide: isKept, clientSide: isKept,
	},

	// Empty maps and nulls.
	{
		name: "empty a map", sample: true, from: withStorage, to: emptiedStorage,
		serverSide: editResult{pvc: pvcKept, warning: warnsOfEmptyStorage},
		clientSide: staysInUse,
	},
	{
		name: "empty an inner map",
		from: boardFile{values: "{resources: {limits: {memory: 128Mi}}}"}, to: boardFile{values: "{resources: {limits: {}}}"},
		serverSide: editResult{pvc: pvcUsed, warning: "spec.values.resources.limits loses its last key.*"},
		clientSide: staysInUse,
	},
	{
		name: "empty the values", from: withStorage, to: boardFile{values: "{}"},
		serverSide: editResult{pvc: pvcUsed, refused: true, warning: "spec.values loses its last key.*which the cluster refuses.*"},
		clientSide: staysInUse,
	},
	{
		name: "set a map to null", from: withStorage, to: boardFile{values: "{title: a, storage: null}"},
		serverSide: isKept,
		clientSide: editResult{pvc: pvcUsed, predicted: pvcKept, warning: "spec.values.storage is null, which client-side apply drops.*"},
	},
	{
		name: "set a value to null whose default has no PVC", defaults: ephemeralByDefault,
		from: boardFile{values: "{title: a, ephemeral: false}"}, to: boardFile{values: "{title: a, ephemeral: null}"}.pruning(),
		serverSide: staysInUse,
		clientSide: editResult{pvc: pvcDeleted, predicted: pvcUsed, warning: "spec.values.ephemeral is null, .*can drop a PVC.*"},
	},
	{
		name: "delete a null", from: boardFile{values: "{title: a, resources: {limits: null}}"}, to: titleOnly,
		serverSide: staysInUse, clientSide: staysInUse,
	},

	// Other field managers.
	{
		name: "delete a map that a patch added", from: titleOnly, meanwhile: patchThenCommit(withStorage), to: titleOnly,
		serverSide: editResult{pvc: pvcKept, warning: warnsOfSharedStorage},
		clientSide: staysInUse,
	},
	{
		name: "empty a map that has a patched key", from: withStorage, to: emptiedStorage,
		meanwhile:  func(b *board) { b.patch(`{"storage": {"note": "x"}}`) },
		serverSide: editResult{pvc: pvcUsed, warning: "an apply keeps spec.values.storage.note,.*"},
		clientSide: editResult{pvc: pvcUsed, warning: "an apply keeps spec.values.storage.note,.*"},
	},
	{
		name: "delete a map that another tool has applied", to: titleOnly,
		meanwhile: func(b *board) {
			b.commit(boardFile{values: "{title: a, storage: {size: 1024Mi}}"}, "--field-manager=pipeline")
			b.commit(withStorage)
		},
		serverSide: editResult{pvc: pvcKept, warning: warnsOfSharedStorage},
		clientSide: staysInUse,
	},
	{
		name: "delete a value that a patch also set", defaults: pvcOnRequest, from: titleOnly, to: titleOnly,
		meanwhile: func(b *board) {
			b.patch(`{"persistence": {"enabled": true}}`)
			b.commit(boardFile{values: "{title: a, persistence: {enabled: true}}"})
		},
		serverSide: editResult{pvc: pvcUsed, warning: "an apply keeps spec.values.persistence,.*"},
		clientSide: isKept,
	},
	{
		name: "delete a switch that a patch also set, and the annotation", from: titleOnly.annotated(), to: titleOnly,
		meanwhile: func(b *board) {
			b.patch(`{"persistence": {"enabled": false}}`)
			b.commit(switchedOff.annotated())
		},
		serverSide: editResult{pvc: pvcKept, warning: "an apply keeps spec.values.persistence,.*"},
		clientSide: staysInUse,
	},

	// Changes outside Git.
	{
		name: "reapply after zae added a value", defaults: pvcOnRequest, from: titleOnly, meanwhile: enablePersistence, to: titleOnly,
		serverSide: isKept, clientSide: isKept,
	},
	{
		name: "reapply after zae filled an empty map", from: emptiedStorage, to: emptiedStorage,
		meanwhile:  func(b *board) { b.upgrade("storage.size=1024Mi") },
		serverSide: editResult{pvc: pvcKept, warning: warnsOfSharedStorage},
		clientSide: staysInUse,
	},
	{
		name: "reapply after zae changed another value", defaults: pvcOnRequest, to: titleOnly,
		meanwhile: func(b *board) {
			b.zae(0, "addon", "add", b.ref(b.name), "--version", "1.0.0", "--set", "persistence.enabled=true,title=a", "--yes")
			b.commit(titleOnly)
			b.upgrade("title=b")
		},
		serverSide: editResult{pvc: pvcUsed, warning: "an apply keeps spec.values.persistence,.*"},
		clientSide: isKept,
	},

	// The annotation keep-data.
	{
		name: "empty a map with the annotation", from: withStorage.annotated(), to: emptiedStorage.annotated(),
		serverSide: editResult{pvc: pvcKept, warning: warnsOfEmptyStorage},
		clientSide: staysInUse,
	},
	{
		name: "delete a map that a patch added with the annotation",
		from: titleOnly.annotated(), meanwhile: patchThenCommit(withStorage.annotated()), to: titleOnly.annotated(),
		serverSide: editResult{pvc: pvcKept, warning: warnsOfSharedStorage},
		clientSide: staysInUse,
	},
	{
		name: "reapply after zae added a value with the annotation", defaults: pvcOnRequest,
		from: titleOnly.annotated(), meanwhile: enablePersistence, to: titleOnly.annotated(),
		serverSide: isKept, clientSide: isKept,
	},
	{
		name: "reapply an emptied map with the annotation", from: withStorage.annotated(), to: emptiedStorage.annotated(),
		meanwhile:  func(b *board) { b.commit(emptiedStorage.annotated()) },
		serverSide: staysInUse, clientSide: staysInUse,
	},
	{
		name: "add the annotation", from: titleOnly, to: titleOnly.annotated(), unchanged: true,
		serverSide: staysInUse, clientSide: staysInUse,
	},
	{
		name: "add the annotation and switch the PVC off", from: titleOnly, to: switchedOff.annotated(),
		serverSide: isKept, clientSide: isKept,
	},
	{
		name: "reapply with a kept PVC", unchanged: true,
		from: titleOnly.annotated(), meanwhile: switchOffAndKeep, to: switchedOff.annotated(),
		serverSide: isKept, clientSide: isKept,
	},
	{
		name: "revert with a kept PVC", from: titleOnly.annotated(), meanwhile: switchOffAndKeep, to: titleOnly.annotated(),
		serverSide: staysInUse, clientSide: staysInUse,
	},
	{
		name: "remove the annotation", from: titleOnly.annotated(), to: titleOnly, unchanged: true,
		serverSide: staysInUse, clientSide: staysInUse,
	},
	{
		name: "remove the annotation and switch the PVC off", from: titleOnly.annotated(), to: switchedOff,
		serverSide: isKept, clientSide: isKept,
	},
	{
		name: "remove the annotation with a kept PVC", sample: true, unchanged: true,
		from: titleOnly.annotated(), meanwhile: switchOffAndKeep, to: switchedOff,
		serverSide: isKept, clientSide: isKept,
	},
	{
		name: "switch the PVC off after kubectl annotate", from: titleOnly, to: switchedOff,
		meanwhile:  func(b *board) { b.kubectl("annotate", "zaddon/"+b.name, "zaentrum.io/keep-data=true") },
		serverSide: isKept, clientSide: isKept,
	},

	// The annotation keep-data with the value "false".
	{
		name: "opt out and switch the PVC off", from: titleOnly, to: switchedOff.pruning(),
		serverSide: isDeleted, clientSide: isDeleted,
	},
	{
		name: "empty a map after opting out", from: withStorage.pruning(), to: emptiedStorage.pruning(),
		serverSide: editResult{pvc: pvcDeleted, warning: warnsOfEmptyStorage},
		clientSide: staysInUse,
	},
	{
		name: "opt out with a kept PVC", sample: true,
		from: titleOnly.annotated(), meanwhile: switchOffAndKeep, to: switchedOff.pruning(),
		serverSide: isDeleted, clientSide: isDeleted,
	},
	{
		name: "switch the PVC off after kubectl annotate opted out", from: titleOnly, to: switchedOff,
		meanwhile:  func(b *board) { b.kubectl("annotate", "zaddon/"+b.name, "zaentrum.io/keep-data=false") },
		serverSide: isDeleted, clientSide: isDeleted,
	},
	{
		name: "stop opting out and switch the PVC off", from: titleOnly.pruning(), to: switchedOff,
		serverSide: editResult{pvc: pvcKept, predicted: pvcDeleted},
		clientSide: editResult{pvc: pvcKept, predicted: pvcDeleted},
	},
}

// TestDiff_PredictsEachEdit compares what zae addon diff --file says about an edit with what kubectl apply then does.
func TestDiff_PredictsEachEdit(t *testing.T) {
	for name, serverSide := range map[string]bool{"server": true, "client": false} {
		t.Run(name, func(t *testing.T) {
			h := newHarness(t)
			h.login()
			for i, edit := range manifestEdits {
				if edit.sample || allTiers() {
					edit.check(h.newBoard(fmt.Sprint("board-", i), edit.defaults, serverSide))
				}
			}
		})
	}
}

func (e manifestEdit) check(b *board) {
	b.Log(e.name, "as", b.name)
	want := e.clientSide
	if b.serverSide {
		want = e.serverSide
	}
	if e.from != (boardFile{}) {
		b.commit(e.from)
	}
	if e.meanwhile != nil {
		e.meanwhile(b)
	}
	uid := b.uid("pvc/" + b.name)
	before := b.renderedValues()

	b.write(e.to)
	diff := b.diff()
	err := b.tryApply()
	if refused := err != nil; refused != want.refused {
		b.Fatalf("%s: the apply returned %v, want refused = %t", e.name, err, want.refused)
	}
	b.waitClaimState(uid, want.pvc)

	predicted := diff.claimState(b.name)
	warnings := diff.applyWarnings()
	b.Logf("result: %s | diff: %s | warning: %t | apply: %s", e.name, predicted, warnings != "", want.pvc)
	if wanted := cmp.Or(want.predicted, want.pvc); predicted != wanted {
		b.Errorf("%s: the diff says that the PVC is %s, want %s: %+v", e.name, predicted, wanted, diff)
	}
	announced := predicted == pvcDeleted || strings.Contains(warnings, "can drop a PVC")
	if want.pvc == pvcDeleted && !announced {
		b.Errorf("%s: the PVC was deleted unannounced: %+v", e.name, diff)
	}
	if !regexp.MustCompile("^" + want.warning + "$").MatchString(warnings) {
		b.Errorf("%s: the diff warns %q, want %q", e.name, warnings, want.warning)
	}
	if e.unchanged && diff.Changed {
		b.Errorf("%s: the diff reports a change: %+v", e.name, diff)
	}
	if exact := want.predicted == "" && !want.refused; exact && diff.values(before) != b.renderedValues() {
		b.Errorf("%s: the chart received %s, but the diff predicted %s", e.name, b.renderedValues(), diff.values(before))
	}
}

// With this chart, null keeps the PVC, but the {} that the second apply stores deletes it.
func TestDiff_AnnouncesADeletionThatNullDelays(t *testing.T) {
	h := newHarness(t)
	h.login()
	b := h.newBoard("board", pvcByDefault+"\nephemeral: {enabled: true}", true)
	b.commit(boardFile{values: "{title: a, ephemeral: {enabled: null}}"})
	uid := b.uid("pvc/" + b.name)

	b.write(boardFile{values: "{title: a, ephemeral: {}}"}.pruning())
	h.checkOutput(h.zae(0, "addon", "diff", "--file", b.file), "PersistentVolumeClaim/board is deleted.* once an apply stores", "may lose data")
	h.must(wait.Contains(fmt.Sprint(b.diff().EffectDetails), "{data PersistentVolumeClaim/board is deleted"))

	b.must(b.tryApply())
	b.waitClaimState(uid, pvcUsed)
	b.must(b.tryApply())
	b.waitClaimState(uid, pvcDeleted)
}

// TestUpgradeFromRelease_DiffOfAFile previews files while only the CLI or only the servers are upgraded.
func TestUpgradeFromRelease_DiffOfAFile(t *testing.T) {
	slow(t)
	h := newUpgradeHarnessWith(t, latestRelease, options{})
	h.login()
	b := h.newBoard("board", pvcByDefault, true)
	checkDiff := func(cli string, file boardFile, want claimState) {
		t.Helper()
		h.use(cli)
		b.write(file)
		if diff := b.diff(); diff.claimState(b.name) != want {
			t.Errorf("%s says of %+v that the PVC is %s, want %s: %+v", cli, file, diff.claimState(b.name), want, diff)
		}
	}
	b.commit(withStorage.annotated())

	t.Log("the current CLI with the released servers")
	checkDiff(zae, titleOnly.annotated(), pvcUsed)
	checkDiff(zae, switchedOff, pvcDeleted)
	checkDiff(zae, switchedOff.annotated(), pvcKept)

	t.Log("the released CLI with the current servers")
	h.must(h.UpgradeManifests(h.ctx))
	h.upgradeServers()
	checkDiff(h.released, titleOnly.annotated(), pvcUsed)
	checkDiff(h.released, switchedOff, pvcKept)
	checkDiff(h.released, switchedOff.pruning(), pvcDeleted)
	b.write(emptiedStorage)
	b.diff() // it accepts a response that has an emptied map

	t.Log("the current CLI and servers")
	checkDiff(zae, switchedOff.annotated(), pvcKept)
	checkDiff(zae, emptiedStorage.pruning(), pvcDeleted)

	t.Log("without a file, the stored annotation counts")
	h.checkOutput(h.zae(0, "addon", "diff", b.name, "--set", "persistence.enabled=false"), "is no longer rendered, but is kept")
}

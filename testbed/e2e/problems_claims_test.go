package e2e

import "testing"

func TestProblems_UnusedVolume(t *testing.T) {
	const id = "volume-unused/board"
	h := newHarness(t)
	h.login()
	b := h.newBoard("board", pvcByDefault, true)
	b.commit(titleOnly)
	uid := b.uid("pvc/board")

	b.commit(switchedOff)
	h.checkOutput(h.followStep(id), "PersistentVolumeClaim/board is no longer rendered", "kubectl delete -n "+h.Namespace+" pvc board")
	h.zae(0, "addon", "upgrade", "board", "--set", "title=unrelated", "--yes")
	h.waitPhase("board", "Ready")
	b.waitClaimState(uid, pvcKept)

	b.commit(titleOnly)
	b.waitClaimState(uid, pvcUsed)
	h.awaitEnd(id)

	b.commit(switchedOff)
	h.awaitProblem(id)
	h.kubectl("delete", "pvc", "board")
	h.awaitEnd(id)
}

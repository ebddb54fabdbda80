package prune

import (
	"fmt"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/types"
)

func TestGraceTimers_LimitTheWaitOfABusyInstance(t *testing.T) {
	var timers timerSet
	var uids []types.UID
	now := time.Unix(1, 0)
	for n := range 2*maxGracePeriods + 1 {
		uids = append(uids, types.UID(fmt.Sprint(n)))
		timers = timers.update(uids, now)
		if due := !now.Before(timers.deadline("0", time.Minute)); due != (n == 2*maxGracePeriods) {
			t.Errorf("after %d changes, due = %t", n, due)
		}
		now = now.Add(30 * time.Second)
	}
}

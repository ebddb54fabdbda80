package addonview

import (
	"fmt"
	"testing"

	"zaentrum.io/zae/internal/apitype"
)

func TestStatus_ShowsTheFullestMeasuredUsage(t *testing.T) {
	t.Parallel()
	table := &statusTable{doc: &apitype.AddonChart{Usage: []apitype.Usage{
		{Resource: "disk", Name: "data", Unknown: "no backup has measured it"},
		{Resource: "memory", Name: "web/app", UsedBytes: 100 << 20, LimitBytes: 400 << 20},
		{Resource: "memory", Name: "web/cache", UsedBytes: 9 << 20, LimitBytes: 10 << 20},
	}}}
	table.addUsage()
	const want = "[[memory web/cache: 9.0 MiB of 10.0 MiB (90%), and 1 more]]"
	if got := fmt.Sprint(table.Rows); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

package view

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/ui"
)

func cellTexts(rows [][]any) string {
	p := &ui.Printer{Redactor: ui.NewRedactor()}
	texts := make([][]string, len(rows))
	for i, row := range rows {
		for _, cell := range row {
			texts[i] = append(texts[i], p.Plain(cell))
		}
	}
	return fmt.Sprint(texts)
}

func TestStatus_ShowsTheFullestMeasuredUsage(t *testing.T) {
	t.Parallel()
	table := &statusTable{doc: &apitype.AddonChart{Usage: []apitype.Usage{
		{Resource: "disk", Name: "data", Unknown: "no backup has measured it"},
		{Resource: "memory", Name: "web/app", UsedBytes: 100 << 20, LimitBytes: 400 << 20},
		{Resource: "memory", Name: "web/cache", UsedBytes: 9 << 20, LimitBytes: 10 << 20},
	}}}
	table.addUsage()
	const want = "[[usage memory up to 90% of 10.0 MiB]]"
	if got := cellTexts(table.Rows); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestStatus_KeepsHealthyFactsShort(t *testing.T) {
	t.Parallel()
	signature := &v1alpha1.ChartSignature{Verified: true, Signer: "release"}
	last := &apitype.AutoUpdateResult{Version: "1.1.0", Outcome: apitype.AutoUpdateInstalled}
	doc := &apitype.AddonChart{
		Chart:      apitype.Chart{Ref: "oci://example.org/notes"},
		Plan:       &v1alpha1.Plan{Chart: v1alpha1.PlanChart{Signature: signature}},
		AutoUpdate: &apitype.AutoUpdate{Last: last},
		Usage:      []apitype.Usage{{Resource: "disk", UsedBytes: 1 << 30, LimitBytes: 4 << 30}, {Resource: "memory", UsedBytes: 9 << 20}},
	}
	doc.AutoUpdate.Range = "^1"
	check := func(want string) {
		t.Helper()
		table := &statusTable{doc: doc}
		table.addChart()
		table.addAutoUpdate()
		table.addUsage()
		if got := cellTexts(table.Rows); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
	check("[[chart oci://example.org/notes (signed)] [auto-update ^1] [usage disk 25% of 4.0 GiB, memory 9.0 MiB]]")

	*signature = v1alpha1.ChartSignature{Message: "unsigned"}
	last.Outcome = apitype.AutoUpdateFailed
	doc.Usage = nil
	check("[[chart oci://example.org/notes] [signature not verified: unsigned] [auto-update ^1] [last update 1.1.0 failed]]")
}

func TestStatus_AddsTheServerURLOnlyToAdvice(t *testing.T) {
	t.Parallel()
	table := &statusTable{doc: &apitype.AddonChart{
		Message:             "web is crashing; see: zae addon logs notes",
		ProtectedClaimsNote: "to delete the PVC: zae addon install notes",
		ManagedBy:           "zae addon list",
	}}
	table.addProblems()
	table.addChanges()
	table.addChart()

	p := &ui.Printer{
		Redactor:  ui.NewRedactor(),
		Width:     40,
		ServerURL: func() string { return "https://staging" },
		Commands:  func([]string) ui.Command { return ui.Command{PathLength: 2, TakesArgs: true, NeedsURL: true} },
	}
	got := strings.Join(table.Lines(p), "\n") + "\n"
	for _, want := range []string{
		" zae addon logs --url https://staging notes\n",
		" zae addon install --url https://staging notes\n",
		" zae addon list\n",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("the status lacks %q:\n%s", want, got)
		}
	}
}

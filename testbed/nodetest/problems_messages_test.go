package nodetest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/dex"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

const (
	// defaultDelay is the documented default of notifications.delay.
	defaultDelay = 3 * time.Minute
	shortDelay   = time.Minute
	// maxDetection is the time from a fault to its message, without the delay.
	maxDetection = 2 * time.Minute
)

// alertHarness is an installation with Dex, backups, notifications, the fragile addon notes and Miniflux.
type alertHarness struct {
	*dexHarness
	receiver *webhook
	terminal *tutorial
	delay    time.Duration
}

func newAlertHarness(t *testing.T) *alertHarness {
	a := &alertHarness{dexHarness: prepareDexNode(newNode(t), seededStorage(t)), receiver: &webhook{}}
	a.terminal = newTutorial(a.harness, "docs/operate/problems.md")
	a.pushDex()
	services, err := a.PushCloudNativePG(a.ctx)
	a.must(err)
	a.installArgs += " " + strings.Join(services, " ")
	a.kubectl("create", "secret", "generic", "zae-notifications", "--from-literal=webhook="+a.serveOnNode(a.receiver))
	installed := a.cli(0, a.installArgs+" --set notifications.secretName=zae-notifications")
	a.loginAsAdmin(dex.Password(installed.Stdout))
	a.cli(0, "addon add "+a.pushChart("notes", "memory: 24Mi", fragileTemplate)+" --version 1.0.0 --yes --wait")
	a.cli(0, "addon add miniflux --create-services --yes --wait --timeout 15m")
	a.cli(0, "addon backup notes")
	a.silenceEnvironmental()
	a.cli(0, "check --strict", "ok address")
	a.receiver.take(a.harness, "")
	return a
}

// setDelay changes notifications.delay. It clears the value for defaultDelay, so that the server's default is timed.
func (a *alertHarness) setDelay(delay time.Duration) {
	a.Helper()
	value := fmt.Sprintf("%.0fs", delay.Seconds())
	if delay == defaultDelay {
		value = ""
	}
	a.terminal.shell("zae install -n zaentrum --yes --set notifications.delay=" + value)
	a.delay = delay
}

// awaitAlert waits for the message about a fault caused at start, checks that no other arrived, and logs it. It
// returns the command of the next step.
func (a *alertHarness) awaitAlert(start time.Time, id string, want ...string) string {
	a.Helper()
	wait.Within(a, a.delay+maxDetection-time.Since(start), id+" is sent", func() error { return wait.NotEqual(a.receiver.alertOf(id).text, "") })
	a.receiver.take(a.harness, "+", id)
	got := a.receiver.alertOf(id)
	a.Logf("received after %s:\n%s", time.Since(start).Round(time.Second), got.text)
	for _, part := range append(want, a.URL+"/portal/settings/addons/") {
		if !strings.Contains(got.text, part) {
			a.Errorf("the message lacks %q", part)
		}
	}
	return got.command
}

func TestProblems_MessagesNameTheFault(t *testing.T) {
	tier.Slow(t)
	a := newAlertHarness(t)
	a.setDelay(shortDelay)
	a.crashApplication()
	a.useWrongPassword()
	a.closeIngress()
	a.stopProvider()
	a.setDelay(defaultDelay)
	a.crashDatabase() // last, because only a restore repairs it
}

func (a *alertHarness) crashApplication() {
	const id = "addon-degraded/notes"
	start := time.Now()
	a.writeDatabase("damaged")
	a.kubectl("delete", "pod", "-l", "app=notes")
	step := a.awaitAlert(start, id, "outage", "(CrashLoopBackOff)", "people cannot use the application")
	a.cli(0, strings.TrimPrefix(step, "zae "), "file is not a database")
	a.writeDatabase("repaired")
	a.cli(0, "addon restart notes --wait")
	a.receiver.take(a.harness, "-", id)
}

func (a *alertHarness) useWrongPassword() {
	const id = "backup-failed/notes"
	start := time.Now()
	a.setResticPassword("c4n4ry-wrong")
	a.cli(1, "addon backup notes")
	args := strings.TrimPrefix(a.awaitAlert(start, id, "(WrongPassword)", "cannot be restored", "RESTIC_PASSWORD"), "zae ")
	a.cli(1, args, "password")
	a.setResticPassword(resticPassword)
	a.cli(0, args)
	a.receiver.take(a.harness, "-", id)
}

// closeIngress changes the firewall of the node's own network namespace.
func (a *alertHarness) closeIngress() {
	const id = "address-unreachable/zae"
	start := time.Now()
	rule := " INPUT -t mangle -p tcp --dport 443 -j DROP -d " + a.get("nodes", ".items[0].status.addresses[0].address")
	a.terminal.shell("iptables -I" + rule)
	a.terminal.shell(a.awaitAlert(start, id, "(ConnectionFailed)", "people cannot open applications", "firewall"), "zae-api")
	a.terminal.shell("iptables -D" + rule)
	a.receiver.take(a.harness, "-", id)
}

func (a *alertHarness) stopProvider() {
	const id = "component-down/zae-dex"
	start := time.Now()
	a.kubectl("scale", "deploy/zae-dex", "--replicas=0")
	a.terminal.shell(a.awaitAlert(start, id, "(ConnectionFailed)", "people cannot sign in", "zae install -n zaentrum"), "0 desired")
	a.terminal.shell("zae install -n zaentrum --yes")
	a.awaitDex()
	a.receiver.take(a.harness, "-", id)
}

func (a *alertHarness) crashDatabase() {
	const id = "service-not-ready/postgres/miniflux"
	start := time.Now()
	a.kubectl("exec", "miniflux-1", "-c", "postgres", "--", "sh", "-c", `rm "$PGDATA/global/pg_control"`)
	a.kubectl("delete", "pod", "miniflux-1", "--grace-period=1")
	step := a.awaitAlert(start, id, "outage", "(CrashLoopBackOff)", "people cannot use their data in miniflux")
	const logs = "kubectl logs --namespace zaentrum miniflux-1 --container postgres"
	a.cli(0, strings.TrimPrefix(step, "zae "), "CrashLoopBackOff", logs)
	wait.For(a, "the log names the missing file", func() error {
		return wait.Contains(a.kubectl(strings.Fields(logs)[1:]...), "global/pg_control")
	})
	a.cli(0, "addon status miniflux", "postgres/miniflux: ", step)
	a.cli(1, "check --strict")

	a.Log("the addon and its backup fail too, but the next message is about a later fault")
	a.cli(1, "addon backup miniflux", "DatabaseFailed")
	a.nextStep("backup-failed/miniflux")
	a.nextStep("addon-degraded/miniflux")
	a.kubectl("scale", "deploy/zae-operator", "--replicas=0")
	a.awaitAlert(time.Now(), "component-down/zae-operator", "cannot be changed")
}

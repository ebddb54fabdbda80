package service_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/internal/test/charttest"
	"zaentrum.io/zae/internal/test/wait"
)

// BenchmarkServices runs the zae binary with 50 or 500 managed services beside 2,000 unrelated Deployments. Select a
// size with -bench Services/50$ and pass -benchtime 1x. It reads the process's memory from /proc.
func BenchmarkServices(b *testing.B) {
	setupServer(b)
	binary := filepath.Join(b.TempDir(), "zae")
	charttest.Timed(b, root, "go", "build", "-ldflags=-s -w", "-o", binary, "./cmd/zae")
	unrelated := (&cluster{}).in(b)
	for i := range 2000 {
		unrelated.create(fmt.Sprint("Deployment/their-", i), workloadSpec)
		unrelated.must(unrelated.fakeStatus(fmt.Sprint("Deployment/their-", i), "observedGeneration: 1"))
	}
	for _, n := range []int{50, 500} {
		b.Run(strconv.Itoa(n), func(b *testing.B) { benchmarkServices(b, binary, n) })
	}
}

func benchmarkServices(b *testing.B, binary string, n int) {
	f := newCluster(b)
	pid := f.startProcess(binary)
	f.provision("postgres/db0", "") // installs the operators
	provisioning := f.countRequests()
	b.ResetTimer()
	for i := 1; i < n; i++ {
		f.create(fmt.Sprint("postgres/db", i), "")
	}
	for i := range n {
		f.wait(fmt.Sprint("postgres/db", i), "Ready")
	}
	b.StopTimer()
	for i := range n {
		wait.For(f, func() error {
			c := f.service(fmt.Sprint("postgres/db", i)).Status.Capabilities
			return wait.Equal("consumers", []int32{c[0].Consumers, c[1].Consumers}, []int{n, n})
		})
	}
	time.Sleep(5 * time.Second) // lets the queue drain
	b.ReportMetric(provisioning()/float64(n), "requests/service")
	idle := f.countRequests()
	time.Sleep(time.Minute)
	b.ReportMetric(idle(), "idle-requests/min")

	statm, err := os.ReadFile(fmt.Sprintf("/proc/%d/statm", pid))
	f.must(err)
	pages, err := strconv.Atoi(strings.Fields(string(statm))[1])
	f.must(err)
	b.ReportMetric(float64(pages*os.Getpagesize())/(1<<20), "RSS-MiB")
}

// countRequests counts the controller's requests from now on, except for watches and Lease renewals.
func (f *fixture) countRequests() func() float64 {
	audit := f.audit()
	return func() float64 {
		requests, _ := audit()
		return float64(len(slices.DeleteFunc(requests, func(r request) bool { return r.Verb == "watch" || r.ObjectRef.Resource == "leases" })))
	}
}

func (f *fixture) startProcess(binary string) (pid int) {
	home := filepath.Dir(binary)
	kubeconfig, err := server.user.KubeConfig()
	f.must(err)
	f.must(os.WriteFile(filepath.Join(home, "kubeconfig"), kubeconfig, 0o600))
	cmd := exec.CommandContext(context.Background(), binary, "serve-operator", "--controllers=services", "--kubeconfig=kubeconfig",
		"--leader-elect-namespace=zae-services", "--metrics-addr=0", "--probe-addr=0", "--check-connections=false",
		"--capability-catalog", f.catalogFile, "--allow-loopback-registry", f.registry)
	cmd.Dir, cmd.Env = home, []string{"HOME=" + home}
	f.must(cmd.Start())
	f.stop = func() { f.must(errors.Join(cmd.Process.Signal(os.Interrupt), cmd.Wait())) }
	return cmd.Process.Pid
}

// Command peers compares zae with Helm and kubectl. Each tool installs and then upgrades the same addons on a fresh
// control plane.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"text/tabwriter"
	"time"
)

type options struct {
	zae, helm, kubectl string
	tools, sizes       string
	upgrade            bool
	timeout            time.Duration
}

func main() {
	var o options
	flag.StringVar(&o.zae, "zae", "zae", "path of the zae binary")
	flag.StringVar(&o.helm, "helm", "helm", "path of Helm 4")
	flag.StringVar(&o.kubectl, "kubectl", "", "path of kubectl; defaults to the testbed's")
	flag.StringVar(&o.tools, "tools", "zae,cli,helm,kubectl,dry-run", "comma-separated tools to measure; cli is zae addon add, and runs only for one addon; dry-run is kubectl with a server-side dry run before the apply")
	flag.StringVar(&o.sizes, "addons", "1,20,200", "comma-separated numbers of addons")
	flag.BoolVar(&o.upgrade, "upgrade", true, "also measure an upgrade")
	flag.DurationVar(&o.timeout, "within", 30*time.Minute, "timeout per tool and addon count")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	err := run(ctx, o)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "peers:", err)
		os.Exit(1)
	}
}

func (o options) parse() (tools []string, sizes []int, err error) {
	for text := range strings.SplitSeq(o.sizes, ",") {
		n, err := strconv.Atoi(text)
		if err != nil || n < 1 {
			return nil, nil, fmt.Errorf("-addons: %q is not a positive number", text)
		}
		sizes = append(sizes, n)
	}
	tools = strings.Split(o.tools, ",")
	for _, tool := range tools {
		path, known := map[string]string{"zae": o.zae, "cli": o.zae, "helm": o.helm, "kubectl": o.kubectl, "dry-run": o.kubectl}[tool]
		if !known {
			return nil, nil, fmt.Errorf("-tools: unknown tool %q; use zae, cli, helm, kubectl or dry-run", tool)
		}
		if _, missing := exec.LookPath(path); path != "" {
			err = errors.Join(err, missing)
		}
	}
	return tools, sizes, err
}

func run(ctx context.Context, o options) error {
	tools, sizes, err := o.parse()
	if err != nil {
		return err
	}
	for _, n := range sizes {
		var results []result
		for _, tool := range tools {
			if tool == "cli" && n > 1 {
				continue
			}
			measured, err := (&trial{options: o, tool: tool, addons: n}).run(ctx)
			if err != nil {
				return fmt.Errorf("%s with %d addons: %w", tool, n, err)
			}
			results = append(results, measured...)
		}
		if err := report(n, results); err != nil {
			return err
		}
	}
	return nil
}

func report(addons int, results []result) error {
	slices.SortStableFunc(results, func(a, b result) int { return strings.Compare(a.action, b.action) })
	ratio := func(r result, tool string) string {
		for _, base := range results {
			if base.action == r.action && base.tool == tool {
				return fmt.Sprintf("%.2fx", r.wall.Seconds()/base.wall.Seconds())
			}
		}
		return "-"
	}
	w := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "ADDONS\tACTION\tTOOL\tWALL\tVS KUBECTL\tVS DRY-RUN\tVS ZAE\tVS HELM\tTOOL CPU\tAPISERVER CPU\tOTHER CPU\tREQUESTS/ADDON")
	for _, r := range results {
		reads, writes := r.requests.Totals()
		fmt.Fprintf(w, "%d\t%s\t%s\t%.2fs\t%s\t%s\t%s\t%s\t%.1fs\t%.1fs\t%.1fs\t%.1f\n", addons, r.action, r.tool, r.wall.Seconds(),
			ratio(r, "kubectl"), ratio(r, "dry-run"), ratio(r, "zae"), ratio(r, "helm"), r.toolCPU.Seconds(), r.serverCPU.Seconds(), r.otherCPU.Seconds(),
			float64(reads+writes)/float64(addons))
	}
	return w.Flush()
}

package telemetry

import (
	"github.com/prometheus/client_golang/prometheus"

	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/render/worker"
)

func sample(d *prometheus.Desc, kind prometheus.ValueType, value float64, labels ...string) prometheus.Metric {
	return prometheus.MustNewConstMetric(d, kind, value, labels...)
}

var (
	fetches         = prometheus.NewDesc("zae_chart_fetches_total", "Chart fetches, by result.", []string{"result"}, nil)
	downloadedBytes = prometheus.NewDesc("zae_chart_downloaded_bytes_total", "Size of the archives that were downloaded.", nil, nil)
	cacheArchives   = prometheus.NewDesc("zae_chart_cache_archives", "Archives in the cache.", nil, nil)
	cacheBytes      = prometheus.NewDesc("zae_chart_cache_bytes", "Size of the archives in the cache.", nil, nil)
	cacheEvictions  = prometheus.NewDesc("zae_chart_cache_evictions_total", "Archives removed from the cache to make room.", nil, nil)
)

// chartStats are the metrics of a registry.Fetcher.
type chartStats struct{ stats func() registry.Stats }

func (c chartStats) Describe(ch chan<- *prometheus.Desc) { prometheus.DescribeByCollect(c, ch) }

func (c chartStats) Collect(ch chan<- prometheus.Metric) {
	s := c.stats()
	for result, n := range map[string]int64{
		"cached":      s.Cached,
		"revalidated": s.Revalidated,
		"downloaded":  s.Downloaded,
		"stale":       s.Stale,
		"failed":      s.Failed,
	} {
		ch <- sample(fetches, prometheus.CounterValue, float64(n), result)
	}
	ch <- sample(downloadedBytes, prometheus.CounterValue, float64(s.DownloadedBytes))
	ch <- sample(cacheArchives, prometheus.GaugeValue, float64(s.Archives))
	ch <- sample(cacheBytes, prometheus.GaugeValue, float64(s.Bytes))
	ch <- sample(cacheEvictions, prometheus.CounterValue, float64(s.Evicted))
}

var (
	renderJobs      = prometheus.NewDesc("zae_render_jobs_total", "Jobs completed by render workers.", nil, nil)
	renderOverruns  = prometheus.NewDesc("zae_render_overruns_total", "Render jobs that exceeded a limit, by limit.", []string{"bound"}, nil)
	renderStarts    = prometheus.NewDesc("zae_render_worker_starts_total", "Render worker processes started.", nil, nil)
	renderProcesses = prometheus.NewDesc("zae_render_worker_processes", "Running render worker processes.", nil, nil)
	renderBusy      = prometheus.NewDesc("zae_render_workers_busy", "Render workers that are running a job.", nil, nil)
	renderMax       = prometheus.NewDesc("zae_render_workers_max", "Maximum number of concurrent render jobs.", nil, nil)
	renderWaiting   = prometheus.NewDesc("zae_render_jobs_waiting", "Jobs waiting for a render worker.", nil, nil)
)

// workerStats are the metrics of a worker.Pool.
type workerStats struct{ stats func() worker.Stats }

func (w workerStats) Describe(ch chan<- *prometheus.Desc) { prometheus.DescribeByCollect(w, ch) }

func (w workerStats) Collect(ch chan<- prometheus.Metric) {
	s := w.stats()
	ch <- sample(renderJobs, prometheus.CounterValue, float64(s.Jobs))
	for _, bound := range worker.OverrunCauses {
		ch <- sample(renderOverruns, prometheus.CounterValue, float64(s.Overruns[bound]), bound)
	}
	ch <- sample(renderStarts, prometheus.CounterValue, float64(s.Started))
	ch <- sample(renderProcesses, prometheus.GaugeValue, float64(s.Processes))
	ch <- sample(renderBusy, prometheus.GaugeValue, float64(s.Working))
	ch <- sample(renderMax, prometheus.GaugeValue, float64(s.Max))
	ch <- sample(renderWaiting, prometheus.GaugeValue, float64(s.Waiting))
}

func newCounter(name, help string) prometheus.Counter {
	return prometheus.NewCounter(prometheus.CounterOpts{Name: name, Help: help})
}

func newCounterVec(name, help string, labels ...string) *prometheus.CounterVec {
	return prometheus.NewCounterVec(prometheus.CounterOpts{Name: name, Help: help}, labels)
}

func newGaugeVec(name, help string, labels ...string) *prometheus.GaugeVec {
	return prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: name, Help: help}, labels)
}

// oneIf returns the value of a boolean gauge.
func oneIf(condition bool) float64 {
	if condition {
		return 1
	}
	return 0
}

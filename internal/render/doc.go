// Package render turns a chart and values into objects with Helm's template engine.
//
// It never uses a cluster, the network, the environment or a logger, and never modifies its input. Errors report a
// location, not template output.
//
// Templates run in this process and cannot be interrupted, so a chart can exhaust memory or overflow the stack. Use
// package worker for untrusted charts.
package render

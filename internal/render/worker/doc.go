// Package worker loads, validates and renders untrusted charts in subprocesses, so that no chart can crash the caller.
//
// A Pool keeps a few processes of the current binary warm. Each runs one job at a time, without the caller's
// environment and with limits on CPU time, wall time, memory and output. If a process dies or exceeds a limit, its job
// fails with an *Overrun and the next job gets a new process.
//
// A worker's responses are plain data of limited size. A crashed worker's stderr is never returned or logged.
package worker

package worker

// Processes returns the PIDs of a pool's workers.
func Processes(p *Pool) []int {
	p.mu.Lock()
	defer p.mu.Unlock()
	var pids []int
	for w := range p.live {
		pids = append(pids, w.cmd.Process.Pid)
	}
	return pids
}

// Slow returns the slowdown factor of this build.
func Slow() int {
	if raceDetector {
		return 5
	}
	return 1
}

// Peak returns this process's peak memory.
func Peak() int64 { return peakMemory() }

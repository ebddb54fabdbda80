package apitype

import "time"

// EventLogs is the name of the event that carries Logs.
const EventLogs = "logs"

// Reasons for closing a log stream, after which a client should not reconnect.
const (
	// EndFinished means that the followed Job has finished.
	EndFinished EndReason = "finished"
	// EndLimit means that the stream reached its size limit.
	EndLimit EndReason = "limit"
)

// The number of log lines per container.
const (
	DefaultLogTail = 200
	MaxLogTail     = 10_000
)

// Pods is the response to GET /api/portal/addon-charts/{name}/pods.
type Pods struct {
	Name string `json:"name"`
	// The pods that the addon controls, newest first.
	Pods []Pod `json:"pods"`
}

// Pod is a pod of a component or Job.
type Pod struct {
	Name string `json:"name"`
	// The name of the component or Job.
	Workload string `json:"workload"`
	// The names of its containers, init containers first.
	Containers []string `json:"containers"`
}

// Logs is the response to GET /api/portal/addon-charts/{name}/logs, and the data of a logs event.
type Logs struct {
	// The lines, oldest first.
	Lines []LogLine `json:"lines"`
	// Why some logs are missing, such as a container that has not started.
	Notes []string `json:"notes,omitempty"`
}

// LogLine is a line that a container printed.
type LogLine struct {
	// When the container runtime received the line.
	Time time.Time `json:"time"`
	// The name of the component or Job.
	Workload  string `json:"workload"`
	Pod       string `json:"pod"`
	Container string `json:"container"`
	// The text, without control characters other than tabs. It may contain secrets.
	Text string `json:"text"`
}

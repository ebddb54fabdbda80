// Package telemetry provides Prometheus metrics, OpenTelemetry tracing and structured logging for the operator and the
// API. Tracing is off unless an endpoint is configured. Input values, Secret data and messages that could quote them
// never reach a metric, span or log.
package telemetry

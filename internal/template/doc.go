// Package template evaluates tenant templates, for both the controller and the CLI. It never writes to a cluster.
//
// Resolve reads an instance's parameters from a Source, Renderer turns them into objects in a render worker, and
// Outputs reads fields back from the live objects. Errors never contain a value from a Secret.
package template

// Package registry fetches, verifies, caches and pushes charts.
//
// Fetching never connects to a forbidden address, uses ambient credentials or downloads dependencies. Errors never contain
// a URL's query or credentials.
package registry

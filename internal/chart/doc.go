// Package chart parses chart references and fetches, caches, loads, packages and pushes chart archives.
//
// Fetching never connects to a forbidden address, uses ambient credentials or downloads dependencies. Unpacking is
// size-limited, and errors never contain a URL's query or credentials.
package chart

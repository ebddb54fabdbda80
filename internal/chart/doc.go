// Package chart parses chart references and versions, and loads and packages chart archives. It uses no network.
//
// Unpacking is size-limited, and errors never contain a URL's query or credentials.
package chart

// Package archtest tests the structure of the repository: imports point down, third-party libraries stay in their
// packages, and every dependency is documented.
package archtest

// Package archtest tests the structure of the repository: packages import only lower layers, third-party libraries are
// confined to designated packages, and every dependency is documented.
package archtest

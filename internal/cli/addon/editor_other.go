//go:build !windows

package addon

const defaultEditor = "vi"

var editorProcess = editorInShell

// Command fakeserver is a fake of ClickHouse, ClickHouse Keeper and LiteLLM for the node tests. It stores nothing, and
// answers only the probes and queries of their operators and of zae.
package main

import (
	"encoding/binary"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const version = "26.8.1.1"

func main() {
	if slices.Contains(os.Args, "local") { // the operator's version probe
		if err := os.WriteFile("/dev/termination-log", []byte(version), 0o600); err != nil {
			log.Fatal(err)
		}
		return
	}
	http.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprint(w, `{"data": []}`)
	})
	for _, port := range []string{"4000", "9002", "9009", "9123"} {
		go func() { log.Fatal(http.Serve(listen(port), nil)) }()
	}
	go serve(listen("9000"), answerClickHouse)
	go serve(listen("9001"), answerClickHouse)
	serve(listen("2181"), func(string) ([]byte, bool) {
		return []byte("zk_version\tv" + version + "\nzk_server_state\tstandalone\n"), false
	})
}

func listen(port string) net.Listener {
	listener, err := net.Listen("tcp", ":"+port) //nolint:noctx // it lasts as long as the process
	if err != nil {
		log.Fatal(err)
	}
	return listener
}

// serve relies on each request arriving in one read.
func serve(listener net.Listener, answer func(request string) (response []byte, keepOpen bool)) {
	for {
		conn, err := listener.Accept()
		if err != nil {
			log.Fatal(err)
		}
		go func() {
			defer conn.Close()
			for buffer, open := make([]byte, 1<<16), true; open; {
				n, err := conn.Read(buffer)
				if err != nil {
					return
				}
				var response []byte
				response, open = answer(string(buffer[:n]))
				_, _ = conn.Write(response)
			}
		}()
	}
}

// The packet types of ClickHouse's native protocol, and an early revision of it.
const (
	packetHello, packetData, packetPing, packetEnd = 0, 1, 4, 5
	revision                                       = 54058
)

func answerClickHouse(request string) (response []byte, keepOpen bool) {
	var row []string
	switch {
	case request[0] == packetHello:
		hello := append(appendString([]byte{packetHello}, "fake"), 26, 8)
		return appendString(binary.AppendUvarint(hello, revision), "UTC"), true
	case request[0] == packetPing:
		return []byte{packetPing}, true
	case strings.Contains(request, "SELECT version()"):
		row = []string{version, configRevision(), configRevision()}
	case strings.Contains(request, "SELECT engine"):
		row = []string{"Replicated"}
	case strings.Contains(request, "serverUUID()"):
		row = []string{os.Getenv("HOSTNAME")}
	}
	// A block has no table name, default options, and its numbers of columns and rows.
	response = binary.AppendUvarint([]byte{packetData, 0, 1, 0, 2, 0xff, 0xff, 0xff, 0xff, 0}, uint64(len(row)))
	response = binary.AppendUvarint(response, uint64(min(len(row), 1)))
	for i, value := range row {
		response = appendString(appendString(appendString(response, fmt.Sprint("column", i)), "String"), value)
	}
	return append(response, packetEnd), true
}

func appendString(b []byte, s string) []byte {
	return append(binary.AppendUvarint(b, uint64(len(s))), s...)
}

// configRevision returns the marker by which the operator knows that the server has loaded its configuration.
func configRevision() string {
	files, _ := filepath.Glob("/etc/clickhouse-server/*.yaml")
	nested, _ := filepath.Glob("/etc/clickhouse-server/*/*.yaml")
	for _, file := range append(files, nested...) {
		data, _ := os.ReadFile(file)
		if match := regexp.MustCompile(`custom_operator_reload_revision: "'(.*)'"`).FindSubmatch(data); match != nil {
			return string(match[1])
		}
	}
	return ""
}

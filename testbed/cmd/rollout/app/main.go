// Command app answers with the name of its pod, and with 409 if it has seen a POST's body before. It starts to listen
// after $STARTUP, and exits at once on SIGTERM unless $SIGTERM is "ignore". With $VERSION "crash", it fails at its start.
// With the argument migrate, it is a migration.
package main

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"sync"
	"syscall"
	"time"
)

// journalPath is on a volume if the chart has one, so that a request that reaches two pods is detected too.
const journalPath = "/data/posts"

func main() {
	if len(os.Args) > 1 && os.Args[1] == "migrate" {
		if err := migrate(); err != nil {
			log.Fatal(err)
		}
		return
	}
	if os.Getenv("VERSION") == "crash" {
		os.Exit(1)
	}
	terminated := make(chan os.Signal, 1)
	signal.Notify(terminated, syscall.SIGTERM)
	if os.Getenv("SIGTERM") != "ignore" {
		go func() {
			<-terminated
			os.Exit(0)
		}()
	}

	http.HandleFunc("GET /", servePodName)
	http.HandleFunc("GET /.well-known/zaentrum-capability.json", serveManifest)
	http.HandleFunc("GET /small", serveSmall)
	http.HandleFunc("GET /socket", serveEcho)
	http.Handle("POST /", requireSchema(openJournal()))

	startup, err := time.ParseDuration(os.Getenv("STARTUP"))
	if err != nil {
		log.Fatal(err)
	}
	time.Sleep(startup)
	server := http.Server{Addr: ":8080", ReadHeaderTimeout: time.Minute}
	log.Fatal(server.ListenAndServe())
}

func servePodName(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, os.Getenv("HOSTNAME")) }

var small = []byte(strings.Repeat("x", 1024))

// serveSmall is for make bench-proxy.
func serveSmall(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "text/plain")
	_, _ = w.Write(small)
}

func serveManifest(w http.ResponseWriter, _ *http.Request) {
	fmt.Fprintf(w, `{"service": %q, "version": %q}`, os.Getenv("ADDON"), os.Getenv("VERSION"))
}

// serveEcho accepts a WebSocket handshake, and then returns every byte.
func serveEcho(w http.ResponseWriter, _ *http.Request) {
	conn, buffered, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	defer conn.Close()
	fmt.Fprint(conn, "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n")
	_, _ = io.Copy(conn, buffered.Reader)
}

// journal records the bodies of POSTs.
type journal struct {
	seen sync.Map
	file *os.File
}

func openJournal() *journal {
	file, err := os.OpenFile(journalPath, os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		log.Fatal(err)
	}
	earlier, err := io.ReadAll(file)
	if err != nil {
		log.Fatal(err)
	}
	j := &journal{file: file}
	for id := range strings.FieldsSeq(string(earlier)) {
		j.seen.Store(id, true)
	}
	return j
}

func (j *journal) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	id, err := io.ReadAll(r.Body)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	if _, repeated := j.seen.LoadOrStore(string(id), true); repeated {
		http.Error(w, "the request arrived twice", http.StatusConflict)
		return
	}
	if _, err := fmt.Fprintf(j.file, "%s\n", id); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	servePodName(w, r)
}

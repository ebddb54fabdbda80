// Command app answers every request with $VERSION. It exits at once on SIGTERM, unless $SIGTERM is "ignore".
package main

import (
	"fmt"
	"log"
	"net/http"
	"os"
	"os/signal"
	"syscall"
	"time"
)

func main() {
	terminated := make(chan os.Signal, 1)
	signal.Notify(terminated, syscall.SIGTERM)
	if os.Getenv("SIGTERM") != "ignore" {
		go func() {
			<-terminated
			os.Exit(0)
		}()
	}

	server := http.Server{
		Addr:              ":8080",
		ReadHeaderTimeout: time.Minute,
		Handler:           http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, os.Getenv("VERSION")) }),
	}
	log.Fatal(server.ListenAndServe())
}

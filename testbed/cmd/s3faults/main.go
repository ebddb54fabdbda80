// Command s3faults is a proxy for an S3 server that breaks the download of selected objects. The node tests run it in a pod.
//
//	s3faults UPSTREAM_URL PORT,FAULT,OBJECT,CLIENT...
//
// Each rule listens on its port. It applies if the path contains OBJECT and the User-Agent contains CLIENT.
package main

import (
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"strconv"
	"strings"
	"time"
)

func main() {
	upstream, err := url.Parse(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	failed := make(chan error)
	for _, arg := range os.Args[2:] {
		f := strings.Split(arg, ",")
		proxy := httputil.NewSingleHostReverseProxy(upstream) // it keeps the Host header, which is signed
		proxy.FlushInterval, proxy.ModifyResponse = -1, rule{port: f[0], fault: f[1], object: f[2], client: f[3]}.apply
		proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusServiceUnavailable) }
		server := &http.Server{Addr: ":" + f[0], Handler: proxy, ReadHeaderTimeout: time.Minute}
		go func() { failed <- server.ListenAndServe() }()
	}
	log.Fatal(<-failed)
}

type rule struct{ port, fault, object, client string }

func (r rule) apply(response *http.Response) error {
	request := response.Request
	if r.fault == "none" || request.Method != http.MethodGet || !strings.Contains(request.URL.Path, r.object) || !strings.Contains(request.UserAgent(), r.client) {
		return nil
	}
	log.Printf("injected on port %s", r.port)
	half := io.LimitReader(response.Body, response.ContentLength/2)
	switch r.fault {
	case "stall":
		half = io.MultiReader(half, stalled(request.Context().Done()))
	case "truncate": // as if the stored object were damaged, so that HTTP shows no error
		response.ContentLength /= 2
		response.Header.Set("Content-Length", strconv.FormatInt(response.ContentLength, 10))
	default:
		return errors.New(r.fault)
	}
	response.Body = body{half, response.Body}
	return nil
}

type body struct {
	io.Reader
	io.Closer
}

// stalled is a reader that blocks until the client disconnects.
type stalled <-chan struct{}

func (s stalled) Read([]byte) (int, error) {
	<-s
	return 0, io.ErrUnexpectedEOF
}

package testbed

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"strings"

	"k8s.io/client-go/tools/clientcmd"

	"zaentrum.io/zae/testbed/internal/server"
)

// ProxyAPIServer starts a named reverse proxy to the API server and returns its URL for [Redirect]. wrap can observe,
// delay or drop requests. The proxy is transparent to clients: it uses the API server's certificate, supports HTTP/2,
// and aborts the connection if the API server is unavailable.
func (b *Bed) ProxyAPIServer(name string, wrap func(http.Handler) http.Handler) (string, error) {
	target, err := url.Parse(b.APIServer)
	if err != nil {
		return "", err
	}
	ca, err := os.ReadFile(b.CAFile)
	if err != nil {
		return "", err
	}
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(ca)
	certificate, err := b.pki.ServerCertificate()
	if err != nil {
		return "", err
	}
	proxy := &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target) },
		Transport: &http.Transport{
			TLSClientConfig:    &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12},
			ForceAttemptHTTP2:  true,
			DisableCompression: true,
		},
		FlushInterval: -1, // do not buffer watches
		ErrorHandler:  func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) },
	}
	out, err := b.openLog(name)
	if err != nil {
		return "", err
	}
	proxy.ErrorLog = log.New(out, "", log.LstdFlags)
	s, err := server.ListenTLS("", wrap(proxy), certificate)
	if err != nil {
		return "", err
	}
	b.add(name, inProcess{s})
	return "https://" + s.Addr(), nil
}

// Redirect changes the server URL in a kubeconfig file.
func Redirect(kubeconfig, url string) error {
	config, err := clientcmd.LoadFromFile(kubeconfig)
	if err != nil {
		return err
	}
	for _, cluster := range config.Clusters {
		cluster.Server = url
	}
	return clientcmd.WriteToFile(*config, kubeconfig)
}

// CredentialID returns the unique ID of a kubeconfig's token, as the audit log records it in
// user.extra["authentication.kubernetes.io/credential-id"].
func CredentialID(kubeconfig string) (string, error) {
	config, err := clientcmd.LoadFromFile(kubeconfig)
	if err != nil {
		return "", err
	}
	for _, user := range config.AuthInfos {
		parts := strings.Split(user.Token, ".")
		if len(parts) != 3 {
			continue
		}
		text, err := base64.RawURLEncoding.DecodeString(parts[1])
		if err != nil {
			return "", fmt.Errorf("%s: token: %w", kubeconfig, err)
		}
		var claims struct {
			ID string `json:"jti"`
		}
		if err := json.Unmarshal(text, &claims); err != nil {
			return "", fmt.Errorf("%s: token: %w", kubeconfig, err)
		}
		if claims.ID == "" { // before Kubernetes 1.30
			return "", nil
		}
		return "JTI=" + claims.ID, nil
	}
	return "", errors.New(kubeconfig + " has no token")
}

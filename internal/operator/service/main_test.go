package service_test

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/yaml"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/upstreamtest"
	"zaentrum.io/zae/internal/test/workertest"
)

const (
	root           = "../../../"
	serviceAccount = "system:serviceaccount:zae-services:zae-services"
	// canary is part of every password that the tests supply.
	canary = "c4n4ry"
	// foreign starts the name of every object that the controller must not write to.
	foreign = "their"
)

// server is the API server that all tests share. The controller is cluster-wide, so top-level tests run in sequence.
var server struct {
	once     sync.Once
	env      *envtest.Environment
	auditLog string
	admin    client.Client
	user     *envtest.AuthenticatedUser // the controller's ServiceAccount
}

func TestMain(m *testing.M) {
	workertest.Serve()
	ctrl.SetLogger(logr.Discard())
	dir, err := os.MkdirTemp("", "zae-audit-")
	utilruntime.Must(err)
	server.auditLog = filepath.Join(dir, "audit.log")
	code := clustertest.Run(m, func(env *envtest.Environment) {
		server.env = env
		env.CRDDirectoryPaths = []string{root + "deploy/crds", root + "deploy/crds/services"}
		env.ControlPlane.GetAPIServer().Configure().
			Set("audit-policy-file", "testdata/audit-policy.yaml").Set("audit-log-path", server.auditLog).Set("audit-log-maxsize", "2000")
	})
	utilruntime.Must(os.RemoveAll(dir))
	os.Exit(code)
}

// setupServer installs the upstream CRDs and the shipped manifests.
func setupServer(tb testing.TB) {
	config := clustertest.Config(tb)
	upstreamtest.LogCRDs(tb)
	server.once.Do(func() {
		upstreamtest.InstallCRDs(tb, config, "cloudnative-pg", "clickhouse-operator", "redis-operator", "litellm-operator")
		f, scheme := &fixture{TB: tb, namespace: "zae-services"}, operator.Scheme()
		f.must(servicesv1.AddToScheme(scheme))
		manifests, err := os.ReadFile(root + "deploy/services.yaml")
		f.must(err)
		server.admin, err = client.New(config, client.Options{Scheme: scheme, FieldValidation: metav1.FieldValidationStrict})
		f.must(err)
		server.user, err = server.env.AddUser(envtest.User{Name: serviceAccount}, nil)
		f.must(err)
		f.create("Namespace/zae-services", "")
		for document := range strings.SplitSeq(string(manifests), "\n---\n") {
			u := &unstructured.Unstructured{}
			f.must(yaml.Unmarshal([]byte(document), u))
			u.SetNamespace(f.namespace)
			f.must(server.admin.Create(tb.Context(), u))
		}
	})
}

// request is an entry of the audit log.
type request struct {
	Verb      string
	ObjectRef struct{ Resource, Subresource, Namespace, Name string }
}

func (r request) isWrite() bool { return !slices.Contains([]string{"get", "list", "watch"}, r.Verb) }

// audit returns a function that reads the controller's requests from now on.
func (f *fixture) audit() func() ([]request, []byte) {
	file, err := os.Open(server.auditLog)
	f.must(err)
	f.Cleanup(func() { _ = file.Close() })
	start, err := file.Seek(0, io.SeekEnd)
	f.must(err)
	return func() (requests []request, raw []byte) {
		raw, err := io.ReadAll(io.NewSectionReader(file, start, 1<<40))
		f.must(err)
		for line := range bytes.Lines(raw) {
			var r request
			if json.Unmarshal(line, &r) == nil { // the first and last lines may be incomplete
				requests = append(requests, r)
			}
		}
		return requests, raw
	}
}

package stack

import (
	"bytes"
	"context"
	"os/exec"
)

const servicesNamespace = "zae-services"

// StartServices starts the services controller with the stand-in charts, and lets the API manage services. Run at most
// one per testbed. Managed PostgreSQL also needs [Stack.StartFakePostgresOperator].
func (s *Stack) StartServices(ctx context.Context, args ...string) (*Operator, error) {
	catalog, err := s.pushStandIns(ctx)
	if err != nil {
		return nil, err
	}
	if err := s.install(ctx, servicesNamespace, "services.yaml"); err != nil {
		return nil, err
	}
	if err := s.install(ctx, s.Namespace, "api-services.yaml"); err != nil {
		return nil, err
	}
	args = append(args, "--capability-catalog", catalog)
	// Simulated datastores cannot be reached, and their names and addresses may belong to real hosts. Released versions
	// lack the flag, and connect to nothing.
	help, err := exec.CommandContext(ctx, s.options.Zae, "serve-operator", "--help").Output()
	if err != nil {
		return nil, err
	}
	if bytes.Contains(help, []byte("--check-connections")) {
		args = append(args, "--check-connections=false")
	}
	return s.startController(ctx, "services", servicesNamespace, args...)
}

// StartTemplates starts the template controller and its webhook for the stack's namespace, and lets the API read
// instances. args are additional flags. Run at most one per testbed.
func (s *Stack) StartTemplates(ctx context.Context, args ...string) (*Operator, error) {
	if err := s.install(ctx, s.Namespace, "templates.yaml", "api-templates.yaml"); err != nil {
		return nil, err
	}
	webhook, err := s.Bed.FreeAddr()
	if err != nil {
		return nil, err
	}
	return s.startController(ctx, "templates", s.Namespace, append(args, "--webhook-addr", webhook, "--webhook-url", "https://"+webhook)...)
}

// install creates a namespace and applies shipped manifests in it.
func (s *Stack) install(ctx context.Context, namespace string, files ...string) error {
	shipped, err := s.shipped(files...)
	if err != nil {
		return err
	}
	return s.applyIn(ctx, namespace, namespaceManifest(namespace)+separator+shipped)
}

func (s *Stack) startController(ctx context.Context, controller, namespace string, args ...string) (*Operator, error) {
	account := "zae-" + controller
	s.logf("starting the %s controller as ServiceAccount %s", controller, account)
	kubeconfig, err := s.Bed.KubeconfigFor(ctx, namespace, account)
	if err != nil {
		return nil, err
	}
	args = append(args, "--controllers", controller, "--leader-elect-namespace", namespace)
	operator, err := s.serveOperator(ctx, account+"-"+s.Namespace, kubeconfig, args)
	if err != nil {
		return nil, err
	}
	s.replicas = append(s.replicas, operator.Process)
	return operator, nil
}

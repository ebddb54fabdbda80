package e2e

import (
	"strings"

	"zaentrum.io/zae/testbed/internal/wait"
)

// These steps check what the manual promises about the tenants of examples/recipes/workspaces.yaml.

var workspaceTenants = []string{"billing", "mail", "search", "shop", "wiki"}

const awaitWorkspaces = "zae template status workspaces -n zaentrum --wait"

// workspaceParts are the arguments of kubectl get that identify each part of a tenant's workspace. An object that is
// being deleted does not equal its former self.
func workspaceParts(tenant string) map[string]string {
	const identity = " -o jsonpath={.metadata.uid}{.metadata.deletionTimestamp}"
	return map[string]string{
		"namespace": "namespace/team-" + tenant + identity,
		"volume":    "pvc/files" + identity,
		"policy":    "networkpolicy/default-deny" + identity,
		"binding":   "rolebinding/editors -o jsonpath={.subjects}",
		"password":  "secret/database -o jsonpath={.data.password}",
	}
}

// workspacePart returns "" if the part does not exist.
func (s *shell) workspacePart(tenant, part string) string {
	s.Helper()
	return s.kubectl(strings.Fields("get --ignore-not-found -n team-" + tenant + " " + workspaceParts(tenant)[part])...)
}

func recordWorkspaces(s *shell, _ string) {
	s.Helper()
	for _, tenant := range workspaceTenants {
		for part := range workspaceParts(tenant) {
			value := s.workspacePart(tenant, part)
			if value == "" {
				s.Fatalf("%s has no %s", tenant, part)
			}
			s.write(tenant+"."+part, value)
		}
	}
	s.waitAccess("shop", "yes")
	s.waitAccess("billing", "yes")
}

// checkKept compares parts of a workspace with what recordWorkspaces saw.
func (s *shell) checkKept(tenant string, parts ...string) {
	s.Helper()
	for _, part := range parts {
		if got, want := s.workspacePart(tenant, part), s.read(tenant+"."+part); got != want {
			s.Errorf("the %s of %s is %q, want %q", part, tenant, got, want)
		}
	}
}

func (s *shell) checkDeleted(tenant string, parts ...string) {
	s.Helper()
	for _, part := range parts {
		if s.workspacePart(tenant, part) != "" {
			s.Errorf("%s still has its %s", tenant, part)
		}
	}
}

func (s *shell) checkUntouched(tenants ...string) {
	s.Helper()
	for _, tenant := range tenants {
		s.checkKept(tenant, "namespace", "volume", "policy", "binding", "password")
		s.waitAccess(tenant, "yes")
	}
}

// checkSavedKeys compares the values of all saved keys in a tenant's namespace with want.
func (s *shell) checkSavedKeys(tenant, want string) {
	s.Helper()
	got := s.kubectl("get", "secrets", "-n", "team-"+tenant, "-l", savedKeyLabel, "-o", "jsonpath={.items[*].data.zae-saved-value}")
	if got != want {
		s.Errorf("the saved keys of %s are %q, want %q", tenant, got, want)
	}
}

// waitAccess waits for the API server's answer to whether a member of the tenant may read its Secrets.
func (s *shell) waitAccess(tenant, want string) {
	s.Helper()
	wait.For(s, "the access of "+tenant, func() error {
		// The answer "no" is also an error.
		answer, _ := s.Kubectl(s.ctx, "", "auth", "can-i", "get", "secrets", "-n", "team-"+tenant, "--as=member", "--as-group=tenant:"+tenant)
		return wait.Equal(strings.TrimSpace(answer), want)
	})
}

func checkGracePeriod(s *shell, _ string) {
	s.checkKept("shop", "namespace", "volume", "policy")
	s.checkDeleted("shop", "binding", "password")
	s.checkSavedKeys("shop", s.read("shop.password"))
}

func checkDataDeleted(s *shell, _ string) {
	s.checkDeleted("shop", "namespace", "volume", "policy")
	s.checkSavedKeys("shop", "")
}

func checkDataKept(s *shell, _ string) {
	s.checkKept("billing", "namespace", "volume", "policy")
	s.checkDeleted("billing", "binding", "password")
	s.checkSavedKeys("billing", s.read("billing.password"))
	s.waitAccess("billing", "no")
}

func checkOffboardingComplete(s *shell, _ string) {
	s.checkSavedKeys("billing", "")
	s.checkKept("billing", "namespace", "volume")
	s.checkUntouched("mail", "search", "wiki")
}

func createWorkspaces(s *shell) {
	s.write("workspaces.yaml", readPage(s.T, "examples/recipes/workspaces.yaml"))
	s.run("zae template render -f workspaces.yaml --rbac | kubectl apply -f -")
	s.run("kubectl apply -f workspaces.yaml")
	s.run(awaitWorkspaces)
	recordWorkspaces(s, "")
}

func (s *shell) waitControllerStopped() {
	s.Helper()
	deletes("deploy/zae-templates")(s, "")
}

// checkOffboardingCanBeCancelled also shows that the controller manages the instances.
func checkOffboardingCanBeCancelled(s *shell) {
	s.run("sed '/name: shop/d' workspaces.yaml | kubectl apply -f -")
	s.waitAccess("shop", "no")
	deletes("secret/database -n team-shop")(s, "")

	s.run("kubectl apply -f workspaces.yaml")
	leaves("secret/database -n team-shop", ".data.password", s.read("shop.password"))(s, "")
	s.run(awaitWorkspaces)
	s.checkUntouched(workspaceTenants...)
}

func checkControllerCanBeDisabled(s *shell) {
	s.run("zae install --set templates.enabled=false")
	s.waitControllerStopped()

	s.run("zae install --set templates.enabled=true")
	s.kubectl("delete", "rolebinding/editors", "-n", "team-shop")
	s.waitAccess("shop", "yes")
	s.run(awaitWorkspaces)
	s.checkUntouched(workspaceTenants...)
}

func checkOrphansOutliveInstances(s *shell) {
	s.run("kubectl annotate templateinstance workspaces -n zaentrum zaentrum.io/keep-data=true")
	s.run("kubectl delete templateinstance/workspaces -n zaentrum")
	leaves("templateinstances", ".items[*].metadata.name", "")(s, "")
	for _, tenant := range workspaceTenants {
		s.checkKept(tenant, "namespace", "volume", "policy")
		s.checkDeleted(tenant, "binding")
		s.checkSavedKeys(tenant, s.read(tenant+".password"))
	}

	listed := s.run("zae template list -n zaentrum")
	prints("Namespace/team-shop", "PersistentVolumeClaim/team-wiki/files")(s, listed)
	s.run(s.suggested("kubectl delete", listed))
	s.checkDeleted("shop", "namespace", "volume", "policy")
}

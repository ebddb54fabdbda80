package serviceplan

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/fault"
)

// APIServer is the entry of status.usedBy for zae's own API server.
const APIServer = "zae"

// HintDeleteOwnDatabase explains how to delete a service that APIServer uses.
const HintDeleteOwnDatabase = "it holds zae's own database; first switch to another one with zae install, " +
	"or remove everything: zae uninstall --delete-addons --delete-services --delete-data"

// IsDatabaseOf reports whether a pod of the API server in the namespace of s reads its connection Secret, or names its host.
func IsDatabaseOf(s *servicesv1.Service, pod *corev1.PodSpec) bool {
	readsConnection := func(variable corev1.EnvVar) bool {
		from := variable.ValueFrom
		return from != nil && from.SecretKeyRef != nil && from.SecretKeyRef.Name == s.Ref().ConnectionSecretName()
	}
	host, _, _ := strings.Cut(s.Status.Address, ":")
	namesHost := func(arg string) bool {
		database, err := url.Parse(strings.TrimPrefix(arg, "--database="))
		if err != nil || !strings.HasPrefix(database.Scheme, "postgres") || host == "" {
			return false
		}
		named := database.Hostname() // it can lack the namespace, or have the cluster's domain
		return strings.HasPrefix(host+".", named+".") || strings.HasPrefix(named, host+".")
	}
	return slices.ContainsFunc(pod.Containers, func(c corev1.Container) bool {
		return slices.ContainsFunc(c.Env, readsConnection) || slices.ContainsFunc(c.Args, namesHost)
	})
}

// CheckOwnDatabase refuses a change that would disconnect the API server, which reads its connection only at startup.
func CheckOwnDatabase(current, desired *servicesv1.Service) error {
	if current == nil || desired == nil || !slices.Contains(current.Status.UsedBy, APIServer) {
		return nil
	}
	if Rotates(current, desired) {
		return RefuseOwnRotation(current)
	}
	to := Target(desired).Ref
	migrates := to != Target(current).Ref && to != Applied(current).Ref
	if migrates || StartsCopy(current, desired) {
		return RefuseOwnMigration(current)
	}
	return nil
}

// RefuseOwnRotation explains how to rotate the password of the API server's database.
func RefuseOwnRotation(s *servicesv1.Service) *fault.Fault {
	next := max(s.Spec.PasswordRevision, s.Status.PasswordRevision) + 1
	return refuseWhileServing(s, "a new password", fmt.Sprintf("spec.passwordRevision to %d", next))
}

// RefuseOwnMigration explains how to migrate the API server's database.
func RefuseOwnMigration(s *servicesv1.Service) *fault.Fault {
	return refuseWhileServing(s, "a migration", "the new datastore and spec.copyData")
}

func refuseWhileServing(s *servicesv1.Service, change, fields string) *fault.Fault {
	return fault.New(fault.PlanBlocked, "%s holds zae's own database, and %s would disconnect zae", s.Ref(), change).
		WithHint("scale Deployment zae-api to zero, which interrupts all applications; set %s with kubectl -n %s edit postgresclusters %s; "+
			"once it is Ready, run zae install", fields, s.Namespace, s.Name)
}

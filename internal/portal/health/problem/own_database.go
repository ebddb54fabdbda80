package problem

import (
	"slices"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/service/serviceplan"
)

func isOwnDatabase(service *servicesv1.Service) bool {
	return slices.Contains(service.Status.UsedBy, serviceplan.APIServer)
}

// databaseUnsaved ignores adopted and external servers, whose backups zae cannot see.
func databaseUnsaved(in *Input, service *servicesv1.Service) *finding {
	if !isOwnDatabase(service) || service.Mode() != servicesv1.ModeManaged {
		return nil
	}
	if in.DatabaseBackedUp || service.Spec.Backup != nil {
		return nil
	}
	return &finding{detail: "it has neither scheduled snapshots nor an archive, and addon backups omit it"}
}

// databaseDiskFull takes its next step from the error, which knows where the database is stored.
func databaseDiskFull(in *Input, report func(string, *finding)) {
	if in.DatabaseFull != nil {
		report("zae", &finding{nextText: upperFirst(in.DatabaseFull.Hint) + "; then check again"})
	}
}

// explainDatabase completes the finding that the API server cannot read its database.
func (in *Input) explainDatabase(f *finding) {
	if in.DatabaseReadOnly {
		f.severity = apitype.SeverityFailure
		f.reason = "DatabaseReadOnly"
		f.detail = "the database is read-only, so the API server does not use it"
		f.impact = "people cannot sign in, and tokens cannot be revoked"
		f.next = step("Make the database's address lead to a primary that accepts writes, and check again", "zae check", "")
		return
	}
	f.next = step("Correct the cause that the API server logs", "kubectl -n NAMESPACE logs deployment/zae-api", "")
	for _, service := range in.Services {
		if !isOwnDatabase(service) {
			continue
		}
		f.nodeSuspected = true
		if service.IsDown() {
			f.causedBy = kindServiceNotReady + "/" + service.Ref().String()
		}
	}
}

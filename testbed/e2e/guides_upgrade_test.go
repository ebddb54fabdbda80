package e2e

// revisionSteps follows the addon example through the upgrades and rollbacks of docs/addons/upgrade.md.
type revisionSteps struct {
	// first is the state of revision 1.
	first exampleState
	// rollout is that of the last step.
	rollout exampleRollout
}

// exampleRollout identifies the pods of the addon example and the run of its Job.
type exampleRollout struct {
	primaryTemplate, workerTemplate, jobUID string
}

func newUpgradeGuide() guide {
	r := &revisionSteps{}
	return guide{page: "docs/addons/upgrade.md", apps: true, apiArgs: []string{"--backups-off"}, setup: r.install, after: steps{
		"addon outdated":          prints("1.3.0"),
		"--version 1.3.0":         r.afterUpgrade,
		"worker.logLevel=debug":   r.afterChangeOfValues,
		"rollback example --wait": r.afterDefaultRollback,
		"--revision 1 --wait":     r.afterRollbackToFirst,
		"--keep-secrets":          r.afterKeepSecrets,
		"auto-update":             prints("^1.2"),
	}}
}

func (r *revisionSteps) install(s *shell) {
	s.Helper()
	installExample(s)
	r.first = s.exampleState()
	r.rollout = s.exampleRollout()
}

func (r *revisionSteps) afterUpgrade(s *shell, _ string) {
	r.checkRolledOut(s, "1.3.0", "info")
	deletes("cm/example-legacy")(s, "")
}

// afterChangeOfValues also restricts the access, which no later rollback may undo.
func (r *revisionSteps) afterChangeOfValues(s *shell, _ string) {
	r.checkRolledOut(s, "1.3.0", "debug")
	s.zae(0, "addon", "upgrade", "example", "--role", "readers", "--yes", "--wait")
}

func (r *revisionSteps) afterDefaultRollback(s *shell, _ string) {
	r.checkRolledOut(s, "1.3.0", "info")
	s.checkAdmission("example", "readers", admitsRole, "/healthz")
}

// afterRollbackToFirst also replaces the secret input, as the guide's next section assumes.
func (r *revisionSteps) afterRollbackToFirst(s *shell, _ string) {
	r.checkRolledOut(s, "1.2.0", "info")
	leaves("deploy/example", ".spec.template.spec.containers[0].image", "ghcr.io/example/example:4.1.0")(s, "")
	leaves("cm/example-legacy", ".metadata.name", "example-legacy")(s, "")
	deletes("cm/example-features")(s, "")
	s.checkUnchanged(r.first, "PVC", "generated value", "secret input", "plain value")

	s.run("printf postgres://db/rotated | zae addon upgrade example --set-secret database.url=- --yes --wait")
}

// afterKeepSecrets also rolls back with --keep-secrets=false, which restores the earlier secret in spite of --no-delete-data.
func (r *revisionSteps) afterKeepSecrets(s *shell, _ string) {
	r.checkRolledOut(s, "1.3.0", "info")
	s.checkDatabaseURL("postgres://db/rotated")

	s.zae(0, "addon", "rollback", "example", "--revision", "2", "--keep-secrets=false", "--no-delete-data", "--yes", "--wait")
	s.checkUnchanged(r.first, "PVC", "generated value", "secret input", "plain value")
	s.checkAdmission("example", "readers", admitsRole, "/healthz")
}

// checkRolledOut checks what is deployed, and that both Deployments have rolled and the Job has run again since the last step.
func (r *revisionSteps) checkRolledOut(s *shell, version, logLevel string) {
	s.Helper()
	deploys(version)(s, "")
	leaves("cm/example-settings", ".data.LOG_LEVEL", logLevel)(s, "")

	now := s.exampleRollout()
	if now.primaryTemplate == r.rollout.primaryTemplate {
		s.Error("Deployment/example did not roll its pods")
	}
	if now.workerTemplate == r.rollout.workerTemplate {
		s.Error("Deployment/example-worker did not roll its pods")
	}
	if now.jobUID == r.rollout.jobUID {
		s.Error("Job/example-migrate did not run again")
	}
	r.rollout = now
}

func (s *shell) exampleRollout() exampleRollout {
	s.Helper()
	return exampleRollout{
		primaryTemplate: s.get("deploy/example", ".spec.template"),
		workerTemplate:  s.get("deploy/example-worker", ".spec.template"),
		jobUID:          s.uid("job/example-migrate"),
	}
}

package rules

const needsReview = "If the change is intended, mention it in the release notes: automatic updates wait for an admin."

// Rules returns the lint rules in report order. IDs are permanent and never collide with a guardrail's.
func Rules() []Rule {
	return []Rule{
		// The chart as a whole.
		{
			ID: "chart-unreadable", Title: "the chart can be loaded", Severity: Error, Fixed: true,
			Why: "A chart that cannot be loaded cannot be rendered or checked.",
			Fix: "Fix the reported error and run lint again.",
		},
		{
			ID: "addon-name", Title: "the chart name is a valid addon name", Severity: Error,
			Why: "The addon is named after the chart by default. A name has at most 40 lowercase letters, digits and hyphens.",
			Fix: "Rename the chart, and set service in the addon's manifest to the same name.",
		},
		{
			ID: "kube-version", Title: "kubeVersion is a version constraint", Severity: Error,
			Why: "No cluster satisfies a constraint that cannot be parsed, so the chart cannot be installed.",
			Fix: "Write a constraint such as \">=1.29.0-0\", or remove kubeVersion.",
		},
		{
			ID: "route-suggestion", Title: "the suggested route is valid", Severity: Error,
			Why: "An invalid suggestion is ignored. If it limits access, the chart cannot be added until an admin chooses the access.",
			Fix: "Correct the annotation in Chart.yaml, or remove it.",
		},
		{
			ID: "unknown-key", Title: "annotations, schema keywords and subchart values are spelled correctly", Severity: Warning,
			Why: "An unknown key has no effect, so a role may be dropped, a secret stored as a plain value, or a generated key left empty.",
			Fix: "Correct the key, or remove it.",
		},
		{
			ID: "private-file", Title: "the chart holds no private file", Severity: Warning,
			Why: "Anyone who can read a chart can read its files. zae omits dotenv files, files of secrets and private keys when it packages a directory, but Helm does not.",
			Fix: "Move the file out of the chart, or list it in .helmignore. If the chart needs it, list it in the annotation zaentrum.io/include-files.",
		},
		{
			ID: "helm-lint", Title: "helm lint passes", Severity: Warning,
			Why: "An addon chart is an ordinary Helm chart and should pass helm lint. Findings keep Helm's severity.",
			Fix: "Fix the reported problem. Run helm lint for details.",
		},

		// The schema.
		{
			ID: "schema-invalid", Title: "the schema is valid and has only local references", Severity: Error, Fixed: true,
			Why: "A chart with an invalid schema cannot be installed. References to files and URLs are never fetched. A skipped subchart schema is only reported.",
			Fix: "Correct values.schema.json at the reported location.",
		},
		{
			ID: "schema-dialect", Title: "the schema declares a known dialect", Severity: Warning,
			Why: "zae reads a schema with an unknown $schema as draft-07, while Helm may use another dialect or refuse it.",
			Fix: `Set "$schema": "http://json-schema.org/draft-07/schema#".`,
		},
		{
			ID: "closed-root", Title: "a closed schema allows the zaentrum key", Severity: Warning,
			Why: "The operator skips the zaentrum key during validation, but Helm rejects it if the schema root forbids additional properties.",
			Fix: "Declare a zaentrum property, or allow additional properties at the root.",
		},
		{
			ID: "no-schema", Title: "the chart has a values schema", Severity: Warning,
			Why: "Without values.schema.json there is no install form and no validation, and lint varies only the booleans in values.yaml.",
			Fix: "Declare the supported inputs in values.schema.json.",
		},
		{
			ID: "input-unused", Title: "every input is used", Severity: Warning,
			Why: "An input that no template reads appears in the form but has no effect.",
			Fix: "Use it in a template, or remove it from values.schema.json.",
		},
		{
			ID: "undeclared-default", Title: "values.yaml contains only declared inputs", Severity: Info,
			Why: "An undeclared value is not validated and does not appear in the form.",
			Fix: "Declare it in values.schema.json, or move it into the template.",
		},
		{
			ID: "undeclared-value", Title: "templates read declared values", Severity: Warning,
			Why: "A value that is in neither the schema nor values.yaml is a typo or an undocumented input.",
			Fix: "Correct the path, or declare the input in values.schema.json.",
		},
		{
			ID: "condition-without-effect", Title: "dependency conditions are booleans", Severity: Warning,
			Why: "Helm ignores a condition whose value is missing or not a boolean, and enables the subchart.",
			Fix: "Declare the value as a boolean in values.schema.json with a default in values.yaml, or remove the condition.",
		},
		{
			ID: "unknown-platform-value", Title: "templates read only known platform values", Severity: Warning,
			Why: "The platform sets a fixed list of keys under zaentrum. Any other key is always empty.",
			Fix: "Use one of namespace, hostname, url, oidc, issuer, issuerHostAliasIP, imagePullSecrets, partOf, events.brokers, events.topicPrefix, events.tlsSecret, media.claimName and vpn.proxy.",
		},
		{
			ID: "required-may-be-empty", Title: "a required string cannot be empty", Severity: Warning,
			Why: "The required keyword only checks that the key exists, so an empty string passes.",
			Fix: `Add "minLength": 1, a pattern or an enum. An input that is not secret can have a default in values.yaml instead.`,
		},
		{
			ID: "secret-default", Title: "secret and generated inputs have no default", Severity: Error,
			Why: "A default gives every installation the same secret. A generated input needs no default.",
			Fix: "Remove it from values.yaml.",
		},
		{
			ID: "generator-refused", Title: "the schema accepts generated values", Severity: Error, Fixed: true,
			Why: "Generated values are validated like any other. If the schema rejects them, installation fails until the user sets a value.",
			Fix: "Remove or relax pattern, format, minLength and maxLength. random-base64-32 generates 44 base64 characters; random-hex-32 generates 64 lowercase hex digits.",
		},
		{
			ID: "secret-lost", Title: "writeOnly and generators are placed correctly", Severity: Error,
			Why: "A misplaced writeOnly leaves the secret stored and shown as a plain value. A misplaced generator generates nothing.",
			Fix: "Put writeOnly and x-zaentrum-generate on a string property of an object, not next to $ref or inside a list or map.",
		},
		{
			ID: "service-keyword", Title: "x-zaentrum-service is used correctly", Severity: Error,
			Why: "zae offers to create a service only for a secret input that names a known kind.",
			Fix: `Put "x-zaentrum-service": "postgres", or another kind, on a string property that has writeOnly and no generator.`,
		},
		{
			ID: "input-name", Title: "input names use only letters, digits, _ and -", Severity: Warning,
			Why: "Flags, Secret keys and resources address inputs by dotted path. Other characters are awkward there, and a dot makes the input unreachable.",
			Fix: "Rename the property.",
		},
		{
			ID: "input-path", Title: "input paths have at most 250 characters", Severity: Warning,
			Why: "The path is used as a Secret key, whose length is limited.",
			Fix: "Use shorter names or less nesting.",
		},
		{
			ID: "yaml11-key", Title: "no key is a YAML 1.1 boolean", Severity: Warning,
			Why: "Helm parses unquoted on, off, yes, no, y and n as booleans, even in keys. JSON and zae do not.",
			Fix: "Rename the key, or quote it if it appears only in values.yaml.",
		},
		{
			ID: "default-differs", Title: "the schema and values.yaml have the same defaults", Severity: Warning,
			Why: "The install form shows the schema's default, but rendering uses values.yaml.",
			Fix: "Use the same default in both files, or in neither.",
		},
		{
			ID: "default-refused", Title: "the defaults match the schema", Severity: Error, Fixed: true,
			Why: "If the schema rejects a default, installation fails until the user overrides it.",
			Fix: "Correct the value in values.yaml, or change the schema.",
		},

		// Rendered output.
		{
			ID: "render-fails", Title: "the chart renders with all valid values", Severity: Error, Fixed: true,
			Why: "Users can set any value that the schema accepts, so the schema must state what the templates require.",
			Fix: "Fix the template, or tighten the schema. Run zae addon render with these inputs to see the full error.",
		},
		{
			ID: "not-rendered", Title: "lint can generate valid sample values", Severity: Warning,
			Why: "Rendered objects cannot be checked without values that the schema accepts.",
			Fix: "Add ci/NAME-values.yaml with valid example values, including secret and generated inputs.",
		},
		{
			ID: "ci-refused", Title: "test values match the schema", Severity: Error,
			Why: "Values from ci/, --values or --set that the schema rejects cannot be rendered. Either the values or the schema is wrong.",
			Fix: "Correct the value, or change the schema to accept it.",
		},
		{
			ID: "not-deterministic", Title: "the same values render the same objects", Severity: Error,
			Why: "The chart is rendered every few minutes. Output that changes is applied each time and restarts pods.",
			Fix: "Use generated inputs (x-zaentrum-generate) for random values, and remove timestamps.",
		},
		{
			ID: "key-replaced", Title: "Secret fields keep their values", Severity: Error,
			Why: "zae cannot keep a field that depends on the clock or on a random call inside tpl. What the old value encrypted or signed becomes unusable.",
			Fix: "Take the field from a generated input (x-zaentrum-generate).",
		},
		{
			ID: "output-adjusted", Title: "the chart renders without adjustments", Severity: Warning,
			Why: "zae keeps only the last env entry with a given name. If a template fails because Helm parses numbers as floats, zae retries with integers.",
			Fix: "Remove the repeated entry, or pipe the number through int.",
		},
		{
			ID: "random-function", Title: "random values can be kept", Severity: Warning,
			Why: "Functions such as rand*, uuidv4, gen* and htpasswd return a different value on every render. zae cannot keep one in a name or an annotation, or one that tpl renders.",
			Fix: "Call the function outside tpl and write its result to a Secret, or remove the call.",
		},
		{
			ID: "reads-clock", Title: "no template reads the clock", Severity: Warning,
			Why: "Output that depends on the current time changes between renders.",
			Fix: "Remove the calls to now and ago.",
		},
		{
			ID: "lookup", Title: "no lookups", Severity: Warning,
			Why: "Charts are rendered without cluster access, so lookup always returns an empty result.",
			Fix: "Remove the lookup. To keep a value across upgrades, use a generated input.",
		},
		{
			ID: "hard-coded-platform", Title: "platform settings are not hard-coded", Severity: Warning,
			Why: "A hard-coded hostname, issuer, broker, namespace or PVC name is wrong on other installations.",
			Fix: "Read it from .Values.zaentrum. If it refers to an external system, ignore the finding in .zaelint.yaml.",
		},
		{
			ID: "secret-leak", Title: "secrets stay in Secrets", Severity: Error,
			Why: "A secret outside Secret data appears in plans and is visible to anyone who can read the object.",
			Fix: "Store it in a Secret and reference it with secretKeyRef or a volume.",
		},
		{
			ID: "secret-text", Title: "secrets are quoted or encoded", Severity: Error,
			Why: "Passwords can contain quotes, colons, backslashes and #. Unescaped, these break the YAML or change the value.",
			Fix: "Pipe it through quote in stringData, or through b64enc in data.",
		},
		{
			ID: "text-unquoted", Title: "string inputs are quoted", Severity: Warning,
			Why: "Without quotes, YAML reads yes as a boolean, 0123 as a number and # as a comment. A colon or newline can break the document.",
			Fix: "Pipe the value through quote. Build composite values with printf first, and use nindent in block scalars.",
		},
		{
			ID: "text-not-narrowed", Title: "the schema constrains strings as the templates require", Severity: Warning,
			Why: "If a template expects base64, YAML, a number or a version, other strings pass validation and then fail to render or render incorrectly.",
			Fix: `Add "pattern", "format", "minLength" or "enum" to the input.`,
		},
		{
			ID: "value-misprinted", Title: "values are formatted correctly", Severity: Error,
			Why: "A large float renders as 1.048576e+07, a map without toYaml as map[…], and a mismatched printf verb as %!d(…).",
			Fix: "Pipe integers through int64, and lists and maps through toYaml or toJson. In printf, %v accepts any type.",
		},
		{
			ID: "number-unbounded", Title: "numeric inputs have the limits of their fields", Severity: Info,
			Why: "An out-of-range number passes the form and fails only when the addon is planned.",
			Fix: `Add "minimum" and "maximum" to the input, such as 1 and 65535 for a port.`,
		},
		{
			ID: "secret-derived", Title: "only Secret data depends on secrets", Severity: Warning,
			Why: "A field that changes with a secret reveals information about it.",
			Fix: "Move the derived value into a Secret. Checksum annotations are unnecessary: the operator restarts pods itself.",
		},
		{
			ID: "hook", Title: "the chart does not rely on Helm hooks", Severity: Info,
			Why: "Hooks other than tests are applied as ordinary objects on every reconcile. Order, weight and delete policy are ignored.",
			Fix: "Remove the annotation and wait for dependencies inside the pod. If the object can exist permanently, ignore the finding in .zaelint.yaml.",
		},
		{
			ID: "helm-annotation", Title: "the chart does not rely on Helm annotations", Severity: Info,
			Why: "There is no Helm release, so annotations such as resource-policy have no effect. Removing the addon deletes the object.",
			Fix: "Remove the annotation. If the chart needs it for Helm, ignore the finding in .zaelint.yaml.",
		},
		{
			ID: "job-runs-again", Title: "Jobs can run more than once", Severity: Info,
			Why: "A Job is deleted and run again when its pod template changes. Finished Jobs are kept.",
			Fix: "Make the Job idempotent, allow retries, and remove ttlSecondsAfterFinished.",
		},
		{
			ID: "selector-changes", Title: "selectors are stable across versions", Severity: Error,
			Why: "A Deployment's selector is immutable, so Kubernetes rejects the upgrade.",
			Fix: "Remove the version and app version from selectors. app.kubernetes.io/name and a component label are enough.",
		},
		{
			ID: "name-changes", Title: "object names are stable", Severity: Warning,
			Why: "Renaming an object deletes the old one. For a PVC, that can delete its data.",
			Fix: "Keep versions out of object names, and give the primary Service the exact name from the chart's zaentrum.io/primary annotation.",
		},
		{
			ID: "image-not-pinned", Title: "images are pinned", Severity: Warning,
			Why: "An image with no tag or the latest tag can change without a plan.",
			Fix: "Use a version tag, such as the chart's appVersion, or a digest.",
		},

		// References between objects.
		{
			ID: "missing-key", Title: "referenced keys exist", Severity: Error,
			Why: "A container that references a missing Secret or ConfigMap key cannot start. A missing subPath is mounted as an empty directory.",
			Fix: "Correct the reference, add the key, or set optional: true.",
		},
		{
			ID: "pull-secret-type", Title: "image pull Secrets have the right type", Severity: Warning,
			Why: "The kubelet ignores an image pull Secret whose type is not a registry credential type.",
			Fix: "Use type kubernetes.io/dockerconfigjson with a .dockerconfigjson key built with toJson, or use .Values.zaentrum.imagePullSecrets.",
		},
		{
			ID: "missing-volume", Title: "mounted volumes exist", Severity: Error, Fixed: true,
			Why: "Kubernetes rejects a pod that mounts an undefined volume.",
			Fix: "Correct the name, or add the volume under the same template condition as the mount.",
		},
		{
			ID: "volume-unused", Title: "volumes are mounted", Severity: Warning,
			Why: "An unmounted volume has no use but can still delay the pod's start.",
			Fix: "Remove the volume, or render the volume and its volumeMount under the same template condition.",
		},
		{
			ID: "missing-port", Title: "named ports exist", Severity: Error,
			Why: "A Service resolves port names in the selected pods, and a probe resolves them only in its own container.",
			Fix: "Use the name of a container port, or the port number.",
		},
		{
			ID: "port-differs", Title: "Services target declared ports", Severity: Warning,
			Why: "If the containers declare ports but not the Service's target port, probably nothing listens on that port.",
			Fix: "Set targetPort to a container port's name or declare the port, and select only the pods that serve it.",
		},
		{
			ID: "service-without-pods", Title: "Services select pods", Severity: Error,
			Why: "Requests to a Service that selects no pod fail.",
			Fix: "Match the selector to the pod template's labels, or remove the Service.",
		},
		{
			ID: "claim-shared", Title: "PVC access modes allow every pod to mount", Severity: Warning,
			Why: "A ReadWriteOnce PVC attaches to one node at a time. Pods on other nodes cannot start.",
			Fix: "Limit the PVC to one workload with one replica, use ReadWriteMany, or add a required podAffinity.",
		},
		{
			ID: "claim-rollout", Title: "rollouts do not deadlock on a PVC", Severity: Warning,
			Why: "A new pod on another node cannot mount the PVC while the old pod holds it, and the old pod runs until the new one is ready.",
			Fix: "Set strategy: {type: Recreate} on the Deployment.",
		},
		{
			ID: "missing-variable", Title: "referenced environment variables exist", Severity: Warning,
			Why: "Kubernetes expands $(NAME) only if the container defines NAME earlier.",
			Fix: "Define the variable earlier in env, or write $$(NAME) for the literal text.",
		},

		// Upgrades (--against).
		{
			ID: "input-removed", Title: "upgrades keep existing inputs", Severity: Warning,
			Why: "After the upgrade, a value set for a removed input is rejected or has no effect.",
			Fix: "Keep the input, or document its replacement and ignore the finding in .zaelint.yaml.",
		},
		{
			ID: "version-not-raised", Title: "a changed chart has a higher version", Severity: Warning,
			Why: "An addon stays pinned to the content that was reviewed, so a republished version is not applied automatically. A lower version is a downgrade.",
			Fix: "Increase version in Chart.yaml with every change.",
		},
		{
			ID: "input-newly-required", Title: "upgrades need no new inputs", Severity: Warning,
			Why: "The upgrade is blocked until the user sets the value.",
			Fix: "Add a default to values.yaml, or make the input optional. For a secret, use x-zaentrum-generate instead of a default.",
		},
		{
			ID: "immutable-field", Title: "upgrades do not change immutable fields", Severity: Error,
			Why: "Kubernetes rejects the upgrade.",
			Fix: "Restore the previous value, or rename the object.",
		},
		{
			ID: "claim-deleted", Title: "upgrades keep existing PVCs", Severity: Warning,
			Why: "A PVC that is no longer rendered is deleted. Depending on the storage class, so is its data.",
			Fix: "Keep the PVC and its name.",
		},
		{
			ID: "mount-changed", Title: "upgrades mount PVCs in the same place", Severity: Warning,
			Why: "The application starts without its data, and may write where nothing is kept.",
			Fix: "Keep the PVC's mountPath and subPath.",
		},
		{
			ID: "generated-value-dropped", Title: "upgrades keep generated values", Severity: Warning,
			Why: "A generated value is stored under the input's path. Data that the old value encrypts becomes unreadable.",
			Fix: "Keep the input's path, and keep rendering its value.",
		},
		{
			ID: "image-repository-changed", Title: "upgrades keep image repositories", Severity: Info,
			Why: "The image may come from another publisher, and it receives the addon's secrets.",
			Fix: needsReview,
		},
		{
			ID: "replicas-changed", Title: "upgrades keep the number of replicas", Severity: Info,
			Why: "Without replicas the addon stops, and additional ones may not be able to share its data.",
			Fix: needsReview,
		},
		{
			ID: "primary-changed", Title: "upgrades keep the primary Service", Severity: Info,
			Why: "The addon's requests go to another Service.",
			Fix: needsReview,
		},
		{
			ID: "access-changed", Title: "upgrades keep the suggested mode and access", Severity: Info,
			Why: "An installed addon keeps its route, which may not suit the new version.",
			Fix: needsReview,
		},
		{
			ID: "chart-deprecated", Title: "the chart is not newly deprecated", Severity: Info,
			Why: "The admin should know that the chart is no longer maintained.",
			Fix: needsReview,
		},
		{
			ID: "input-changed", Title: "upgrades keep how inputs are handled", Severity: Info,
			Why: "A value may stop being secret, or come from another source.",
			Fix: needsReview,
		},
		{
			ID: "object-removed", Title: "upgrades keep existing objects", Severity: Info,
			Why: "Something may still depend on the object.",
			Fix: needsReview,
		},
		{
			ID: "object-added", Title: "upgrades add no objects", Severity: Info,
			Why: "The admin has not reviewed the object.",
			Fix: needsReview,
		},
		{
			ID: "new-warning", Title: "upgrades add no guardrail warnings", Severity: Info,
			Why: "The admin has accepted only the warnings of the deployed version.",
			Fix: needsReview,
		},
		{
			ID: "default-changed", Title: "upgrades keep the defaults in use", Severity: Info,
			Why: "Every addon that does not set the input changes its behavior.",
			Fix: needsReview,
		},
		{
			ID: "field-changed", Title: "upgrades change only fields that are known to be harmless", Severity: Info,
			Why: "zae cannot tell what the change does.",
			Fix: needsReview,
		},

		// .zaelint.yaml.
		{
			ID: "ignore-invalid", Title: ".zaelint.yaml is valid", Severity: Error, Fixed: true,
			Why: "Each ignore entry needs a rule and a reason. Guardrails that the operator enforces cannot be ignored.",
			Fix: "Use ignore: [{rule: ID, file: templates/x.yaml, reason: TEXT}]. The file key is optional.",
		},
		{
			ID: "ignore-unused", Title: "every ignore entry is used", Severity: Warning, Fixed: true,
			Why: "An unused entry would hide a future finding.",
			Fix: "Remove the entry from .zaelint.yaml.",
		},
	}
}

standIn:
  version: v1alpha1
  crds:
    policies.redhatcop.redhat.io: Policy
    secretenginemounts.redhatcop.redhat.io: SecretEngineMount

# Records the requests of the services controller, with the bodies of its writes except for Secrets.
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived, ResponseStarted]
omitManagedFields: true
rules:
  - level: Metadata
    users: ["system:serviceaccount:zae-services:zae-services"]
    resources: [{group: "", resources: [secrets]}]
  - level: Request
    users: ["system:serviceaccount:zae-services:zae-services"]

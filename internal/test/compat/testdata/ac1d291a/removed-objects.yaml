---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    pv.kubernetes.io/bind-completed: "yes"
    pv.kubernetes.io/bound-by-controller: "yes"
    volume.beta.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    volume.kubernetes.io/storage-provisioner: testbed.zaentrum.io/volumes
    zaentrum.io/applied: 18a1788e21829e4029bc8ea2d75323db2f1d9e5c8dde6dea7576a3d4c86edd67
    zaentrum.io/kept: "true"
    zaentrum.io/kept-revision: '{"chartName":"ledger","version":"1.1.0","appImage":"registry.invalid/ledger:29.0.0","values":{"accounts":"admin","host":"books.example.org","image":{"tag":"29.0.0"}},"removedAt":"2026-12-31T23:26:39Z"}'
    zaentrum.io/kept-route: '{"mode":"Isolated","access":"Roles","roles":["ledger-staff"],"publicPaths":["/health"]}'
    zaentrum.io/owner: kept
  creationTimestamp: "2026-12-31T23:24:14Z"
  finalizers:
  - kubernetes.io/pvc-protection
  labels:
    app.kubernetes.io/instance: ledger
    app.kubernetes.io/managed-by: zaentrum-operator
    app.kubernetes.io/part-of: testrecordrelease-keptdata-1-addons
    zaentrum.io/addon: ledger
  name: ledger
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "1145"
  uid: 70b354ed-52d9-4191-95cb-354a1d5b96c4
spec:
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
  storageClassName: testbed
  volumeMode: Filesystem
  volumeName: pvc-70b354ed-52d9-4191-95cb-354a1d5b96c4
status:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 1Gi
  phase: Bound
---
apiVersion: v1
data:
  .random.drafts-account-admin_password: eyJzZWNyZXQiOiJkcmFmdHMtYWNjb3VudC1hZG1pbiIsImtleSI6InBhc3N3b3JkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9hY2NvdW50cy55YW1sOjE1OCIsInZhbHVlIjoiVWtwRFYyaDJTa1kxVDJwUlV6TkJhQT09Iiwib3V0cHV0IjoiVWtwRFYyaDJTa1kxVDJwUlV6TkJhQT09In1dfQ==
  .random.drafts-account-editor_password: eyJzZWNyZXQiOiJkcmFmdHMtYWNjb3VudC1lZGl0b3IiLCJrZXkiOiJwYXNzd29yZCIsInJlc3VsdHMiOlt7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvYWNjb3VudHMueWFtbDoxNTgiLCJ2YWx1ZSI6IlpYVTBSbkkwUmtObmFUVjNSakJ3TVE9PSIsIm91dHB1dCI6IlpYVTBSbkkwUmtObmFUVjNSakJ3TVE9PSJ9XX0=
  .random.drafts-keys_admin-password: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6ImFkbWluLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwidmFsdWUiOiJWR3RIUlRKNk1YVnBZWE5UVGpsTU1WRldVbUZWWmxKdCIsIm91dHB1dCI6IlZHdEhSVEo2TVhWcFlYTlRUamxNTVZGV1VtRlZabEp0In1dfQ==
  .random.drafts-keys_app.ini: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6ImFwcC5pbmkiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo3OTQiLCJsYWJlbCI6InNlY3JldCIsInZhbHVlIjoiZWtoTFdFMVlaMlEwTVRkaloxRjNSR2xCT0VkWmJXdDVRMmx0ZVdSUVYyTT0iLCJvdXRwdXQiOiJla2hMV0UxWVoyUTBNVGRqWjFGM1JHbEJPRWRaYld0NVEybHRlV1JRVjJNPSJ9LHsiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODQxIiwibGFiZWwiOiJzZWNyZXQiLCJ2YWx1ZSI6IlJsTkNZVEowV1dFeVpWWXpjWGxxTXpGM1JFNUxiMU5EUVRSVFkzUklabW89Iiwib3V0cHV0IjoiUmxOQ1lUSjBXV0V5WlZZemNYbHFNekYzUkU1TGIxTkRRVFJUWTNSSVptbz0ifSx7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjg4MSIsImxhYmVsIjoic2lnbmluZ19rZXkiLCJ2YWx1ZSI6ImVXUkxkV05pYzBkYU0zUkdVRnByZUd0emRsWndiR0ZsT0haeGJraFRkbEU9Iiwib3V0cHV0IjoiWVdaalltRmxaakZoTXpFME9EVmpPV1V6T1Rka09UVTVOMk5sWVRZM09XVmxZakZrTm1Jd1l3PT0ifV0sInN1YnN0aXR1dGlvbnMiOlt7InJlbmRlcmVkIjoiTkRJd05XTTFZVE14T1dJelpqRmhaRFF3T0dKa05XTXdaakV3TnprMk1qaGhORGswT0RKall3PT0iLCJkZXBsb3llZCI6IllXWmpZbUZsWmpGaE16RTBPRFZqT1dVek9UZGtPVFU1TjJObFlUWTNPV1ZsWWpGa05tSXdZdz09In1dfQ==
  .random.drafts-keys_cache-password: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6ImNhY2hlLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NjEiLCJ2YWx1ZSI6IlVHeG9TVk0xWlhKVlFWbzNkRTF6T0ZCQlZIbz0iLCJvdXRwdXQiOiJVR3hvU1ZNMVpYSlZRVm8zZEUxek9GQkJWSG89In1dfQ==
  .random.drafts-keys_cache-url: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6ImNhY2hlLXVybCIsInJlc3VsdHMiOlt7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjYxIiwibGFiZWwiOiJyZWRpcyIsInZhbHVlIjoiVUd4b1NWTTFaWEpWUVZvM2RFMXpPRkJCVkhvPSIsIm91dHB1dCI6IlVHeG9TVk0xWlhKVlFWbzNkRTF6T0ZCQlZIbz0ifV19
  .random.drafts-keys_encryption-key: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6ImVuY3J5cHRpb24ta2V5IiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQnl0ZXMiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDEwIiwidmFsdWUiOiJSemhJYzJaeEwxZFhibk5KU3pBNFdHcHZibEpKT1hWcGJsazJVelpYUm5Gb2VUSkRWbVIzU2xRNE5EMD0iLCJvdXRwdXQiOiJHOEhzZnEvV1duc0lLMDhYam9uUkk5dWluWTZTNldGcWh5MkNWZHdKVDg0PSJ9XX0=
  .random.drafts-keys_hashed-key: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6Imhhc2hlZC1rZXkiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0OTkiLCJ2YWx1ZSI6Ik5uYzFkRUowTWtWQ05Yb3liMlo2UVU5SU9WRTNhekJ5WVRsc00yMVBSRFE9Iiwib3V0cHV0IjoiTTJWaE1UYzNNVEZsWkRCbE9XTmxPV1psT0RnM1lqWTNOV0l5TVRVeFpqQmtOemN6TVdOak1tVXhNVGcwWVRaa1l6VmxOMlJpTkRWak56Y3hNamhrTmc9PSJ9XSwic3Vic3RpdHV0aW9ucyI6W3sicmVuZGVyZWQiOiJaVGs1WWpGak9UZzFPVE5oTW1FNVpHTTVNR1U0T1dZeU4yVmtZbUZoTVdFM01ESXhNMkU1TkRNNFpERTBOMlJpTWpWbVlUUXdNRE0xWkRWa01ETmxPQT09IiwiZGVwbG95ZWQiOiJNMlZoTVRjM01URmxaREJsT1dObE9XWmxPRGczWWpZM05XSXlNVFV4WmpCa056Y3pNV05qTW1VeE1UZzBZVFprWXpWbE4yUmlORFZqTnpjeE1qaGtOZz09In1dfQ==
  .random.drafts-keys_instance-id: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6Imluc3RhbmNlLWlkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJ1dWlkdjQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDY0IiwidmFsdWUiOiJNV0UzTTJZNU1Ea3RZbU5rTXkwME5ETXpMV0ZqWXpBdE9XTXpNREJoWW1WaFpUaGgiLCJvdXRwdXQiOiJNV0UzTTJZNU1Ea3RZbU5rTXkwME5ETXpMV0ZqWXpBdE9XTXpNREJoWW1WaFpUaGgifV19
  .random.drafts-keys_salt: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6InNhbHQiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJNVEU9Iiwib3V0cHV0IjoiWWpVMllUa3hOVFkxWlRGaiJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTlE9PSIsIm91dHB1dCI6IllqVTJZVGt4TlRZMVpURmoifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik5nPT0iLCJvdXRwdXQiOiJZalUyWVRreE5UWTFaVEZqIn0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJNVEE9Iiwib3V0cHV0IjoiWWpVMllUa3hOVFkxWlRGaiJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiT1E9PSIsIm91dHB1dCI6IllqVTJZVGt4TlRZMVpURmoifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik1RPT0iLCJvdXRwdXQiOiJZalUyWVRreE5UWTFaVEZqIn0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJOUT09Iiwib3V0cHV0IjoiWWpVMllUa3hOVFkxWlRGaiJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTmc9PSIsIm91dHB1dCI6IllqVTJZVGt4TlRZMVpURmoifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik5RPT0iLCJvdXRwdXQiOiJZalUyWVRreE5UWTFaVEZqIn0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJNVFE9Iiwib3V0cHV0IjoiWWpVMllUa3hOVFkxWlRGaiJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTVE9PSIsIm91dHB1dCI6IllqVTJZVGt4TlRZMVpURmoifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik1UST0iLCJvdXRwdXQiOiJZalUyWVRreE5UWTFaVEZqIn1dfQ==
  .random.drafts-keys_smtp-password: eyJzZWNyZXQiOiJkcmFmdHMta2V5cyIsImtleSI6InNtdHAtcGFzc3dvcmQiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJ2YWx1ZSI6IlFsaERRM0ZIU1ZWa1ZrZHZSVWxQZVdWNWVFSjBOVkJWIiwib3V0cHV0IjoiUWxoRFEzRkhTVlZrVmtkdlJVbFBlV1Y1ZUVKME5WQlYifV19
  pepper: Y2IzZTZiN2RkMGQzMmJjZGQ1NDc3MzU4NzIyODJkOGY5ODk1ZmUzOWQxMjZjODRmMzIyNjVkYzkzMDY2OTg0Mg==
kind: Secret
metadata:
  annotations:
    zaentrum.io/kept-revision: '{"chartName":"ledger","version":"1.1.0","appImage":"registry.invalid/ledger:29.0.0","values":{"accounts":"admin","host":"books.example.org","image":{"tag":"29.0.0"}},"removedAt":"2026-12-31T23:26:44Z"}'
    zaentrum.io/kept-route: '{"mode":"Isolated","access":"Roles","roles":["drafts-staff"],"publicPaths":["/health"]}'
  creationTimestamp: "2026-12-31T23:24:35Z"
  labels:
    zaentrum.io/addon: drafts
    zaentrum.io/keep: "true"
  name: zaentrum-addon-drafts-generated
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "1178"
  uid: e75854bf-1b9e-470a-b958-1f1dbdd9831d
type: Opaque
---
apiVersion: v1
data:
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xPyY9JXM=
kind: Secret
metadata:
  annotations:
    zaentrum.io/kept-inputs: '["token"]'
    zaentrum.io/kept-revision: '{"chartName":"ledger","version":"1.1.0","appImage":"registry.invalid/ledger:29.0.0","values":{"accounts":"admin","host":"books.example.org","image":{"tag":"29.0.0"}},"removedAt":"2026-12-31T23:26:44Z"}'
    zaentrum.io/kept-route: '{"mode":"Isolated","access":"Roles","roles":["drafts-staff"],"publicPaths":["/health"]}'
  creationTimestamp: "2026-12-31T23:24:35Z"
  labels:
    zaentrum.io/addon: drafts
    zaentrum.io/keep: "true"
  name: zaentrum-addon-drafts-values-dca56cw7rz
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "1180"
  uid: 7764bee2-d095-4288-803b-764a8718a108
type: Opaque
---
apiVersion: v1
data:
  .random.ledger-account-admin_password: eyJzZWNyZXQiOiJsZWRnZXItYWNjb3VudC1hZG1pbiIsImtleSI6InBhc3N3b3JkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9hY2NvdW50cy55YW1sOjE1OCIsInZhbHVlIjoiUzBod2MxWnFSblJ5VVZkdlNYTllZUT09Iiwib3V0cHV0IjoiUzBod2MxWnFSblJ5VVZkdlNYTllZUT09In1dfQ==
  .random.ledger-account-editor_password: eyJzZWNyZXQiOiJsZWRnZXItYWNjb3VudC1lZGl0b3IiLCJrZXkiOiJwYXNzd29yZCIsInJlc3VsdHMiOlt7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMvYWNjb3VudHMueWFtbDoxNTgiLCJ2YWx1ZSI6ImFEaFRNamh4ZDA4MWJYaDVjMk52ZVE9PSIsIm91dHB1dCI6ImFEaFRNamh4ZDA4MWJYaDVjMk52ZVE9PSJ9XX0=
  .random.ledger-keys_admin-password: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6ImFkbWluLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9faGVscGVycy50cGw6MjMyIiwidmFsdWUiOiJiVE53UjJadVZqZzFlSGRpTWs1alIwVjBWbkpTYTNKUCIsIm91dHB1dCI6ImJUTndSMlp1VmpnMWVIZGlNazVqUjBWMFZuSlNhM0pQIn1dfQ==
  .random.ledger-keys_app.ini: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6ImFwcC5pbmkiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo3OTQiLCJsYWJlbCI6InNlY3JldCIsInZhbHVlIjoiUzFGdVZEVkxTemxuVG5ZeVJEQTJXRGMxYVRkWlkxSXdZbVpWZDJrNFdsTT0iLCJvdXRwdXQiOiJTMUZ1VkRWTFN6bG5Ubll5UkRBMldEYzFhVGRaWTFJd1ltWlZkMms0V2xNPSJ9LHsiZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6ODQxIiwibGFiZWwiOiJzZWNyZXQiLCJ2YWx1ZSI6IlRrdFlkVFF3YlRod2QwUkpPVnBFZUVKdlNWcHRkalJxWms4d2NHUTFlbkE9Iiwib3V0cHV0IjoiVGt0WWRUUXdiVGh3ZDBSSk9WcEVlRUp2U1ZwdGRqUnFaazh3Y0dRMWVuQT0ifSx7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjg4MSIsImxhYmVsIjoic2lnbmluZ19rZXkiLCJ2YWx1ZSI6Ik1ETjRSekEwYzBWVU4wZHBZMHRHYzJ0MWNGZDZSMlF6TURKVE5IcEhiR1U9In1dfQ==
  .random.ledger-keys_cache-password: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6ImNhY2hlLXBhc3N3b3JkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQWxwaGFOdW0iLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NjEiLCJ2YWx1ZSI6Ik4waDJXRFJqYlZGdlkzSldkWFJNYkhNMFRtZz0iLCJvdXRwdXQiOiJOMGgyV0RSamJWRnZZM0pXZFhSTWJITTBUbWc9In1dfQ==
  .random.ledger-keys_cache-url: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6ImNhY2hlLXVybCIsInJlc3VsdHMiOlt7ImZ1bmN0aW9uIjoicmFuZEFscGhhTnVtIiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjYxIiwibGFiZWwiOiJyZWRpcyIsInZhbHVlIjoiTjBoMldEUmpiVkZ2WTNKV2RYUk1iSE0wVG1nPSIsIm91dHB1dCI6Ik4waDJXRFJqYlZGdlkzSldkWFJNYkhNMFRtZz0ifV19
  .random.ledger-keys_encryption-key: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6ImVuY3J5cHRpb24ta2V5IiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJyYW5kQnl0ZXMiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDEwIiwidmFsdWUiOiJUSE5JZWtsdlQyRlRibGRvU2tsMVJHNU5WSGRIWVdrck5GTnhPVUZOTVhsSVJHVlZOVzFoYUhseFVUMD0iLCJvdXRwdXQiOiJMc0h6SW9PYVNuV2hKSXVEbk1Ud0dhaSs0U3E5QU0xeUhEZVU1bWFoeXFRPSJ9XX0=
  .random.ledger-keys_hashed-key: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6Imhhc2hlZC1rZXkiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo0OTkiLCJ2YWx1ZSI6Ik1HRlJURzlZV1RGUFQybEZTRTlWTkRkeVNVbGpZM1ZtUVhobGJ6aGtObFE9Iiwib3V0cHV0IjoiTm1WbU56WXlOalUxTUdFMk5qSTRaV0k0TXprMk1UTTJOVFJpWldRMk9UbGtaRFl4T1dSa1ltWmhPR0prWkRneVl6WXhaalJqT0RFMFpEVm1aamN5TkE9PSJ9XX0=
  .random.ledger-keys_instance-id: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6Imluc3RhbmNlLWlkIiwicmVzdWx0cyI6W3siZnVuY3Rpb24iOiJ1dWlkdjQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NDY0IiwidmFsdWUiOiJPREUzWkdWaU1qY3ROalU1TUMwMFltVmhMVGc0TkRZdE1tTmxPVGRoTTJJeE5HTTMiLCJvdXRwdXQiOiJPREUzWkdWaU1qY3ROalU1TUMwMFltVmhMVGc0TkRZdE1tTmxPVGRoTTJJeE5HTTMifV19
  .random.ledger-keys_salt: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6InNhbHQiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJOdz09Iiwib3V0cHV0IjoiTjJRd05XWXlNREpoWVRVNSJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTVRNPSIsIm91dHB1dCI6Ik4yUXdOV1l5TURKaFlUVTUifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik1BPT0iLCJvdXRwdXQiOiJOMlF3TldZeU1ESmhZVFU1In0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJOUT09Iiwib3V0cHV0IjoiTjJRd05XWXlNREpoWVRVNSJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTVRVPSIsIm91dHB1dCI6Ik4yUXdOV1l5TURKaFlUVTUifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik1nPT0iLCJvdXRwdXQiOiJOMlF3TldZeU1ESmhZVFU1In0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJNQT09Iiwib3V0cHV0IjoiTjJRd05XWXlNREpoWVRVNSJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTWc9PSIsIm91dHB1dCI6Ik4yUXdOV1l5TURKaFlUVTUifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik1UQT0iLCJvdXRwdXQiOiJOMlF3TldZeU1ESmhZVFU1In0seyJmdW5jdGlvbiI6InJhbmRJbnQiLCJzaXRlIjoibGVkZ2VyL3RlbXBsYXRlcy9rZXlzLnlhbWw6NTcwIiwidmFsdWUiOiJNVEE9Iiwib3V0cHV0IjoiTjJRd05XWXlNREpoWVRVNSJ9LHsiZnVuY3Rpb24iOiJyYW5kSW50Iiwic2l0ZSI6ImxlZGdlci90ZW1wbGF0ZXMva2V5cy55YW1sOjU3MCIsInZhbHVlIjoiTlE9PSIsIm91dHB1dCI6Ik4yUXdOV1l5TURKaFlUVTUifSx7ImZ1bmN0aW9uIjoicmFuZEludCIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL2tleXMueWFtbDo1NzAiLCJ2YWx1ZSI6Ik9RPT0iLCJvdXRwdXQiOiJOMlF3TldZeU1ESmhZVFU1In1dfQ==
  .random.ledger-keys_smtp-password: eyJzZWNyZXQiOiJsZWRnZXIta2V5cyIsImtleSI6InNtdHAtcGFzc3dvcmQiLCJyZXN1bHRzIjpbeyJmdW5jdGlvbiI6InJhbmRBbHBoYU51bSIsInNpdGUiOiJsZWRnZXIvdGVtcGxhdGVzL19oZWxwZXJzLnRwbDoyMzIiLCJ2YWx1ZSI6IlpXeEZTV3M0Y3pkelYzSlBVa281TmtJM1pHaHFOamRhIiwib3V0cHV0IjoiWld4RlNXczRjemR6VjNKUFVrbzVOa0kzWkdocU5qZGEifV19
  pepper: MDc5ZTk1ZGNkZWE4MGI4ZTdhMDE5NjQ3MmZmNTQyODk3OTk0NDU4NjhlYmJkODU4ZjFlMDZlY2IzY2VmMTQ4YQ==
kind: Secret
metadata:
  annotations:
    zaentrum.io/kept-revision: '{"chartName":"ledger","version":"1.1.0","appImage":"registry.invalid/ledger:29.0.0","values":{"accounts":"admin","host":"books.example.org","image":{"tag":"29.0.0"}},"removedAt":"2026-12-31T23:26:39Z"}'
    zaentrum.io/kept-route: '{"mode":"Isolated","access":"Roles","roles":["ledger-staff"],"publicPaths":["/health"]}'
  creationTimestamp: "2026-12-31T23:24:08Z"
  labels:
    zaentrum.io/addon: ledger
    zaentrum.io/keep: "true"
  name: zaentrum-addon-ledger-generated
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "1142"
  uid: 9e06326a-b426-4b4b-8533-f0091cdcdc76
type: Opaque
---
apiVersion: v1
data:
  token: YzRuNHJ5Ky90ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xPyY9JXM=
kind: Secret
metadata:
  annotations:
    zaentrum.io/kept-inputs: '["token"]'
    zaentrum.io/kept-revision: '{"chartName":"ledger","version":"1.1.0","appImage":"registry.invalid/ledger:29.0.0","values":{"accounts":"admin","host":"books.example.org","image":{"tag":"29.0.0"}},"removedAt":"2026-12-31T23:26:39Z"}'
    zaentrum.io/kept-route: '{"mode":"Isolated","access":"Roles","roles":["ledger-staff"],"publicPaths":["/health"]}'
  creationTimestamp: "2026-12-31T23:24:07Z"
  labels:
    zaentrum.io/addon: ledger
    zaentrum.io/keep: "true"
  name: zaentrum-addon-ledger-values-3orid3xfsq
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "1143"
  uid: 93a844c7-ceb2-4df4-821b-355377e1bd68
type: Opaque
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2026-12-31T23:23:58Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: feeds
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "1232"
  uid: c168cfe6-69f0-4c4f-a817-cba728174350
spec:
  deletionPolicy: Delete
  mode: managed
status:
  applied:
    capabilities:
    - cloudnative-pg
    mode: managed
    objects:
    - kind: Cluster
      name: feeds
      uid: 6b7d7ce6-62dd-434f-8667-ec36c9ea76ce
    ref: Cluster/feeds
  binding:
    name: feeds-postgres-connection
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 2
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-31T23:23:58Z"
    name: cert-manager
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cert-manager
    releaseNamespace: cert-manager
  - bundledChartVersion: 0.1.0
    consumers: 2
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cnpg
      namespace: cnpg-system
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-31T23:23:58Z"
    name: cloudnative-pg
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cnpg
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2026-12-31T23:23:58Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T23:23:59Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T23:23:59Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  datastore:
    database:
      collate: C.UTF-8
      ctype: C.UTF-8
      encoding: UTF8
      name: app
      owner: app
    databaseUID: 6b7d7ce6-62dd-434f-8667-ec36c9ea76ce
    mode: managed
    objectUID: 6b7d7ce6-62dd-434f-8667-ec36c9ea76ce
    provenance: owned
    ref: Cluster/feeds
  message: using Cluster/feeds
  observedGeneration: 1
  phase: Ready
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  creationTimestamp: "2026-12-31T23:23:48Z"
  finalizers:
  - zaentrum.io/service
  generation: 1
  name: ledger
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "1159"
  uid: 46cc667e-81be-496d-b1dd-ed1601d6b041
spec:
  deletionPolicy: Delete
  mode: managed
status:
  applied:
    capabilities:
    - cloudnative-pg
    mode: managed
    objects:
    - kind: Cluster
      name: ledger
      uid: 4c07eafc-39c7-423f-bc3b-f5131f4ab9b6
    ref: Cluster/ledger
  binding:
    name: ledger-postgres-connection
  capabilities:
  - bundledChartVersion: 0.1.0
    consumers: 2
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cert-manager
      namespace: cert-manager
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-31T23:23:51Z"
    name: cert-manager
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cert-manager
    releaseNamespace: cert-manager
  - bundledChartVersion: 0.1.0
    consumers: 2
    controller:
      image: registry.k8s.io/pause:3.10
      kind: Deployment
      name: cnpg
      namespace: cnpg-system
    installedChartVersion: 0.1.0
    lastTransitionTime: "2026-12-31T23:23:55Z"
    name: cloudnative-pg
    provenance: owned
    ready: true
    reason: Ready
    releaseName: cnpg
    releaseNamespace: cnpg-system
  conditions:
  - lastTransitionTime: "2026-12-31T23:23:55Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: CapabilitiesReady
  - lastTransitionTime: "2026-12-31T23:23:55Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: DatastoreReady
  - lastTransitionTime: "2026-12-31T23:23:55Z"
    message: ""
    observedGeneration: 1
    reason: Ready
    status: "True"
    type: Ready
  datastore:
    database:
      collate: C.UTF-8
      ctype: C.UTF-8
      encoding: UTF8
      name: app
      owner: app
    databaseUID: 4c07eafc-39c7-423f-bc3b-f5131f4ab9b6
    mode: managed
    objectUID: 4c07eafc-39c7-423f-bc3b-f5131f4ab9b6
    provenance: owned
    ref: Cluster/ledger
  message: using Cluster/ledger
  observedGeneration: 1
  phase: Ready
---
apiVersion: v1
data:
  database: YXBw
  host: bGVkZ2VyLXJ3LnRlc3RyZWNvcmRyZWxlYXNlLWtlcHRkYXRhLTEuc3Zj
  password: S0k0V1hPNjZOWkZMU0VLNkpRMjMzUlNZR1o=
  port: NTQzMg==
  type: cG9zdGdyZXNxbA==
  uri: cG9zdGdyZXNxbDovL2FwcDpLSTRXWE82Nk5aRkxTRUs2SlEyMzNSU1lHWkBsZWRnZXItcncudGVzdHJlY29yZHJlbGVhc2Uta2VwdGRhdGEtMS5zdmM6NTQzMi9hcHA=
  username: YXBw
kind: Secret
metadata:
  annotations:
    zaentrum.io/kept-route: '{"mode":"Isolated","access":"Roles","roles":["ledger-staff"],"publicPaths":["/health"]}'
    zaentrum.io/owner: postgres/ledger
    zaentrum.io/owner-uid: 46cc667e-81be-496d-b1dd-ed1601d6b041
    zaentrum.io/provenance: owned
    zaentrum.io/revision: ZMVBKMCM2JUBMZU73ZX27FKXHE
  creationTimestamp: "2026-12-31T23:23:55Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: ledger-postgres-connection
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "611"
  uid: e920a195-1cf2-49ab-8fc5-e43d03aa2e06
type: Opaque
---
apiVersion: v1
data:
  database: YXBw
  host: ZmVlZHMtcncudGVzdHJlY29yZHJlbGVhc2Uta2VwdGRhdGEtMS5zdmM=
  password: TEpJRUYyM0FJU0o3SlZVS0VGVUtOVE9YQk8=
  port: NTQzMg==
  type: cG9zdGdyZXNxbA==
  uri: cG9zdGdyZXNxbDovL2FwcDpMSklFRjIzQUlTSjdKVlVLRUZVS05UT1hCT0BmZWVkcy1ydy50ZXN0cmVjb3JkcmVsZWFzZS1rZXB0ZGF0YS0xLnN2Yzo1NDMyL2FwcA==
  username: YXBw
kind: Secret
metadata:
  annotations:
    zaentrum.io/kept-route: '{"mode":"Isolated","access":"Roles","roles":["feeds-staff"],"publicPaths":["/health"]}'
    zaentrum.io/owner: postgres/feeds
    zaentrum.io/owner-uid: c168cfe6-69f0-4c4f-a817-cba728174350
    zaentrum.io/provenance: owned
    zaentrum.io/revision: PLWI7PYEWSRUVWAX4PVNCLTENW
  creationTimestamp: "2026-12-31T23:23:59Z"
  labels:
    app.kubernetes.io/managed-by: zaentrum-operator
  name: feeds-postgres-connection
  namespace: testrecordrelease-keptdata-1
  resourceVersion: "972"
  uid: 6f38995b-baf9-4ec9-9f61-b28600a5ade4
type: Opaque

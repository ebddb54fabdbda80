pass:
- case: rendered, or the media claim
  facts: {mediaClaim: media}
  objects:
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}}
  pod: {volumes: [{name: a, persistentVolumeClaim: {claimName: data}}, {name: b, persistentVolumeClaim: {claimName: media, readOnly: true}}]}
fail:
- case: a foreign object
  facts: {mediaClaim: media}
  pod: {volumes: [{name: a, persistentVolumeClaim: {claimName: postgres-data}}, {name: b, persistentVolumeClaim: {}}]}
  want:
  - "PersistentVolumeClaim postgres-data is not rendered by the chart (@.volumes[0].persistentVolumeClaim.claimName)"
  - "PersistentVolumeClaim name is missing (@.volumes[1].persistentVolumeClaim.claimName)"
- case: after a volume of another kind
  pod: {volumes: [{name: a, emptyDir: {}}, {name: b, persistentVolumeClaim: {claimName: postgres-data}}]}
  want: ["PersistentVolumeClaim postgres-data is not rendered by the chart (@.volumes[1].persistentVolumeClaim.claimName)"]
- case: without a media claim
  facts: {mediaClaim: ""}
  pod: {volumes: [{name: a, persistentVolumeClaim: {claimName: ""}}]}
  want: ["PersistentVolumeClaim name is missing (@.volumes[0].persistentVolumeClaim.claimName)"]
- case: another kind of that name
  objects:
  - {apiVersion: v1, kind: Secret, metadata: {name: data}}
  pod: {volumes: [{name: a, persistentVolumeClaim: {claimName: data}}]}
  want: ["PersistentVolumeClaim data is not rendered by the chart (@.volumes[0].persistentVolumeClaim.claimName)"]

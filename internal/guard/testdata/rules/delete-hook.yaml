pass:
- case: hooks that Helm also runs at install or upgrade
  objects:
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, annotations: {helm.sh/hook: "pre-install,pre-rollback"}}}
  - {apiVersion: v1, kind: ConfigMap, metadata: {name: b, annotations: {helm.sh/hook: post-upgrade, helm.sh/hook-delete-policy: hook-succeeded}}}
fail:
- case: delete and rollback hooks
  objects:
  - {apiVersion: batch/v1, kind: Job, metadata: {name: a, annotations: {helm.sh/hook: pre-delete}}}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: b, annotations: {helm.sh/hook: "post-upgrade, Post-Rollback"}}}
  want:
  - "Job/a: this delete or rollback hook runs at install, because hooks are applied as ordinary objects (metadata.annotations[helm.sh/hook])"
  - "Job/b: this delete or rollback hook runs at install, because hooks are applied as ordinary objects (metadata.annotations[helm.sh/hook])"

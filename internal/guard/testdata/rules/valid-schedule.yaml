pass:
- case: schedules with and without a time zone
  objects:
  - {apiVersion: batch/v1, kind: Job, metadata: {name: a, annotations: {zaentrum.io/schedule: "30 1 * * *"}}}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: b, annotations: {zaentrum.io/schedule: "@daily", zaentrum.io/time-zone: Europe/Zurich}}}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: c, annotations: {zaentrum.io/schedule: "@daily", zaentrum.io/time-zone: ""}}}
fail:
- case: invalid schedules
  objects:
  - {apiVersion: batch/v1, kind: Job, metadata: {name: a, annotations: {zaentrum.io/schedule: "0 30 1 * * *"}}}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: b, annotations: {zaentrum.io/schedule: ""}}}
  - {apiVersion: batch/v1, kind: Job, metadata: {name: c, annotations: {zaentrum.io/schedule: "CRON_TZ=UTC 30 1 * * *"}}}
  want:
  - 'Job/a: invalid schedule: use five cron fields (minute 0-59, hour 0-23, day 1-31, month 1-12, weekday 0-6), such as "30 1 * * *" (metadata.annotations[zaentrum.io/schedule])'
  - 'Job/b: invalid schedule: use five cron fields (minute 0-59, hour 0-23, day 1-31, month 1-12, weekday 0-6), such as "30 1 * * *" (metadata.annotations[zaentrum.io/schedule])'
  - "Job/c: invalid schedule: set the time zone with the annotation zaentrum.io/time-zone (metadata.annotations[zaentrum.io/schedule])"
- case: an unknown time zone
  objects:
  - {apiVersion: batch/v1, kind: Job, metadata: {name: a, annotations: {zaentrum.io/schedule: "@daily", zaentrum.io/time-zone: Zurich}}}
  want:
  - 'Job/a: unknown time zone: use an IANA name, such as "Europe/Zurich" (metadata.annotations[zaentrum.io/time-zone])'
- case: annotations that would have no effect
  objects:
  - {apiVersion: batch/v1, kind: Job, metadata: {name: a, annotations: {zaentrum.io/time-zone: UTC}}}
  - {apiVersion: apps/v1, kind: Deployment, metadata: {name: b, annotations: {zaentrum.io/schedule: "@daily"}}}
  want:
  - "Job/a: needs the annotation zaentrum.io/schedule (metadata.annotations[zaentrum.io/time-zone])"
  - "Deployment/b: only a Job can have a schedule (metadata.annotations[zaentrum.io/schedule])"

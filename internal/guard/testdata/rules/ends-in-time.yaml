pass:
- case: a long grace period
  pod: {terminationGracePeriodSeconds: 86400}
fail:
- case: for years
  pod: {terminationGracePeriodSeconds: 315360000}
  want: ["must be at most 86400 seconds (@.terminationGracePeriodSeconds)"]
- case: a hook that sleeps
  container: {lifecycle: {preStop: {sleep: {seconds: 86401}}}}
  want: ["must be at most 86400 seconds (@.lifecycle.preStop.sleep.seconds)"]

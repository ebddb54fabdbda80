pass:
- case: the usual one
  pod: {schedulerName: default-scheduler}
fail:
- case: another one
  pod: {schedulerName: mine}
  want: ["uses a custom scheduler (@.schedulerName)"]

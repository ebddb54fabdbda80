pass:
- case: none
  pod: {runtimeClassName: null}
fail:
- case: one
  pod: {runtimeClassName: gvisor}
  want: ["uses a custom runtime class (@.runtimeClassName)"]

pass:
- case: application
  chart: {type: application}
- case: unset
  chart: {type: ""}
fail:
- case: a library
  chart: {type: library}
  want: ["Chart: type must be application or unset"]
- case: another spelling
  chart: {type: Application}
  want: ["Chart: type must be application or unset"]

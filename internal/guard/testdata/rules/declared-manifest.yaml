pass:
- case: valid or absent
fail:
- case: invalid
  chart: {manifestError: manifest is not valid JSON}
  want:
  - "Chart: annotation zaentrum.io/manifest: manifest is not valid JSON"

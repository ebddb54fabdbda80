paths:
  examples/pipeline/.github/workflows/*.yaml:
    ignore:
      # GitHub has accepted concurrency.queue since May 2026; actionlint 1.7.12 does not know it.
      - unexpected key "queue" for "concurrency" section

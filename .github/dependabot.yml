version: 2
updates:
  # The two modules share their library versions. Those below testbed pin the programs that the tests build.
  - package-ecosystem: gomod
    directories: [/, /testbed]
    schedule: {interval: weekly}
    groups:
      go: {patterns: ["*"]}
  - package-ecosystem: npm
    directory: /web
    schedule: {interval: weekly}
    groups:
      page: {update-types: [minor, patch]}
  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: monthly}
    groups:
      actions: {patterns: ["*"]}

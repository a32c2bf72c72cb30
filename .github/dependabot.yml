version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      minor-updates:
        update-types: [minor, patch]
  - package-ecosystem: npm
    directory: /.ci/linters
    schedule:
      interval: monthly
    groups:
      linters:
        patterns: ["*"]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]

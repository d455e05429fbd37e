# Proposes updates of libraries, Maven plugins and actions.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    ignore:
      # Versions after 1.9.3 print a message on every run.
      - dependency-name: 'net.jqwik:*'
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/grade]
    schedule:
      interval: weekly

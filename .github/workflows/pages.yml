# Publishes the course site if the repository has a course.json, and otherwise the handouts of all labs.
# The repository variable ASSAY_LABS can name folders with lab packs, separated by colons.
name: pages

on:
  push:
    branches: [main]
  # A lab appears with the first build after its release date.
  schedule:
    - cron: '7 */3 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages

jobs:
  # This would fail at each push until Pages is switched on.
  build:
    if: github.event_name == 'workflow_dispatch' || vars.PAGES == 'true' || (github.event.repository.visibility == 'public' && github.event.repository.has_pages)
    runs-on: ubuntu-latest
    timeout-minutes: 15
    outputs:
      built: ${{ steps.site.outcome == 'success' }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # Without a course there are no release dates, so a scheduled run has nothing to do.
      - id: site
        if: github.event_name != 'schedule' || hashFiles('course.json') != ''
        env:
          ASSAY_LABS: ${{ vars.ASSAY_LABS }}
        run: |
          if [ -f course.json ]; then set -- --course course.json; fi
          ./assay publish handouts --out site "$@"
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        if: steps.site.outcome == 'success'
        with:
          path: site

  deploy:
    needs: build
    if: needs.build.outputs.built == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0

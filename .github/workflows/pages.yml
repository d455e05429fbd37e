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
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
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
      - uses: actions/upload-pages-artifact@184611a949513b20f61dfa428290541c8711cfdf # v5.0.1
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
        uses: actions/deploy-pages@368f82528645a54fb793d4d04e342629a3f51346 # v5.0.1

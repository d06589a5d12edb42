# Save this file as .github/workflows/design-review.yml.
name: Design review

on:
  pull_request:
  # A merge queue waits for each required check, so the job must also run there.
  merge_group:

permissions:
  contents: read
  pull-requests: write

# A new push cancels the previous run, so that an old result never replaces a new one.
concurrency:
  group: design-review-${{ github.event.pull_request.number || github.ref }}
  cancel-in-progress: true

jobs:
  review:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      # OWNER/spandrel is the repository with the source of Spandrel.
      - uses: OWNER/spandrel@main
        with:
          fail-on: breaking,cost=10%
          cache: true

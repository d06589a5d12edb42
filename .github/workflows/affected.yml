# Runs the long tests, the real programs and the suites of the corpus that a change can affect. The workflow Test leaves these out.
name: Affected tests

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: affected-${{ github.event.pull_request.number || github.sha }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 330
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
      - uses: hashicorp/setup-terraform@v4
        with:
          # The oldest version that the exports accept.
          terraform_version: '~1.11'
          terraform_wrapper: false
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends prometheus prometheus-alertmanager haproxy
      - run: npm run test:affected -- --strict --since "$BASE"
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}

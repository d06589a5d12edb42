name: Release tests

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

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
      - run: npm run test:release -- --strict

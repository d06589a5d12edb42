name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        include:
          # Linux has every tool, so no test may be skipped there.
          - { os: ubuntu-24.04, options: --strict }
          - { os: macos-latest }
          - { os: windows-latest }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      - run: git config --global core.autocrlf true
        if: runner.os == 'Windows'
      - uses: actions/checkout@v7
        with:
          path: my projects/spandrel
          # The corpus compares its known misses with their history.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
      - uses: hashicorp/setup-terraform@v4
        if: runner.os != 'Windows'
        with:
          # The oldest version that the exports accept.
          terraform_version: '~1.11'
          terraform_wrapper: false
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends prometheus prometheus-alertmanager haproxy
        if: runner.os == 'Linux'
      - run: npm test -- ${{ matrix.options }}
        working-directory: my projects/spandrel
      - run: npm run test:slow -- ${{ matrix.options }}
        working-directory: my projects/spandrel

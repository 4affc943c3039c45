name: Long tests

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: engines
            command: npm run test:long -- engines
          - name: gallery
            command: npm run test:long -- gallery
          - name: release
            command: npm run test:long -- release
            needsWine: true
          - name: planted faults
            command: npm run test:faults
          # The fuzzer draws new seeds for each run, and prints them.
          - name: fuzz the laws and the reference
            command: npm run fuzz -- --minutes 60 --jobs 4
          - name: fuzz the other trials
            command: npm run build && npm run fuzz -- --only trials --minutes 60 --jobs 4
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - if: matrix.needsWine
        run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends wine wine64
      - run: npm ci
      - run: ${{ matrix.command }}

name: Test

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  linux:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm test
      - run: npm run test:slow

  # `npm test` needs code-server and Redis, which have no builds for Windows, and its scenes press the keys of Linux.
  desktop:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm test -- --suite portable
      - run: npm run package
      # Downloads the stable VS Code, installs the package, and lets it run Raft.
      - run: node test/support/run/editorTests.mjs trusted "the first minute"
        env:
          PROTOCOL_NOTEBOOK_VSCODE: download
      - run: node dist/cli.js run --types fail notebooks/gallery/two-generals.protocol.md

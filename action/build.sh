#!/bin/sh
# Builds the CLI in this clone, unless it is built already.
set -eu
CDPATH='' cd -- "$(dirname -- "$0")/.."
[ ! -f dist/cli.js ] || exit 0

# npm prints much that nobody reads, unless it fails.
log=$(mktemp)
trap 'rm -f "$log"' EXIT
(npm ci --no-audit --no-fund && npm run prepack) >"$log" 2>&1 || {
  # Half a build must not pass for a whole one next time.
  rm -f dist/cli.js
  cat "$log"
  echo "build.sh: Protocol Notebook could not be installed" >&2
  exit 2
}

#!/bin/sh
# Checks the protocols of a project in any pipeline. Needs Node.js and npm, and no container:
#
#   git clone --depth 1 ADDRESS ../protocol-notebook
#   sh ../protocol-notebook/action/check.sh [arguments of protocol-notebook run]
#   sh ../protocol-notebook/action/check.sh --merge [results.json of each shard]
#
# ADDRESS is what `git remote get-url origin` prints in your clone.
# Without arguments, all notebooks of the current folder run. The results also go into the folder
# protocol-results, for the services that show or keep them. The exit code is that of the run.
set -eu

program=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd)
sh "$program/action/build.sh"

[ $# -gt 0 ] || set -- .
if [ "$1" = --merge ]; then
  command=merge
  shift
else
  command=run
  set -- --jobs 2 "$@"
fi
[ -z "${GITHUB_ACTIONS:-}" ] || set -- --reporter github "$@"

exec node "$program/dist/cli.js" "$command" --reporter text --reporter junit=protocol-results/junit.xml \
  --reporter sarif=protocol-results/results.sarif --reporter html=protocol-results/index.html \
  --reporter json=protocol-results/results.json "$@"

#!/bin/sh
exec sh "$(dirname -- "$0")/../action/check.sh" "$@" # Pipelines that were written before 0.7.0 name this path.

name: Protocol Notebook
description: Checks the distributed protocols of a repository, and marks what is wrong in the pull request.
author: Protocol Notebook
branding:
  icon: check-circle
  color: green

inputs:
  notebooks:
    description: Notebooks, folders and patterns, with spaces or line breaks between them. Quotes keep spaces.
    default: .
  arguments:
    description: More arguments of protocol-notebook run, such as --types fail. Quotes keep spaces.
    default: ""
  results:
    description: >-
      Name of the artifact with the results. Empty if nothing is to be kept. In a matrix, the job's values are appended
      to the default name.
    default: protocol-results
  merge:
    description: >-
      Pattern for the artifacts of all shards, such as protocol-results-*. Their results are reported as one run, and
      no notebook runs.
    default: ""
  matrix:
    description: The job's values in a matrix. Leave it as it is.
    default: ${{ toJSON(matrix) }}

outputs:
  name:
    description: Name of the artifact. It differs for each job of a matrix, so it also serves as a SARIF category.
    value: ${{ steps.plan.outputs.name }}

runs:
  using: composite
  steps:
    - id: plan
      shell: bash
      env:
        NOTEBOOKS: ${{ inputs.notebooks }}
        ARGUMENTS: ${{ inputs.arguments }}
        RESULTS: ${{ inputs.results }}
        MATRIX: ${{ inputs.matrix }}
      run: node "$GITHUB_ACTION_PATH/action/action.mjs"

    # The build is saved at once, because actions/cache would save nothing in a job that finds a violation.
    - id: build
      uses: actions/cache/restore@v6
      with:
        path: ${{ steps.plan.outputs.dist }}
        key: ${{ steps.plan.outputs.build-key }}
    - shell: bash
      run: sh "$GITHUB_ACTION_PATH/action/build.sh"
    - if: steps.build.outputs.cache-hit != 'true'
      uses: actions/cache/save@v6
      with:
        path: ${{ steps.plan.outputs.dist }}
        key: ${{ steps.plan.outputs.build-key }}

    # Notebooks that have not changed need not run again.
    - id: known
      if: inputs.merge == ''
      uses: actions/cache/restore@v6
      with:
        path: |
          ~/.cache/protocol-notebook
          node_modules/.cache/protocol-notebook
        key: ${{ steps.plan.outputs.results-key }}-${{ runner.os }}-${{ github.run_id }}-${{ github.run_attempt }}
        restore-keys: ${{ steps.plan.outputs.results-key }}-${{ runner.os }}-
    - if: inputs.merge == ''
      shell: bash
      env:
        ARGUMENTS_FILE: ${{ steps.plan.outputs.arguments }}
      # With exec, a cancelled job's signal reaches the CLI, which then writes its reports.
      run: |
        args=()
        while IFS= read -r -d '' word; do args+=("$word"); done < "$ARGUMENTS_FILE"
        exec sh "$GITHUB_ACTION_PATH/action/check.sh" "${args[@]}"

    - if: inputs.merge != ''
      uses: actions/download-artifact@v8
      with:
        pattern: ${{ inputs.merge }}
        path: ${{ steps.plan.outputs.shards }}
    - if: inputs.merge != ''
      shell: bash
      env:
        SHARDS: ${{ steps.plan.outputs.shards }}
      # A single artifact gets no folder of its own. Without any, the CLI says that the file is missing.
      run: |
        shopt -s nullglob
        files=("$SHARDS"/*/results.json)
        [ "${#files[@]}" -gt 0 ] || files=("$SHARDS/results.json")
        exec sh "$GITHUB_ACTION_PATH/action/check.sh" --merge "${files[@]}"

    - if: always() && steps.plan.outputs.name != ''
      uses: actions/upload-artifact@v7
      with:
        name: ${{ steps.plan.outputs.name }}
        path: protocol-results
    - if: always() && steps.known.outputs.cache-primary-key != ''
      uses: actions/cache/save@v6
      with:
        path: |
          ~/.cache/protocol-notebook
          node_modules/.cache/protocol-notebook
        key: ${{ steps.known.outputs.cache-primary-key }}

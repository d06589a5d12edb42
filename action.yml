name: Spandrel design review
description: Checks, compares and simulates the .arch files of a pull request, and keeps one comment with the result up to date.
branding:
  icon: git-pull-request
  color: blue

inputs:
  files:
    description: Files, folders or patterns, one on each line.
    default: .
  fail-on:
    description: Conditions that fail the job, as for `spandrel diff --fail-on`. Errors that `spandrel check` reports always do.
    default: breaking
  baseline:
    description: A baseline of `spandrel check`. Its findings do not fail the job.
    default: ''
  simulate:
    description: Whether the scenarios are simulated.
    default: 'true'
  comment:
    description: Whether the pull request gets a comment. The summary of the job has the same text.
    default: 'true'
  name:
    description: The name of the comment. Jobs with different names keep separate comments.
    default: review
  working-directory:
    description: The folder that the paths are relative to.
    default: .
  token:
    description: A token that may write comments on the pull request.
    default: ${{ github.token }}

runs:
  using: composite
  steps:
    - name: Find or build Spandrel
      id: program
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      run: |
        program="$PWD/node_modules/spandrel/dist/cli.js"
        if [ ! -f "$program" ]; then
          program="$GITHUB_ACTION_PATH/dist/cli.js"
          [ -f "$program" ] || (cd "$GITHUB_ACTION_PATH" && npm ci --no-audit --no-fund && npm run build)
        fi
        echo "path=$program" >> "$GITHUB_OUTPUT"
    - name: Review the designs
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        PROGRAM: ${{ steps.program.outputs.path }}
        FILES: ${{ inputs.files }}
        FAIL_ON: ${{ inputs.fail-on }}
        BASELINE: ${{ inputs.baseline }}
        SIMULATE: ${{ inputs.simulate }}
        COMMENT: ${{ inputs.comment }}
        COMMENT_NAME: ${{ inputs.name }}
        GITHUB_TOKEN: ${{ inputs.token }}
      run: |
        arguments=(--fail-on "$FAIL_ON" --name "$COMMENT_NAME")
        [ -z "$BASELINE" ] || arguments+=(--baseline "$BASELINE")
        [ "$SIMULATE" != false ] || arguments+=(--no-simulate)
        [ "$COMMENT" != false ] || arguments+=(--no-comment)
        arguments+=(--)
        while IFS= read -r file; do
          [ -z "$file" ] || arguments+=("$file")
        done <<< "$FILES"
        node "$PROGRAM" ci "${arguments[@]}"

name: Spandrel design review
description: Checks, compares and simulates the .arch files of a pull request, and keeps one comment with the result up to date. For a push, it judges every expectation.
branding:
  icon: git-pull-request
  color: blue

inputs:
  files:
    description: Files, folders or patterns, one on each line.
    default: .
  fail-on:
    description: Conditions that fail the job, as for `spandrel diff --fail-on`. Errors of `spandrel check`, apart from failing expectations, always do. Without a base, every expectation has to hold, unless this is `never`.
    default: breaking
  base:
    description: The commit to compare with, for an event that names none. By default the base of the pull request or of the merge queue. Without a base, everything is judged.
    default: ''
  baseline:
    description: A baseline of `spandrel check`. Its findings do not fail the job.
    default: ''
  environment:
    description: The only environment to review. By default the base design and all environments.
    default: ''
  set:
    description: Other values of constants, one `name=value` on each line.
    default: ''
  simulate:
    description: Whether anything is simulated. With false, only formulas are used, and scenarios are not judged.
    default: 'true'
  confirm:
    description: Whether every expectation is simulated. With false, only scenarios and the expectations that formulas do not settle are.
    default: 'true'
  search:
    description: Whether changed designs are searched for new weaknesses. That can take minutes.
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
  cache:
    description: Whether the build of Spandrel is stored in the cache of the repository. Other jobs of a pull request can write that cache.
    default: 'false'
  token:
    description: A token that may write comments on the pull request.
    default: ${{ github.token }}

# The checkout is data. No step runs a program from it: a pull request controls its files, and also the packages that they install.
runs:
  using: composite
  steps:
    - name: Find Node and Spandrel
      id: program
      shell: bash
      env:
        FOLDER: ${{ inputs.working-directory }}
        CACHE: ${{ inputs.cache }}
      run: |
        # Until PATH is clean, only commands of the shell run.
        real() { (cd -- "$1" 2> /dev/null && pwd -P); }
        workspace=$(real "$GITHUB_WORKSPACE")
        search=
        IFS=: read -ra entries <<< "$PATH"
        for entry in "${entries[@]}"; do
          [[ $entry == /* && $entry/ != "$GITHUB_WORKSPACE"/* ]] && entry=$(real "$entry") || continue
          [[ $entry/ == "$workspace"/* ]] || search=${search:+$search:}$entry
        done
        PATH=${search:-/dev/null}

        # With `uses: ./`, the action is a part of the checkout. These events give it secrets, also for a fork.
        repository() {
          local folder
          folder=$(real "$1")
          while [[ -n $folder && ! -d $folder/.git ]]; do folder=${folder%/*}; done
          echo "$folder"
        }
        own=$(repository "$GITHUB_ACTION_PATH")
        if [[ $GITHUB_EVENT_NAME =~ ^(pull_request_target|workflow_run|issue_comment)$ && $own/ == "$workspace"/* && $own == "$(repository "$FOLDER")" ]]; then
          echo "::error::On $GITHUB_EVENT_NAME, the action must not come from the checkout that it reviews. Use <owner>/spandrel@<commit>."
          exit 64
        fi

        # A version manager chooses Node by the files of the working directory.
        cd "$GITHUB_ACTION_PATH"
        if ! node=$(node -p process.execPath); then
          echo "::error::Spandrel needs Node 22.22+, 24.15+ or 26+, installed outside of the workspace."
          exit 64
        fi
        folder=$GITHUB_ACTION_PATH/dist
        key=
        if [ ! -f "$folder/cli.js" ]; then
          key=spandrel-$("$node" .config/scripts/build/source-hash.mjs)
          folder=$RUNNER_TEMP/$key
          # An earlier step of this job has built it.
          [ ! -f "$folder/cli.js" ] || key=
        fi
        printf '%s\n' "search=$PATH" "node=$node" "folder=$folder" "key=$key" >> "$GITHUB_OUTPUT"
        # Other events can have more rights than the jobs that wrote the cache.
        if [[ $CACHE == true && -n $key && $GITHUB_EVENT_NAME =~ ^(pull_request|merge_group|push)$ ]]; then
          echo cached=true >> "$GITHUB_OUTPUT"
        fi
    - name: Restore the build
      id: restore
      if: steps.program.outputs.cached == 'true'
      continue-on-error: true
      uses: actions/cache/restore@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ${{ steps.program.outputs.folder }}
        key: ${{ steps.program.outputs.key }}
    - name: Build Spandrel
      if: steps.program.outputs.key != '' && steps.restore.outputs.cache-hit != 'true'
      shell: bash
      env:
        SEARCH: ${{ steps.program.outputs.search }}
        PROGRAM: ${{ steps.program.outputs.folder }}
      run: |
        PATH=$SEARCH
        # npm and Node also read the folders above a package, so the build runs in a copy outside of the workspace.
        source=$(mktemp -d "$RUNNER_TEMP/spandrel-source.XXXXXX")
        cp -R "$GITHUB_ACTION_PATH/." "$source"
        cd "$source"
        npm ci --ignore-scripts --include=dev --no-audit --no-fund
        npm run build
        rm -rf "$PROGRAM"
        mv dist "$PROGRAM"
    - name: Save the build
      if: steps.program.outputs.cached == 'true' && steps.restore.outputs.cache-hit != 'true'
      continue-on-error: true
      uses: actions/cache/save@55cc8345863c7cc4c66a329aec7e433d2d1c52a9 # v6.1.0
      with:
        path: ${{ steps.program.outputs.folder }}
        key: ${{ steps.program.outputs.key }}
    - name: Review the designs
      shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        SEARCH: ${{ steps.program.outputs.search }}
        NODE: ${{ steps.program.outputs.node }}
        PROGRAM: ${{ steps.program.outputs.folder }}
        FILES: ${{ inputs.files }}
        FAIL_ON: ${{ inputs.fail-on }}
        BASE: ${{ inputs.base }}
        BASELINE: ${{ inputs.baseline }}
        ENVIRONMENT: ${{ inputs.environment }}
        SETTINGS: ${{ inputs.set }}
        SIMULATE: ${{ inputs.simulate }}
        CONFIRM: ${{ inputs.confirm }}
        WEAKNESSES: ${{ inputs.search }}
        COMMENT: ${{ inputs.comment }}
        COMMENT_NAME: ${{ inputs.name }}
        GITHUB_TOKEN: ${{ inputs.token }}
        # The folder of compiled code can be in the workspace.
        NODE_DISABLE_COMPILE_CACHE: '1'
      run: |
        PATH=$SEARCH
        arguments=(--fail-on "$FAIL_ON" --name "$COMMENT_NAME")
        [ -z "$BASE" ] || arguments+=(--base "$BASE")
        [ -z "$BASELINE" ] || arguments+=(--baseline "$BASELINE")
        [ -z "$ENVIRONMENT" ] || arguments+=(--environment "$ENVIRONMENT")
        while IFS= read -r setting; do
          [ -z "$setting" ] || arguments+=(--set "$setting")
        done <<< "$SETTINGS"
        [ "$SIMULATE" != false ] || arguments+=(--no-simulate)
        [ "$CONFIRM" != false ] || arguments+=(--no-confirm)
        [ "$WEAKNESSES" != false ] || arguments+=(--no-search)
        [ "$COMMENT" != false ] || arguments+=(--no-comment)
        arguments+=(--)
        while IFS= read -r file; do
          [ -z "$file" ] || arguments+=("$file")
        done <<< "$FILES"
        "$NODE" "$PROGRAM/cli.js" ci "${arguments[@]}"

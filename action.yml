name: Nonet
description: Tries the Nomad jobs of nonet.yaml on real Consul and Nomad clusters. Needs a Linux runner with Docker, but no Java. Later steps find the command nonet on their PATH.
branding:
  icon: activity
  color: green

inputs:
  depth:
    description: With "dry-run" it only reads the job files, and with "start" it only starts the jobs. By default nonet.yaml decides. For templates, a dry run needs --render in "arguments".
    default: ""
  jobs:
    description: With "changed", a pull request tries only the jobs that it changes, and other events try all. "all" always tries all.
    default: changed
  shard:
    description: This runner's part of the jobs, such as 2/4. Give the SARIF upload of each shard its own category, and each artifact its own name.
    default: ""
  arguments:
    description: More options for "nonet try". Quotes keep words together, and nothing is expanded.
    default: ""
  working-directory:
    description: The folder that has nonet.yaml.
    default: .
  version:
    description: The release to install, such as v1.2.3. By default it is the one that "uses" names by its tag or commit. Set it if "uses" names a branch.
    default: ""
  repository:
    description: The address of the repository that has the release. By default it is this action's own. Set it and "version" if "uses" names a local folder, or if another action calls this one.
    default: ""

outputs:
  sarif:
    description: The path of the SARIF file. Like the other paths, it is empty if Nonet has not written it.
    value: ${{ steps.try.outputs.sarif }}
  junit:
    description: The path of the JUnit XML file.
    value: ${{ steps.try.outputs.junit }}
  markdown:
    description: The path of the summary in Markdown.
    value: ${{ steps.try.outputs.markdown }}
  runs:
    description: The path of the folder with the page jobs.html and the records of all runs.
    value: ${{ steps.try.outputs.runs }}
  exit-code:
    description: Nonet's exit code. 0 is passed, 1 failed, 2 inconclusive, 3 unsupported, and 64 wrong input.
    value: ${{ steps.try.outputs.exit-code }}

runs:
  using: composite
  steps:
    - id: try
      shell: bash
      run: exec "$GITHUB_ACTION_PATH/integrations/github-action"
      env:
        INPUT_DEPTH: ${{ inputs.depth }}
        INPUT_JOBS: ${{ inputs.jobs }}
        INPUT_SHARD: ${{ inputs.shard }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_WORKING_DIRECTORY: ${{ inputs.working-directory }}
        INPUT_VERSION: ${{ inputs.version }}
        INPUT_REPOSITORY: ${{ inputs.repository }}
        # In a composite action, these two have a value only here (actions/runner#2473).
        ACTION_REPOSITORY: ${{ github.action_repository }}
        ACTION_REF: ${{ github.action_ref }}
        PULL_REQUEST_BASE: ${{ github.event.pull_request.base.sha }}
        PULL_REQUEST_HEAD: ${{ github.event.pull_request.head.sha }}

# Tries the jobs that a merge request changes, and all jobs on the default branch. Copy this file to .gitlab-ci.yml, and set two
# variables in your project's settings: NONET_REPOSITORY to the web address of Nonet's repository, and NONET_VERSION to the tag of
# a release. Nonet's docs/ci.md explains the rest.
#
# A merge request can run any command here, and Docker makes it root on the runner's host. So give this job no secrets.
nonet:
  # This tag stands for a runner with the shell executor, or with the Docker socket of its host. On a privileged runner you can
  # add the service docker:dind and its variables instead.
  tags: [nonet]
  image: debian:13-slim
  parallel: 2
  timeout: 1h
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
    - if: $CI_COMMIT_BRANCH == $CI_DEFAULT_BRANCH
  variables:
    # The whole history contains the merge request's base.
    GIT_DEPTH: "0"
  before_script:
    - command -v docker || { apt-get update && apt-get install -y --no-install-recommends ca-certificates curl docker-cli git; }
    - releases=${NONET_RELEASES_URL:-${NONET_REPOSITORY:?}/releases/download}
    - installer=$(curl -fsSL "$releases/${NONET_VERSION:?}/install-nonet")
    - nonet=$(bash -c "$installer" install-nonet "$NONET_REPOSITORY" "$NONET_VERSION")
  script:
    # Only a pipeline for merged results has the first variable. Outside of a merge request, both are empty.
    - base=${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-${CI_MERGE_REQUEST_DIFF_BASE_SHA:-}}
    - >
      "$nonet" try ${base:+--changed "$base"} --shard "${CI_NODE_INDEX:-1}/${CI_NODE_TOTAL:-1}"
      --junit runs/jobs.xml --markdown runs/jobs.md
  artifacts:
    when: always
    expire_in: 2 weeks
    paths: [runs]
    reports:
      junit: runs/jobs.xml

# Runs the tests of a Maven project that uses Nonet. Copy this file to .gitlab-ci.yml, and set the project's variable NONET to a URL
# from which your CI can clone Nonet. The runner must allow privileged services, as those of gitlab.com do.
#
# The first run on the default branch builds the nodes' image and pushes it to the project's registry. All later runs pull it.
test:
  image: maven:3.10-eclipse-temurin-25
  services: [docker:29-dind]
  variables:
    DOCKER_HOST: tcp://docker:2376
    DOCKER_TLS_CERTDIR: /certs
    DOCKER_TLS_VERIFY: "1"
    DOCKER_CERT_PATH: /certs/client
    NONET_IMAGE_REPOSITORY: $CI_REGISTRY_IMAGE/nonet
  script:
    - export DOCKER_CONFIG=$(mktemp -d) LOGIN=$(printf %s "$CI_REGISTRY_USER:$CI_REGISTRY_PASSWORD" | base64 -w 0)
    - printf '{"auths":{"%s":{"auth":"%s"}}}' "$CI_REGISTRY" "$LOGIN" >"$DOCKER_CONFIG/config.json"
    - git clone --depth 1 "$NONET" /tmp/nonet && mvn -B -q -f /tmp/nonet install -DskipTests -DskipScenarios -DskipChecks
    - mvn -B verify -Dnonet.runs=target/runs
    # Only the push needs the docker command.
    - |
      if [ "$CI_COMMIT_BRANCH" = "$CI_DEFAULT_BRANCH" ]; then
        apt-get -q update && apt-get -qy install --no-install-recommends docker.io
        docker push --all-tags "$NONET_IMAGE_REPOSITORY"
      fi
  artifacts:
    when: always
    paths: [target/runs]
    reports: { junit: target/surefire-reports/*.xml }

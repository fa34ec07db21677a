# Runs the tests of a Maven project that uses Nonet, with two pairs of versions. Copy this file to .gitlab-ci.yml,
# and set the project's variable NONET to a URL from which your CI can clone Nonet.
# The runner must use the Docker engine and the network of its host, where the machine images stay between runs.
# The shell executor ignores the image, so its host needs those tools.
test:
  image: maven:3.10-eclipse-temurin-25    # has Maven, a JDK, git, curl and bash
  parallel:
    matrix:
      - CONSUL: 1.14.3
        NOMAD: 1.6.3
      - CONSUL: 1.13.9
        NOMAD: 1.4.3
  variables:
    NONET_CACHE: $CI_PROJECT_DIR/.nonet-cache
    MAVEN_ARGS: -Dmaven.repo.local=$CI_PROJECT_DIR/.m2
  cache:
    key: nonet-$CONSUL-$NOMAD
    paths: [.nonet-cache, .m2]
  before_script:
    - command -v docker || { apt-get update && apt-get install -y --no-install-recommends docker.io; }
  script:
    - rm -rf ../nonet                    # of an earlier job on the same runner
    - git clone --depth 1 "$NONET" ../nonet
    - mvn -B -q -f ../nonet install -DskipTests -DskipScenarios -DskipChecks
    - mvn -B test -Dnonet.runs=target/runs -Dnonet.consul=$CONSUL -Dnonet.nomad=$NOMAD
  after_script:
    - ../nonet/nonet report all target/runs
  artifacts:
    when: always
    paths: [target/runs]
    reports: { junit: target/runs/junit.xml }

// Runs the tests of a Maven project that uses Nonet, in a container that has the socket of the agent's Docker engine. Copy this file to
// Jenkinsfile, and set NONET to a URL from which Jenkins can clone Nonet. It needs the plugin Docker Pipeline, and the credentials
// "registry" with a user and a password.
//
// The first run on main builds the nodes' image and pushes it to your registry. All other agents pull it.
node {
    checkout scm
    withEnv(['NONET_IMAGE_REPOSITORY=registry.example.com/team/nonet', "NONET_CACHE=${env.WORKSPACE}/.nonet-cache",
             "MAVEN_ARGS=-Dmaven.repo.local=${env.WORKSPACE}/.m2"]) {
        docker.withRegistry('https://registry.example.com', 'registry') {
            def group = sh(script: 'stat -c %g /var/run/docker.sock', returnStdout: true).trim()
            try {
                docker.image('docker.io/library/maven:3.10-eclipse-temurin-25')
                        .inside("-v /var/run/docker.sock:/var/run/docker.sock --group-add ${group}") {
                    sh 'git clone --depth 1 "$NONET" /tmp/nonet && mvn -B -q -f /tmp/nonet install -DskipTests -DskipScenarios -DskipChecks'
                    sh 'mvn -B verify -Dnonet.runs=target/runs'
                }
            } finally {
                archiveArtifacts artifacts: 'target/runs/**', allowEmptyArchive: true
            }
            if (env.BRANCH_NAME == 'main') {
                sh 'docker push --all-tags "$NONET_IMAGE_REPOSITORY"'
            }
        }
    }
}

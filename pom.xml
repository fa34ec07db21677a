<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd" child.project.url.inherit.append.path="false">
    <modelVersion>4.0.0</modelVersion>

    <groupId>io.nonet</groupId>
    <artifactId>nonet-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <packaging>pom</packaging>
    <name>Nonet</name>
    <description>Launches a nine-node Consul and Nomad cluster for real, breaks it on purpose, and tells the truth about it.</description>
    <!-- Releases set release.url and release.license: see the profile "release". -->
    <url>${release.url}</url>
    <licenses>
        <license>
            <name>${release.license}</name>
            <distribution>repo</distribution>
        </license>
    </licenses>
    <developers>
        <developer>
            <name>The Nonet developers</name>
            <url>${release.url}</url>
        </developer>
    </developers>
    <scm child.scm.connection.inherit.append.path="false" child.scm.developerConnection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
        <connection>scm:git:${release.url}</connection>
        <developerConnection>scm:git:${release.url}</developerConnection>
        <url>${release.url}</url>
    </scm>

    <modules>
        <module>bom</module>
        <module>topology</module>
        <module>harness-core</module>
        <module>chaos</module>
        <module>cloud-adapter-do</module>
        <module>reports</module>
        <module>jobs</module>
        <module>scenarios</module>
        <module>examples</module>
        <module>cli/commands</module>
        <module>cli</module>

        <module>extras/agent-files</module>
        <module>extras/procedures</module>
        <module>extras/drills</module>
        <module>extras/histories</module>
        <module>extras/export</module>

        <module>checker/trial</module>
        <module>checker/pipeline</module>
        <module>checker/commands</module>

        <module>dev/bench</module>
        <module>dev/cluster-tests</module>
    </modules>

    <properties>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <maven.compiler.release>25</maven.compiler.release>
        <!-- If true, skips the static checks: formatting, Error Prone, NullAway, enforcer, dependency analysis. -Dchecks turns them on. -->
        <skipChecks>true</skipChecks>
        <!-- The unit tests that only a change of Nonet can break, and that are slow. They run with -Dchecks, -Pall or -Dtest. -->
        <contributorTests>ArchitectureTest, *ScriptTest, Released*Test, FaultMatrixTest, MissingVariablesTest, SshMachineTest, LayoutSchedulesTest, ScheduleGeneratorTest, CloudCommandsTest, OneDiagnosisTest, SavedDiagnosesTest, VerbatimFilesTest, RefusalsTest, DroppedJobsTest</contributorTests>
        <leftOutTests>${contributorTests}</leftOutTests>
        <!-- What tests print goes into target/surefire-reports and target/failsafe-reports. -->
        <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
        <skipTests>false</skipTests>
        <!-- If true, skips the tests on containers, for computers without a container engine. -->
        <skipScenarios>${skipTests}</skipScenarios>
        <withoutDocker>To run all tests that need no Docker: ./mvnw verify -DskipScenarios</withoutDocker>
        <!-- If true, skips the tests on containers that stand in for droplets. -->
        <skipDropletContainers>${skipScenarios}</skipDropletContainers>
        <!-- What is tested on real clusters and containers. This is the first tier, which leaves out the slowest variants of each scenario;
             the profile "all" has all. Scripts read it from one line. -->
        <clusterTests>LeaderElectionScenario, NodeDrainScenario#aServiceMovesOneByOneAndNoRequestFails+aForcedDrainStopsAllAtOnceAndAllComesBack+workThatWasBegunIsFinishedBeforeTheDeadline, RollingUpdateScenario#aNewVersionTakesOverOneByOne+aBadVersionIsRevertedToTheLastGoodOne+aCanaryIsTriedOutUntilItIsPromoted, BatchScenario#eachUnitOfABatchJobRunsOnce+aTaskThatFailsTwiceIsRetriedUntilItSucceeds+aParameterizedJobRunsOnceForEachDispatchAndSeesWhatItWasSent+aSysbatchJobRunsOnceOnEachClient, PartitionScenario#consulsLeaderInABlackHole+consulsFollowerInABlackHole+nomadsLeaderRefused+nomadsLeaderInABlackHole, TrySmokeIT</clusterTests>
        <!-- If true, a module fails if none of its tests on containers has run. -->
        <allClusterTests>false</allClusterTests>
        <!-- False in the module that runs the scenarios, which makes their reports afterwards. -->
        <skipRunIndex>true</skipRunIndex>
        <!-- When the jars of the sources and of Javadoc are made. A build that only tests has no use for them. -->
        <documentationPhase>install</documentationPhase>
        <!-- The same for the modules that are no library. -->
        <programDocumentationPhase>none</programDocumentationPhase>
        <!-- The start time of this build, in the format with which the names of runs begin. -->
        <maven.build.timestamp.format>yyyyMMdd'T'HHmmss.SSS'Z'</maven.build.timestamp.format>
        <runs.since>${maven.build.timestamp}</runs.since>
        <!-- For the JVMs that run tests. Most of them end before the optimizing compiler pays off: it took 60 % of their processor
             time. -->
        <argLine>-XX:TieredStopAtLevel=1 -XX:+UseSerialGC</argLine>

        <amqp-client.version>5.39.0</amqp-client.version>
        <ant.version>1.10.18</ant.version>
        <assertj.version>3.27.7</assertj.version>
        <awaitility.version>4.4.1</awaitility.version>
        <archunit.version>1.5.1</archunit.version>
        <bouncycastle.version>1.87</bouncycastle.version>
        <commons-codec.version>1.23.0</commons-codec.version>
        <docker-java.version>3.7.1</docker-java.version>
        <edn-java.version>0.7.1</edn-java.version>
        <error-prone.version>2.54.0</error-prone.version>
        <hdrhistogram.version>2.2.2</hdrhistogram.version>
        <jackson.version>2.23.1</jackson.version>
        <java-diff-utils.version>4.18</java-diff-utils.version>
        <jedis.version>8.0.2</jedis.version>
        <json-schema-validator.version>3.0.9</json-schema-validator.version>
        <jspecify.version>1.0.1</jspecify.version>
        <jte.version>3.2.5</jte.version>
        <junit.version>6.1.3</junit.version>
        <logback.version>1.6.10</logback.version>
        <mariadb-java-client.version>4.0.0</mariadb-java-client.version>
        <nullaway.version>0.14.4</nullaway.version>
        <re2j.version>1.9</re2j.version>
        <rgxgen.version>3.1</rgxgen.version>
        <okhttp.version>5.5.1</okhttp.version>
        <open-test-reporting.version>0.2.5</open-test-reporting.version>
        <picocli.version>4.7.7</picocli.version>
        <postgresql.version>42.7.15</postgresql.version>
        <selenium.version>4.55.0</selenium.version>
        <slf4j.version>2.0.20</slf4j.version>
        <sshd.version>2.21.0</sshd.version>
        <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
        <testcontainers.version>2.0.5</testcontainers.version>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>org.junit</groupId>
                <artifactId>junit-bom</artifactId>
                <version>${junit.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>com.fasterxml.jackson</groupId>
                <artifactId>jackson-bom</artifactId>
                <version>${jackson.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>com.squareup.okhttp3</groupId>
                <artifactId>okhttp-bom</artifactId>
                <version>${okhttp.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>org.testcontainers</groupId>
                <artifactId>testcontainers-bom</artifactId>
                <version>${testcontainers.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-topology</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-topology</artifactId>
                <type>test-jar</type>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-harness-core</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-harness-core</artifactId>
                <type>test-jar</type>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-chaos</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-reports</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-jobs</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-jobs</artifactId>
                <type>test-jar</type>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-trial</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-trial</artifactId>
                <type>test-jar</type>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-pipeline</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-pipeline</artifactId>
                <type>test-jar</type>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-scenarios</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-scenarios</artifactId>
                <version>${project.version}</version>
                <type>test-jar</type>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-cloud-adapter-do</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-agent-files</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-procedures</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-drills</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-commands</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-checker-commands</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-histories</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-export</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-commands</artifactId>
                <type>test-jar</type>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-export</artifactId>
                <type>test-jar</type>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.nonet</groupId>
                <artifactId>nonet-histories</artifactId>
                <type>test-jar</type>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>org.apache.sshd</groupId>
                <artifactId>sshd-common</artifactId>
                <version>${sshd.version}</version>
            </dependency>
            <dependency>
                <groupId>org.apache.sshd</groupId>
                <artifactId>sshd-core</artifactId>
                <version>${sshd.version}</version>
            </dependency>
            <dependency>
                <groupId>org.bouncycastle</groupId>
                <artifactId>bcpg-jdk18on</artifactId>
                <version>${bouncycastle.version}</version>
            </dependency>
            <dependency>
                <groupId>org.bouncycastle</groupId>
                <artifactId>bcpkix-jdk18on</artifactId>
                <version>${bouncycastle.version}</version>
            </dependency>
            <dependency>
                <groupId>org.bouncycastle</groupId>
                <artifactId>bcprov-jdk18on</artifactId>
                <version>${bouncycastle.version}</version>
            </dependency>
            <dependency>
                <groupId>com.github.docker-java</groupId>
                <artifactId>docker-java-api</artifactId>
                <version>${docker-java.version}</version>
            </dependency>
            <dependency>
                <groupId>com.github.docker-java</groupId>
                <artifactId>docker-java-core</artifactId>
                <version>${docker-java.version}</version>
            </dependency>
            <dependency>
                <groupId>com.github.docker-java</groupId>
                <artifactId>docker-java-transport</artifactId>
                <version>${docker-java.version}</version>
            </dependency>
            <dependency>
                <groupId>com.github.docker-java</groupId>
                <artifactId>docker-java-transport-zerodep</artifactId>
                <version>${docker-java.version}</version>
            </dependency>
            <!-- Only for the compiler, which looks for the annotations on docker-java's types. -->
            <dependency>
                <groupId>org.immutables</groupId>
                <artifactId>value-annotations</artifactId>
                <version>2.12.3</version>
            </dependency>
            <!-- For tar. Not commons-compress: Testcontainers 2 needs a new one, which fails on the commons-lang3 and commons-io of many
                 builds. -->
            <dependency>
                <groupId>org.apache.ant</groupId>
                <artifactId>ant</artifactId>
                <version>${ant.version}</version>
                <exclusions>
                    <exclusion>
                        <groupId>org.apache.ant</groupId>
                        <artifactId>ant-launcher</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <groupId>commons-codec</groupId>
                <artifactId>commons-codec</artifactId>
                <version>${commons-codec.version}</version>
            </dependency>
            <!-- These only select one version each, because Selenium, commons-compress, AssertJ and Kotlin ask for different ones. -->
            <dependency>
                <groupId>commons-io</groupId>
                <artifactId>commons-io</artifactId>
                <version>2.22.0</version>
            </dependency>
            <dependency>
                <groupId>org.apache.commons</groupId>
                <artifactId>commons-lang3</artifactId>
                <version>3.22.0</version>
            </dependency>
            <dependency>
                <groupId>com.google.guava</groupId>
                <artifactId>guava</artifactId>
                <version>33.8.0-jre</version>
            </dependency>
            <dependency>
                <groupId>net.bytebuddy</groupId>
                <artifactId>byte-buddy</artifactId>
                <version>1.18.18</version>
            </dependency>
            <dependency>
                <groupId>org.jetbrains</groupId>
                <artifactId>annotations</artifactId>
                <version>26.1.0</version>
            </dependency>
            <dependency>
                <groupId>gg.jte</groupId>
                <artifactId>jte-runtime</artifactId>
                <version>${jte.version}</version>
            </dependency>
            <dependency>
                <groupId>org.hdrhistogram</groupId>
                <artifactId>HdrHistogram</artifactId>
                <version>${hdrhistogram.version}</version>
            </dependency>
            <dependency>
                <groupId>org.opentest4j.reporting</groupId>
                <artifactId>open-test-reporting-events</artifactId>
                <version>${open-test-reporting.version}</version>
            </dependency>
            <dependency>
                <groupId>org.opentest4j.reporting</groupId>
                <artifactId>open-test-reporting-schema</artifactId>
                <version>${open-test-reporting.version}</version>
            </dependency>
            <dependency>
                <groupId>org.opentest4j.reporting</groupId>
                <artifactId>open-test-reporting-tooling-core</artifactId>
                <version>${open-test-reporting.version}</version>
            </dependency>
            <dependency>
                <groupId>com.networknt</groupId>
                <artifactId>json-schema-validator</artifactId>
                <version>${json-schema-validator.version}</version>
            </dependency>
            <dependency>
                <groupId>org.webjars.npm</groupId>
                <artifactId>uplot</artifactId>
                <version>1.6.30</version>
            </dependency>
            <dependency>
                <groupId>us.bpsm</groupId>
                <artifactId>edn-java</artifactId>
                <version>${edn-java.version}</version>
            </dependency>
            <dependency>
                <groupId>org.snakeyaml</groupId>
                <artifactId>snakeyaml-engine</artifactId>
                <version>${snakeyaml-engine.version}</version>
            </dependency>
            <dependency>
                <groupId>info.picocli</groupId>
                <artifactId>picocli</artifactId>
                <version>${picocli.version}</version>
            </dependency>
            <dependency>
                <groupId>org.seleniumhq.selenium</groupId>
                <artifactId>selenium-api</artifactId>
                <version>${selenium.version}</version>
            </dependency>
            <dependency>
                <groupId>org.seleniumhq.selenium</groupId>
                <artifactId>selenium-http</artifactId>
                <version>${selenium.version}</version>
            </dependency>
            <dependency>
                <groupId>org.seleniumhq.selenium</groupId>
                <artifactId>selenium-remote-driver</artifactId>
                <version>${selenium.version}</version>
            </dependency>
            <dependency>
                <groupId>io.github.java-diff-utils</groupId>
                <artifactId>java-diff-utils</artifactId>
                <version>${java-diff-utils.version}</version>
            </dependency>
            <dependency>
                <groupId>com.google.re2j</groupId>
                <artifactId>re2j</artifactId>
                <version>${re2j.version}</version>
            </dependency>
            <dependency>
                <groupId>com.github.curious-odd-man</groupId>
                <artifactId>rgxgen</artifactId>
                <version>${rgxgen.version}</version>
            </dependency>
            <dependency>
                <groupId>org.postgresql</groupId>
                <artifactId>postgresql</artifactId>
                <version>${postgresql.version}</version>
                <!-- Only annotations. -->
                <exclusions>
                    <exclusion>
                        <groupId>org.checkerframework</groupId>
                        <artifactId>checker-qual</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <!-- Only for the compiler, which looks for the annotations on that driver's types. -->
            <dependency>
                <groupId>org.checkerframework</groupId>
                <artifactId>checker-qual</artifactId>
                <version>4.5.0</version>
            </dependency>
            <dependency>
                <groupId>org.mariadb.jdbc</groupId>
                <artifactId>mariadb-java-client</artifactId>
                <version>${mariadb-java-client.version}</version>
            </dependency>
            <dependency>
                <groupId>redis.clients</groupId>
                <artifactId>jedis</artifactId>
                <version>${jedis.version}</version>
                <!-- For JSON values and logins by token, which Nonet does not use. -->
                <exclusions>
                    <exclusion>
                        <groupId>com.google.code.gson</groupId>
                        <artifactId>gson</artifactId>
                    </exclusion>
                    <exclusion>
                        <groupId>org.json</groupId>
                        <artifactId>json</artifactId>
                    </exclusion>
                    <exclusion>
                        <groupId>redis.clients.authentication</groupId>
                        <artifactId>redis-authx-core</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <groupId>com.rabbitmq</groupId>
                <artifactId>amqp-client</artifactId>
                <version>${amqp-client.version}</version>
                <!-- Nonet uses its blocking sockets. -->
                <exclusions>
                    <exclusion>
                        <groupId>io.netty</groupId>
                        <artifactId>*</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
            <dependency>
                <groupId>org.jspecify</groupId>
                <artifactId>jspecify</artifactId>
                <version>${jspecify.version}</version>
            </dependency>
            <dependency>
                <groupId>org.slf4j</groupId>
                <artifactId>slf4j-api</artifactId>
                <version>${slf4j.version}</version>
            </dependency>
            <dependency>
                <groupId>ch.qos.logback</groupId>
                <artifactId>logback-classic</artifactId>
                <version>${logback.version}</version>
            </dependency>
            <dependency>
                <groupId>org.awaitility</groupId>
                <artifactId>awaitility</artifactId>
                <version>${awaitility.version}</version>
            </dependency>
            <dependency>
                <groupId>org.assertj</groupId>
                <artifactId>assertj-core</artifactId>
                <version>${assertj.version}</version>
            </dependency>
            <dependency>
                <groupId>com.tngtech.archunit</groupId>
                <artifactId>archunit-junit6</artifactId>
                <version>${archunit.version}</version>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <dependencies>
        <dependency>
            <groupId>org.jspecify</groupId>
            <artifactId>jspecify</artifactId>
        </dependency>
    </dependencies>

    <build>
        <pluginManagement>
            <plugins>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-clean-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-resources-plugin</artifactId>
                    <version>3.5.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-jar-plugin</artifactId>
                    <version>3.5.1</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-install-plugin</artifactId>
                    <version>3.2.0</version>
                </plugin>
                <plugin>
                    <groupId>org.codehaus.mojo</groupId>
                    <artifactId>flatten-maven-plugin</artifactId>
                    <version>1.10.2</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-assembly-plugin</artifactId>
                    <version>3.8.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-antrun-plugin</artifactId>
                    <!-- With exportAntProperties, 3.2.0 prints every property of the build as a warning, with its value. -->
                    <version>3.1.0</version>
                </plugin>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-failsafe-plugin</artifactId>
                    <version>3.7.0</version>
                    <configuration>
                        <skip>${inLanes}</skip>
                        <!-- Tests on containers mostly wait, so two can run at once. -->
                        <forkCount>2</forkCount>
                        <environmentVariables>
                            <!-- scenarios/test-envoy makes it. -->
                            <NONET_ENVOY_IMAGE>nonet/test-envoy:1.36.2</NONET_ENVOY_IMAGE>
                        </environmentVariables>
                        <includes>
                            <include>${clusterTests}</include>
                        </includes>
                        <!-- Scenarios are in the main artifact. Test classes with such a name are only samples. -->
                        <excludes>
                            <exclude>*Scenario</exclude>
                        </excludes>
                        <failIfNoTests>${allClusterTests}</failIfNoTests>
                        <trimStackTrace>false</trimStackTrace>
                    </configuration>
                </plugin>
            </plugins>
        </pluginManagement>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-enforcer-plugin</artifactId>
                <version>3.8.0</version>
                <executions>
                    <execution>
                        <id>versions</id>
                        <inherited>false</inherited>
                        <goals>
                            <goal>enforce</goal>
                        </goals>
                        <configuration>
                            <rules>
                                <requireMavenVersion>
                                    <version>[3.10,)</version>
                                    <message>Nonet needs Maven 3.10 or newer, found ${maven.version}. Run ./mvnw, which downloads it.</message>
                                </requireMavenVersion>
                                <requireJavaVersion>
                                    <version>[25,)</version>
                                    <message>Nonet needs JDK 25 or newer, found ${java.version}. Install it, or correct JAVA_HOME.</message>
                                </requireJavaVersion>
                            </rules>
                        </configuration>
                    </execution>
                    <execution>
                        <id>one-version-of-each-library</id>
                        <goals>
                            <goal>enforce</goal>
                        </goals>
                        <configuration>
                            <skip>${skipChecks}</skip>
                            <rules>
                                <dependencyConvergence />
                            </rules>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>com.diffplug.spotless</groupId>
                <artifactId>spotless-maven-plugin</artifactId>
                <version>3.12.0</version>
                <configuration>
                    <java>
                        <palantirJavaFormat>
                            <version>2.103.0</version>
                        </palantirJavaFormat>
                        <removeUnusedImports />
                    </java>
                </configuration>
                <executions>
                    <execution>
                        <id>format</id>
                        <phase>process-sources</phase>
                        <goals>
                            <goal>check</goal>
                        </goals>
                        <configuration>
                            <skip>${skipChecks}</skip>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <version>3.16.0</version>
                <configuration>
                    <showWarnings>true</showWarnings>
                    <parameters>true</parameters>
                    <compilerArgs>
                        <arg>-Xlint:all,-processing</arg>
                        <!-- By default, string concatenation uses classes that are generated at run time. That takes half
                             of the command's start-up time. -->
                        <arg>-XDstringConcat=inline</arg>
                    </compilerArgs>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>build-helper-maven-plugin</artifactId>
                <version>3.9.1</version>
                <executions>
                    <execution>
                        <!-- The property is "true" unless -pl leaves out the module cluster-tests. -->
                        <id>modules-of-this-build</id>
                        <phase>pre-integration-test</phase>
                        <goals>
                            <goal>regex-property</goal>
                        </goals>
                        <configuration>
                            <name>hasClusterTests</name>
                            <value>not in ${session.projects}</value>
                            <regex>.*:nonet-cluster-tests:.*</regex>
                            <replacement>true</replacement>
                            <failIfNoMatch>false</failIfNoMatch>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- Error Prone sees only what is compiled, and other builds compile without it. Such classes are compiled again. -->
                        <id>unchecked-classes</id>
                        <phase>initialize</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target xmlns:if="ant:if" xmlns:unless="ant:unless">
                                <property name="unchecked" location="${project.build.directory}/unchecked" />
                                <available property="wasUnchecked" file="${unchecked}" />
                                <echo if:true="${skipChecks}" file="${unchecked}" message="" />
                                <delete unless:true="${skipChecks}" if:set="wasUnchecked" dir="${project.build.directory}" includes="unchecked,classes/**/*.class" />
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- Maven takes this POM through all phases before any module, so a build that cannot pass ends at once. -->
                        <id>docker</id>
                        <inherited>false</inherited>
                        <phase>pre-integration-test</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <skip>${skipScenarios}</skip>
                            <target unless="skipITs">
                                <!-- They would pass for this build's, if that is stopped. -->
                                <delete dir="${project.basedir}/runs" includes="index.html,junit.xml,open-test-report.xml,summary.json,summary.md" quiet="true">
                                    <contains text="Nonet overwrites this file" />
                                </delete>
                                <property name="problemFile" location="${project.build.directory}/prepare.txt" />
                                <echo file="${problemFile}" message="dev/cluster-tests/prepare has failed; see its output above.${line.separator}${withoutDocker}" />
                                <condition property="chosen" value="${it.test}" else="${clusterTests}">
                                    <isset property="it.test" />
                                </condition>
                                <exec executable="${project.basedir}/dev/cluster-tests/prepare" resultproperty="prepared" taskname="nonet">
                                    <arg value="engine" />
                                    <arg value="${chosen}" />
                                    <arg value="${allClusterTests}" />
                                    <arg value="${problemFile}" />
                                </exec>
                                <loadfile property="problem" srcFile="${problemFile}" encoding="UTF-8" />
                                <fail message="${problem}">
                                    <condition>
                                        <isfailure code="${prepared}" />
                                    </condition>
                                </fail>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- The module cluster-tests runs the tests on containers of all modules from one queue. If options choose
                             among the modules or their tests, each module runs its own instead. -->
                        <id>who-runs-the-tests</id>
                        <phase>pre-integration-test</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <exportAntProperties>true</exportAntProperties>
                            <target>
                                <condition property="inLanes" else="false">
                                    <and>
                                        <istrue value="${hasClusterTests}" />
                                        <isfalse value="${skipScenarios}" />
                                        <isfalse value="${skipDropletContainers}" />
                                        <isfalse value="${skipCommandTests}" />
                                        <isfalse value="${skipExtensionTests}" />
                                    </and>
                                </condition>
                                <condition property="skipLanes" value="false" else="true">
                                    <istrue value="${inLanes}" />
                                </condition>
                                <condition property="skipOwnScenarios" value="true" else="${skipScenarios}">
                                    <istrue value="${inLanes}" />
                                </condition>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- Tests do not inherit the caller's NONET_… and NOMAD_VAR_… variables. Those on clusters keep the ones
                             that say where programs come from, and the options for real droplets. Surefire takes neither a
                             pattern nor an empty name, so this lists the names, beginning with one that nobody sets. Failsafe
                             replaces NONET_ENVOY_IMAGE, and would drop its own value if that name were listed. -->
                        <id>hide-variables</id>
                        <phase>process-test-classes</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <exportAntProperties>true</exportAntProperties>
                            <target>
                                <property name="listVariables" value='BEGIN { printf "NONET_"; for (name in ENVIRON) if (name ~ /^(NONET|NOMAD_VAR)_/ &amp;&amp; name !~ kept) printf ",%s", name }' />
                                <exec executable="awk" outputproperty="surefire.excludedEnvironmentVariables" failonerror="true">
                                    <arg line="-v kept=^$" />
                                    <arg value="${listVariables}" />
                                </exec>
                                <exec executable="awk" outputproperty="failsafe.excludedEnvironmentVariables" failonerror="true">
                                    <arg line="-v kept=^NONET_(CACHE|OFFICIAL|.*_URL|UP_OPTIONS|ENVOY_IMAGE)$" />
                                    <arg value="${listVariables}" />
                                </exec>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- Makes the reports after all test JVMs have ended, since they write to the same folder. This
                             must come before failsafe's goal "verify", which stops the build if a scenario has failed. -->
                        <id>reports</id>
                        <phase>post-integration-test</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <skip>${skipRunIndex}</skip>
                            <target>
                                <property name="runs" value="${maven.multiModuleProjectDirectory}/runs" />
                                <java classname="io.nonet.reports.RunIndex" classpathref="maven.test.classpath" fork="true" failonerror="true">
                                    <arg value="${runs}" />
                                    <arg value="${runs.since}" />
                                    <arg value="mvn verify" />
                                </java>
                                <condition property="outcome" value="report: ${runs}/index.html" else="no report, since there was no run">
                                    <available file="${runs}/index.html" />
                                </condition>
                                <echo level="info" message="${outcome}" />
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <version>3.7.0</version>
                <configuration>
                    <forkCount>2</forkCount>
                    <excludes>
                        <exclude>**/*$*</exclude>
                        <exclude>${leftOutTests}</exclude>
                    </excludes>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-source-plugin</artifactId>
                <version>3.5.0</version>
                <executions>
                    <execution>
                        <id>sources</id>
                        <phase>${documentationPhase}</phase>
                        <goals>
                            <goal>jar-no-fork</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-javadoc-plugin</artifactId>
                <version>3.12.0</version>
                <configuration>
                    <doclint>none</doclint>
                    <detectOfflineLinks>false</detectOfflineLinks>
                    <!-- Not left out, since some public records have a component from such a package. -->
                    <groups>
                        <group>
                            <title>Not part of the API</title>
                            <packages>*.internal*</packages>
                        </group>
                    </groups>
                    <notimestamp>true</notimestamp>
                    <quiet>true</quiet>
                    <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
                </configuration>
                <executions>
                    <execution>
                        <id>javadoc</id>
                        <phase>${documentationPhase}</phase>
                        <goals>
                            <goal>jar</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-install-plugin</artifactId>
                <executions>
                    <!-- The default execution would run before the two above. -->
                    <execution>
                        <id>default-install</id>
                        <phase>none</phase>
                    </execution>
                    <execution>
                        <id>with-sources-and-javadoc</id>
                        <goals>
                            <goal>install</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <version>3.11.0</version>
                <executions>
                    <execution>
                        <id>declared-is-used</id>
                        <phase>verify</phase>
                        <goals>
                            <goal>analyze-only</goal>
                        </goals>
                        <configuration>
                            <skip>${skipChecks}</skip>
                            <failOnWarning>true</failOnWarning>
                            <ignoreUnusedRuntime>true</ignoreUnusedRuntime>
                            <ignoredUnusedDeclaredDependencies>
                                <!-- These have only annotations, which the analysis does not find in the byte code. -->
                                <dependency>org.jspecify:jspecify</dependency>
                                <dependency>org.immutables:value-annotations</dependency>
                                <dependency>org.checkerframework:checker-qual</dependency>
                                <dependency>org.junit.jupiter:junit-jupiter</dependency>
                                <dependency>com.tngtech.archunit:archunit-junit6</dependency>
                                <!-- Only a step of the build runs it. -->
                                <dependency>io.nonet:nonet-reports</dependency>
                                <!-- Tests of trials read only its job files. -->
                                <dependency>io.nonet:nonet-scenarios:jar</dependency>
                                <!-- The fake agents in the test-jar of nonet-jobs need these, and it brings no dependencies. -->
                                <dependency>io.nonet:nonet-harness-core:test-jar</dependency>
                                <dependency>com.squareup.okhttp3:okhttp-tls</dependency>
                                <!-- The build copies it into the jar of nonet-harness-core. -->
                                <dependency>com.github.docker-java:docker-java-core</dependency>
                                <!-- slf4j finds it while tests run. -->
                                <dependency>ch.qos.logback:logback-classic</dependency>
                            </ignoredUnusedDeclaredDependencies>
                            <ignoredNonTestScopedDependencies>
                                <!-- Tests need it because MockWebServer has it in its signatures. OkHttp has it in its own,
                                     and brings it anyway. -->
                                <dependency>com.squareup.okio:okio-jvm</dependency>
                                <!-- Part of the aggregate junit-jupiter. Scenarios need it outside of tests, since they are
                                     JUnit classes. -->
                                <dependency>org.junit.jupiter:*</dependency>
                                <!-- Cluster has it in its signatures, and harness-core brings it. -->
                                <dependency>org.testcontainers:testcontainers</dependency>
                            </ignoredNonTestScopedDependencies>
                            <ignoredUsedUndeclaredDependencies>
                                <!-- The aggregates junit-jupiter and archunit-junit6 bring these, in the right versions. -->
                                <dependency>org.junit.jupiter:*</dependency>
                                <dependency>org.junit.platform:*</dependency>
                                <dependency>org.opentest4j:*</dependency>
                                <dependency>com.tngtech.archunit:*</dependency>
                                <!-- OkHttp has it in its signatures, and brings it. -->
                                <dependency>com.squareup.okio:okio-jvm</dependency>
                                <!-- The same for MockWebServer. -->
                                <dependency>com.squareup.okhttp3:okhttp-jvm</dependency>
                                <!-- Only annotations, on Nonet's copy of OkHttp. -->
                                <dependency>org.jetbrains:annotations</dependency>
                                <!-- Cluster has it in its signatures, and harness-core brings it. -->
                                <dependency>org.testcontainers:testcontainers</dependency>
                            </ignoredUsedUndeclaredDependencies>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- Compiles the templates of a module's web pages. -->
            <id>templates</id>
            <activation>
                <file>
                    <exists>${basedir}/src/main/jte</exists>
                </file>
            </activation>
            <build>
                <plugins>
                    <plugin>
                        <groupId>gg.jte</groupId>
                        <artifactId>jte-maven-plugin</artifactId>
                        <version>${jte.version}</version>
                        <executions>
                            <execution>
                                <id>templates</id>
                                <phase>process-classes</phase>
                                <goals>
                                    <goal>precompile</goal>
                                </goals>
                                <configuration>
                                    <sourceDirectory>${project.basedir}/src/main/jte</sourceDirectory>
                                    <targetDirectory>${project.build.directory}/jte</targetDirectory>
                                    <contentType>Html</contentType>
                                    <trimControlStructures>true</trimControlStructures>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-antrun-plugin</artifactId>
                        <executions>
                            <execution>
                                <!-- Copies only the compiled templates that have changed. Each build compiles all templates. If it
                                     wrote them all here, Maven would recompile every module that uses this one. -->
                                <id>changed-templates</id>
                                <phase>process-classes</phase>
                                <goals>
                                    <goal>run</goal>
                                </goals>
                                <configuration>
                                    <target>
                                        <copy todir="${project.build.outputDirectory}" overwrite="true">
                                            <fileset dir="${project.build.directory}/jte">
                                                <different targetdir="${project.build.outputDirectory}" ignoreFileTimes="true" />
                                            </fileset>
                                        </copy>
                                    </target>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- Adds what a public repository requires beside each jar: sources, Javadoc, and a POM with an address and a
                 licence.
                 mvn -Prelease -DskipTests -DskipScenarios -Drelease.url=https://… -Drelease.license=… package -->
            <id>release</id>
            <properties>
                <documentationPhase>package</documentationPhase>
                <programDocumentationPhase>package</programDocumentationPhase>
            </properties>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-enforcer-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>address-and-licence</id>
                                <goals>
                                    <goal>enforce</goal>
                                </goals>
                                <configuration>
                                    <rules>
                                        <requireProperty>
                                            <property>release.url</property>
                                            <regex>https://.+</regex>
                                            <regexMessage>-Drelease.url: expected the address of the public Git repository</regexMessage>
                                            <message>-Drelease.url: expected the address of the public Git repository</message>
                                        </requireProperty>
                                        <requireProperty>
                                            <property>release.license</property>
                                            <message>-Drelease.license: expected the name of the licence, such as Apache-2.0</message>
                                        </requireProperty>
                                    </rules>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.codehaus.mojo</groupId>
                        <artifactId>flatten-maven-plugin</artifactId>
                        <configuration>
                            <flattenMode>ossrh</flattenMode>
                            <outputDirectory>${project.build.directory}</outputDirectory>
                        </configuration>
                        <executions>
                            <execution>
                                <id>complete-pom</id>
                                <phase>process-resources</phase>
                                <goals>
                                    <goal>flatten</goal>
                                </goals>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-javadoc-plugin</artifactId>
                        <configuration>
                            <doclint>all,-missing</doclint>
                            <failOnWarnings>true</failOnWarnings>
                        </configuration>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- Both tiers: every test. -->
            <id>all</id>
            <properties>
                <clusterTests>*Scenario, *IT</clusterTests>
                <allClusterTests>true</allClusterTests>
                <leftOutTests>None</leftOutTests>
            </properties>
        </profile>
        <profile>
            <!-- Does nothing. The runs of earlier releases have -Planes in the command that repeats them. -->
            <id>lanes</id>
        </profile>
        <profile>
            <!-- -Dit.test selects scenarios, which do not include the tests on droplets. -->
            <id>some-scenarios-without-droplets</id>
            <activation>
                <property>
                    <name>it.test</name>
                </property>
            </activation>
            <properties>
                <skipDropletContainers>true</skipDropletContainers>
            </properties>
        </profile>
        <profile>
            <id>a-group-without-droplets</id>
            <activation>
                <property>
                    <name>groups</name>
                </property>
            </activation>
            <properties>
                <clusterTests>*Scenario, *IT</clusterTests>
                <skipDropletContainers>true</skipDropletContainers>
            </properties>
        </profile>
        <profile>
            <!-- Tests on the real DigitalOcean instead of containers: see cli/pom.xml. -->
            <id>digitalocean</id>
            <properties>
                <skipScenarios>true</skipScenarios>
            </properties>
        </profile>
        <profile>
            <!-- The formatter and Error Prone use the compiler's internals, so they may fail on a JDK that is newer than they are.
                 Such a compiler also adds warnings, which must not stop a build. -->
            <id>checks</id>
            <activation>
                <jdk>[25,26)</jdk>
                <property>
                    <name>checks</name>
                </property>
            </activation>
            <properties>
                <skipChecks>false</skipChecks>
                <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
                <leftOutTests>None</leftOutTests>
            </properties>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-compiler-plugin</artifactId>
                        <configuration>
                            <compilerArgs combine.children="append">
                                <arg>-XDcompilePolicy=simple</arg>
                                <arg>--should-stop=ifError=FLOW</arg>
                                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                                <!-- Long scripts and templates are named constants, although each has one use. -->
                                <arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -Xep:InlineFormatString:OFF -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.nonet -XepOpt:NullAway:AssertsEnabled=true -XepOpt:NullAway:HandleTestAssertionLibraries=true -XepExcludedPaths:.*/src/test/.*</arg>
                            </compilerArgs>
                            <annotationProcessorPaths>
                                <path>
                                    <groupId>com.google.errorprone</groupId>
                                    <artifactId>error_prone_core</artifactId>
                                    <version>${error-prone.version}</version>
                                </path>
                                <path>
                                    <groupId>com.uber.nullaway</groupId>
                                    <artifactId>nullaway</artifactId>
                                    <version>${nullaway.version}</version>
                                </path>
                            </annotationProcessorPaths>
                        </configuration>
                    </plugin>
                </plugins>
            </build>
        </profile>
    </profiles>
</project>

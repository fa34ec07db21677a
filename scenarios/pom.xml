<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.nonet</groupId>
        <artifactId>nonet-parent</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>
    <artifactId>nonet-scenarios</artifactId>
    <name>Nonet scenarios</name>
    <description>Scenarios as JUnit classes: each breaks a real cluster on purpose and judges what happened.</description>

    <dependencies>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-topology</artifactId>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-harness-core</artifactId>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-chaos</artifactId>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-jobs</artifactId>
        </dependency>
        <!-- Makes the reports after all scenarios have run. A test also opens a report in a browser. -->
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-reports</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-agent-files</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-procedures</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-core</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
        </dependency>
        <dependency>
            <groupId>org.assertj</groupId>
            <artifactId>assertj-core</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <dependency>
            <groupId>org.awaitility</groupId>
            <artifactId>awaitility</artifactId>
        </dependency>
        <dependency>
            <groupId>org.seleniumhq.selenium</groupId>
            <artifactId>selenium-api</artifactId>
        </dependency>
        <dependency>
            <groupId>org.seleniumhq.selenium</groupId>
            <artifactId>selenium-http</artifactId>
        </dependency>
        <dependency>
            <groupId>org.seleniumhq.selenium</groupId>
            <artifactId>selenium-remote-driver</artifactId>
        </dependency>
        <dependency>
            <groupId>org.testcontainers</groupId>
            <artifactId>testcontainers-junit-jupiter</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.platform</groupId>
            <artifactId>junit-platform-testkit</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- A test builds an image in the user's Docker engine. -->
        <dependency>
            <groupId>com.github.docker-java</groupId>
            <artifactId>docker-java-api</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- A fake cluster without machines, for tests. -->
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-harness-core</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-jobs</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <!-- The architecture rules for all modules. -->
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-topology</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit-junit6</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- For the module cluster-tests. -->
                        <id>tests</id>
                        <goals>
                            <goal>test-jar</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-failsafe-plugin</artifactId>
                <configuration>
                    <skipITs>${skipScenarios}</skipITs>
                    <classesDirectory>${project.build.outputDirectory}</classesDirectory>
                    <environmentVariables>
                        <!-- Ryuk is an image that has to be pulled. Without it, clusters are removed when the run ends or
                             is interrupted, and by "nonet sweep" after a kill -9. If the image is available, enable Ryuk
                             with -Dryuk.disabled=false. -->
                        <TESTCONTAINERS_RYUK_DISABLED>${ryuk.disabled}</TESTCONTAINERS_RYUK_DISABLED>
                    </environmentVariables>
                    <systemPropertyVariables>
                        <nonet.runs>${maven.multiModuleProjectDirectory}/runs</nonet.runs>
                        <nonet.repeat>mvn -B verify -pl scenarios -am -Dit.test={test} -Dnonet.seed={seed}{versions}</nonet.repeat>
                        <logback.configurationFile>${project.basedir}/src/test/resources/logback-test.xml</logback.configurationFile>
                    </systemPropertyVariables>
                </configuration>
                <executions>
                    <execution>
                        <id>scenarios</id>
                        <goals>
                            <goal>integration-test</goal>
                            <goal>verify</goal>
                        </goals>
                        <configuration>
                            <testClassesDirectory>${project.build.outputDirectory}</testClassesDirectory>
                            <!-- Scenarios mostly wait, so two run at once. Each runs in its own JVM, which has its own
                                 shared clusters. With three on two cores, a leader lost its lease of 500 ms, because both
                                 followers got processor time too late. Three save a fifth of the time, but double the longest
                                 gaps between writes. -->
                            <forkCount>${scenarios.forks}</forkCount>
                            <!-- Runs most classes with the same topology one after the other, which saves launches. -->
                            <runOrder>alphabetical</runOrder>
                            <excludes combine.self="override">
                                <exclude>*IT</exclude>
                            </excludes>
                            <failIfNoTests>${someScenarioRuns}</failIfNoTests>
                        </configuration>
                    </execution>
                    <execution>
                        <id>extension</id>
                        <goals>
                            <goal>integration-test</goal>
                            <goal>verify</goal>
                        </goals>
                        <configuration>
                            <skipITs>${skipExtensionTests}</skipITs>
                            <forkCount>${scenarios.forks}</forkCount>
                            <systemPropertyVariables>
                                <nonet.repeat>mvn -B verify -pl scenarios -am -DskipScenarios -DskipExtensionTests=false -Dit.test={test} -Dnonet.seed={seed}{versions}</nonet.repeat>
                            </systemPropertyVariables>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <properties>
        <ryuk.disabled>true</ryuk.disabled>
        <skipRunIndex>${skipOwnScenarios}</skipRunIndex>
        <scenarios.forks>2</scenarios.forks>
        <skipExtensionTests>${skipScenarios}</skipExtensionTests>
        <someScenarioRuns>true</someScenarioRuns>
    </properties>

    <profiles>
        <profile>
            <!-- -Dit.test selects scenarios. Without this profile, the tests of the extension would find nothing to run,
                 and fail. -->
            <id>some-scenarios-only</id>
            <activation>
                <property>
                    <name>it.test</name>
                </property>
            </activation>
            <properties>
                <skipExtensionTests>true</skipExtensionTests>
            </properties>
        </profile>
        <profile>
            <!-- -DclusterTests selects tests of all modules, which need not include a scenario. -->
            <id>some-cluster-tests-only</id>
            <activation>
                <property>
                    <name>clusterTests</name>
                </property>
            </activation>
            <properties>
                <someScenarioRuns>false</someScenarioRuns>
            </properties>
        </profile>
    </profiles>
</project>

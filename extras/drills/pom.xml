<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.nonet</groupId>
        <artifactId>nonet-parent</artifactId>
        <version>0.1.0-SNAPSHOT</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>nonet-drills</artifactId>
    <name>Nonet drills</name>
    <description>Scenarios that go through an operator's procedures under load.</description>

    <properties>
        <documentationPhase>${programDocumentationPhase}</documentationPhase>
    </properties>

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
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-scenarios</artifactId>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-procedures</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
        <dependency>
            <groupId>org.awaitility</groupId>
            <artifactId>awaitility</artifactId>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
        </dependency>
        <dependency>
            <groupId>org.assertj</groupId>
            <artifactId>assertj-core</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-failsafe-plugin</artifactId>
                <configuration>
                    <skipITs>${skipScenarios}</skipITs>
                    <failIfNoTests>false</failIfNoTests>
                    <failIfNoSpecifiedTests>false</failIfNoSpecifiedTests>
                    <environmentVariables>
                        <!-- As in the module scenarios, which says why. -->
                        <TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED>
                    </environmentVariables>
                    <systemPropertyVariables>
                        <nonet.runs>${maven.multiModuleProjectDirectory}/runs</nonet.runs>
                        <nonet.repeat>./mvnw verify -DclusterTests={test} -Dnonet.seed={seed}{versions}</nonet.repeat>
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
                            <excludes combine.self="override">
                                <exclude>*IT</exclude>
                            </excludes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

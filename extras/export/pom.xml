<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.nonet</groupId>
        <artifactId>nonet-parent</artifactId>
        <version>0.1.0-SNAPSHOT</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>nonet-export</artifactId>
    <name>Nonet export</name>
    <description>Turns the recorded commands of a cluster into a JUnit test or a shell script.</description>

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
            <artifactId>nonet-reports</artifactId>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-jobs</artifactId>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-commands</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
        </dependency>
        <dependency>
            <groupId>org.assertj</groupId>
            <artifactId>assertj-core</artifactId>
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
                        <!-- A record of commands, for the tests of other modules. -->
                        <id>tests</id>
                        <goals>
                            <goal>test-jar</goal>
                        </goals>
                        <configuration>
                            <includes>
                                <include>**/Testing*</include>
                            </includes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

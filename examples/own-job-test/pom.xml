<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <groupId>com.example</groupId>
    <artifactId>own-job-test</artifactId>
    <version>1</version>
    <name>A job file of one's own, tested on a real cluster</name>

    <properties>
        <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
        <maven.compiler.release>17</maven.compiler.release>
        <!-- Ryuk, a container of Testcontainers, removes what a killed test run leaves behind. Set this to true if its
             image can be pulled. Otherwise "nonet sweep" does the same. -->
        <nonet.ryuk>false</nonet.ryuk>
    </properties>

    <dependencies>
        <!-- Includes the cluster (nonet-harness-core), faults (nonet-chaos), JUnit, AssertJ and Awaitility. -->
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-scenarios</artifactId>
            <version>0.1.0-SNAPSHOT</version>
            <scope>test</scope>
        </dependency>
        <!-- For @Testcontainers and @Container. Tests with @NonetTest do not need it. -->
        <dependency>
            <groupId>org.testcontainers</groupId>
            <artifactId>testcontainers-junit-jupiter</artifactId>
            <version>2.0.5</version>
            <scope>test</scope>
        </dependency>
        <!-- Prints Nonet's messages about a failed test: the command that repeats it, and where to find its evidence. -->
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-simple</artifactId>
            <version>2.0.20</version>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <version>3.6.1</version>
                <configuration>
                    <systemPropertyVariables>
                        <!-- Each test gets a folder here, with what was observed and, after a failure, the logs. -->
                        <nonet.runs>${project.build.directory}/runs</nonet.runs>
                        <nonet.ryuk>${nonet.ryuk}</nonet.ryuk>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-compiler-plugin</artifactId>
                <version>3.14.1</version>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-resources-plugin</artifactId>
                <version>3.3.1</version>
            </plugin>
        </plugins>
    </build>
</project>

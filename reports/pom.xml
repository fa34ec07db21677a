<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.nonet</groupId>
        <artifactId>nonet-parent</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>
    <artifactId>nonet-reports</artifactId>
    <name>Nonet reports</name>
    <description>From the record of a run to what a person looks at and what other programs read.</description>

    <dependencies>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-harness-core</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
        </dependency>
        <dependency>
            <groupId>gg.jte</groupId>
            <artifactId>jte-runtime</artifactId>
        </dependency>
        <dependency>
            <groupId>org.hdrhistogram</groupId>
            <artifactId>HdrHistogram</artifactId>
        </dependency>
        <dependency>
            <groupId>org.opentest4j.reporting</groupId>
            <artifactId>open-test-reporting-events</artifactId>
        </dependency>
        <dependency>
            <groupId>org.opentest4j.reporting</groupId>
            <artifactId>open-test-reporting-schema</artifactId>
        </dependency>
        <!-- The chart library. Its script and style sheet become part of each page. -->
        <dependency>
            <groupId>org.webjars.npm</groupId>
            <artifactId>uplot</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>org.opentest4j.reporting</groupId>
            <artifactId>open-test-reporting-tooling-core</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.networknt</groupId>
            <artifactId>json-schema-validator</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.assertj</groupId>
            <artifactId>assertj-core</artifactId>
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
    </dependencies>
</project>

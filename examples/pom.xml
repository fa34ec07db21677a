<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.nonet</groupId>
        <artifactId>nonet-parent</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>
    <artifactId>nonet-examples</artifactId>
    <packaging>pom</packaging>
    <name>Nonet examples</name>
    <description>Builds the example projects as their users would: by a Maven of their own, with the installed artifacts.</description>

    <dependencies>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-bom</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-trial</artifactId>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-invoker-plugin</artifactId>
                <version>3.11.0</version>
                <configuration>
                    <projectsDirectory>${project.basedir}</projectsDirectory>
                    <pomIncludes>
                        <pomInclude>*/pom.xml</pomInclude>
                        <pomInclude>class-paths/*/pom.xml</pomInclude>
                    </pomIncludes>
                    <!-- They are built in place, since some share files. -->
                    <logDirectory>${project.build.directory}/logs</logDirectory>
                    <!-- The artifacts of this build are installed here, not in the user's own Maven repository. -->
                    <localRepositoryPath>${project.build.directory}/local-repository</localRepositoryPath>
                    <settingsFile>${project.basedir}/settings.xml</settingsFile>
                    <mergeUserSettings>true</mergeUserSettings>
                    <goals>
                        <goal>verify</goal>
                    </goals>
                    <properties>
                        <failIfNoTests>true</failIfNoTests>
                        <nonet.ryuk>${nonet.ryuk}</nonet.ryuk>
                        <nonet.runs>target/runs</nonet.runs>
                        <argLine>${argLine}</argLine>
                    </properties>
                    <mavenOpts>-XX:TieredStopAtLevel=1</mavenOpts>
                    <streamLogsOnFailures>true</streamLogsOnFailures>
                    <failIfNoProjects>true</failIfNoProjects>
                    <skipInstallation>${skipExamples}</skipInstallation>
                    <skipInvocation>${skipExamples}</skipInvocation>
                </configuration>
                <executions>
                    <execution>
                        <id>examples</id>
                        <goals>
                            <goal>install</goal>
                            <goal>run</goal>
                        </goals>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <properties>
        <nonet.ryuk>false</nonet.ryuk>
        <skipExamples>true</skipExamples>
    </properties>

    <profiles>
        <profile>
            <id>all</id>
            <properties>
                <skipExamples>${skipScenarios}</skipExamples>
            </properties>
            <dependencies>
                <!-- Only for the order: the example launches a cluster, which should not be a further lane. -->
                <dependency>
                    <groupId>io.nonet</groupId>
                    <artifactId>nonet-cluster-tests</artifactId>
                    <version>${project.version}</version>
                    <type>pom</type>
                    <scope>test</scope>
                    <exclusions>
                        <exclusion>
                            <groupId>*</groupId>
                            <artifactId>*</artifactId>
                        </exclusion>
                    </exclusions>
                </dependency>
            </dependencies>
        </profile>
    </profiles>
</project>

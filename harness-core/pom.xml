<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.nonet</groupId>
        <artifactId>nonet-parent</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>
    <artifactId>nonet-harness-core</artifactId>
    <name>Nonet harness core</name>
    <description>The running cluster: machines, boot, clients, observations, the Docker provisioner and the JUnit extension.</description>

    <dependencies>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-topology</artifactId>
        </dependency>
        <!-- For like. The harness finds it as a service, and works without it. -->
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-agent-files</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-annotations</artifactId>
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
            <groupId>com.fasterxml.jackson.datatype</groupId>
            <artifactId>jackson-datatype-jsr310</artifactId>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.datatype</groupId>
            <artifactId>jackson-datatype-jdk8</artifactId>
        </dependency>
        <dependency>
            <groupId>com.squareup.okhttp3</groupId>
            <artifactId>okhttp-jvm</artifactId>
            <!-- The jar has a copy of it: see own-copies below. -->
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.squareup.okhttp3</groupId>
            <artifactId>okhttp-tls</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.awaitility</groupId>
            <artifactId>awaitility</artifactId>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <dependency>
            <groupId>org.testcontainers</groupId>
            <artifactId>testcontainers</artifactId>
        </dependency>
        <dependency>
            <groupId>com.github.docker-java</groupId>
            <artifactId>docker-java-core</artifactId>
            <!-- The jar has a copy of it: see own-copies below. -->
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.bouncycastle</groupId>
            <artifactId>bcpg-jdk18on</artifactId>
        </dependency>
        <dependency>
            <groupId>com.github.docker-java</groupId>
            <artifactId>docker-java-transport</artifactId>
        </dependency>
        <dependency>
            <groupId>com.github.docker-java</groupId>
            <artifactId>docker-java-transport-zerodep</artifactId>
        </dependency>
        <dependency>
            <groupId>org.immutables</groupId>
            <artifactId>value-annotations</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.apache.ant</groupId>
            <artifactId>ant</artifactId>
        </dependency>
        <!-- For Testcontainers, if a BOM gives it commons-compress 1.26.0: that needs this, and does not bring it. -->
        <dependency>
            <groupId>commons-codec</groupId>
            <artifactId>commons-codec</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter-api</artifactId>
            <!-- Only the JUnit extension needs it, and projects that use the extension have it. Commands do not need it. -->
            <optional>true</optional>
        </dependency>
        <!-- Only JUnit's launcher loads the class that needs these two. -->
        <dependency>
            <groupId>org.junit.platform</groupId>
            <artifactId>junit-platform-launcher</artifactId>
            <optional>true</optional>
        </dependency>
        <dependency>
            <groupId>org.junit.platform</groupId>
            <artifactId>junit-platform-engine</artifactId>
            <optional>true</optional>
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
        <dependency>
            <groupId>com.squareup.okhttp3</groupId>
            <artifactId>mockwebserver3</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>com.tngtech.archunit</groupId>
            <artifactId>archunit-junit6</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <resources>
            <resource>
                <directory>src/main/resources</directory>
            </resource>
            <!-- The sources of the machine image, so that the library alone can build it. -->
            <resource>
                <directory>../images</directory>
                <targetPath>io/nonet/image/internal/images</targetPath>
            </resource>
        </resources>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-javadoc-plugin</artifactId>
                <configuration>
                    <!-- For the copies of OkHttp and docker-java, which have no sources. -->
                    <additionalDependencies>
                        <additionalDependency>
                            <groupId>${project.groupId}</groupId>
                            <artifactId>${project.artifactId}</artifactId>
                            <version>${project.version}</version>
                        </additionalDependency>
                    </additionalDependencies>
                </configuration>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-antrun-plugin</artifactId>
                <dependencies>
                    <dependency>
                        <groupId>org.pantsbuild</groupId>
                        <artifactId>jarjar</artifactId>
                        <version>1.7.2</version>
                        <exclusions>
                            <exclusion>
                                <groupId>org.apache.maven</groupId>
                                <artifactId>*</artifactId>
                            </exclusion>
                        </exclusions>
                    </dependency>
                </dependencies>
                <executions>
                    <execution>
                        <!-- OkHttp 4 and 5 have the same classes in artifacts of different names, so a build keeps both, and Nonet's would
                             hide the user's. And the user's Testcontainers chooses the version of docker-java's API, which only the same version
                             of its core fits. The copies are made before the compiler runs, so that all modules can name their classes. -->
                        <id>own-copies</id>
                        <phase>generate-resources</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target xmlns:unless="ant:unless">
                                <property name="copy" location="${project.build.directory}/okhttp-${okhttp.version}-docker-java-${docker-java.version}.zip" />
                                <available property="isCopied" file="${copy}" />
                                <sequential unless:set="isCopied">
                                    <delete dir="${project.build.outputDirectory}/nonet" />
                                    <taskdef name="jarjar" classname="org.pantsbuild.jarjar.JarJarTask" />
                                    <jarjar destfile="${copy}.part">
                                        <zipfileset src="${com.squareup.okhttp3:okhttp-jvm:jar}" includes="okhttp3/**/*.class" />
                                        <zipfileset src="${com.squareup.okio:okio-jvm:jar}" includes="okio/**/*.class" />
                                        <zipfileset src="${org.jetbrains.kotlin:kotlin-stdlib:jar}" includes="kotlin/**/*.class" />
                                        <zipfileset src="${com.github.docker-java:docker-java-api:jar}" includes="com/**/*.class" />
                                        <zipfileset src="${com.github.docker-java:docker-java-core:jar}" includes="com/**/*.class" />
                                        <zipfileset src="${com.google.guava:guava:jar}" includes="com/**/*.class" />
                                        <zipfileset src="${commons-io:commons-io:jar}" includes="org/**/*.class" />
                                        <zipfileset src="${org.apache.commons:commons-lang3:jar}" includes="org/**/*.class" />
                                        <rule pattern="com.github.dockerjava.api.**" result="nonet.internal.@0" />
                                        <rule pattern="com.github.dockerjava.core.**" result="nonet.internal.@0" />
                                        <rule pattern="com.google.common.**" result="nonet.internal.@0" />
                                        <rule pattern="org.apache.commons.io.**" result="nonet.internal.@0" />
                                        <rule pattern="org.apache.commons.lang3.**" result="nonet.internal.@0" />
                                        <!-- Of the other libraries, only the classes that these use. -->
                                        <keep pattern="okhttp3.**" />
                                        <keep pattern="okio.**" />
                                        <keep pattern="kotlin.**" />
                                        <keep pattern="com.github.dockerjava.**" />
                                        <rule pattern="okhttp3.**" result="nonet.internal.@0" />
                                        <rule pattern="okio.**" result="nonet.internal.@0" />
                                        <rule pattern="kotlin.**" result="nonet.internal.@0" />
                                    </jarjar>
                                    <move file="${copy}.part" tofile="${copy}" />
                                </sequential>
                                <unzip src="${copy}" dest="${project.build.outputDirectory}" overwrite="false">
                                    <patternset includes="nonet/**" />
                                </unzip>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>declared-is-used</id>
                        <configuration>
                            <ignoredDependencies>
                                <!-- The copy of docker-java names these. Testcontainers and nonet-topology bring those that it loads. -->
                                <dependency>com.google.errorprone:error_prone_annotations</dependency>
                                <dependency>com.google.j2objc:j2objc-annotations</dependency>
                                <dependency>org.apache.commons:commons-compress</dependency>
                                <dependency>org.bouncycastle:bcpkix-jdk18on</dependency>
                                <dependency>org.bouncycastle:bcprov-jdk18on</dependency>
                                <!-- Testcontainers has it in its signatures, and brings it. -->
                                <dependency>com.github.docker-java:docker-java-api</dependency>
                            </ignoredDependencies>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- A fake cluster without machines, for the tests of other modules. -->
                        <id>standing-cluster</id>
                        <goals>
                            <goal>test-jar</goal>
                        </goals>
                        <configuration>
                            <includes>
                                <include>io/nonet/cluster/testing/**</include>
                                <include>io/nonet/stream/internal/LocalStreams*</include>
                            </includes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

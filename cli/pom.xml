<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.nonet</groupId>
        <artifactId>nonet-parent</artifactId>
        <version>0.1.0-SNAPSHOT</version>
    </parent>
    <artifactId>nonet-cli</artifactId>
    <name>Nonet command line</name>
    <description>The nonet command: launches clusters, shows them, works on them, removes them.</description>

    <dependencies>
        <!-- First on the class path, because the JVM always has to look up its classes there: they are too old for a class
             archive. -->
        <dependency>
            <groupId>info.picocli</groupId>
            <artifactId>picocli</artifactId>
        </dependency>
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
            <artifactId>nonet-cloud-adapter-do</artifactId>
            <scope>runtime</scope>
        </dependency>
        <!-- The commands bring most of these anyway. The tests of this module use them, too. -->
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-reports</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-jobs</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-trial</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-pipeline</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-scenarios</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-commands</artifactId>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-checker-commands</artifactId>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-histories</artifactId>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-export</artifactId>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-drills</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-procedures</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.platform</groupId>
            <artifactId>junit-platform-engine</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.platform</groupId>
            <artifactId>junit-platform-launcher</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>com.fasterxml.jackson.core</groupId>
            <artifactId>jackson-databind</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>org.awaitility</groupId>
            <artifactId>awaitility</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-simple</artifactId>
            <version>${slf4j.version}</version>
            <scope>runtime</scope>
        </dependency>
        <!-- Scenarios need these two. -->
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter</artifactId>
        </dependency>
        <dependency>
            <groupId>org.assertj</groupId>
            <artifactId>assertj-core</artifactId>
            <scope>runtime</scope>
        </dependency>
        <!-- Scenarios need these, too, and so does the test that opens the dashboard in a browser. -->
        <dependency>
            <groupId>org.seleniumhq.selenium</groupId>
            <artifactId>selenium-api</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>org.seleniumhq.selenium</groupId>
            <artifactId>selenium-remote-driver</artifactId>
            <scope>runtime</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-cloud-adapter-do</artifactId>
            <version>${project.version}</version>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-trial</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-pipeline</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <!-- A fake cluster without machines, for tests. -->
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-harness-core</artifactId>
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
            <groupId>io.nonet</groupId>
            <artifactId>nonet-commands</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-export</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <finalName>nonet</finalName>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <configuration>
                    <archive>
                        <manifest>
                            <mainClass>io.nonet.cli.Main</mainClass>
                            <addClasspath>true</addClasspath>
                            <classpathPrefix>lib/</classpathPrefix>
                            <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
                        </manifest>
                        <!-- Loading native code prints a warning without it. docker-java uses JNA. -->
                        <manifestEntries>
                            <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                        </manifestEntries>
                    </archive>
                </configuration>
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
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>lib</id>
                        <phase>package</phase>
                        <goals>
                            <goal>copy-dependencies</goal>
                        </goals>
                        <configuration>
                            <includeScope>runtime</includeScope>
                            <excludeGroupIds>org.bouncycastle</excludeGroupIds>
                            <outputDirectory>${project.build.directory}/lib</outputDirectory>
                            <useBaseVersion>true</useBaseVersion>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- Removes the signatures from BouncyCastle's jars. The JVM puts no class of a signed jar into a
                             class archive, and checks the signature of each class that it loads. As a library BouncyCastle
                             works without a signature. Ant creates the jars only once: a class archive is useless if a jar
                             is newer. -->
                        <id>unsign</id>
                        <phase>package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <macrodef name="unsign">
                                    <attribute name="name" />
                                    <sequential>
                                        <jar destfile="${project.build.directory}/lib/@{name}-${bouncycastle.version}.jar">
                                            <zipfileset src="${org.bouncycastle:@{name}:jar}" excludes="META-INF/MANIFEST.MF META-INF/*.SF META-INF/*.DSA META-INF/*.RSA META-INF/*.EC" />
                                            <manifest>
                                                <attribute name="Multi-Release" value="true" />
                                            </manifest>
                                        </jar>
                                    </sequential>
                                </macrodef>
                                <unsign name="bcprov-jdk18on" />
                                <unsign name="bcpg-jdk18on" />
                                <unsign name="bcpkix-jdk18on" />
                                <unsign name="bcutil-jdk18on" />
                                <!-- The script nonet builds the program again if a source file is newer than this file. -->
                                <touch file="${project.build.directory}/nonet.built" />
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-assembly-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- The release archive, nonet-<version>.tar.gz. -->
                        <id>archive</id>
                        <phase>package</phase>
                        <goals>
                            <goal>single</goal>
                        </goals>
                        <configuration>
                            <finalName>nonet-${project.version}</finalName>
                            <appendAssemblyId>false</appendAssemblyId>
                            <attach>false</attach>
                            <tarLongFileMode>posix</tarLongFileMode>
                            <descriptors>
                                <descriptor>src/main/assembly/archive.xml</descriptor>
                            </descriptors>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.vafer</groupId>
                <artifactId>jdeb</artifactId>
                <version>1.15</version>
                <executions>
                    <execution>
                        <!-- The same files as a Debian package. -->
                        <id>debian-package</id>
                        <phase>package</phase>
                        <goals>
                            <goal>jdeb</goal>
                        </goals>
                        <configuration>
                            <skip>${assembly.skipAssembly}</skip>
                            <attach>false</attach>
                            <!-- Nearly all files are jars, which are already compressed. -->
                            <compression>none</compression>
                            <controlDir>${project.basedir}/src/main/deb</controlDir>
                            <deb>${project.build.directory}/nonet_${project.version}_all.deb</deb>
                            <dataSet>
                                <data>
                                    <type>archive</type>
                                    <src>${project.build.directory}/nonet-${project.version}.tar.gz</src>
                                    <mapper>
                                        <type>perm</type>
                                        <strip>1</strip>
                                        <prefix>/usr/share/nonet</prefix>
                                        <uid>0</uid>
                                        <gid>0</gid>
                                        <user>root</user>
                                        <group>root</group>
                                    </mapper>
                                </data>
                                <data>
                                    <type>link</type>
                                    <symlink>true</symlink>
                                    <linkName>/usr/bin/nonet</linkName>
                                    <linkTarget>/usr/share/nonet/bin/nonet</linkTarget>
                                </data>
                            </dataSet>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-failsafe-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- Tests the packaged command on a real cluster. -->
                        <id>commands</id>
                        <goals>
                            <goal>integration-test</goal>
                            <goal>verify</goal>
                        </goals>
                        <configuration>
                            <skipITs>${skipCommandTests}</skipITs>
                            <excludes>
                                <exclude>*Scenario, *Droplet*IT</exclude>
                            </excludes>
                            <environmentVariables>
                                <TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED>
                            </environmentVariables>
                            <systemPropertyVariables>
                                <nonet.jar>${project.build.directory}/nonet.jar</nonet.jar>
                            </systemPropertyVariables>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- Tests the packaged command on containers that stand in for droplets. -->
                        <id>droplets</id>
                        <goals>
                            <goal>integration-test</goal>
                            <goal>verify</goal>
                        </goals>
                        <configuration>
                            <skipITs>${skipDropletContainers}</skipITs>
                            <excludes>
                                <!-- Every class that is not named Droplet…; Failsafe allows no negation here. -->
                                <exclude>%regex[.*/([^D/]|D[^r/])[^/]*]</exclude>
                            </excludes>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <properties>
        <documentationPhase>${programDocumentationPhase}</documentationPhase>
        <!-- If true, skips the release archive and the Debian package, which the program itself does not need. -->
        <assembly.skipAssembly>false</assembly.skipAssembly>
        <skipCommandTests>${skipScenarios}</skipCommandTests>
    </properties>

    <profiles>
        <!-- Also makes the release archive with a Java runtime of its own, for this computer's platform. -->
        <profile>
            <id>standalone</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.codehaus.mojo</groupId>
                        <artifactId>exec-maven-plugin</artifactId>
                        <version>3.8.1</version>
                        <executions>
                            <execution>
                                <id>archive-with-runtime</id>
                                <phase>package</phase>
                                <goals>
                                    <goal>exec</goal>
                                </goals>
                                <configuration>
                                    <executable>${project.basedir}/src/main/assembly/add-runtime</executable>
                                    <arguments>
                                        <argument>${java.home}</argument>
                                        <argument>${project.build.directory}</argument>
                                        <argument>${project.version}</argument>
                                    </arguments>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <!-- Runs the tests of droplets on the real DigitalOcean instead of containers, which costs some cents. Without a
             token, it prints that nothing was tested. -->
        <profile>
            <id>digitalocean</id>
            <build>
                <plugins>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-antrun-plugin</artifactId>
                        <version>3.1.0</version>
                        <executions>
                            <execution>
                                <id>token</id>
                                <phase>pre-integration-test</phase>
                                <goals>
                                    <goal>run</goal>
                                </goals>
                                <configuration>
                                    <exportAntProperties>true</exportAntProperties>
                                    <target>
                                        <property environment="env" />
                                        <condition property="skipITs" value="true">
                                            <or>
                                                <not>
                                                    <isset property="env.DIGITALOCEAN_TOKEN" />
                                                </not>
                                                <equals arg1="${env.DIGITALOCEAN_TOKEN}" arg2="" trim="true" />
                                            </or>
                                        </condition>
                                        <condition property="live" value="DigitalOcean: DIGITALOCEAN_TOKEN is not set, so nothing was tried on the real API. Make a token with the scopes in docs/droplets.md, and export it as DIGITALOCEAN_TOKEN." else="DigitalOcean: launching a cluster on the account of DIGITALOCEAN_TOKEN, working on it, and removing it.">
                                            <isset property="skipITs" />
                                        </condition>
                                        <echo level="warning" message="${live}" />
                                    </target>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                    <plugin>
                        <groupId>org.apache.maven.plugins</groupId>
                        <artifactId>maven-failsafe-plugin</artifactId>
                        <executions>
                            <execution>
                                <id>live</id>
                                <goals>
                                    <goal>integration-test</goal>
                                    <goal>verify</goal>
                                </goals>
                                <configuration>
                                    <includes>
                                        <include>**/LiveDropletsIT.java</include>
                                    </includes>
                                    <failIfNoTests>true</failIfNoTests>
                                </configuration>
                            </execution>
                        </executions>
                    </plugin>
                </plugins>
            </build>
        </profile>
        <profile>
            <!-- -Dit.test selects scenarios. Without this profile, the tests of commands would find nothing to run, and
                 fail. -->
            <id>some-scenarios-only</id>
            <activation>
                <property>
                    <name>it.test</name>
                </property>
            </activation>
            <properties>
                <skipCommandTests>true</skipCommandTests>
            </properties>
        </profile>
        <profile>
            <id>some-groups-only</id>
            <activation>
                <property>
                    <name>groups</name>
                </property>
            </activation>
            <properties>
                <!-- No test in a group needs the release archive. -->
                <assembly.skipAssembly>true</assembly.skipAssembly>
            </properties>
        </profile>
    </profiles>
</project>

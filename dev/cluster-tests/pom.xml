<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.nonet</groupId>
        <artifactId>nonet-parent</artifactId>
        <version>0.1.0-SNAPSHOT</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>nonet-cluster-tests</artifactId>
    <packaging>pom</packaging>
    <name>Nonet tests on containers</name>
    <description>Runs the scenarios, and the classes of all modules that are named …IT, in lanes side by side.</description>

    <properties>
        <ryuk.disabled>true</ryuk.disabled>
        <clusterReports>${project.build.directory}/failsafe-reports</clusterReports>
        <skipRunIndex>${skipLanes}</skipRunIndex>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-cli</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-cli</artifactId>
            <version>${project.version}</version>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-scenarios</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-scenarios</artifactId>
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
            <artifactId>nonet-cloud-adapter-do</artifactId>
            <version>${project.version}</version>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <!-- A test-jar brings no dependencies, so here are those that these tests have. -->
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-harness-core</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-topology</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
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
        <!-- Only for the order: no compiler takes the processors from a cluster. -->
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-bench</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-drills</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-histories</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-histories</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.nonet</groupId>
            <artifactId>nonet-commands</artifactId>
            <type>test-jar</type>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- Failsafe takes the order from its own statistics, so this writes them. -->
                        <id>longest-first</id>
                        <phase>pre-integration-test</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <skip>${skipLanes}</skip>
                            <exportAntProperties>true</exportAntProperties>
                            <target unless="skipITs">
                                <!-- The group smoke needs no other images than this class. -->
                                <condition property="chosen" value="LeaderElectionScenario">
                                    <equals arg1="${groups}" arg2="smoke" />
                                </condition>
                                <condition property="chosen" value="${it.test}" else="${clusterTests}">
                                    <isset property="it.test" />
                                </condition>
                                <exec executable="${project.basedir}/prepare" resultproperty="prepared" taskname="nonet">
                                    <arg value="images" />
                                    <arg value="${chosen}" />
                                    <arg value="${allClusterTests}" />
                                </exec>
                                <fail message="The images cannot be made; see the reason above.${line.separator}${withoutDocker}">
                                    <condition>
                                        <isfailure code="${prepared}" />
                                    </condition>
                                </fail>
                                <!-- An engine may build images and yet run no cluster, as a rootless one does. Each test would fail at that. -->
                                <java jar="${maven.multiModuleProjectDirectory}/cli/target/nonet.jar" fork="true" outputproperty="findings" resultproperty="doctor">
                                    <jvmarg value="-XX:TieredStopAtLevel=1" />
                                    <arg value="doctor" />
                                </java>
                                <fail message="This host cannot run a cluster:${line.separator}${findings}${line.separator}${withoutDocker}">
                                    <condition>
                                        <isfailure code="${doctor}" />
                                    </condition>
                                </fail>
                                <!-- Ant keeps a value that -Dlanes has set. -->
                                <exec executable="${project.basedir}/lanes" outputproperty="lanes" failonerror="true" />
                                <echo level="info" message="The tests on containers run in ${lanes} lanes; -Dlanes=N chooses another number." />
                                <exec executable="awk" output="${project.basedir}/.surefire-durations" failonerror="true">
                                    <arg value='{ print "1," $1 "000," $2 ",all" }' />
                                    <arg file="durations.tsv" />
                                </exec>
                                <!-- An execution replaces the statistics that it has read, so each gets its own. -->
                                <copy file="${project.basedir}/.surefire-durations" tofile="${project.basedir}/.surefire-trials" overwrite="true" />
                                <copy file="${project.basedir}/.surefire-durations" tofile="${project.basedir}/.surefire-scenarios" overwrite="true" />
                                <delete dir="${project.build.directory}/failsafe-reports" />
                                <!-- Without this folder, the goal "verify" says that there are no tests. -->
                                <mkdir dir="${project.build.testOutputDirectory}" />
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <id>name-skipped-tests</id>
                        <phase>post-integration-test</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <skip>${skipTests}</skip>
                            <target>
                                <apply executable="${project.basedir}/skipped" parallel="true" type="dir" failonerror="true" taskname="nonet">
                                    <arg value="${clusterReports}" />
                                    <dirset dir="${maven.multiModuleProjectDirectory}" includes="*/target/surefire-reports,*/*/target/surefire-reports" />
                                </apply>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-failsafe-plugin</artifactId>
                <configuration>
                    <skip>${skipLanes}</skip>
                    <dependenciesToScan>
                        <dependency>io.nonet:nonet-scenarios</dependency>
                        <dependency>io.nonet:nonet-drills</dependency>
                        <dependency>io.nonet:nonet-histories</dependency>
                        <dependency>io.nonet:nonet-trial:test-jar</dependency>
                        <dependency>io.nonet:nonet-cloud-adapter-do:test-jar</dependency>
                        <dependency>io.nonet:nonet-cli:test-jar</dependency>
                    </dependenciesToScan>
                    <reportsDirectory>${clusterReports}</reportsDirectory>
                    <!-- LiveDropletsIT needs the real DigitalOcean. -->
                    <test>${clusterTests}, !LiveDropletsIT</test>
                    <!-- A class gets a JVM and clusters of its own, so it does the same in every selection of tests. -->
                    <reuseForks>false</reuseForks>
                    <environmentVariables>
                        <!-- As in the module scenarios, which says why. -->
                        <TESTCONTAINERS_RYUK_DISABLED>${ryuk.disabled}</TESTCONTAINERS_RYUK_DISABLED>
                    </environmentVariables>
                    <systemPropertyVariables>
                        <nonet.runs>${maven.multiModuleProjectDirectory}/runs</nonet.runs>
                        <nonet.jar>${maven.multiModuleProjectDirectory}/cli/target/nonet.jar</nonet.jar>
                        <nonet.repeat>./mvnw verify -DclusterTests={test} -Dnonet.seed={seed}{versions}</nonet.repeat>
                    </systemPropertyVariables>
                </configuration>
                <executions>
                    <execution>
                        <!-- Tests with this tag launch several clusters or try many jobs at once, which fills two cores. -->
                        <id>alone</id>
                        <goals>
                            <goal>integration-test</goal>
                        </goals>
                        <configuration>
                            <groups>alone</groups>
                            <forkCount>1</forkCount>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- A trial gives no verdict on a busy host, and the other tests keep two cores busy. -->
                        <id>trials</id>
                        <goals>
                            <goal>integration-test</goal>
                        </goals>
                        <configuration>
                            <groups>trial</groups>
                            <forkCount>${lanes}</forkCount>
                            <runOrder>balanced</runOrder>
                            <runOrderStatisticsFileChecksum>trials</runOrderStatisticsFileChecksum>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- Scenarios leave a cluster as they found it, so those of a lane share one, as in nonet scenario run. -->
                        <id>scenarios</id>
                        <goals>
                            <goal>integration-test</goal>
                        </goals>
                        <configuration>
                            <groups>scenario</groups>
                            <forkCount>${lanes}</forkCount>
                            <reuseForks>true</reuseForks>
                            <runOrder>balanced</runOrder>
                            <runOrderStatisticsFileChecksum>scenarios</runOrderStatisticsFileChecksum>
                        </configuration>
                    </execution>
                    <execution>
                        <id>lanes</id>
                        <goals>
                            <goal>integration-test</goal>
                            <goal>verify</goal>
                        </goals>
                        <configuration>
                            <excludedGroups>alone,trial,scenario</excludedGroups>
                            <forkCount>${lanes}</forkCount>
                            <runOrder>balanced</runOrder>
                            <runOrderStatisticsFileChecksum>durations</runOrderStatisticsFileChecksum>
                            <failIfNoTests>true</failIfNoTests>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

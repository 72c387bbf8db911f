#!/bin/bash
# info.picocli:picocli 4.7.7, on Temurin 25.0.3. JAVA_HOME must name the JDK.
#
# picocli's class files have the version of Java 5, and the JVM leaves such classes out of a dynamic class-data
# archive. A program's own classes then come from the archive, but picocli is read and verified at every start.
# deploy/packaging/AddStackMaps.java works around it.
#
# Output seen:
#   Hello source: shared
#   picocli.CommandLine source: file
set -euo pipefail
bin=${JAVA_HOME:?}/bin
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=info.picocli:picocli:4.7.7 \
  -DoutputDirectory=. >setup.log 2>&1 || { cat setup.log; exit 1; }
cat >Hello.java <<'JAVA'
@picocli.CommandLine.Command
public class Hello {
  public static void main(String[] args) {
    new picocli.CommandLine(new Hello()).parseArgs(args);
  }
}
JAVA
"$bin/javac" -cp picocli-4.7.7.jar Hello.java
"$bin/jar" -cf hello.jar Hello.class
hello() { "$bin/java" -cp hello.jar:picocli-4.7.7.jar "$@" Hello; }
hello -XX:ArchiveClassesAtExit=hello.jsa >dump.log
seen=$(hello -XX:SharedArchiveFile=hello.jsa -Xlog:class+load::none | grep -oE '^(Hello|picocli\.CommandLine) source: [a-z]+' | LC_ALL=C sort)
echo "$seen"
[ "$seen" = $'Hello source: shared\npicocli.CommandLine source: file' ]

#!/bin/bash
# Temurin 25.0.3, with info.picocli:picocli 4.7.7 as a jar that the program never uses. JAVA_HOME must name the JDK.
# It needs strace.
#
# System.exit looks for a logging service, and so opens every jar on the class path. Returning from main opens none.
# A short command with many jars pays for that at every run. app/Main.java returns where it can.
#
# Output seen:
#   return: unopened
#   exit: opened
set -euo pipefail
bin=${JAVA_HOME:?}/bin
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=info.picocli:picocli:4.7.7 \
  -DoutputDirectory=. >setup.log 2>&1 || { cat setup.log; exit 1; }
cat >End.java <<'JAVA'
public class End {
  public static void main(String[] args) {
    if (args[0].equals("exit")) {
      System.exit(0);
    }
  }
}
JAVA
"$bin/javac" End.java
seen=$(for way in return exit; do
  strace -f -e trace=openat -o calls "$bin/java" -cp .:picocli-4.7.7.jar End $way
  if grep -q picocli calls; then echo "$way: opened"; else echo "$way: unopened"; fi
done)
echo "$seen"
[ "$seen" = $'return: unopened\nexit: opened' ]

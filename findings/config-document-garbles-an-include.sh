#!/bin/bash
# com.typesafe:config 1.4.10.
#
# ConfigDocument promises to keep a file's text. Its render() drops the closing bracket of an include, so that the
# result is no longer valid HOCON.
#
# Output seen:
#   include file("more.conf"
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=com.typesafe:config:1.4.10 \
  -DoutputDirectory=. >setup.log 2>&1 || { cat setup.log; exit 1; }
cat >Render.java <<'JAVA'
import com.typesafe.config.parser.ConfigDocumentFactory;

class Render {
  public static void main(String[] args) {
    System.out.println(ConfigDocumentFactory.parseString("include file(\"more.conf\")").render());
  }
}
JAVA
java -cp config-1.4.10.jar Render.java

#!/bin/bash
# org.pcollections:pcollections 5.0.0.
#
# TreePMap is a NavigableMap, whose lastEntry() returns null if the map is empty. TreePMap throws
# NoSuchElementException instead, so code that is written for the interface works with a TreeMap and not with it.
#
# Output seen:
#   TreeMap: null
#   TreePMap: NoSuchElementException
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=org.pcollections:pcollections:5.0.0 \
  -DoutputDirectory=. >setup.log 2>&1 || { cat setup.log; exit 1; }
cat >Last.java <<'JAVA'
import java.util.*;

class Last {
  static String last(NavigableMap<Long, String> map) {
    try {
      return String.valueOf(map.lastEntry());
    } catch (NoSuchElementException e) {
      return e.getClass().getSimpleName();
    }
  }

  public static void main(String[] args) {
    System.out.println("TreeMap: " + last(new TreeMap<>()));
    System.out.println("TreePMap: " + last(org.pcollections.TreePMap.<Long, String>empty()));
  }
}
JAVA
seen=$(java -cp pcollections-5.0.0.jar Last.java)
echo "$seen"
[ "$seen" = $'TreeMap: null\nTreePMap: NoSuchElementException' ]

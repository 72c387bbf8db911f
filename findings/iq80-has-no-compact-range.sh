#!/bin/bash
# org.iq80.leveldb:leveldb 0.12, compared with org.fusesource.leveldbjni:leveldbjni-all 1.8.
#
# Both libraries implement the interface org.iq80.leveldb.DB, whose compactRange is the way to free the space of deleted
# keys. iq80 declares the method but throws. Code that works with the native engine therefore fails with the fallback.
#
# Output seen:
#   native: compacted
#   iq80: java.lang.UnsupportedOperationException: Not yet implemented
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
for artifact in org.iq80.leveldb:leveldb:0.12 org.iq80.leveldb:leveldb-api:0.12 com.google.guava:guava:21.0 \
  org.fusesource.leveldbjni:leveldbjni-all:1.8; do
  mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=$artifact -DoutputDirectory=. >mvn.log 2>&1 ||
    { cat mvn.log; exit 1; }
done
cat >Compact.java <<'JAVA'
import java.io.File;
import org.iq80.leveldb.*;

class Compact {
  public static void main(String[] args) throws Exception {
    run("native", org.fusesource.leveldbjni.JniDBFactory.factory);
    run("iq80", org.iq80.leveldb.impl.Iq80DBFactory.factory);
  }

  static void run(String name, DBFactory factory) throws Exception {
    try (DB db = factory.open(new File(name), new Options().createIfMissing(true))) {
      db.put("key".getBytes(), "value".getBytes());
      db.delete("key".getBytes());
      db.compactRange("a".getBytes(), "z".getBytes());
      System.out.println(name + ": compacted");
    } catch (UnsupportedOperationException refused) {
      System.out.println(name + ": " + refused);
    }
  }
}
JAVA
seen=$(java -cp leveldb-api-0.12.jar:leveldb-0.12.jar:guava-21.0.jar:leveldbjni-all-1.8.jar Compact.java)
echo "$seen"
[ "$seen" = $'native: compacted\niq80: java.lang.UnsupportedOperationException: Not yet implemented' ]

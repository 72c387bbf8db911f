#!/bin/bash
# org.iq80.leveldb:leveldb 0.12, compared with org.fusesource.leveldbjni:leveldbjni-all 1.8.
#
# A crash during a compaction can leave a write-ahead log whose number is higher than the manifest's file counter.
# That folder is valid, and native LevelDB moves its counter past the log. iq80 does not. It keeps the log after it has
# recovered it, and replays it at each later opening. A value that was overwritten and synced in between comes back.
# This script builds that folder by renaming the log.
#
# Output seen:
#   native: second
#   iq80: first
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
for artifact in org.iq80.leveldb:leveldb:0.12 org.iq80.leveldb:leveldb-api:0.12 com.google.guava:guava:21.0 \
  org.fusesource.leveldbjni:leveldbjni-all:1.8; do
  mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=$artifact -DoutputDirectory=. >mvn.log 2>&1 ||
    { cat mvn.log; exit 1; }
done
cat >Replay.java <<'JAVA'
import java.io.File;
import org.iq80.leveldb.*;

class Replay {
  public static void main(String[] args) throws Exception {
    run("native", org.fusesource.leveldbjni.JniDBFactory.factory);
    run("iq80", org.iq80.leveldb.impl.Iq80DBFactory.factory);
  }

  static void run(String name, DBFactory factory) throws Exception {
    File folder = new File(name);
    Options options = new Options().createIfMissing(true);
    WriteOptions synced = new WriteOptions().sync(true);
    byte[] key = "key".getBytes();
    try (DB db = factory.open(folder, options)) {
      db.put(key, "first".getBytes(), synced);
    }
    folder.listFiles((parent, file) -> file.endsWith(".log"))[0].renameTo(new File(folder, "000040.log"));
    try (DB db = factory.open(folder, options)) {
      db.put(key, "second".getBytes(), synced);
    }
    try (DB db = factory.open(folder, options)) {
      System.out.println(name + ": " + new String(db.get(key)));
    }
  }
}
JAVA
seen=$(java -cp leveldb-api-0.12.jar:leveldb-0.12.jar:guava-21.0.jar:leveldbjni-all-1.8.jar Replay.java)
echo "$seen"
[ "$seen" = $'native: second\niq80: first' ]

#!/bin/bash
# org.iq80.leveldb:leveldb 0.12, whose files org.fusesource.leveldbjni:leveldbjni-all 1.8 then opens.
#
# Both libraries use LevelDB's file format, and the native engine reads a small database of iq80. But when iq80 compacts tables,
# its manifest gives each new table 4 bytes more than the file has. iq80 does not notice. The native engine looks for the
# table's footer at the recorded size, and fails to read it.
#
# Output seen:
#   before a compaction: native finds the key
#   after a compaction: the manifest's sizes exceed the files' by [4]
#   after a compaction: iq80 finds the key
#   after a compaction: native throws DBException
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
for artifact in org.iq80.leveldb:leveldb:0.12 org.iq80.leveldb:leveldb-api:0.12 com.google.guava:guava:21.0 \
  org.fusesource.leveldbjni:leveldbjni-all:1.8; do
  mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=$artifact -DoutputDirectory=. >mvn.log 2>&1 ||
    { cat mvn.log; exit 1; }
done
cat >Sizes.java <<'JAVA'
import java.io.File;
import java.util.TreeSet;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.*;
import org.iq80.leveldb.impl.*;
import org.iq80.leveldb.util.Slices;

class Sizes {
  static final Options OPTIONS = new Options().createIfMissing(true).compressionType(CompressionType.NONE);

  public static void main(String[] args) throws Exception {
    write(new File("flushed"), false);
    read("before a compaction: native", JniDBFactory.factory, new File("flushed"));

    File folder = new File("compacted");
    write(folder, true);
    var versions = new VersionSet(folder, new TableCache(folder, 10, null, true), new InternalKeyComparator(new org.iq80.leveldb.table.BytewiseComparator()));
    versions.recover();
    var excess = new TreeSet<Long>();
    for (FileMetaData table : versions.getCurrent().getFiles().values()) {
      excess.add(table.getFileSize() - new File(folder, Filename.tableFileName(table.getNumber())).length());
    }
    System.out.println("after a compaction: the manifest's sizes exceed the files' by " + excess);
    read("after a compaction: iq80", Iq80DBFactory.factory, folder);
    read("after a compaction: native", JniDBFactory.factory, folder);
  }

  /** Each opening moves the log into a table of level 0. The tables overlap, so a compaction must merge them. */
  static void write(File folder, boolean compact) throws Exception {
    for (int i = 0; i < 2; i++) {
      try (DB db = Iq80DBFactory.factory.open(folder, OPTIONS)) {
        db.put("key".getBytes(), ("value " + i).getBytes());
      }
    }
    try (DbImpl db = new DbImpl(OPTIONS, folder)) {
      if (compact) {
        db.compactRange(0, Slices.wrappedBuffer("a".getBytes()), Slices.wrappedBuffer("z".getBytes()));
      }
    }
  }

  static void read(String title, DBFactory factory, File folder) throws Exception {
    try (DB db = factory.open(folder, OPTIONS)) {
      System.out.println(title + (db.get("key".getBytes()) == null ? " misses the key" : " finds the key"));
    } catch (DBException failure) {
      System.out.println(title + " throws DBException");
    }
  }
}
JAVA
seen=$(java -cp leveldb-api-0.12.jar:leveldb-0.12.jar:guava-21.0.jar:leveldbjni-all-1.8.jar Sizes.java)
echo "$seen"
[ "$seen" = "before a compaction: native finds the key
after a compaction: the manifest's sizes exceed the files' by [4]
after a compaction: iq80 finds the key
after a compaction: native throws DBException" ]

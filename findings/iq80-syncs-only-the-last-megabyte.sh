#!/bin/bash
# org.iq80.leveldb:leveldb 0.12, on Linux with strace.
#
# A write with sync(true) should be durable when it returns. By default, iq80 maps its log a megabyte at a time, and syncs only the
# newest mapping. Any record that crosses into a new mapping is therefore partly unsynced, and a power cut leaves a hole in the log.
# With -Dleveldb.mmap=false, it syncs the whole file.
#
# Output seen, for one synced write of 3,000,000 bytes:
#   mmap=true: msync of 1 MiB
#   mmap=false: fdatasync
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
for artifact in org.iq80.leveldb:leveldb:0.12 org.iq80.leveldb:leveldb-api:0.12 com.google.guava:guava:21.0; do
  mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy -Dartifact=$artifact -DoutputDirectory=. >mvn.log 2>&1 ||
    { cat mvn.log; exit 1; }
done
cat >Write.java <<'JAVA'
import java.io.File;
import org.iq80.leveldb.*;
import org.iq80.leveldb.impl.Iq80DBFactory;

class Write {
  public static void main(String[] args) throws Exception {
    DB db = Iq80DBFactory.factory.open(new File(args[0]), new Options().createIfMissing(true));
    System.out.println("OPENED");
    db.put(new byte[1], new byte[3_000_000], new WriteOptions().sync(true));
    Runtime.getRuntime().halt(0);
  }
}
JAVA
javac -cp '*' Write.java
seen=$(for mmap in true false; do
  strace -f -o calls -e trace=write,msync,fsync,fdatasync java -Dleveldb.mmap=$mmap -cp '*:.' Write $mmap >/dev/null
  sed '1,/OPENED/d' calls | awk -F'[ (,]+' -v mmap=$mmap '$2 ~ /sync$/ {
    print "mmap=" mmap ": " $2 ($2 == "msync" ? " of " int($4 / 1048576) " MiB" : "") }'
done)
echo "$seen"
[ "$seen" = "mmap=true: msync of 1 MiB
mmap=false: fdatasync" ]

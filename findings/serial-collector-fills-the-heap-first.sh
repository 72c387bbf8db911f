#!/bin/bash
# OpenJDK 21 and 25 from conda-forge. Needs micromamba.
#
# The serial collector of Java 21 collects the old generation when it has had to grow, so a program with little live
# data keeps a small heap. That of Java 25 grows the old generation up to -Xmx before it collects it, whatever -Xms says.
# This program never holds more than 16 MB.
#
# Output seen:
#   21: the heap stayed below 256 MiB
#   25: the heap grew beyond 256 MiB
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >Ring.java <<'JAVA'
class Ring {
  public static void main(String[] args) {
    byte[][] ring = new byte[1_000][];
    long most = 0;
    for (int i = 0; i < 60_000; i++) {
      ring[i % ring.length] = new byte[16_000];
      most = Math.max(most, Runtime.getRuntime().totalMemory());
    }
    String result = most > 256 << 20 ? "grew beyond" : "stayed below";
    System.out.println(Runtime.version().feature() + ": the heap " + result + " 256 MiB");
  }
}
JAVA
for version in 21.0.6 25.0.1; do
  micromamba create -qy --no-deps -p "$work/$version" -c conda-forge "openjdk=$version" >setup.log 2>&1 || { cat setup.log; exit 1; }
  "$version/lib/jvm/bin/java" -XX:+UseSerialGC -Xms64m -Xmn16m -Xmx512m Ring.java | tee -a seen
done
[ "$(cat seen)" = $'21: the heap stayed below 256 MiB\n25: the heap grew beyond 256 MiB' ]

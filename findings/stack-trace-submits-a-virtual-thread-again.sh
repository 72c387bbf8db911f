#!/bin/bash
# OpenJDK 25.0.1 from conda-forge. Needs micromamba.
#
# Thread.getStackTrace() is no pure read for a virtual thread that waits for its turn: it hands the thread to its
# scheduler once more. A parked thread is not submitted. A scheduler that draws a delay for each submission, as a
# deterministic simulator does, therefore takes another course when somebody looks at its threads.
#
# Output seen:
#   after a yield: 1 queued
#   after three stack traces: 4 queued
#   parked, after three stack traces: 0 queued
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >Look.java <<'JAVA'
import java.util.*;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;

class Look {
  public static void main(String[] args) throws Exception {
    Deque<Runnable> queue = new ArrayDeque<>();
    var builder = Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder").getDeclaredConstructor(Executor.class);
    builder.setAccessible(true);
    Thread thread = ((Thread.Builder) builder.newInstance((Executor) queue::add)).start(() -> {
      Thread.yield();
      LockSupport.park();
    });
    queue.remove().run();
    System.out.println("after a yield: " + queue.size() + " queued");
    for (int i = 0; i < 3; i++) thread.getStackTrace();
    System.out.println("after three stack traces: " + queue.size() + " queued");
    while (!queue.isEmpty()) queue.remove().run();
    for (int i = 0; i < 3; i++) thread.getStackTrace();
    System.out.println("parked, after three stack traces: " + queue.size() + " queued");
  }
}
JAVA
micromamba create -qy --no-deps -p "$work/jdk" -c conda-forge openjdk=25.0.1 >setup.log 2>&1 || { cat setup.log; exit 1; }
jdk/lib/jvm/bin/java --add-opens=java.base/java.lang=ALL-UNNAMED Look.java | tee seen
[ "$(cat seen)" = $'after a yield: 1 queued\nafter three stack traces: 4 queued\nparked, after three stack traces: 0 queued' ]

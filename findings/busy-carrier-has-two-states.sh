#!/bin/bash
# OpenJDK 25.0.1 from conda-forge. Needs micromamba.
#
# While a platform thread runs a virtual thread, its two sources of a state disagree: ThreadMXBean says that it waits,
# and Thread.getState() that it runs. A simulator's watchdog that asks ThreadMXBean takes a busy step for a blocked one.
#
# Output seen:
#   ThreadInfo: WAITING, getState: RUNNABLE
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >Look.java <<'JAVA'
import java.lang.management.ManagementFactory;

class Look {
  static volatile boolean busy;

  public static void main(String[] args) {
    Thread.startVirtualThread(() -> {
      busy = true;
      while (busy) Thread.onSpinWait();
    });
    while (!busy) Thread.onSpinWait();
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (thread.getClass().getSimpleName().equals("CarrierThread")) {
        var info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
        System.out.println("ThreadInfo: " + info.getThreadState() + ", getState: " + thread.getState());
      }
    }
    busy = false;
  }
}
JAVA
micromamba create -qy --no-deps -p "$work/jdk" -c conda-forge openjdk=25.0.1 >setup.log 2>&1 || { cat setup.log; exit 1; }
jdk/lib/jvm/bin/java -Djdk.virtualThreadScheduler.parallelism=1 Look.java | tee seen
[ "$(cat seen)" = 'ThreadInfo: WAITING, getState: RUNNABLE' ]

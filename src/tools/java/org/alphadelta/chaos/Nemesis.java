package org.alphadelta.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.alphadelta.cli.ExitCodes;
import org.alphadelta.testnet.Ports;
import org.alphadelta.testnet.Postgres;
import org.alphadelta.testnet.SystemCommand;

/** Brings faults upon a clustered validator, and takes them away again. */
final class Nemesis {
  /** So that a database which is replaced lacks signatures. */
  private static final long BLOCKS_FORGOTTEN = 3;

  private static final long BLOCKS_WITH_WRONG_CLOCK = 5;
  private static final Duration HOUR = Duration.ofHours(1);

  /** What was sent before a fault has arrived. */
  private static final Duration UNDER_WAY = Duration.ofMillis(200);

  /** After that a machine without peers has signed whatever it could. */
  private static final Duration LAST_WORDS = Duration.ofSeconds(1);

  private final LiveCluster cluster;
  private final ClusterFindings findings;
  private final Random random;
  private final Duration pause;

  Nemesis(LiveCluster cluster, ClusterFindings findings, Random random, Duration pause) {
    this.cluster = cluster;
    this.findings = findings;
    this.random = random;
    this.pause = pause;
  }

  /**
   * A fault in force.
   *
   * @param since from when on another machine could know of it, by {@link System#nanoTime}
   * @param end takes it away
   */
  record Strike(long since, Runnable end) {}

  /** Returns when the fault is in force, and what was signed before has been seen. */
  Strike strike(MachineFault fault, LiveMachine holder) {
    Strike strike =
        switch (fault) {
          case KILL -> kill(holder);
          case PAUSE -> pause(holder);
          case DATABASE_CUT -> cut(List.of(holder.toDatabase()));
          case PEERS_CUT -> cut(holder.toPeers());
          case DATABASE_RESTART -> restart();
          case DATABASE_RESTORE -> restore();
          case FAILOVER -> failOver();
          case POOLER -> pool(holder);
          case CLOCK -> setClock(holder);
          case FULL_DISK -> fillDisk(holder);
          case SECOND_START -> startAgain(holder);
        };
    sleep(fault == MachineFault.PEERS_CUT ? LAST_WORDS : UNDER_WAY);
    return strike;
  }

  private static Strike now(Runnable end) {
    return new Strike(System.nanoTime(), end);
  }

  private Strike kill(LiveMachine holder) {
    cluster.network().kill(holder.member());
    return now(() -> cluster.start(holder));
  }

  private Strike pause(LiveMachine holder) {
    signal("STOP", holder);
    long wake = System.nanoTime() + pause.toNanos();
    return now(
        () -> {
          sleep(Duration.ofNanos(Math.max(0, wake - System.nanoTime())));
          signal("CONT", holder);
        });
  }

  private void signal(String signal, LiveMachine machine) {
    long pid = cluster.network().pid(machine.member());
    SystemCommand.run(List.of("kill", "-" + signal, String.valueOf(pid)));
  }

  private static Strike cut(List<Relay> ways) {
    ways.forEach(Relay::cut);
    return now(() -> ways.forEach(Relay::heal));
  }

  private Strike restart() {
    cluster.database().kill();
    cluster.database().begin();
    return now(() -> {});
  }

  private Strike restore() {
    cluster.database().save();
    awaitBlocks(BLOCKS_FORGOTTEN);
    cluster.database().restore();
    return now(() -> {});
  }

  private Strike failOver() {
    try (Relay way = Relay.to(cluster.database().port())) {
      Postgres standby = cluster.database().standby(way.port());
      way.cut();
      awaitBlocks(BLOCKS_FORGOTTEN);
      cluster.database().kill();
      standby.promote();
      cluster.useInstead(standby);
      return now(() -> {});
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Strike pool(LiveMachine holder) {
    try {
      PgBouncer pooler = PgBouncer.before(cluster.database().port());
      holder.toDatabase().redirect(pooler.port());
      return now(
          () -> {
            awaitEnd(holder.member(), ExitCodes.USAGE);
            holder.toDatabase().redirect(cluster.database().port());
            pooler.close();
            cluster.start(holder);
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Strike setClock(LiveMachine holder) {
    SettableClock clock = holder.clock().orElseThrow();
    clock.set(random.nextBoolean() ? HOUR : HOUR.negated());
    return now(
        () -> {
          awaitBlocks(BLOCKS_WITH_WRONG_CLOCK);
          clock.set(Duration.ZERO);
        });
  }

  private Strike fillDisk(LiveMachine holder) {
    SmallDisk disk = holder.disk().orElseThrow();
    disk.fill();
    return now(
        () -> {
          awaitEnd(holder.member(), ExitCodes.NO_ROOM);
          disk.free();
          cluster.start(holder);
        });
  }

  /** From a copy of the whole machine as it was in the beginning, with other addresses. */
  private Strike startAgain(LiveMachine holder) {
    LiveMember first = holder.member();
    String name = first.name() + "-again" + random.nextInt(Integer.MAX_VALUE);
    Path home = first.home().resolveSibling(name);
    VictimHome.copy(LiveCluster.spare(first), home);
    List<Integer> ports = Ports.free(2, name.hashCode());
    LiveMember again =
        LiveMember.of(name, home, ports.getFirst(), ports.getLast(), first.address());
    LiveCluster.set(again, "adn.p2p.port", String.valueOf(again.p2pPort()));
    LiveCluster.set(again, "adn.rest.port", String.valueOf(again.restPort()));
    cluster.network().start(again);
    return now(() -> awaitEnd(again, ExitCodes.USAGE));
  }

  private void awaitEnd(LiveMember member, int exitCode) {
    if (findings.await(
            "end of " + member.name(), () -> cluster.network().exitCode(member).isPresent())
        && cluster.network().exitCode(member).orElseThrow() != exitCode) {
      findings.add(
          member.name()
              + " ended with exit code "
              + cluster.network().exitCode(member).orElseThrow()
              + ", expected "
              + exitCode
              + ": "
              + cluster.network().log(member));
    }
  }

  private void awaitBlocks(long more) {
    long before = cluster.height();
    findings.await(more + " blocks", () -> cluster.height() >= before + more);
  }

  private static void sleep(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

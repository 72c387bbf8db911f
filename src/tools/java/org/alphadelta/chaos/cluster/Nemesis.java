package org.alphadelta.chaos.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.PgBouncer;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Postgres;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Relay;
import org.alphadelta.harness.SettableClock;
import org.alphadelta.harness.SmallDisk;
import org.alphadelta.harness.SystemCommand;

/** Injects faults into a validator that runs on several machines, and removes the faults again. */
final class Nemesis {
  /**
   * The number of blocks that pass between copying the database and rolling it back to the copy.
   * The copy therefore lacks the validator's signatures for these blocks.
   */
  private static final long BLOCKS_ROLLED_BACK = 3;

  private static final long BLOCKS_WITH_WRONG_CLOCK = 5;
  private static final Duration HOUR = Duration.ofHours(1);

  /**
   * How long to wait after injecting a fault, so that messages sent before the fault can still
   * arrive.
   */
  private static final Duration IN_FLIGHT = Duration.ofMillis(200);

  private static final String GIVEN_UP = "has given up the seat";
  private static final String DROPPED_OUT = "has dropped out of its cluster";

  private final LiveCluster cluster;
  private final ClusterFindings findings;
  private final Random random;
  private final Duration pause;
  private final LongSupplier signed;

  /**
   * Creates the fault injector. {@code signed} supplies the newest Alpha height at which the
   * validator was seen to sign.
   */
  Nemesis(
      LiveCluster cluster,
      ClusterFindings findings,
      Random random,
      Duration pause,
      LongSupplier signed) {
    this.signed = signed;
    this.cluster = cluster;
    this.findings = findings;
    this.random = random;
    this.pause = pause;
  }

  /**
   * A fault that has been injected and not yet removed.
   *
   * @param since the earliest {@link System#nanoTime} at which the validator's other machines could
   *     detect the fault
   * @param end removes the fault
   */
  record Strike(long since, Runnable end) {}

  /**
   * Injects a fault, and then waits briefly so that votes sent before the fault can still arrive.
   *
   * @param holder the machine that currently signs for the validator
   */
  Strike strike(MachineFault fault, LiveMachine holder) {
    Strike strike =
        switch (fault) {
          case KILL -> kill(holder);
          case PAUSE -> pause(holder);
          case DATABASE_CUT -> cut(List.of(holder.toDatabase()));
          case PEERS_CUT -> cutPeers(holder);
          case DATABASE_RESTART -> restart();
          case MACHINES_CUT -> cutMachines(holder);
          case DATABASE_RESTORE -> restore(Postgres::save);
          case DISK_SNAPSHOT -> restore(Postgres::saveDisk);
          case FAILOVER -> failOver(List.of());
          case HOLDER_AND_PRIMARY -> failOver(List.of(holder));
          case STANDBY_LOST -> loseStandby();
          case TWO_PRIMARIES -> promoteBeside(holder);
          case MOVE -> move(holder);
          case RESTART -> stop(holder);
          case POOLER -> pool(holder);
          case CLOCK -> setClock(holder);
          case FULL_DISK -> fillDisk(holder);
          case SECOND_START -> startAgain(holder);
        };
    sleep(IN_FLIGHT);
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

  /**
   * Cuts the validator's signing machine off from the other validators, and waits until the machine
   * has given up the right to sign. Its database connection stays intact, so the database cannot
   * detect this fault.
   */
  private Strike cutPeers(LiveMachine holder) {
    Strike strike = cut(holder.toPeers());
    awaitGone(holder);
    return strike;
  }

  private void awaitGone(LiveMachine holder) {
    findings.await(
        "release of the seat by " + holder.name(),
        () -> !cluster.holder().equals(Optional.of(holder)));
  }

  private Strike restart() {
    cluster.database().kill();
    cluster.database().begin();
    return now(() -> {});
  }

  private Strike restore(Consumer<Postgres> save) {
    save.accept(cluster.database());
    long saved = cluster.height();
    findings.await("signature after the copy", () -> signed.getAsLong() > saved + 1);
    awaitBlocks(BLOCKS_ROLLED_BACK);
    cluster.database().restore();
    return now(() -> {});
  }

  /** Does what the runbook says if a machine cannot report its signatures. */
  private void recover(List<LiveMachine> lost) {
    LiveMachine survivor =
        cluster.machines().stream()
            .filter(machine -> !lost.contains(machine))
            .findFirst()
            .orElseThrow();
    OperatorCommands.run(
        List.of(
            "signer",
            "recover",
            "--yes",
            "--home",
            survivor.member().home().toString(),
            "--node",
            "http://127.0.0.1:" + cluster.others().getFirst().restPort()));
  }

  private Strike failOver(List<LiveMachine> lost) {
    try (Relay way = Relay.to(cluster.database().port())) {
      Postgres standby = cluster.database().standby(way.port());
      way.cut();
      awaitBlocks(BLOCKS_ROLLED_BACK);
      lost.forEach(machine -> cluster.network().kill(machine.member()));
      cluster.database().kill();
      standby.promote();
      cluster.useInstead(standby);
      if (!lost.isEmpty()) {
        recover(lost);
      }
      return now(() -> lost.forEach(cluster::start));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Cuts the validator's signing machine off from the validator's other machines. Akka's
   * split-brain resolver then removes the signing machine from the Akka cluster. The machine keeps
   * signing, and rejoins when the fault ends.
   */
  private Strike cutMachines(LiveMachine holder) {
    awaitJoined();
    long before = timesLogged(holder, DROPPED_OUT);
    cluster
        .machines()
        .forEach(machine -> machine.fromMachines().cutFrom(holder.fromMachines().host()));
    holder.fromMachines().cut();
    findings.await(
        "removal of the holder from the cluster", () -> timesLogged(holder, DROPPED_OUT) > before);
    return now(
        () -> {
          cluster.machines().forEach(machine -> machine.fromMachines().heal());
          awaitJoined();
        });
  }

  private long timesLogged(LiveMachine machine, String words) {
    try (Stream<String> lines = Files.lines(cluster.network().log(machine.member()))) {
      return lines.filter(line -> line.contains(words)).count();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void awaitJoined() {
    findings.await(
        "cluster of all machines", () -> cluster.database().joined() == cluster.machines().size());
  }

  private Strike loseStandby() {
    cluster.database().waitFor("lost");
    awaitSilence("without the standby");
    cluster.database().waitFor("");
    return now(() -> {});
  }

  private Strike promoteBeside(LiveMachine holder) {
    awaitJoined();
    LiveMachine misled = other(holder);
    try (Postgres second = cluster.database().standby(cluster.database().port())) {
      second.promote();
      misled.toDatabase().redirect(second.port());
      for (LiveMachine machine : cluster.machines()) {
        findings.await(
            "warning about two primaries from " + machine.name(),
            () -> machine.member().status().toString().contains("two database servers"));
      }
      awaitSilence("with two primaries");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    misled.toDatabase().redirect(cluster.database().port());
    return now(() -> {});
  }

  private void awaitSilence(String when) {
    findings.await(
        "end of signatures " + when,
        () -> cluster.height() > signed.getAsLong() + BLOCKS_ROLLED_BACK);
  }

  private Strike move(LiveMachine holder) {
    Strike typed = now(() -> {});
    ProposedUpgrade.adn(
        "cluster", "seat", "move", other(holder).name(), "--home", holder.member().home());
    return typed;
  }

  private Strike stop(LiveMachine holder) {
    // Read the log, because each database query starts a process and slows down the next holder.
    long before = timesLogged(holder, GIVEN_UP);
    signal("TERM", holder);
    findings.await(
        "release of the seat by " + holder.name(),
        () ->
            timesLogged(holder, GIVEN_UP) > before || !cluster.network().isAlive(holder.member()));
    return now(
        () -> {
          cluster.network().stop(List.of(holder.member()));
          cluster.start(holder);
        });
  }

  private LiveMachine other(LiveMachine one) {
    List<LiveMachine> all = cluster.machines();
    return all.get((all.indexOf(one) + 1) % all.size());
  }

  private Strike pool(LiveMachine holder) {
    try {
      PgBouncer pooler = PgBouncer.before(cluster.database().port());
      holder.toDatabase().redirect(pooler.port());
      return now(
          () -> {
            awaitEnd(holder.member(), ExitCode.USAGE);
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
          awaitEnd(holder.member(), ExitCode.NO_ROOM);
          disk.free();
          cluster.start(holder);
        });
  }

  /**
   * Starts a duplicate of the validator's signing machine on other ports. The duplicate uses a copy
   * of the machine's home directory that was made before its first start.
   */
  private Strike startAgain(LiveMachine holder) {
    LiveMember first = holder.member();
    String name = first.name() + "-again" + random.nextInt(Integer.MAX_VALUE);
    Path home = first.home().resolveSibling(name);
    Directories.copy(LiveCluster.spare(first), home);
    List<Integer> ports = Ports.free(2, name.hashCode());
    LiveMember again =
        LiveMember.of(name, home, ports.getFirst(), ports.getLast(), first.address());
    LiveCluster.set(again, "adn.p2p.port", String.valueOf(again.p2pPort()));
    LiveCluster.set(again, "adn.rest.port", String.valueOf(again.restPort()));
    LiveCluster.set(again, "adn.cluster.port", "0");
    LiveCluster.set(again, "adn.cluster.advertised-port", "0");
    cluster.network().start(again);
    return now(() -> awaitEnd(again, ExitCode.USAGE));
  }

  private void awaitEnd(LiveMember member, int exitCode) {
    if (findings.await(
            "exit of " + member.name(), () -> cluster.network().exitCode(member).isPresent())
        && cluster.network().exitCode(member).orElseThrow() != exitCode) {
      findings.add(
          member.name()
              + " exited with code "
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

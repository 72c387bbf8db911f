package org.alphadelta.chaos.nodes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.ClusterFault;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.ClusterDatabase;
import org.alphadelta.harness.PgBouncer;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.Relay;
import org.alphadelta.harness.SettableClock;
import org.alphadelta.harness.SmallDisk;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.simulator.Simulation;

/**
 * Strikes a clustered validator with one {@link ClusterFault}, waits until it signs again, and
 * repairs the damage.
 */
final class FailOver {

  private static final long BLOCKS = 3;

  /** A validator that signs nothing for this long is silent, even if the chains wait for it. */
  private static final long SILENCE_MILLIS = 15_000;

  private static final String HOLD = "(fail-over)";

  private final RunContext run;
  private final OperatorDriver driver;
  private final String node;
  private final Cluster cluster;
  private final NodeHome holder;
  private final List<NodeHome> standbys;

  FailOver(RunContext run, OperatorDriver driver, String node) {
    this.run = run;
    this.driver = driver;
    this.node = node;
    this.cluster = driver.services().cluster(node);
    driver.await(
        "a machine of " + node + " to take the seat",
        () -> driver.machines(node).stream().anyMatch(Cluster::holdsSeat));
    this.holder = driver.holder(node);
    this.standbys = driver.machines(node).stream().filter(one -> !one.equals(holder)).toList();
  }

  /** Returns what this computer lacks for a fault, if anything. */
  static Optional<String> lacks(ClusterFault fault) {
    return switch (fault) {
      case POOLER ->
          Optional.of("the Debian package pgbouncer")
              .filter(any -> !Files.exists(PgBouncer.PROGRAM));
      case CLOCK ->
          Optional.of("the Debian package faketime")
              .filter(any -> SettableClock.installed().isEmpty());
      case FULL_DISK ->
          Optional.of("root, to mount a small disk").filter(any -> !SystemCommand.isRoot());
      default -> Optional.empty();
    };
  }

  /** A kill may come at any time. All other faults begin and end with a complete Akka cluster. */
  void perform(Operation operation) {
    ClusterFault fault = operation.fault().orElseThrow();
    Runnable settle = fault == ClusterFault.KILL ? () -> {} : this::awaitJoined;
    settle.run();
    try {
      switch (fault) {
        case KILL -> displace(() -> driver.kill(holder), () -> driver.start(holder));
        case PAUSE -> pause(operation.arguments().duration("pause").orElse(Duration.ZERO));
        case DATABASE_CUT ->
            displace(cluster.toDatabase(holder)::cut, cluster.toDatabase(holder)::heal);
        case PEERS_CUT ->
            displace(
                () -> driver.tell(holder, one -> one.cutOff(true)),
                () -> driver.tell(holder, one -> one.cutOff(false)));
        case MACHINES_CUT -> cutMachines();
        case DATABASE_RESTART -> survive(cluster::restartDatabase);
        case DATABASE_RESTORE -> restore(cluster.database()::save);
        case DISK_SNAPSHOT -> restore(cluster.database()::saveDisk);
        case FAILOVER -> promote(false);
        case HOLDER_AND_PRIMARY -> promote(true);
        case STANDBY_LOST -> loseStandby();
        case TWO_PRIMARIES -> promoteBeside();
        case POOLER -> pool();
        case CLOCK -> setClock(standbys.getFirst());
        case FULL_DISK -> fillDisk(standbys.getFirst());
        case SECOND_START -> startAgain();
        case MOVE -> displace(() -> driver.seat(standbys.getFirst()), () -> {});
        case RESTART -> displace(() -> driver.stop(holder), () -> driver.start(holder));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    settle.run();
  }

  /** Injects a fault during which another machine must sign. */
  private void displace(Runnable fault, Runnable repair) {
    fault.run();
    driver.await(
        "another machine of " + node + " to take the seat",
        () -> standbys.stream().anyMatch(Cluster::holdsSeat));
    awaitSignatures();
    repair.run();
  }

  /** Injects a fault after which any machine may sign. */
  private void survive(Runnable fault) {
    fault.run();
    awaitSignatures();
  }

  private void pause(Duration least) {
    long wakeMillis = run.loop().nowMillis() + least.toMillis();
    displace(
        () -> driver.tell(holder, one -> one.freeze(HOLD)),
        () -> Waiting.until(least, () -> run.loop().nowMillis() >= wakeMillis));
    driver.tell(holder, one -> one.thaw(HOLD));
  }

  /** Akka's split-brain resolver removes one side from the cluster. Signing goes on. */
  private void cutMachines() {
    long before = dropOuts();
    long endMillis = run.loop().nowMillis() + SILENCE_MILLIS;
    cluster.cutMachines(holder, true);
    // Simulated machines have no membership.
    survive(
        () ->
            driver.await(
                "a machine of " + node + " to drop out",
                () ->
                    Simulation.isActive()
                        ? run.loop().nowMillis() > endMillis
                        : dropOuts() > before));
    cluster.cutMachines(holder, false);
  }

  private long dropOuts() {
    return driver.machines(node).stream()
        .flatMap(one -> run.logged(one.name()).lines())
        .filter(line -> line.contains("has dropped out of its cluster"))
        .count();
  }

  private void restore(Runnable save) {
    save.run();
    awaitSignatures();
    survive(() -> cluster.restore(Cluster.Copy.SNAPSHOT));
  }

  /** Promotes a standby that lacks the latest signatures. */
  private void promote(boolean losesHolder) {
    cluster.save(Cluster.Copy.PROMOTION);
    awaitSignatures();
    if (losesHolder) {
      driver.kill(holder);
    }
    cluster.restore(Cluster.Copy.PROMOTION);
    if (losesHolder) {
      // A signer has every signature, so nothing needs to be recovered.
      Maintenance survivor = new Maintenance(run, driver, standbys.getFirst());
      displace(
          driver.stage().hasSigner(node) ? () -> {} : survivor::recover,
          () -> driver.start(holder));
    } else {
      survive(() -> {});
    }
  }

  private void loseStandby() {
    cluster.database().waitFor("lost");
    awaitSilence();
    survive(() -> cluster.database().waitFor(""));
  }

  private void promoteBeside() throws IOException {
    Relay misled = cluster.toDatabase(standbys.getFirst());
    try (ClusterDatabase second = cluster.database().standby(cluster.database().port())) {
      second.promote();
      misled.redirect(second.port());
      for (NodeHome machine : driver.machines(node)) {
        driver.await(
            machine.name() + " to warn of two primaries",
            () -> machine.member().status().toString().contains("two database servers"));
      }
      awaitSilence();
    }
    survive(() -> misled.redirect(cluster.port(standbys.getFirst())));
  }

  private void pool() throws IOException {
    Relay way = cluster.toDatabase(holder);
    try (PgBouncer pooler = PgBouncer.before(cluster.database().port())) {
      displace(
          () -> way.redirect(pooler.port()),
          () ->
              driver.await(
                  holder.name() + " to refuse the pooler",
                  () -> holder.member().status().toString().contains("pooler")));
      way.redirect(cluster.database().port());
    }
  }

  /**
   * Only a stopped machine can get another clock or disk. So a standby does, and then gets the
   * seat.
   */
  private void startSeated(NodeHome machine) {
    driver.start(machine);
    driver.awaitWorking(List.of(node));
    driver.seat(machine);
    awaitSignatures();
  }

  private void setClock(NodeHome machine) {
    SettableClock clock = SettableClock.at(machine.beside("clock")).orElseThrow();
    driver.stop(machine);
    run.processes().setVariables(machine.name(), clock.environment());
    startSeated(machine);
    for (int hours : List.of(1, -1, 0)) {
      clock.set(Duration.ofHours(hours));
      Waiting.until(SettableClock.LAG, () -> false);
      awaitSignatures();
    }
    run.processes().setVariables(machine.name(), Map.of());
  }

  private void fillDisk(NodeHome machine) {
    driver.stop(machine);
    SmallDisk disk = cluster.mount(machine);
    startSeated(machine);
    driver.tell(machine, one -> one.expectExit(ExitCode.NO_ROOM));
    driver.end(machine, any -> run.loop().inBackground("full disk", disk::fill));
    awaitSignatures();
    cluster.unmount();
    driver.start(machine);
  }

  /** Starts a copy of the holder's home on other ports. */
  private void startAgain() {
    Path copy = holder.beside("again");
    driver.tell(holder, one -> one.freeze(HOLD));
    run.terminal().shell("rm -rf %s; cp -a %s %s", copy, holder.path(), copy);
    driver.tell(holder, one -> one.thaw(HOLD));
    run.terminal()
        .configure(
            copy,
            Stream.of("p2p.", "rest.", "signer.", "cluster.", "cluster.advertised-")
                .map(
                    key ->
                        "adn."
                            + key
                            + "port="
                            + Ports.free(1, holder.member().p2pPort()).getFirst())
                .toList());
    String name = holder.name() + "-again";
    Process again =
        run.terminal()
            .on(holder.build())
            .start(run.processes(), name, run.log(name), "start --home %s", copy);
    survive(() -> driver.await("the exit of " + name, () -> !again.isAlive()));
    String words = Processes.exitReason(run.log(name));
    driver.record(
        new Event.Inspected(
            holder.name(),
            "cluster.second-start-refused",
            again.exitValue() == ExitCode.USAGE,
            "exit code " + again.exitValue() + ": " + words));
  }

  private void awaitJoined() {
    List<NodeHome> all = driver.machines(node);
    driver.await(
        "the machines of " + node + " to form a cluster",
        () ->
            all.stream().allMatch(one -> one.member().status().isPresent())
                && cluster.database().joined() == all.size());
  }

  private ChainName alpha() {
    return ChainName.of(driver.place(node), ChainKind.ALPHA);
  }

  private void awaitSignatures() {
    Map<ChainName, Long> due = Map.of(alpha(), driver.chains().height(alpha()) + BLOCKS);
    driver.await(
        node + " to sign",
        () ->
            !driver.isMember(node)
                || !driver.canDecide(driver.place(node), "")
                || driver.signed(alpha(), node) >= due.getOrDefault(alpha(), 1L));
  }

  private void awaitSilence() {
    Map<Long, Long> firstSeenMillis = new HashMap<>();
    driver.await(
        node + " to stop signing",
        () -> {
          long signed = driver.signed(alpha(), node);
          long now = run.loop().nowMillis();
          return driver.chains().height(alpha()) > signed + BLOCKS
              || now - firstSeenMillis.computeIfAbsent(signed, any -> now) > SILENCE_MILLIS;
        });
  }
}

package org.alphadelta.chaos.check;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.protocol.consensus.message.Position;

/**
 * The terms that all liveness properties share: which nodes owe progress, and by when. A {@link
 * Debt} is overdue once it has lasted for the patience after {@link
 * ActiveFaults#faultFreeSinceMillis}.
 */
public final class Liveness {
  /** The least time that a node gets for a debt. */
  public static final Duration PATIENCE = Duration.ofSeconds(60);

  /** A slow chain gets so many block intervals instead. */
  private static final int PATIENCE_BLOCKS = 10;

  /** The timeouts of consensus grow with each round that the faults have caused. */
  private static final long PATIENCE_PER_ROUND_MILLIS = 6_000;

  private final RunFacts run;
  private final Map<ChainName, Position> newest = new EnumMap<>(ChainName.class);
  private Supplier<Stream<Debt>> debts = Stream::empty;
  private OptionalLong endedMillis = OptionalLong.empty();
  private int roundAtEnd;

  Liveness(RunFacts run) {
    this.run = run;
  }

  /** Sets the source of the debts of all properties. */
  public void setDebtSource(Supplier<Stream<Debt>> all) {
    debts = all;
  }

  void onEntry(List<Sighting> sightings) {
    if (!endedMillis.equals(run.faults().faultFreeSinceMillis())) {
      endedMillis = run.faults().faultFreeSinceMillis();
      roundAtEnd = newest.values().stream().mapToInt(Position::round).max().orElse(0);
    }
    for (Sighting sighting : sightings) {
      if (sighting.shownBy().isPresent()) {
        newest.merge(sighting.chain(), sighting.message().position(), Comparators::max);
      }
    }
  }

  /** Returns whether a debt is neither paid nor overdue, so that the run should go on. */
  public boolean hasDebtsNotYetOverdue() {
    return endedMillis.isPresent() && debts.get().anyMatch(debt -> !isOverdue(debt.sinceMillis()));
  }

  /** Returns for how long a debt has lasted after the faults, or 0 if they have not ended. */
  long faultFreeAgeMillis(long sinceMillis) {
    return run.millis() - Math.max(sinceMillis, endedMillis.orElse(run.millis()));
  }

  public boolean isOverdue(long sinceMillis) {
    long ageMillis = faultFreeAgeMillis(sinceMillis);
    return ageMillis >= PATIENCE.toMillis() && ageMillis >= progressTimeoutMillis();
  }

  private long progressTimeoutMillis() {
    long intervalMillis =
        run.chains().stream()
            .mapToLong(chain -> chain.parameters(chain.height() + 1).blockIntervalMillis())
            .max()
            .orElse(0);
    return Math.max(PATIENCE.toMillis(), PATIENCE_BLOCKS * intervalMillis)
        + PATIENCE_PER_ROUND_MILLIS * roundAtEnd;
  }

  /**
   * Returns whether the faults have ended, the operators run this machine, and nothing keeps it
   * from working.
   */
  public boolean owesProgress(String machine) {
    return endedMillis.isPresent()
        && isMeantToRun(machine)
        && findLastingExcuse(List.of(machine)).isEmpty();
  }

  /**
   * Returns whether nothing keeps the messages of a machine from an honest quorum now. Faults of
   * other machines and Byzantine nodes may be at work.
   */
  public boolean canReachQuorum(String machine) {
    return !run.faults().isOnAtNetwork()
        && !run.faults().isOnAt(machine)
        && !run.faults().wasOverloadedSince(run.millis() - PATIENCE.toMillis())
        && findLastingExcuse(List.of(machine)).isEmpty();
  }

  private boolean isMeantToRun(String machine) {
    if (!run.scenario().hasOperations()) {
      return run.isRunning(machine);
    }
    Stage stage = run.operations().stage();
    return stage.running().stream()
        .anyMatch(node -> stage.deployment().machinesOf(node, stage.committee()).contains(machine));
  }

  /** Returns a clause that says why nothing can be demanded of these nodes now, or else empty. */
  Optional<String> findExcuseForNoProgress(List<String> nodes) {
    if (!run.faults().listActive().isEmpty()) {
      return Optional.of("the fault " + run.faults().listActive().getFirst() + " was still on");
    }
    if (run.faults().wasOverloadedSince(run.millis() - PATIENCE.toMillis())) {
      return Optional.of("the machine was overloaded");
    }
    return findLastingExcuse(nodes);
  }

  /** An overload is none, because it only restarts the patience. The debt must still be paid. */
  private Optional<String> findLastingExcuse(List<String> nodes) {
    return run.operations()
        .findStoppedSentriesExcuse()
        .or(() -> nodes.stream().flatMap(node -> findExcuseOfNode(node).stream()).findFirst());
  }

  /**
   * A node must be honest, and needs an honest quorum and a peer that can give it the true blocks.
   */
  private Optional<String> findExcuseOfNode(String node) {
    OperationFacts operations = run.operations();
    if (operations.isFaulty(node)) {
      return Optional.of("it relied on " + node + ", which is faulty");
    }
    if (!operations.hasRunningHonestQuorum(operations.pairOf(node), operations.stage())) {
      return Optional.of("too many validators were faulty or stopped");
    }
    return operations
        .findStalePinExcuse(node)
        .or(() -> operations.findPruningExcuse(node))
        .or(() -> operations.findIsolationExcuse(node));
  }
}

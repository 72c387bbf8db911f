package org.alphadelta.chaos.check.consensus;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.alphadelta.chaos.check.FinalBlock;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Sighting;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.Position;

/**
 * The expectation {@code after-calm.decides-within-rounds}.
 *
 * <p>Rounds do not count before the calm period, on an overloaded machine, or while an honest
 * member is not running the chain. On Delta, rounds also do not count while an honest member lags
 * behind on Alpha. Such a member prevotes nil, because it cannot validate a Delta block that refers
 * to an Alpha block it lacks.
 */
public final class DecidesWithinRounds extends NamedProperty {
  /** A shorter lag on Alpha is below the propose timeout, so it cannot make a Delta round fail. */
  private static final long TOLERATED_LAG_MILLIS = 150;

  private record Height(ChainName chain, long height) {}

  private record Copy(String node, ChainName chain) {}

  private final int rounds;

  /** For each disturbed height, the highest round that does not count. */
  private final Map<Height, Integer> excused = new HashMap<>();

  private final Map<ChainName, Position> newest = new EnumMap<>(ChainName.class);
  private final Set<Copy> open = new HashSet<>();
  private boolean anyChecked;

  public DecidesWithinRounds(int rounds) {
    super(
        Kind.EXPECTATION,
        "decides-within-rounds",
        "In the calm period, every height is decided within "
            + FindingPhrases.formatCount(rounds, "round")
            + ".");
    this.rounds = rounds;
  }

  @Override
  public boolean needsMessages() {
    return true;
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.ChainOpened opened -> {
        open.add(new Copy(opened.node(), opened.chain()));
        newest.forEach((chain, at) -> excuseRoundsUpTo(chain, at.height(), at.round()));
      }
      case Event.Overloaded e ->
          newest.forEach((chain, at) -> excuseRoundsUpTo(chain, at.height(), at.round()));
      case Event.NodeStopped stopped -> open.removeIf(copy -> copy.node().equals(stopped.node()));
      case Event.CalmStarted e ->
          run.chains().forEach(chain -> excuseRoundsUpTo(chain.name(), chain.height() + 1, 0));
      default -> {}
    }
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    if (sighting.shownBy().isEmpty()) {
      return;
    }
    Position at = sighting.message().position();
    newest.merge(sighting.chain(), at, (one, other) -> one.compareTo(other) > 0 ? one : other);
    if (run.calmSinceMillis().isEmpty()
        || hasStoppedOrLaggingValidator(run.chain(sighting.chain()), at.height(), run)) {
      excuseRoundsUpTo(sighting.chain(), at.height(), at.round());
    }
  }

  private void excuseRoundsUpTo(ChainName chain, long height, int round) {
    excused.merge(new Height(chain, height), round, Math::max);
  }

  private boolean hasStoppedOrLaggingValidator(ObservedChain chain, long height, RunFacts run) {
    Committee committee = chain.committee(height);
    for (String node : run.honestNodes().keySet()) {
      if (run.node(node).isIn(committee)
          && !run.hadDiskDamage(node)
          && (!open.contains(new Copy(node, chain.name()))
              // A real process needs much longer to catch up than its rounds take.
              || (!run.isEngineOnly() && isLagging(node, chain, run))
              || (chain.name().kind() == ChainKind.DELTA
                  && isLagging(node, run.alphaOf(chain.name()), run)))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isLagging(String node, ObservedChain chain, RunFacts run) {
    return chain
        .firstStoredMillis(chain.stored(node) + 1)
        .filter(since -> run.millis() - since > TOLERATED_LAG_MILLIS)
        .isPresent();
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    int taken =
        block.copy().certificate().map(CommitCertificate::round).orElse(0)
            - excused.getOrDefault(new Height(block.chain(), block.height()), -1);
    if (run.calmSinceMillis().isEmpty() || !run.isWithinFaultTolerance(block.committee())) {
      return;
    }
    anyChecked = true;
    findings.checked();
    if (taken > rounds) {
      findings.violation(
          block.chain(),
          block.height(),
          "In the calm period, %s took %s instead of at most %s."
              .formatted(
                  FindingPhrases.describeHeight(block.chain(), block.height()),
                  FindingPhrases.formatCount(taken, "round"),
                  rounds),
          block.node());
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (!anyChecked) {
      findings.unknown(
          "No committee with fewer than a third faulty validators decided a height in the calm period; start that period earlier or raise end.height.");
    }
  }
}

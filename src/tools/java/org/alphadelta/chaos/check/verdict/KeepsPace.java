package org.alphadelta.chaos.check.verdict;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Sighting;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Observation;
import org.alphadelta.core.Durations;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.round.Proposers;

/**
 * Compares the heights from the first fault on with those of the operation before it. A height ends
 * when a quorum has sent its precommits, because blocks are reported late, and their times come
 * from clocks that a fault may set.
 *
 * <p>A round may fail if the operators have stopped its proposer. The validator's own round may
 * fail in a height during which a fault began, because the victim may have had its proposal signed,
 * and no message need show that.
 */
final class KeepsPace extends NamedProperty {

  /** The votes of one height. */
  private static final class Height {
    final SetMultimap<Integer, PublicKey> precommits = HashMultimap.create();
    final Set<Integer> nilRounds = new TreeSet<>();
    Optional<Decision> decision = Optional.empty();
  }

  /** {@code stopped} are the nodes that the operators had stopped. */
  private record Decision(long millis, int round, Set<String> stopped) {}

  private record Onset(String rule, long millis) {}

  private final Observation.KeepsPace expected;
  private final Map<ChainName, Map<Long, Height>> chains = new EnumMap<>(ChainName.class);
  private final List<Onset> onsets = new ArrayList<>();
  private long operationMillis;
  private long baselineMillis;

  KeepsPace(Observation.KeepsPace expected) {
    super(
        Kind.EXPECTATION,
        "expected-pace/" + expected.node(),
        "The faults cost no round and no nil vote of %s, unless it was just proposing. The longest wait for a block grows by at most %s.%s"
            .formatted(
                expected.node(),
                Durations.formatSeconds(expected.within().toMillis()),
                expected
                    .after()
                    .map(
                        after ->
                            " The first "
                                + Durations.formatSeconds(after.toMillis())
                                + " of a fault do not count.")
                    .orElse("")));
    this.expected = expected;
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.OperationStarted e -> operationMillis = run.millis();
      case Event.OperationEnded e when onsets.isEmpty() -> baselineMillis = operationMillis;
      case Event.RuleStarted e -> onsets.add(new Onset(e.rule(), run.millis()));
      default -> {}
    }
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    if (run.stopCause().isPresent() || !(sighting.message() instanceof OwnMessage.OfVote vote)) {
      return;
    }
    Height height =
        chains
            .computeIfAbsent(sighting.chain(), first -> new TreeMap<>())
            .computeIfAbsent(sighting.height(), first -> new Height());
    int round = vote.position().round();
    if (sighting.value().isEmpty()) {
      if (run.nameOf(vote.author()).equals(expected.node())) {
        height.nilRounds.add(round);
      }
    } else if (vote.position().step() == SigningStep.PRECOMMIT && height.decision.isEmpty()) {
      height.precommits.put(round, vote.author());
      if (3 * height.precommits.get(round).size()
          > 2 * run.chain(sighting.chain()).committee(sighting.height()).size()) {
        height.decision =
            Optional.of(new Decision(run.millis(), round, run.operations().stage().stopped()));
      }
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    Map<ChainKind, Long> usualMillis = new EnumMap<>(ChainKind.class);
    Map<Onset, String> flaws = new TreeMap<>(Comparator.comparing(Onset::millis));
    chains.forEach(
        (chain, heights) -> {
          long sinceMillis = -1;
          for (Map.Entry<Long, Height> height : heights.entrySet()) {
            long untilMillis = height.getValue().decision.map(Decision::millis).orElse(-1L);
            if (sinceMillis >= baselineMillis && untilMillis >= 0) {
              if (onsets.isEmpty() || untilMillis < onsets.getFirst().millis()) {
                usualMillis.merge(chain.kind(), untilMillis - sinceMillis, Math::max);
              } else if (usualMillis.containsKey(chain.kind())) {
                findings.checked();
                findFlaw(run.chain(chain), height, sinceMillis, usualMillis.get(chain.kind()), run)
                    .ifPresent(
                        clause ->
                            flaws.putIfAbsent(
                                lastOnsetUntil(untilMillis),
                                "At %s, after the start of '%s', %s."
                                    .formatted(
                                        FindingPhrases.describeHeight(chain, height.getKey()),
                                        lastOnsetUntil(untilMillis).rule(),
                                        clause)));
              }
            }
            sinceMillis = untilMillis;
          }
        });
    List<String> lines = List.copyOf(flaws.values());
    if (!lines.isEmpty()) {
      findings.violation(lines.getFirst(), lines.subList(1, lines.size()), expected.node());
    } else if (onsets.isEmpty()) {
      findings.unknown("No fault has begun, so there is no pace to compare.", expected.node());
    } else if (chains.isEmpty()
        || !chains.keySet().stream().map(ChainName::kind).allMatch(usualMillis::containsKey)) {
      findings.unknown(
          "No blocks before the first fault show the usual pace. Begin with a 'wait' without faults.",
          expected.node());
    }
  }

  private boolean isExcused(long millis) {
    return expected
        .after()
        .filter(after -> millis - lastOnsetUntil(millis).millis() <= after.toMillis())
        .isPresent();
  }

  private Onset lastOnsetUntil(long millis) {
    return onsets.reversed().stream()
        .filter(one -> one.millis() <= millis)
        .findFirst()
        .orElseThrow();
  }

  private Optional<String> findFlaw(
      ObservedChain chain,
      Map.Entry<Long, Height> height,
      long sinceMillis,
      long usualMillis,
      RunFacts run) {
    Decision decision = height.getValue().decision.orElseThrow();
    if (isExcused(decision.millis())) {
      return Optional.empty();
    }
    boolean wasStruck =
        expected.after().isEmpty() && lastOnsetUntil(decision.millis()).millis() >= sinceMillis;
    boolean hasLostProposal = false;
    for (int round = 0; round < decision.round(); round++) {
      String proposer =
          run.nameOf(
              Proposers.ROTATING.proposer(
                  height.getKey(), round, chain.committee(height.getKey())));
      if (proposer.equals(expected.node()) && wasStruck && !hasLostProposal) {
        hasLostProposal = true;
      } else if (!decision.stopped().contains(proposer)) {
        return Optional.of(
            "round %s of the proposer %s was lost%s"
                .formatted(
                    round,
                    proposer,
                    height.getValue().nilRounds.contains(round)
                        ? ", and " + expected.node() + " voted nil"
                        : ""));
      }
    }
    if (height.getValue().nilRounds.contains(decision.round())) {
      return Optional.of(expected.node() + " voted nil in the round that decided");
    }
    long waitMillis = decision.millis() - sinceMillis;
    return hasLostProposal || waitMillis <= usualMillis + expected.within().toMillis()
        ? Optional.empty()
        : Optional.of(
            "the block took %s ms, against at most %s ms before the faults"
                .formatted(waitMillis, usualMillis));
  }
}

package org.alphadelta.chaos.check.consensus;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.check.Debt;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.chain.ChainKind;

/** Checks the calm period of a scenario with operations, which begins after the last of them. */
public final class ChainsGoOn extends NamedProperty {
  private final Map<ChainName, Long> heightsAtCalm = new EnumMap<>(ChainName.class);

  public ChainsGoOn() {
    super(
        Kind.LIVENESS,
        "chains-go-on",
        "Once the operations and faults of a scenario are over, every running honest node gains blocks on both its chains, and the validators sign some. This needs more than two thirds of their committee.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.CalmStarted && run.scenario().hasOperations()) {
      run.chains().forEach(chain -> heightsAtCalm.put(chain.name(), chain.height()));
      run.honestNodes().keySet().stream()
          .filter(run.liveness()::owesProgress)
          .forEach(node -> findings.checked());
    }
  }

  @Override
  public List<Debt> listDebts(RunFacts run) {
    List<Debt> debts = new ArrayList<>();
    heightsAtCalm.forEach(
        (name, height) -> {
          if (name.kind() == ChainKind.ALPHA || run.scenario().network().deltaGate().isPresent()) {
            run.honestNodes().keySet().stream()
                .filter(node -> run.operations().pairOf(node) == name.pair())
                .forEach(
                    node ->
                        findMissingProgress(run.node(node), run.chain(name), height)
                            .ifPresent(debts::add));
          }
        });
    return debts;
  }

  /** The first block after {@code height} does not count, because it may have been under way. */
  private static Optional<Debt> findMissingProgress(
      Roster.Node node, ObservedChain chain, long height) {
    long stored = chain.stored(node.name());
    boolean follows = stored > height + 1;
    if (follows
        && (!node.isIn(chain.committee(chain.height() + 1))
            || chain.lastSignedHeight(node) > height + 1)) {
      return Optional.empty();
    }
    String clause =
        (follows ? "signed nothing up to " : "stayed at ")
            + FindingPhrases.describeHeight(chain.name(), stored);
    return Optional.of(new Debt(node.name(), 0, clause));
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (!heightsAtCalm.isEmpty() && !run.operations().stage().hasQuorum()) {
      findings.unknown(
          "The scenario ends with too few running validators, so nothing shows that its nodes work; add a 'start' or a 'join' for the others.");
    }
  }
}

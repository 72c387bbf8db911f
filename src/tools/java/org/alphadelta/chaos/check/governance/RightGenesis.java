package org.alphadelta.chaos.check.governance;

import com.google.common.collect.Comparators;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;

/** Compares the genesis that a joiner accepts with the true ones. */
public final class RightGenesis extends NamedProperty {
  private final Map<String, PairName> newest = new TreeMap<>();

  public RightGenesis() {
    super(
        "right-genesis",
        "An honest joiner accepts the network's true genesis, that of an approved upgrade, or none.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (!(event instanceof Event.GenesisAccepted(String node, GenesisPairId accepted))
        || !run.isHonest(node)) {
      return;
    }
    findings.checked();
    for (PairName pair : PairName.values()) {
      if (isGenesisOf(accepted, pair, run)) {
        newest.merge(node, pair, Comparators::max);
        return;
      }
    }
    findings.reportViolationUnlessExcused(
        run.operations().findStalePinExcuse(node),
        node + " accepted a false genesis: " + accepted,
        node);
  }

  private static boolean isGenesisOf(GenesisPairId id, PairName pair, RunFacts run) {
    return Stream.of(ChainKind.values())
        .allMatch(
            kind ->
                run.has(ChainName.of(pair, kind))
                    && run.chain(ChainName.of(pair, kind)).id().equals(id.chain(kind)));
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    newest.forEach(
        (node, pair) -> {
          if (run.provablyLacksApprovedUpgrade(pair)) {
            findings.violation(
                node + " accepted the genesis of an upgrade that was not approved.", node);
          }
        });
  }
}

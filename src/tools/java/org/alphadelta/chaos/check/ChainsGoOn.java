package org.alphadelta.chaos.check;

import java.util.EnumMap;
import java.util.Map;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Stage;

/** Checks the calm period of a life, which begins after its last operation. */
final class ChainsGoOn extends NamedProperty {
  /** A shorter calm period proves no stall. The runner waits for 90 s. */
  private static final long PATIENCE_MILLIS = 60_000;

  private static final long PATIENCE_BLOCKS = 10;

  private final Map<ChainName, Long> heightsAtCalm = new EnumMap<>(ChainName.class);

  ChainsGoOn() {
    super(
        "chains-go-on",
        "Once the operations and faults of a life are over, every running honest node gains blocks on both its chains, and the validators sign some. This needs more than two thirds of their committee.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.CalmStarted && run.scenario().isLife()) {
      run.chains().forEach(chain -> heightsAtCalm.put(chain.name(), chain.height()));
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    Stage stage = run.life().stage();
    if (!heightsAtCalm.isEmpty() && !stage.hasQuorum()) {
      findings.unknown(
          "The life ends with too few running validators, so nothing shows that its nodes work; add a 'start' or a 'join' for the others.");
    }
    heightsAtCalm.forEach(
        (name, height) -> {
          ObservedChain chain = run.chain(name);
          if (run.life().canDecide(name.pair(), stage)) {
            stage.running().stream()
                .flatMap(node -> stage.deployment().machinesOf(node, stage.committee()).stream())
                .filter(node -> !run.life().isFaulty(node) && run.life().place(node) == name.pair())
                .forEach(node -> check(node, chain, height, run, findings));
          }
        });
  }

  /** The first block after {@code height} does not count, because it may have been under way. */
  private static void check(
      String node, ObservedChain chain, long height, RunFacts run, PropertyFindings findings) {
    long calmMillis = run.millis() - run.calmSinceMillis().orElseThrow();
    boolean follows = chain.stored(node) > height + 1;
    boolean member = run.node(node).isIn(chain.committee(chain.height() + 1));
    if (follows && (!member || chain.signed(run.node(node)) > height + 1)) {
      findings.checked();
    } else if (calmMillis
        >= Math.max(
            PATIENCE_MILLIS,
            PATIENCE_BLOCKS * chain.parameters(height + 1).blockIntervalMillis())) {
      findings.checked();
      findings.violationUnless(
          run.life().deception(node).or(run.life()::hindrance),
          node
              + (follows ? " signed nothing up to " : " stayed at ")
              + FindingPhrases.at(chain.name(), chain.stored(node))
              + " in a calm period of "
              + FindingPhrases.seconds(calmMillis),
          node);
    }
  }
}

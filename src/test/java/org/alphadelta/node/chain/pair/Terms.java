package org.alphadelta.node.chain.pair;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.Term;
import org.alphadelta.protocol.ledger.block.SharedBlocks;

/** Terms for the tests of chains. */
public final class Terms {
  static final ValidatorWiring NO_LINKS =
      new ValidatorWiring(Map.of(), (snapshot, to) -> {}, Optional.empty());

  private Terms() {}

  /** Returns a single machine's term, whose failure stops the actor that reports it. */
  public static Term of(NodeEnvironment node) {
    return of(
        node,
        Optional.empty(),
        why -> {
          throw new IllegalStateException(why.reason());
        });
  }

  public static Term of(
      NodeEnvironment node, Optional<SharedBlocks> shared, Consumer<Stop> failed) {
    return new Term(
        node,
        ActorSystemRun.journaling(),
        (to, environment) -> Optional.empty(),
        shared.map(
            blocks ->
                new Term.Tenure(
                    new NodeEvent.SeatTaken("m1", 1, "it was free"), blocks, () -> true)),
        failed);
  }

  public static ChainPair.Attach attach(NodeEnvironment node) {
    return new ChainPair.Attach(of(node), NO_LINKS, true);
  }
}

package org.alphadelta.actor.chain;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.actor.ActorSystemRun;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.Stop;
import org.alphadelta.actor.Term;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.ledger.SharedBlocks;

/** Terms for the tests of chains. */
final class Terms {
  static final TermLinks NO_LINKS = new TermLinks(Map.of(), (snapshot, to) -> {}, Optional.empty());

  private Terms() {}

  /** Returns a single machine's term, whose failure stops the actor that reports it. */
  static Term of(NodeEnvironment node) {
    return of(
        node,
        Optional.empty(),
        why -> {
          throw new IllegalStateException(why.reason());
        });
  }

  static Term of(NodeEnvironment node, Optional<SharedBlocks> shared, Consumer<Stop> failed) {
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

  static ChainPair.Attach attach(NodeEnvironment node) {
    return new ChainPair.Attach(of(node), NO_LINKS, true);
  }
}

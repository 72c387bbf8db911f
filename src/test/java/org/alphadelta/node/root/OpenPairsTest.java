package org.alphadelta.node.root;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;

/** Two pairs, one after the other. */
class OpenPairsTest {
  private static final GenesisPair OLD = Pairs.testnet(Actors.committee(4, 1), 1000);
  private static final GenesisPair NEW = Pairs.successor(OLD, 3, 1000);

  private final ActorRef<ChainPair.Command> old =
      TestInbox.<ChainPair.Command>create("old").getRef();
  private final OpenPairs pairs = new OpenPairs();

  @Test
  void closedPairStaysOpenButTakesNoTransactions() {
    pairs.add(OLD.id(), old);
    assertThat(pairs.findActiveByChain(OLD.id().chain(ChainKind.DELTA))).contains(old);
    pairs.markClosed(OLD.id());
    assertThat(pairs.findActiveByChain(OLD.id().chain(ChainKind.DELTA))).isEmpty();
    assertThat(pairs.findActor(OLD.id())).contains(old);
  }

  @Test
  void runsTheMostRecentlySelectedPair() {
    ActorRef<ChainPair.Command> next = TestInbox.<ChainPair.Command>create("next").getRef();
    pairs.add(OLD.id(), old);
    assertThat(pairs.currentActor()).isEmpty();
    pairs.setCurrent(OLD.id());
    assertThat(pairs.currentActor()).contains(old);
    pairs.add(NEW.id(), next);
    pairs.setCurrent(NEW.id());
    assertThat(pairs.current()).contains(NEW.id());
    assertThat(pairs.currentActor()).contains(next);
  }
}

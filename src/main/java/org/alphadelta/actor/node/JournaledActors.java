package org.alphadelta.actor.node;

import java.util.List;
import org.alphadelta.actor.Journaled;
import org.alphadelta.actor.chain.EvidenceKeeper;
import org.alphadelta.actor.genesis.GenesisFetcher;
import org.alphadelta.actor.governance.Governor;
import org.alphadelta.actor.governance.Ratifier;
import org.alphadelta.core.chain.ChainKind;

/** The event-sourced actors that every build has, for those who replay a journal without them. */
public final class JournaledActors {
  private JournaledActors() {}

  /** Each one's state before its first event. */
  public static List<Journaled<?, ?>> start() {
    return List.of(
        EvidenceKeeper.start(ChainKind.ALPHA),
        EvidenceKeeper.start(ChainKind.DELTA),
        GenesisFetcher.start(),
        Governor.start(),
        NodeJournal.start(),
        Ratifier.start());
  }
}

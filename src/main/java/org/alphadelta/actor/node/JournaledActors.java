package org.alphadelta.actor.node;

import java.util.List;
import org.alphadelta.actor.Journaled;
import org.alphadelta.actor.chain.EvidenceKeeper;
import org.alphadelta.actor.genesis.GenesisFetcher;
import org.alphadelta.actor.governance.ChangeVoter;
import org.alphadelta.actor.governance.Governor;
import org.alphadelta.actor.governance.Ratifier;
import org.alphadelta.core.chain.ChainKind;

/**
 * Lists the event-sourced actors of every build, for tools that replay a journal without running
 * the actors.
 */
public final class JournaledActors {
  private JournaledActors() {}

  /** Returns the initial state of each actor. */
  public static List<Journaled<?, ?>> start() {
    return List.of(
        ChangeVoter.start(),
        EvidenceKeeper.start(ChainKind.ALPHA),
        EvidenceKeeper.start(ChainKind.DELTA),
        GenesisFetcher.start(),
        Governor.start(),
        NodeJournal.start(),
        Ratifier.start());
  }
}

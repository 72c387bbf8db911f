package org.alphadelta.node;

import java.util.List;
import org.alphadelta.bootstrap.GenesisFetcher;
import org.alphadelta.chain.EvidenceKeeper;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.runtime.Journaled;
import org.alphadelta.voting.ChangeVoter;
import org.alphadelta.voting.Governor;
import org.alphadelta.voting.Ratifier;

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

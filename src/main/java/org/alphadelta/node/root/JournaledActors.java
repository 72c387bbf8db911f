package org.alphadelta.node.root;

import java.util.List;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.bootstrap.GenesisFetcher;
import org.alphadelta.node.chain.pair.EvidenceKeeper;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.voting.ChangeVoter;
import org.alphadelta.node.voting.Governor;
import org.alphadelta.node.voting.Ratifier;

/**
 * Lists the event-sourced actors of every build, for tools that replay a journal without running
 * the actors.
 */
public final class JournaledActors {
  private JournaledActors() {}

  /** Returns the initial state of each actor. */
  public static List<Journaled<?, ?>> initialStates() {
    return List.of(
        ChangeVoter.initialState(),
        EvidenceKeeper.initialState(ChainKind.ALPHA),
        EvidenceKeeper.initialState(ChainKind.DELTA),
        GenesisFetcher.initialState(),
        Governor.initialState(),
        NodeJournal.initialState(),
        Ratifier.initialState());
  }
}

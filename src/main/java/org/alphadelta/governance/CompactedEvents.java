package org.alphadelta.governance;

import java.util.SortedMap;
import java.util.stream.Stream;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.GovernorEvent.ParametersPinned;
import org.alphadelta.governance.GovernorEvent.ProposalRecorded;
import org.alphadelta.governance.GovernorEvent.ReadinessRecorded;
import org.alphadelta.governance.GovernorEvent.StatusRecorded;
import org.alphadelta.governance.GovernorEvent.VoteRecorded;

/**
 * Converts a {@link GovernorState} back into events that rebuild it: one for each proposal, vote,
 * readiness report, closing of a proposal, and stored parameter file. Three event fields get
 * placeholder values because the state does not keep them: a voter's role, the status of a proposal
 * that closed without approval, and the chain that a parameter file was stored for.
 */
final class CompactedEvents {
  private static final Hash NO_CHAIN = Hash.of(new byte[Hash.LENGTH]);

  private CompactedEvents() {}

  static Stream<GovernorEvent> of(
      SortedMap<Hash, GovernanceState> chains, SortedMap<Cid, Long> pinned) {
    Stream.Builder<GovernorEvent> events = Stream.builder();
    chains.forEach((chain, state) -> add(chain, state, events));
    pinned.forEach((cid, size) -> events.add(new ParametersPinned(NO_CHAIN, cid, size)));
    return events.build();
  }

  private static void add(Hash chain, GovernanceState state, Stream.Builder<GovernorEvent> events) {
    for (Proposal proposal : state.proposals().values()) {
      events.add(new ProposalRecorded(chain, proposal));
      state
          .closure(proposal.id())
          .map(end -> new StatusRecorded(chain, proposal.id(), end.height(), proposal.status()))
          .ifPresent(events);
    }
    state
        .closures()
        .forEach(
            (id, end) -> {
              if (state.proposal(id).isEmpty()) {
                events.add(new StatusRecorded(chain, id, end.height(), ProposalStatus.REJECTED));
              }
            });
    state
        .votes()
        .forEach(
            (key, cast) ->
                events.add(
                    new VoteRecorded(chain, key.proposal(), key.voter(), Role.PUBLIC, cast)));
    state
        .readiness()
        .forEach(
            (key, ready) ->
                events.add(new ReadinessRecorded(chain, key.proposal(), key.voter(), ready)));
  }
}

package org.alphadelta.signer.store;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.JournalFiles;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.governor.ChangeEvent;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;

/** Reads the Yes votes of a home from its journal, which no node may have open. */
final class JournaledVotes {
  private record Vote(Hash chain, Hash subject) {}

  private JournaledVotes() {}

  /**
   * Adds them as signed. An event of 0.4.0 or earlier names no voter, and counts if the journal
   * records no other validator's signing state on that chain.
   */
  static void addTo(ValidatorState.Draft state, HomeLayout home) {
    List<Canonical> events = readEvents(home);
    Predicate<Hash> isOnlyOwner =
        genesis ->
            events.stream()
                .noneMatch(
                    event ->
                        event instanceof NodeEvent.SignStateCreated created
                            && created.chain().genesis().equals(genesis)
                            && !state.keys.contains(created.key().firstKey()));
    Map<Vote, Boolean> isYes = new LinkedHashMap<>();
    for (Canonical event : events) {
      if (event instanceof GovernorEvent.VoteCast cast
          && cast.voter()
              .map(state.keys::contains)
              .orElseGet(() -> isOnlyOwner.test(cast.chain()))) {
        isYes.put(new Vote(cast.chain(), cast.proposal()), cast.ballot() == Ballot.YES);
      } else if (event instanceof ChangeEvent.BallotCast cast
          && state.keys.contains(cast.voter())) {
        isYes.put(new Vote(cast.chain(), cast.id()), cast.ballot() == Ballot.YES);
      } else if (event instanceof GovernorEvent.YesDismissed dismissed) {
        isYes.remove(new Vote(dismissed.chain(), dismissed.proposal()));
      } else if (event instanceof ChangeEvent.BallotAbandoned abandoned) {
        isYes.remove(new Vote(abandoned.chain(), abandoned.id()));
      }
    }
    for (ChainId chain : state.chains) {
      for (Vote vote : Maps.filterValues(isYes, yes -> yes).keySet()) {
        if (vote.chain().equals(chain.genesis())) {
          Hash id = Permission.yesId(chain, vote.subject());
          state.signed.put(
              id, Permission.forSignedYes(id, "Vote YES on " + vote.subject().hex() + "."));
        }
      }
      if (chain.kind() == ChainKind.ALPHA && state.history.knowsAllSignatures()) {
        state.remembered.put(chain, new ValidatorState.RememberedSince(chain, 0));
      }
    }
  }

  private static List<Canonical> readEvents(HomeLayout home) {
    List<Canonical> events = new ArrayList<>();
    if (!new ReadOnlyDisk().list(home.journal()).isEmpty()) {
      EventCodecs codecs = NodeEvents.codecs();
      JournalFiles journal = JournalFiles.open(home.journal());
      for (String stream : List.of(Streams.NODE, Streams.GOVERNOR, Streams.VALIDATORS)) {
        journal.read(
            stream,
            1,
            entry -> {
              events.add(
                  entry
                      .asRecord()
                      .flatMap(codecs::decodeForReplay)
                      .orElseThrow(
                          () ->
                              new StoreDamage(
                                  home.journal(),
                                  0,
                                  "a record of the stream '"
                                      + stream
                                      + "' is unreadable; run 'adn journal verify'")));
              return true;
            });
      }
    }
    return events;
  }
}

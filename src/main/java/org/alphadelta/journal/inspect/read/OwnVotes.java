package org.alphadelta.journal.inspect.read;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.governance.governor.ChangeEvent;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent;

/**
 * How a journal's own validator has voted on each proposal. A vote is what the chain has counted.
 * One that the validator only cast may never have reached a block.
 */
public final class OwnVotes {
  private final Set<PublicKey> keys = new HashSet<>();
  private final Map<Hash, Vote> cast = new LinkedHashMap<>();

  /** Everybody's votes, because a later event may be the first to name this validator's key. */
  private final Table<Hash, PublicKey, Vote> recorded = HashBasedTable.create();

  /** The proposals whose approval or certificate shows that this validator's Yes was counted. */
  private final Set<Hash> confirmed = new HashSet<>();

  public record Vote(Ballot ballot, EventId event) {}

  /** Takes the journal's events in order. */
  public void onEvent(JournalRecord record, Object event) {
    switch (event) {
      case NodeEvent.SignStateCreated e -> keys.add(e.key().firstKey());
      case ChangeEvent.ChangeEffective e
          when e.change() instanceof ValidatorChange.Rotate rotate
              && keys.contains(rotate.validator()) ->
          keys.add(rotate.application().key());
      case GovernorEvent.VoteCast e -> {
        e.voter().ifPresent(keys::add);
        cast.put(e.proposal(), new Vote(e.ballot(), record.id()));
      }
      case GovernorEvent.VoteAbandoned e ->
          cast.computeIfPresent(e.proposal(), (id, own) -> own.ballot() == e.ballot() ? null : own);
      case GovernorEvent.YesDismissed e -> cast.remove(e.proposal());
      case GovernorEvent.VoteRecorded e ->
          recorded.put(e.proposal(), e.voter(), new Vote(e.cast().ballot(), record.id()));
      // A node that catches up may record the votes after the decision, or never see their blocks.
      case RatifierEvent.ProposalApproved e when keys.stream().noneMatch(e.stayers()::contains) ->
          confirmed.add(e.proposal());
      case ChainSwapEvent.Activated e when !e.chosen() -> confirmed.add(e.proposal());
      default -> {}
    }
  }

  public List<Hash> proposals() {
    return Stream.concat(cast.keySet().stream(), recorded.rowKeySet().stream().sorted())
        .distinct()
        .filter(id -> describe(id).isPresent())
        .toList();
  }

  /**
   * Returns the vote that the chain has counted, with the event that cast it if there is one. The
   * oldest journals may not name their validator, and then only the cast vote is known.
   */
  public Optional<Vote> findCounted(Hash proposal) {
    Optional<Vote> last = Optional.ofNullable(cast.get(proposal));
    if (keys.isEmpty()
        || (confirmed.contains(proposal)
            && last.filter(vote -> vote.ballot() == Ballot.YES).isPresent())) {
      return last;
    }
    return keys.stream()
        .flatMap(key -> Stream.ofNullable(recorded.get(proposal, key)))
        .max(Comparator.comparingLong(vote -> vote.event().sequence()))
        .map(vote -> last.filter(same -> same.ballot() == vote.ballot()).orElse(vote));
  }

  /** Returns the last cast vote, unless the chain has counted it. */
  public Optional<Vote> findUncounted(Hash proposal) {
    return Optional.ofNullable(cast.get(proposal))
        .filter(vote -> !findCounted(proposal).equals(Optional.of(vote)));
  }

  /** Returns what the validator did, such as "cast a Yes that no block counted". */
  public Optional<String> describe(Hash proposal) {
    return Stream.concat(
            findCounted(proposal).map(vote -> "voted " + vote.ballot()).stream(),
            findUncounted(proposal)
                .map(vote -> "cast " + withArticle(vote.ballot()) + " that no block counted")
                .stream())
        .reduce((first, then) -> first + ", and then " + then);
  }

  private static String withArticle(Ballot ballot) {
    return switch (ballot) {
      case YES -> "a Yes";
      case NO -> "a No";
      case ABSTAIN -> "an Abstain";
    };
  }
}

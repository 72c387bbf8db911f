package org.alphadelta.protocol.governance;

import com.google.common.collect.Streams;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The validator changes in a chain's state, and what follows from them: which keys belong to one
 * validator, and which keys have left.
 *
 * <p>Values are immutable. Only the proposals are stored, and the rest is derived from them. Their
 * number has no limit, so code that runs for each block must not use {@link #all}.
 */
public final class ValidatorChanges {
  public static final ValidatorChanges EMPTY =
      new ValidatorChanges(
          TreePMap.empty(),
          TreePMap.empty(),
          TreePSet.empty(ClosedProposal.OLDEST_FIRST),
          Index.EMPTY);

  private static final Comparator<ChangeProposal> FIRST_COME =
      Comparator.comparingLong(ChangeProposal::createdAtHeight).thenComparing(ChangeProposal::id);

  private final TreePMap<Hash, ChangeProposal> all;

  /** The open changes and the scheduled change. */
  private final TreePMap<Hash, ChangeProposal> pending;

  /** All other changes. These never change again. */
  private final TreePSet<ClosedProposal> finished;

  private final Index index;

  /**
   * What follows from the finished changes.
   *
   * @param effective the changes that took effect, by their effective height
   * @param entered the change with which each key joined; founders have none
   * @param ended the change with which each key left
   * @param refused for each proposer, the last height at which a proposal was rejected or withdrawn
   */
  private record Index(
      TreePMap<Long, ChangeProposal> effective,
      TreePMap<PublicKey, ChangeProposal> entered,
      TreePMap<PublicKey, ChangeProposal> ended,
      TreePMap<PublicKey, Long> refused) {
    static final Index EMPTY =
        new Index(TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePMap.empty());

    Index with(ChangeProposal proposal) {
      return switch (proposal.status()) {
        case EFFECTIVE -> withEffectiveChange(proposal);
        case REJECTED, WITHDRAWN -> {
          long last =
              Math.max(proposal.closedAtHeight(), refused.getOrDefault(proposal.proposer(), 0L));
          yield new Index(effective, entered, ended, refused.plus(proposal.proposer(), last));
        }
        case OPEN, SCHEDULED, EXPIRED, LAPSED -> this;
      };
    }

    private Index withEffectiveChange(ChangeProposal proposal) {
      ValidatorChange change = proposal.change();
      return new Index(
          effective.plus(proposal.effectiveHeight().orElseThrow(), proposal),
          change
              .incomingApplication()
              .map(next -> entered.plus(next.key(), proposal))
              .orElse(entered),
          change
              .member()
              .filter(key -> !(change instanceof ValidatorChange.SetRole))
              .map(key -> ended.plus(key, proposal))
              .orElse(ended),
          refused);
    }
  }

  private ValidatorChanges(
      TreePMap<Hash, ChangeProposal> all,
      TreePMap<Hash, ChangeProposal> pending,
      TreePSet<ClosedProposal> finished,
      Index index) {
    this.all = all;
    this.pending = pending;
    this.finished = finished;
    this.index = index;
  }

  /** Returns this state with a proposal added or replaced. The order of additions has no effect. */
  public ValidatorChanges with(ChangeProposal proposal) {
    Hash id = proposal.id();
    return proposal.status() == ChangeStatus.OPEN || proposal.status() == ChangeStatus.SCHEDULED
        ? new ValidatorChanges(all.plus(id, proposal), pending.plus(id, proposal), finished, index)
        : new ValidatorChanges(
            all.plus(id, proposal),
            pending.minus(id),
            finished.plus(new ClosedProposal(proposal.closedAtHeight(), id)),
            index.with(proposal));
  }

  public SortedMap<Hash, ChangeProposal> all() {
    return all;
  }

  public Optional<ChangeProposal> get(Hash id) {
    return Optional.ofNullable(all.get(id));
  }

  /** Returns the open changes, oldest first. A member has at most one proposal and one request. */
  public List<ChangeProposal> openChanges() {
    return pending.values().stream()
        .filter(proposal -> proposal.status() == ChangeStatus.OPEN)
        .sorted(FIRST_COME)
        .toList();
  }

  /**
   * Returns the changes with a status, or all of them: the pending changes, newest first, and then
   * the others, the most recently closed first. The stream is lazy.
   */
  public Stream<ChangeProposal> newestFirst(Optional<ChangeStatus> status) {
    Stream<ChangeProposal> closed =
        status.filter(ChangeStatus::isPending).isPresent()
            ? Stream.empty()
            : Streams.stream(finished.descendingIterator())
                .map(one -> get(one.proposal()).orElseThrow());
    return Stream.concat(pending.values().stream().sorted(FIRST_COME.reversed()), closed)
        .filter(one -> status.isEmpty() || one.status() == status.get());
  }

  /**
   * Returns the height of the Delta block that closed the old committee of a change, or empty if
   * Delta has not come that far. Delta has one such block for each change, in the same order.
   */
  public Optional<Long> lastDeltaHeightBeforeChange(ChangeProposal change, CommitteeHistory delta) {
    return change
        .effectiveHeight()
        .filter(height -> change.status() == ChangeStatus.EFFECTIVE)
        .flatMap(
            height ->
                delta.successors().keySet().stream()
                    .skip(effective().headMap(height).size())
                    .findFirst());
  }

  /** Returns the change that is approved and not yet effective. There is at most one. */
  public Optional<ChangeProposal> scheduled() {
    return pending.values().stream()
        .filter(proposal -> proposal.status() == ChangeStatus.SCHEDULED)
        .findFirst();
  }

  /** Returns the changes that took effect, by the first height of their committee. */
  public SortedMap<Long, ChangeProposal> effective() {
    return index.effective();
  }

  /** Returns the committees that these changes make of the founders. An upgrade is not included. */
  public CommitteeHistory committees(Committee founders) {
    CommitteeHistory history = CommitteeHistory.of(founders);
    for (Map.Entry<Long, ChangeProposal> entry : effective().entrySet()) {
      history =
          history.withChange(
              entry.getKey() - 1, entry.getValue().change().applyTo(history.current()));
    }
    return history;
  }

  /** Returns the effective height of the newest approved change, which may lie ahead, or 0. */
  public long lastEffectiveHeight() {
    return scheduled()
        .flatMap(ChangeProposal::effectiveHeight)
        .orElseGet(() -> effective().isEmpty() ? 0 : effective().lastKey());
  }

  /**
   * Returns the changes that differ from those in {@code earlier}, an earlier state of the same
   * chain, oldest first. The cost does not grow with the number of older changes.
   */
  @SuppressWarnings("ReferenceEquality") // equals would read every change
  public List<ChangeProposal> changedSince(ValidatorChanges earlier) {
    if (earlier == this) {
      return List.of();
    }
    Stream<ChangeProposal> finishedSince =
        Streams.stream(finished.descendingIterator())
            .filter(closing -> !earlier.finished.contains(closing))
            .limit(Math.max(0, finished.size() - earlier.finished.size()))
            .map(closing -> get(closing.proposal()).orElseThrow());
    return Stream.concat(finishedSince, pending.values().stream())
        .filter(proposal -> !proposal.equals(earlier.all.get(proposal.id())))
        .sorted(FIRST_COME)
        .toList();
  }

  /** Returns the change with which a key joined the committee, or empty for any other key. */
  public Optional<ChangeProposal> findChangeThatAdded(PublicKey key) {
    return Optional.ofNullable(index.entered().get(key));
  }

  /** Returns the change with which a key left the committee, or empty for any other key. */
  public Optional<ChangeProposal> findChangeThatRemoved(PublicKey key) {
    return Optional.ofNullable(index.ended().get(key));
  }

  /**
   * Returns the newest key of the validator that has or had this key. Of the keys before an
   * upgrade, only the first is known, from {@code committee}. Other keys map to themselves.
   */
  public PublicKey newestKey(PublicKey key, Committee committee) {
    return walkToLastKey(
        committee.key(new ValidatorId(key)).orElse(key),
        one ->
            findChangeThatRemoved(one)
                .flatMap(end -> end.change().incomingApplication())
                .map(Application::key));
  }

  /** Returns a key and the earlier keys of its validator, newest first. */
  Stream<PublicKey> keyAndItsPredecessors(PublicKey key) {
    return Stream.iterate(
            Optional.of(key), Optional::isPresent, one -> one.flatMap(this::predecessor))
        .flatMap(Optional::stream);
  }

  Optional<PublicKey> predecessor(PublicKey key) {
    return findChangeThatAdded(key).flatMap(entry -> entry.change().member());
  }

  /** Follows a series of keys to its end. It has no cycle, because a key joins only once. */
  private static PublicKey walkToLastKey(
      PublicKey first, Function<PublicKey, Optional<PublicKey>> next) {
    PublicKey key = first;
    for (Optional<PublicKey> step = next.apply(key); step.isPresent(); step = next.apply(key)) {
      key = step.get();
    }
    return key;
  }

  /** Returns the last height at which a proposal of this validator was rejected or withdrawn. */
  Optional<Long> lastRefusalHeightOf(PublicKey proposer) {
    return keyAndItsPredecessors(proposer)
        .flatMap(key -> Stream.ofNullable(index.refused().get(key)))
        .findFirst();
  }

  @Override
  public boolean equals(Object other) {
    return other == this || (other instanceof ValidatorChanges changes && all.equals(changes.all));
  }

  @Override
  public int hashCode() {
    return all.hashCode();
  }

  @Override
  public String toString() {
    return all.size() + " validator changes";
  }
}

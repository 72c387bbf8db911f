package org.alphadelta.journal.inspect.explain;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.read.OwnVotes;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent;

/**
 * The events of one upgrade proposal in one journal, and how far the node has come with it. Any
 * event may be missing, because a journal can begin later or be retired.
 */
public final class UpgradeRecord {
  /** Where a proposal stands. After an approval, the stage says what this node did. */
  public enum Stage implements Labeled {
    BLOCKED,
    SWAPPING,
    OPEN,
    COMPLETED,
    HANDED_OVER,
    STAYED,
    /** The node got the new genesis from its peers, without a swap. */
    JOINED,
    /** The node has the new chains, but the events that say how it came to them are missing. */
    APPROVED,
    REJECTED,
    WITHDRAWN,
    LAPSED;

    @Override
    public String toString() {
      return label();
    }

    /** Returns whether the proposal has ended without an upgrade. */
    public boolean isFailure() {
      return compareTo(REJECTED) >= 0;
    }
  }

  /**
   * An event.
   *
   * @param millis when it happened. A step of this node has the node's time, because a node that
   *     follows late executes blocks long after they were made.
   */
  public record Entry(EventId id, long millis, String sentence, Canonical event) {}

  private final Hash id;
  private final OwnVotes own;
  private final List<Entry> entries = new ArrayList<>();
  private Optional<EventId> joined = Optional.empty();
  private Optional<UpgradeCertificate> proof = Optional.empty();

  /** The caller passes all of the journal's events to {@code own}. */
  UpgradeRecord(Hash id, OwnVotes own) {
    this.id = id;
    this.own = own;
  }

  /** Returns a copy that knows of an approval which the journal may lack. */
  UpgradeRecord provenBy(UpgradeCertificate certificate) {
    UpgradeRecord copy = new UpgradeRecord(id, own);
    copy.entries.addAll(entries);
    copy.joined = joined;
    copy.proof = Optional.of(certificate);
    return copy;
  }

  void add(JournalRecord record, EventReading.Known known, EventCodecs codecs) {
    boolean isOwnStep =
        known.event() instanceof ChainSwapEvent
            && !(known.event() instanceof ChainSwapEvent.Activated);
    long millis = isOwnStep ? record.timeMillis() : codecs.occurredMillis(record);
    entries.add(new Entry(record.id(), millis, known.sentence(), known.event()));
  }

  void onGenesisAccepted(EventId event, GenesisPairId pair) {
    if (targetHash().equals(Optional.of(pair.alpha()))) {
      joined = Optional.of(event);
    }
  }

  public Hash id() {
    return id;
  }

  OwnVotes ownVotes() {
    return own;
  }

  /** Returns the events of these types, oldest first. */
  List<Entry> entriesOf(Class<?>... types) {
    return entries.stream()
        .filter(one -> Stream.of(types).anyMatch(type -> type.isInstance(one.event())))
        .toList();
  }

  Optional<Entry> lastEntryOf(Class<?>... types) {
    return entriesOf(types).reversed().stream().findFirst();
  }

  <E> Optional<E> last(Class<E> type) {
    return lastEntryOf(type).map(one -> type.cast(one.event()));
  }

  Optional<Proposal> proposal() {
    return last(GovernorEvent.ProposalRecorded.class).map(GovernorEvent.ProposalRecorded::proposal);
  }

  Optional<UpgradeCertificate> certificate() {
    return proof.or(
        () -> last(ChainSwapEvent.Activated.class).map(ChainSwapEvent.Activated::certificate));
  }

  Optional<ProposalTerms> terms() {
    return proposal().map(Proposal::terms).or(() -> certificate().map(UpgradeCertificate::terms));
  }

  /** Returns the genesis hash of the source Alpha. */
  public Optional<Hash> sourceHash() {
    return last(GovernorEvent.class)
        .map(GovernorEvent::chain)
        .or(() -> certificate().map(one -> one.source().hash()));
  }

  /** Returns the genesis hash of the target Alpha. */
  public Optional<Hash> targetHash() {
    return terms().map(ProposalTerms::alphaExpectedHash);
  }

  /** Returns, for example, "devnet g0". The terms do not have the source's generation. */
  public String sourceName() {
    return certificate()
        .map(one -> one.source().network() + " g" + one.source().generation())
        .or(
            () ->
                terms()
                    .map(
                        to ->
                            to.sourceNetwork()
                                + (to.sourceNetwork() == to.targetNetwork()
                                    ? " g" + (to.targetGeneration() - 1)
                                    : "")))
        .orElse("the old chains");
  }

  public String targetName() {
    return terms()
        .map(to -> to.targetNetwork() + " g" + to.targetGeneration())
        .orElse("the new chains");
  }

  public ProposalStatus outcome() {
    if (certificate().isPresent() || last(RatifierEvent.ProposalApproved.class).isPresent()) {
      return ProposalStatus.APPROVED;
    }
    return last(RatifierEvent.ProposalClosed.class)
        .map(RatifierEvent.ProposalClosed::status)
        .orElse(ProposalStatus.OPEN);
  }

  /** Returns the Yes votes less the No votes in the journal's newest tally, or 0 without one. */
  public int countLeadOfYes() {
    return last(GovernorEvent.TallyRecorded.class).stream()
        .flatMap(tally -> Stream.of(tally.governors(), tally.publics()))
        .mapToInt(count -> count.yes() - count.no())
        .sum();
  }

  public Optional<Long> activationHeight() {
    return terms().map(ProposalTerms::activationHeight);
  }

  /** Returns how many validators continue the source chains, once the upgrade is approved. */
  public Optional<Integer> countStayers() {
    return last(RatifierEvent.ProposalApproved.class)
        .map(RatifierEvent.ProposalApproved::stayers)
        .or(() -> certificate().map(UpgradeCertificate::stayers))
        .map(Committee::size);
  }

  /** Returns the event that says why the upgrade cannot continue, while that is so. */
  public Optional<Entry> findObstacle() {
    return lastEntryOf(
            ChainSwapEvent.Blocked.class,
            ChainSwapEvent.Resumed.class,
            ChainSwapEvent.Dropped.class,
            ChainSwapEvent.Preflighted.class,
            ChainSwapEvent.Activated.class)
        .filter(one -> one.event() instanceof ChainSwapEvent.Blocked);
  }

  public Stage stage() {
    return switch (outcome()) {
      case OPEN -> findObstacle().isPresent() ? Stage.BLOCKED : Stage.OPEN;
      case WITHDRAWN -> Stage.WITHDRAWN;
      case REJECTED -> Stage.REJECTED;
      case LAPSED -> Stage.LAPSED;
      case APPROVED -> stageAfterApproval();
    };
  }

  private Stage stageAfterApproval() {
    if (last(ChainSwapEvent.HandedOver.class).isPresent()) {
      return Stage.HANDED_OVER;
    } else if (last(ChainSwapEvent.Completed.class).isPresent()) {
      return Stage.COMPLETED;
    } else if (!hasBegun()
        && (joined.isPresent() || (proof.isPresent() && last(RatifierEvent.class).isEmpty()))) {
      return Stage.JOINED;
    } else if (!hasBegun() && !hasCountedYes()) {
      return Stage.STAYED;
    }
    return findObstacle().isPresent() ? Stage.BLOCKED : Stage.SWAPPING;
  }

  private boolean hasBegun() {
    return last(ChainSwapEvent.Activated.class).isPresent();
  }

  private boolean hasCountedYes() {
    return own.findCounted(id).filter(vote -> vote.ballot() == Ballot.YES).isPresent();
  }

  /** Returns how the proposal has ended, and what this node did, with the events that show it. */
  public Story.Sentence verdict() {
    String name = "Proposal " + id.brief();
    Optional<EventId> decided =
        lastEntryOf(RatifierEvent.class)
            .or(() -> lastEntryOf(ChainSwapEvent.Activated.class))
            .map(Entry::id);
    if (outcome() == ProposalStatus.OPEN) {
      return new Story.Sentence(
          name + " is not decided in this journal.",
          entries.reversed().stream().limit(1).map(Entry::id).toList());
    } else if (outcome() != ProposalStatus.APPROVED) {
      long height = last(RatifierEvent.class).orElseThrow().height();
      return new Story.Sentence(
          lenientFormat("%s ended as %s at height %s.", name, outcome(), height),
          decided.stream().toList());
    }
    return new Story.Sentence(
        name + " was approved. " + describeOwnPart(),
        Stream.of(
                own.findUncounted(id).or(() -> own.findCounted(id)).map(OwnVotes.Vote::event),
                decided,
                findObstacle().map(Entry::id),
                joined,
                findEnd().map(Entry::id))
            .flatMap(Optional::stream)
            .toList());
  }

  private Optional<Entry> findEnd() {
    return lastEntryOf(ChainSwapEvent.Completed.class, ChainSwapEvent.HandedOver.class);
  }

  private String describeOwnPart() {
    return switch (stageAfterApproval()) {
      case COMPLETED -> "This node has completed the upgrade.";
      case HANDED_OVER -> "This node has handed its home over to the next build.";
      case JOINED -> "This node has joined the new chains afterwards.";
      case BLOCKED ->
          hasCountedYes()
              ? "This validator voted yes, but its upgrade is still blocked."
              : "This node follows the upgrade, but is still blocked.";
      case SWAPPING ->
          hasBegun()
              ? "This node has begun the upgrade, and has not completed it."
              : "This validator voted yes, but no step of its upgrade is recorded yet.";
      case STAYED, APPROVED, OPEN, REJECTED, WITHDRAWN, LAPSED ->
          "This node stays on the source chain because it "
              + own.describe(id).orElse("cast no vote")
              + ".";
    };
  }

  /** Says for how long the node was off the network's chains, if it has arrived on them. */
  public Optional<Story.Sentence> describeDuration() {
    return lastEntryOf(ChainSwapEvent.Activated.class)
        .flatMap(
            start ->
                findEnd()
                    .filter(end -> end.millis() >= start.millis())
                    .map(
                        end ->
                            new Story.Sentence(
                                lenientFormat(
                                    "It %s%s %s after the activation block.",
                                    ((ChainSwapEvent.Activated) start.event()).chosen()
                                        ? "followed on its operator's command, and "
                                        : "",
                                    end.event() instanceof ChainSwapEvent.HandedOver
                                        ? "handed over"
                                        : "finished",
                                    Durations.format(end.millis() - start.millis())),
                                List.of(start.id(), end.id()))));
  }
}

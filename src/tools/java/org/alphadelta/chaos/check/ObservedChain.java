package org.alphadelta.chaos.check;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.state.ChainState;

/** What the history has shown so far about one chain. */
public final class ObservedChain {
  /**
   * Signatures further than this above the {@link #frontier} are ignored, so that a flood of them
   * costs neither time nor memory. No honest node counts them.
   */
  private static final int HEIGHTS_AHEAD = 16;

  private final ChainName name;
  private final Genesis genesis;
  private final ChainId id;
  private final ObservedVotes votes;
  private final ChainReplay replay;
  private final Map<String, Long> stored = new HashMap<>();
  private final Map<Long, Long> firstStoredMillis = new HashMap<>();
  private final Set<PublicKey> laterKeys;
  private final Map<PublicKey, Long> proposed = new HashMap<>();
  private long frontier;

  /** {@code laterKeys} are the keys that a change may bring into the committee. */
  ObservedChain(
      ChainName name, Genesis genesis, SignatureVerifier verifier, Set<PublicKey> laterKeys) {
    this.laterKeys = laterKeys;
    this.name = name;
    this.genesis = genesis;
    this.id = genesis.header().chain();
    this.votes = new ObservedVotes(name, id, verifier);
    this.replay = new ChainReplay(name, genesis, verifier);
  }

  public ChainName name() {
    return name;
  }

  public Genesis genesis() {
    return genesis;
  }

  public ChainId id() {
    return id;
  }

  /** Returns the height of the newest block that has been passed to {@link Property#onBlock}. */
  public long height() {
    return replay.height();
  }

  /** Returns the final block at a height from 1 to {@link #height}. */
  public Optional<CommittedBlock> block(long height) {
    return replay.block(height);
  }

  /** Returns the state after the newest block, or empty if a block could not be executed. */
  public Optional<ChainState> state() {
    return replay.head().map(ChainHead::state);
  }

  /** Returns the committee of a height. Above the next height, it is the newest known committee. */
  public Committee committee(long height) {
    return replay.at(height - 1).orElseGet(replay::newest).nextCommittee();
  }

  /**
   * Returns the parameters of a height, or the newest known ones. {@code CommitteeModel} vouches
   * for them up to a split, after which they stay.
   */
  public ChainParameters parameters(long height) {
    return committee(Math.min(height, upgradeSplitHeight().orElse(height)))
        .parameters()
        .orElse(genesis.parameters().chain());
  }

  public Committee founders() {
    return genesis.parameters().committee();
  }

  /** Returns the committee that approved an upgrade, or the newest one if none is approved. */
  public Committee committeeBeforeUpgrade() {
    return committee(upgradeSplitHeight().orElse(height() + 1));
  }

  /** Returns the last height before an upgrade changed the committee, if one has. */
  public OptionalLong upgradeSplitHeight() {
    return replay.splitHeight();
  }

  /** Returns whether a block in a range of heights names another committee or other parameters. */
  public boolean changesCommittee(long first, long last) {
    return LongStream.rangeClosed(first, Math.min(last, height()))
        .anyMatch(at -> !committee(at).equals(committee(at + 1)));
  }

  /** Returns whether the keys that have left could certify a block of some earlier height. */
  boolean hasRetiredQuorum() {
    Committee now = committee(height() + 1);
    return LongStream.rangeClosed(1, height())
        .mapToObj(this::committee)
        .anyMatch(
            then ->
                Thresholds.moreThanTwoThirds(then.without(Set.copyOf(now.keys())).size(), then));
  }

  /** Returns whether an upgrade has removed a key from the committee. */
  public boolean wasRemovedByUpgrade(PublicKey key) {
    return upgradeSplitHeight().isPresent()
        && committeeBeforeUpgrade().contains(key)
        && !committee(height() + 1).contains(key);
  }

  /** Returns the height of a node's newest block. On real processes, it is reported late. */
  public long stored(String node) {
    return stored.getOrDefault(node, 0L);
  }

  /** Returns whether a node has ever opened this chain or stored a block of it. */
  public boolean wasOpenedBy(String node) {
    return stored.containsKey(node);
  }

  /** Returns the highest height that any node has stored, or at which an honest node has signed. */
  public long highestSeenHeight() {
    return frontier;
  }

  /** Returns when the first honest node stored the block at a height. */
  public Optional<Long> firstStoredMillis(long height) {
    return Optional.ofNullable(firstStoredMillis.get(height));
  }

  /** Returns the greatest height at which a validator is known to have proposed or voted. */
  public long lastSignedHeight(Roster.Node node) {
    return node.keys().stream()
        .mapToLong(
            key -> Math.max(votes.lastSignedPosition(key).height(), proposed.getOrDefault(key, 0L)))
        .max()
        .orElse(0);
  }

  public ObservedVotes votes() {
    return votes;
  }

  public ChainReplay replay() {
    return replay;
  }

  void recordNodeHeight(String node, long height) {
    stored.put(node, height);
    frontier = Math.max(frontier, height);
  }

  void forgetNode(String node) {
    stored.remove(node);
  }

  void onHonestBlockStored(Event.BlockStored event, long millis) {
    firstStoredMillis.putIfAbsent(event.block().block().height(), millis);
    proposed.merge(
        event.block().block().header().proposer(), event.block().block().height(), Math::max);
    replay.queueBlockForExecution(event.node(), event.block());
  }

  /** Records a signature, unless no honest node would count it. */
  Optional<Sighting> recordSignature(OwnMessage message, Optional<String> shownBy, long entry) {
    long height = message.position().height();
    if (shownBy.isPresent()) {
      frontier = Math.max(frontier, height);
    } else if (height - HEIGHTS_AHEAD > frontier
        || !(founders().contains(message.author()) || laterKeys.contains(message.author()))) {
      return Optional.empty();
    }
    return votes.verifyAndRecord(message, shownBy, entry);
  }
}

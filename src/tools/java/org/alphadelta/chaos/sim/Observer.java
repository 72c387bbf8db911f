package org.alphadelta.chaos.sim;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.Evidence;
import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.message.SignedProposal;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.round.Proposers;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;

/**
 * Checks the safety invariants of one chain and records violations. It sees only network messages
 * and files on disk, never a node's memory.
 */
public final class Observer {
  private final BlockOracle oracle;
  private final SortedSet<PublicKey> honest;
  private final SignatureVerifier verifier;
  private final IntFunction<PublicKey> keys;
  private final ConductOracle conductOracle;
  private final SortedMap<Long, Hash> blocks = new TreeMap<>();
  private final SortedMap<PublicKey, SortedMap<Position, Bytes>> signed = new TreeMap<>();
  private final SortedMap<Integer, Long> heights = new TreeMap<>();
  private final List<String> violations = new ArrayList<>();
  private final SortedMap<PublicKey, Long> marks = new TreeMap<>();
  private int doubleSignatures;

  /**
   * Creates the observer of one chain.
   *
   * @param keys maps a node's index to its validator key
   */
  public Observer(
      BlockOracle oracle,
      SortedSet<PublicKey> honest,
      IntFunction<PublicKey> keys,
      Proposers proposers,
      SignatureVerifier verifier) {
    this.oracle = oracle;
    this.honest = new TreeSet<>(honest);
    this.keys = keys;
    this.verifier = verifier;
    this.conductOracle = new ConductOracle(oracle, proposers, verifier, this::violation);
  }

  public List<String> violations() {
    return List.copyOf(violations);
  }

  boolean clean() {
    return violations.isEmpty();
  }

  /** Returns the height of the highest block that a node has stored. */
  long height(int node) {
    return heights.getOrDefault(node, 0L);
  }

  int doubleSignatures() {
    return doubleSignatures;
  }

  public void violation(String what) {
    violations.add(what);
  }

  /** Checks a message at the moment when the node of {@code author} sends it. */
  public void onWire(PublicKey author, ConsensusMessage message) {
    conductOracle.onWire(message);
    if (!honest.contains(author)) {
      return;
    }
    conductOracle.sent(author, message);
    switch (message) {
      case ConsensusMessage.VoteMessage m -> onVote(author, m.vote());
      case ConsensusMessage.ProposalMessage m -> onProposal(author, m.proposal());
      case ConsensusMessage.HeightAnswer m -> {
        m.votes().forEach(v -> onVote(author, v));
        m.proposals().forEach(p -> onProposal(author, p));
      }
      case ConsensusMessage.PolkaMessage m ->
          m.certificate().signatures().stream()
              .filter(s -> s.validator().equals(author))
              .forEach(
                  s ->
                      onVote(
                          author,
                          new SignedVote(m.certificate().vote(s.validator()), s.signature())));
      case ConsensusMessage.ValueRequest m -> {}
      case ConsensusMessage.ValueResponse m -> {}
      case ConsensusMessage.HeightQuery m -> {}
    }
  }

  /** Records that a message was delivered to a node. */
  public void onDelivered(PublicKey to, PublicKey from, ConsensusMessage message) {
    if (honest.contains(to)) {
      conductOracle.delivered(to, from, message);
    }
  }

  private void onVote(PublicKey author, SignedVote vote) {
    if (vote.vote().validator().equals(author)) {
      onSignature(new OwnMessage.OfVote(vote));
    }
  }

  private void onProposal(PublicKey author, SignedProposal proposal) {
    if (proposal.proposal().proposer().equals(author)) {
      onSignature(new OwnMessage.OfProposal(proposal.proposal(), proposal.signature()));
    }
  }

  /**
   * Checks a signature of an honest validator, seen either on the network or on the validator's
   * disk. Violations include double signing, and signing on a chain after leaving it in an upgrade.
   */
  void onSignature(OwnMessage message) {
    Bytes bytes = message.signingBytes(oracle.chain());
    SortedMap<Position, Bytes> of = signed.computeIfAbsent(message.author(), k -> new TreeMap<>());
    if (message.position().height() > marks.getOrDefault(message.author(), Long.MAX_VALUE)) {
      violation(
          message.author().brief() + " signed above its terminal mark, at " + message.position());
    }
    Optional<Bytes> before = Optional.ofNullable(of.putIfAbsent(message.position(), bytes));
    if (before.filter(b -> !b.equals(bytes)).isPresent()) {
      doubleSignatures++;
      violation(
          "conflicting signatures from " + message.author().brief() + " at " + message.position());
    }
    if (before.isEmpty() && !verifier.verify(message.author(), bytes, message.signature())) {
      violation("an honest node sent an invalid signature at " + message.position());
    }
    conductOracle.signed(message, before.isEmpty());
  }

  /**
   * Records that an honest validator has left the chain through an upgrade and must never sign
   * above {@code height}.
   */
  void onMark(PublicKey key, long height) {
    marks.put(key, height);
    if (signed.getOrDefault(key, new TreeMap<>()).keySet().stream()
        .anyMatch(p -> p.height() > height)) {
      violation(key.brief() + " had already signed above its terminal mark at height " + height);
    }
  }

  /** Checks a block that a node has stored durably. */
  public void onStored(int node, StoredBlock block) {
    long height = block.certificate().height();
    Optional<Hash> before =
        Optional.ofNullable(blocks.putIfAbsent(height, block.certificate().value()));
    if (before.filter(b -> !b.equals(block.certificate().value())).isPresent()) {
      violation(
          lenientFormat(
              "conflicting blocks at height %s: %s and %s at node %s",
              height, before.get().brief(), block.certificate().value().brief(), node));
    }
    oracle
        .judge(block)
        .ifPresent(
            what ->
                violation(
                    "node " + node + " stored an invalid block at height " + height + ": " + what));
    long expected = heights.getOrDefault(node, 0L) + 1;
    if (height != expected) {
      violation("node " + node + " stored height " + height + ", expected " + expected);
    }
    heights.put(node, height);
    conductOracle.stored(keys.apply(node), height);
  }

  /**
   * Records that a node was restored from a backup, so that its missing blocks are not reported as
   * lost.
   */
  void onRestored(int node, int found) {
    heights.put(node, (long) found);
  }

  /** Checks the blocks and the last signature that a node finds on its disk when it starts. */
  void onRecovered(int node, List<StoredBlock> found, Optional<OwnMessage> last) {
    long before = heights.getOrDefault(node, 0L);
    if (found.size() < before) {
      violation("node " + node + " lost decided blocks: had " + before + ", found " + found.size());
    }
    for (StoredBlock block : found) {
      if (!block
          .certificate()
          .value()
          .equals(blocks.getOrDefault(block.certificate().height(), block.certificate().value()))) {
        violation(
            lenientFormat(
                "node %s recovered a block that differs from the decided one at height %s",
                node, block.certificate().height()));
      }
    }
    if (found.size() > before) {
      found.subList((int) before, found.size()).forEach(b -> onStored(node, b));
    }
    conductOracle.started(keys.apply(node), found.size(), last);
    last.ifPresent(this::onSignature);
  }

  public void onEvidence(int node, Evidence evidence) {
    if (honest.contains(evidence.offender())) {
      violation(
          lenientFormat(
              "node %s has evidence against honest validator %s at %s/%s",
              node, evidence.offender().brief(), evidence.height(), evidence.round()));
    }
  }
}

package org.alphadelta.harness;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;

/**
 * Records the committee's signatures seen on the wire, by key and consensus step. Two different
 * messages for the same step are a double signature. Thread-safe.
 */
public final class SignatureRegistry {
  /** A height, round and step on one chain, at which one key may sign at most one message. */
  private record Slot(ChainKind kind, PublicKey key, Position position) {}

  /**
   * The numbers of signed messages that have been recorded so far. {@code seen} includes repeated
   * copies of a message, and {@code doubles} describes each double signature.
   */
  public record Count(long seen, long votes, long forged, List<String> doubles) {
    public Count {
      doubles = List.copyOf(doubles);
    }
  }

  private final GenesisPairId pair;
  private final Committee committee;
  private final SignatureVerifier verifier;
  private final NavigableMap<Slot, OwnMessage> slots =
      new TreeMap<>(
          Comparator.comparing(Slot::kind).thenComparing(Slot::key).thenComparing(Slot::position));
  private final List<String> doubles = new ArrayList<>();
  private long seen;
  private long votes;

  private long forged;

  public SignatureRegistry(GenesisPairId pair, Committee committee, SignatureVerifier verifier) {
    this.pair = pair;
    this.committee = committee;
    this.verifier = verifier;
  }

  /** Records all signatures in one message. */
  void record(ChainKind kind, ConsensusMessage message) {
    switch (message) {
      case ConsensusMessage.VoteMessage m -> vote(kind, m.vote());
      case ConsensusMessage.ProposalMessage m -> proposal(kind, m.proposal());
      case ConsensusMessage.PolkaMessage m -> polka(kind, m.certificate());
      case ConsensusMessage.HeightAnswer m -> {
        m.votes().forEach(v -> vote(kind, v));
        m.proposals().forEach(p -> proposal(kind, p));
        m.polkas().forEach(p -> polka(kind, p));
      }
      case ConsensusMessage.ValueRequest m -> {}
      case ConsensusMessage.ValueResponse m -> {}
      case ConsensusMessage.HeightQuery m -> {}
    }
  }

  private void vote(ChainKind kind, SignedVote vote) {
    record(kind, new OwnMessage.OfVote(vote));
  }

  private void proposal(ChainKind kind, SignedProposal proposal) {
    record(kind, new OwnMessage.OfProposal(proposal.proposal(), proposal.signature()));
    proposal.polka().ifPresent(p -> polka(kind, p));
  }

  private void polka(ChainKind kind, PolkaCertificate polka) {
    polka
        .signatures()
        .forEach(s -> vote(kind, new SignedVote(polka.prevoteOf(s.validator()), s.signature())));
  }

  synchronized void record(ChainKind kind, OwnMessage message) {
    seen++;
    Slot slot = new Slot(kind, message.author(), message.position());
    Optional<OwnMessage> held = Optional.ofNullable(slots.get(slot));
    if (!committee.contains(message.author()) || held.filter(message::hasSameContent).isPresent()) {
      return;
    }
    if (!verifier.verify(
        message.author(), message.signingBytes(pair.chain(kind)), message.signature())) {
      forged++;
      return;
    }
    if (held.isPresent()) {
      doubles.add(
          "%s %s of %s: %s and %s"
              .formatted(kind, slot.position(), slot.key().hex(), held.get(), message));
      return;
    }
    slots.put(slot, message);
    votes += message instanceof OwnMessage.OfVote ? 1 : 0;
  }

  public synchronized Count count() {
    return new Count(seen, votes, forged, doubles);
  }

  /** Returns the newest step on a chain at which this key was seen to sign. */
  public synchronized Position newest(ChainKind kind, PublicKey key) {
    SortedMap<Slot, OwnMessage> own = of(kind, key);
    return own.isEmpty() ? Position.NONE : own.lastKey().position();
  }

  /** Returns the heights of a chain at which this key has signed. */
  public synchronized SortedSet<Long> heights(ChainKind kind, PublicKey key) {
    SortedSet<Long> heights = new TreeSet<>();
    of(kind, key).keySet().forEach(slot -> heights.add(slot.position().height()));
    return heights;
  }

  private SortedMap<Slot, OwnMessage> of(ChainKind kind, PublicKey key) {
    return slots.subMap(
        new Slot(kind, key, Position.NONE),
        new Slot(kind, key, new Position(Long.MAX_VALUE, 0, SigningStep.PROPOSAL)));
  }
}

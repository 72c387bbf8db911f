package org.alphadelta.chaos.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;

/**
 * All correctly signed votes and proposals of one chain that the history shows. If a key signed
 * conflicting votes, all of them are kept, because different nodes may have counted different
 * votes. Each signature is verified once.
 */
public final class ObservedVotes {
  /** A conflicting signature, and the index of the history entry that first showed it. */
  public record Equivocation(PublicKey key, long height, long entry) {}

  private record Round(long height, int round) {}

  private final ChainName name;
  private final ChainId chain;
  private final SignatureVerifier verifier;
  private final Map<OwnMessage, Boolean> verdicts = new HashMap<>();
  private final Map<Round, List<OwnMessage>> rounds = new HashMap<>();
  private final Map<PublicKey, Position> newest = new HashMap<>();
  private final List<Equivocation> equivocations = new ArrayList<>();

  public ObservedVotes(ChainName name, ChainId chain, SignatureVerifier verifier) {
    this.name = name;
    this.chain = chain;
    this.verifier = verifier;
  }

  /**
   * Records a signature. Returns empty if it is neither news nor shown by its honest author.
   *
   * @param entry the index of the history entry that contains it
   */
  public Optional<Sighting> verifyAndRecord(
      OwnMessage message, Optional<String> shownBy, long entry) {
    Boolean known = verdicts.get(message);
    boolean valid = known == null ? verify(message) : known;
    if (known == null) {
      verdicts.put(message, valid);
      if (valid) {
        return Optional.of(
            new Sighting(name, message, shownBy, true, addAndFindConflict(message, entry)));
      }
    }
    return shownBy.map(node -> new Sighting(name, message, shownBy, valid, Optional.empty()));
  }

  /** Files a new valid signature, and returns an earlier message with which it conflicts. */
  private Optional<OwnMessage> addAndFindConflict(OwnMessage message, long entry) {
    Position at = message.position();
    List<OwnMessage> round =
        rounds.computeIfAbsent(new Round(at.height(), at.round()), any -> new ArrayList<>());
    Optional<OwnMessage> rival = Optional.empty();
    for (OwnMessage earlier : round) {
      if (earlier.author().equals(message.author()) && earlier.position().equals(at)) {
        if (earlier.hasSameContent(message)) {
          return Optional.empty();
        }
        rival = rival.or(() -> Optional.of(earlier));
      }
    }
    round.add(message);
    newest.merge(message.author(), at, (one, other) -> one.compareTo(other) > 0 ? one : other);
    if (rival.isPresent()) {
      equivocations.add(new Equivocation(message.author(), at.height(), entry));
    }
    return rival;
  }

  public boolean isValid(OwnMessage message) {
    Boolean known = verdicts.get(message);
    return known == null ? verify(message) : known;
  }

  private boolean verify(OwnMessage message) {
    return verifier.verify(message.author(), message.signingBytes(chain), message.signature());
  }

  /** Returns the latest position at which a key has signed. */
  public Position lastSignedPosition(PublicKey key) {
    return newest.getOrDefault(key, Position.NONE);
  }

  public List<Equivocation> equivocations() {
    return Collections.unmodifiableList(equivocations);
  }

  public List<BlockProposal> proposals(long height, int round) {
    List<BlockProposal> proposals = new ArrayList<>();
    for (OwnMessage message : messagesInRound(height, round)) {
      if (message instanceof OwnMessage.OfProposal m) {
        proposals.add(m.proposal());
      }
    }
    return proposals;
  }

  /** Returns the validators that cast a vote of this sort in a round. */
  public Set<PublicKey> voters(long height, int round, Predicate<Vote> sort) {
    Set<PublicKey> voters = new HashSet<>();
    for (OwnMessage message : messagesInRound(height, round)) {
      if (message instanceof OwnMessage.OfVote m && sort.test(m.signed().vote())) {
        voters.add(m.author());
      }
    }
    return voters;
  }

  public Set<PublicKey> prevoters(long height, int round, Optional<Hash> value) {
    return voters(
        height, round, vote -> vote.type() == VoteType.PREVOTE && vote.value().equals(value));
  }

  /** Returns the block of a validator's latest precommit for a block, up to a round. */
  public Optional<Hash> findLastPrecommittedBlock(PublicKey key, long height, int lastRound) {
    for (int round = lastRound; round >= 0; round--) {
      for (OwnMessage message : messagesInRound(height, round)) {
        if (message.author().equals(key)
            && message.position().step() == SigningStep.PRECOMMIT
            && Signatures.signedBlockHash(message).isPresent()) {
          return Signatures.signedBlockHash(message);
        }
      }
    }
    return Optional.empty();
  }

  private List<OwnMessage> messagesInRound(long height, int round) {
    return rounds.getOrDefault(new Round(height, round), List.of());
  }

  /** Returns why a commit certificate does not prove its block, or empty if it does. */
  public Optional<String> findDefect(CommitCertificate certificate, Committee committee) {
    Set<PublicKey> signers = new HashSet<>();
    for (OwnMessage precommit : Signatures.containedIn(certificate)) {
      if (!committee.contains(precommit.author())) {
        return Optional.of("its certificate has a signer from outside the committee");
      }
      if (!isValid(precommit)) {
        return Optional.of("its certificate has a forged signature");
      }
      signers.add(precommit.author());
    }
    return Thresholds.moreThanTwoThirds(signers.size(), committee)
        ? Optional.empty()
        : Optional.of(
            "only " + signers.size() + " of " + committee.size() + " validators have signed it");
  }
}

package org.alphadelta.protocol.consensus.engine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.round.Proposers;

/**
 * Buffers unverified messages for the next height until this node reaches it, with a limit per
 * validator (consensus rule 13). Messages for later heights are dropped.
 */
final class NextHeightBuffer {
  static final int MAX_MESSAGES = 64;

  /**
   * A validator may leave one body. Only that of the first proposer may have more bytes than this.
   */
  static final int SMALL_BODY_BYTES = 16 * 1024;

  /** A validator's certificates may have this many signatures for each member of the committee. */
  static final int MAX_POLKAS = 2;

  private final Proposers proposers;
  private final SortedMap<PublicKey, List<EngineInput.Receive>> kept = new TreeMap<>();

  private SortedSet<PublicKey> joining = new TreeSet<>();

  NextHeightBuffer(Proposers proposers) {
    this.proposers = proposers;
  }

  /** Names the keys outside the current committee that may be members at the next height. */
  void setJoiningKeys(SortedSet<PublicKey> keys) {
    joining = keys;
  }

  /** Returns whether a key may be a member at the height after the one of this committee. */
  boolean isMemberOrJoining(PublicKey key, Committee committee) {
    return committee.contains(key) || joining.contains(key);
  }

  /** Buffers a message if its sender is authenticated, and is a member or about to become one. */
  void offer(EngineInput.Receive in, Committee committee) {
    if (in.peer().validator().filter(key -> isMemberOrJoining(key, committee)).isEmpty()
        || !isProposalVoteOrPolka(in.message())) {
      return;
    }
    PublicKey sender = in.peer().validator().orElseThrow();
    List<EngineInput.Receive> here = kept.computeIfAbsent(sender, key -> new ArrayList<>());
    if (here.size() >= MAX_MESSAGES
        || countPolkaSignatures(in)
                + here.stream().mapToInt(NextHeightBuffer::countPolkaSignatures).sum()
            > MAX_POLKAS * committee.size()) {
      return;
    }
    if (in.message() instanceof ConsensusMessage.ProposalMessage whole
        && whole.body().isPresent()) {
      int room =
          sender.equals(proposers.proposer(whole.height(), 0, committee))
              ? BodyRetention.BLOCK_BYTES
              : SMALL_BODY_BYTES;
      if (whole.body().get().length() > room || here.stream().anyMatch(NextHeightBuffer::hasBody)) {
        here.add(new EngineInput.Receive(in.peer(), whole.withoutBody()));
        return;
      }
    }
    here.add(in);
  }

  private static int countPolkaSignatures(EngineInput.Receive in) {
    if (in.message() instanceof ConsensusMessage.ProposalMessage m) {
      return m.proposal().polka().map(polka -> polka.signatures().size()).orElse(0);
    }
    return in.message() instanceof ConsensusMessage.PolkaMessage m
        ? m.certificate().signatures().size()
        : 0;
  }

  /**
   * Empties the buffer and returns the messages for this height, ordered by peer and then by
   * arrival.
   */
  List<EngineInput.Receive> drain(long height) {
    List<EngineInput.Receive> taken = new ArrayList<>();
    kept.values().forEach(taken::addAll);
    kept.clear();
    taken.removeIf(in -> in.message().height() != height);
    taken.sort(Comparator.comparing(EngineInput.Receive::peer));
    return taken;
  }

  /** Returns all buffered messages, which are unverified. */
  List<ConsensusMessage> messages() {
    return kept.values().stream().flatMap(List::stream).map(EngineInput.Receive::message).toList();
  }

  /** Returns the buffered votes for this height, which are unverified. */
  List<SignedVote> votes(long height) {
    return messages().stream()
        .filter(message -> message.height() == height)
        .flatMap(
            message ->
                message instanceof ConsensusMessage.VoteMessage(SignedVote vote)
                    ? Stream.of(vote)
                    : Stream.empty())
        .distinct()
        .toList();
  }

  void forgetPeer(String peer) {
    kept.values().forEach(here -> here.removeIf(in -> in.peer().name().equals(peer)));
  }

  private static boolean isProposalVoteOrPolka(ConsensusMessage message) {
    return switch (message) {
      case ConsensusMessage.ProposalMessage m -> true;
      case ConsensusMessage.VoteMessage m -> true;
      case ConsensusMessage.PolkaMessage m -> true;
      case ConsensusMessage.ValueRequest m -> false;
      case ConsensusMessage.ValueResponse m -> false;
      case ConsensusMessage.HeightQuery m -> false;
      case ConsensusMessage.HeightAnswer m -> false;
    };
  }

  private static boolean hasBody(EngineInput.Receive in) {
    return in.message() instanceof ConsensusMessage.ProposalMessage m && m.body().isPresent();
  }
}

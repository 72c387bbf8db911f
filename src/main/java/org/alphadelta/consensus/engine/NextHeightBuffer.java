package org.alphadelta.consensus.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;

/**
 * Buffers unverified messages for the next height until this node reaches it, with a limit per peer
 * (consensus rule 13). Messages for later heights are dropped.
 */
final class NextHeightBuffer {
  static final int MAX_PER_PEER = 64;
  static final int MAX_BODIES_PER_PEER = 1;

  private final SortedMap<String, List<EngineInput.Receive>> kept = new TreeMap<>();

  private SortedSet<PublicKey> joining = new TreeSet<>();

  /** Names the keys outside the current committee that may be members at the next height. */
  void expect(SortedSet<PublicKey> keys) {
    joining = keys;
  }

  /** Returns whether a key may be a member at the height after the one of this committee. */
  boolean maySign(PublicKey key, Committee committee) {
    return committee.contains(key) || joining.contains(key);
  }

  /** Buffers a message if its sender is authenticated, and is a member or about to become one. */
  void keep(EngineInput.Receive in, Committee committee) {
    if (in.peer().validator().filter(key -> maySign(key, committee)).isEmpty()
        || !worthKeeping(in.message())) {
      return;
    }
    List<EngineInput.Receive> here = kept.computeIfAbsent(in.peer().name(), n -> new ArrayList<>());
    long bodies = here.stream().filter(NextHeightBuffer::hasBody).count();
    if (here.size() < MAX_PER_PEER && (!hasBody(in) || bodies < MAX_BODIES_PER_PEER)) {
      here.add(in);
    }
  }

  /**
   * Empties the buffer and returns the messages for this height, ordered by peer and then by
   * arrival.
   */
  List<EngineInput.Receive> take(long height) {
    List<EngineInput.Receive> taken = new ArrayList<>();
    kept.values().forEach(taken::addAll);
    kept.clear();
    taken.removeIf(in -> in.message().height() != height);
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

  void forget(String peer) {
    kept.remove(peer);
  }

  private static boolean worthKeeping(ConsensusMessage message) {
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

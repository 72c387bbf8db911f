package org.alphadelta.chaos.history;

import java.util.List;
import java.util.Optional;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.crypto.KeyPair;

/** The nodes of a run, with their keys. */
public record Roster(List<Node> nodes) {
  /** What a node is to the source chains. */
  public enum Part implements Labeled {
    GOVERNOR,
    /** A validator that is not a governor. */
    VALIDATOR,
    JOINER,
    /** An attacker from outside the committee. */
    OUTSIDER
  }

  /**
   * One node.
   *
   * @param key its validator key. Two nodes have the same key only if one is the other's twin.
   */
  public record Node(String name, Part part, PublicKey key, boolean byzantine) {
    public boolean isMember() {
      return part == Part.GOVERNOR || part == Part.VALIDATOR;
    }
  }

  public Roster {
    nodes = List.copyOf(nodes);
  }

  /**
   * Returns the keys of a node or client in both modes. They depend only on the name, so validators
   * propose in the same order in every run. Anybody can derive them.
   */
  public static KeyPair keysOf(String name) {
    return KeyPair.ofSeed(Sha256.tagged("sim/key", Bytes.utf8(name)).bytes());
  }

  public Optional<Node> find(String name) {
    for (Node node : nodes) {
      if (node.name().equals(name)) {
        return Optional.of(node);
      }
    }
    return Optional.empty();
  }

  /** Returns the name of the first node with this key, or the start of the key if there is none. */
  public String nameOf(PublicKey key) {
    return nodes.stream()
        .filter(node -> node.key().equals(key))
        .map(Node::name)
        .findFirst()
        .orElseGet(key::brief);
  }

  /** Returns whether the sender has signed this proposal or vote itself, rather than relayed it. */
  public boolean isSigner(Transmission sent) {
    ConsensusMessage message = sent.consensus().orElseThrow();
    PublicKey signer =
        message instanceof ConsensusMessage.VoteMessage vote
            ? vote.vote().vote().validator()
            : ((ConsensusMessage.ProposalMessage) message).proposal().proposal().proposer();
    return find(sent.from()).filter(node -> node.key().equals(signer)).isPresent();
  }

  public boolean isHonest(String name) {
    return find(name).filter(node -> !node.byzantine()).isPresent();
  }
}

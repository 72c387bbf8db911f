package org.alphadelta.chaos.history;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;

/** The nodes of a run, with their keys. */
public record Roster(List<Node> nodes) {

  /** What a node is to the source chains. */
  public enum Part implements Labeled {
    GOVERNOR,
    /** A validator that is not a governor. */
    VALIDATOR,
    /** A node that a change may bring into the committee. */
    NEWCOMER,
    JOINER,
    /** An attacker from outside the committee. */
    OUTSIDER
  }

  /**
   * One node.
   *
   * @param keys its validator keys, in the order of its rotations. Two nodes have the same keys
   *     only if one is the other's twin, or if they are machines of one cluster.
   */
  public record Node(String name, Part part, List<PublicKey> keys, boolean byzantine) {
    public Node {
      keys = List.copyOf(keys);
    }

    public Node(String name, Part part, PublicKey key, boolean byzantine) {
      this(name, part, List.of(key), byzantine);
    }

    private Node withKey(PublicKey next) {
      return new Node(
          name, part, Stream.concat(keys.stream(), Stream.of(next)).toList(), byzantine);
    }

    /** Returns its first key, which is its identity. */
    public PublicKey key() {
      return keys.getFirst();
    }

    /** Returns its key in a committee, or its first key if it has none there. */
    public PublicKey keyIn(Committee committee) {
      for (PublicKey key : keys) {
        if (committee.contains(key)) {
          return key;
        }
      }
      return key();
    }

    public boolean isIn(Committee committee) {
      return committee.contains(keyIn(committee));
    }

    /** Returns whether it is in the genesis committee. */
    public boolean isGenesisValidator() {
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
  public static KeyPair deriveKeys(String name) {
    return KeyPair.ofSeed(Sha256.tagged("sim/key", Bytes.utf8(name)).bytes());
  }

  /**
   * Returns the roster that holds after an event. A new key belongs to all machines of its
   * validator.
   */
  public Roster afterEvent(Event event) {
    if (event instanceof Event.KeyAdded(String name, PublicKey key)) {
      PublicKey first = find(name).orElseThrow().key();
      return new Roster(
          nodes.stream().map(node -> node.key().equals(first) ? node.withKey(key) : node).toList());
    }
    return event instanceof Event.RunStarted started ? started.roster() : this;
  }

  /** Returns the first node with this key. */
  public Optional<Node> find(PublicKey key) {
    for (Node node : nodes) {
      if (node.keys().contains(key)) {
        return Optional.of(node);
      }
    }
    return Optional.empty();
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
    return find(key).map(Node::name).orElseGet(key::brief);
  }

  /** Returns a node's text with the name of a node in place of each of its keys. */
  public String replaceKeysWithNames(String text) {
    for (Node node : nodes) {
      for (PublicKey key : node.keys()) {
        text = text.replace(key.hex(), node.name());
      }
    }
    return text;
  }

  /**
   * Checks the name of a peer. One from outside the run is named after the start of its key.
   *
   * @throws IllegalArgumentException if no peer can have this name
   */
  public void requirePeerName(String name) {
    if (find(name).isEmpty() && !name.matches("[0-9a-f]{8}")) {
      throw new IllegalArgumentException(
          "there is no node '%s'; the nodes are %s"
              .formatted(name, String.join(", ", nodes.stream().map(Node::name).toList())));
    }
  }

  /** Returns whether the sender has signed this proposal or vote itself, rather than relayed it. */
  public boolean isSignedBySender(Transmission sent) {
    ConsensusMessage message = sent.consensus().orElseThrow();
    PublicKey signer =
        message instanceof ConsensusMessage.VoteMessage vote
            ? vote.vote().vote().validator()
            : ((ConsensusMessage.ProposalMessage) message).proposal().proposal().proposer();
    return find(sent.from()).filter(node -> node.keys().contains(signer)).isPresent();
  }

  public boolean isHonest(String name) {
    return find(name).filter(node -> !node.byzantine()).isPresent();
  }
}

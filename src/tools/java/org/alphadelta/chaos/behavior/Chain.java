package org.alphadelta.chaos.behavior;

import java.util.List;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.BlockTree;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.wire.PeerMessage;

/** One chain as a behaviour sees it: its height, its validators, and ways to forge and send. */
public final class Chain {
  private final Context context;
  private final ChainName name;
  private final ChainMemory memory;

  Chain(Context context, ChainName name, ChainMemory memory) {
    this.context = context;
    this.name = name;
    this.memory = memory;
  }

  public ChainName name() {
    return name;
  }

  /** Returns the height that the chain is deciding, or 0 if it has not started. */
  public long height() {
    return memory.height();
  }

  /** Returns the committee of {@link #height}. It is empty once all validators have moved on. */
  public Committee committee() {
    return memory.committee();
  }

  /** Returns how many validators form a quorum. */
  public int quorum() {
    return (int) Quorum.agreementNeeded(committee().size());
  }

  /** Returns the name of the validator whose turn it is to propose. */
  public String proposer(long height, int round) {
    return context.roster().nameOf(Proposers.ROTATING.proposer(height, round, committee()));
  }

  public Timeouts timeouts() {
    return context.host().timeouts(name);
  }

  /** Returns the peers that are connected now. */
  public List<String> peers() {
    return context.host().peers(name.pair());
  }

  /** Returns the honest validators of this chain, whether they are connected or not. */
  public List<String> honestValidators() {
    return validators(false);
  }

  /** Returns the other Byzantine validators of this chain. */
  public List<String> accomplices() {
    return validators(true).stream().filter(node -> !node.equals(context.self())).toList();
  }

  private List<String> validators(boolean byzantine) {
    return context.roster().nodes().stream()
        .filter(node -> node.byzantine() == byzantine && node.isIn(committee()))
        .map(Roster.Node::name)
        .toList();
  }

  /** Returns the signer of votes, proposals and polkas for this chain. */
  public Forger forger() {
    return memory.forger();
  }

  /** Returns a signer for each key that this node has had or has asked for, oldest first. */
  public List<Forger> forgers() {
    return memory.forgers();
  }

  /** Returns the recent proposals, blocks and prevotes, including those from before the rule. */
  public Sightings seen() {
    return memory.sightings();
  }

  /**
   * Sends an additional message. It follows the message that the behaviour is handling, and no
   * other rule sees it. Nothing happens if the peer is not connected.
   *
   * @throws IllegalArgumentException if the run has no node with this name
   */
  public void send(String peer, ConsensusMessage message) {
    context.send(peer, name.pair(), new PeerMessage.ConsensusFrame(name.kind(), message));
  }

  /** Sends an additional message to all peers. */
  public void broadcast(ConsensusMessage message) {
    List.copyOf(peers()).forEach(peer -> send(peer, message));
  }

  /**
   * Returns an empty block that could follow this one. It is invalid if the node is too far behind.
   */
  Block forgeEmptyChildBlock(Block parent, PublicKey proposer) {
    BlockTree ancestors =
        context
            .host()
            .findBlockTree(name, parent.height() - 1)
            .orElseGet(() -> Forger.fakeAncestorTree(parent.height()));
    return Forger.emptyChildBlock(parent, ancestors, proposer);
  }
}

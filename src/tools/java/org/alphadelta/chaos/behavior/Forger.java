package org.alphadelta.chaos.behavior;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.BlockTree;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ProposalMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.VoteMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.ledger.block.Block;

/** Signs anything with a Byzantine node's key, and derives other blocks from genuine ones. */
public final class Forger {
  /** A broadcast asks for the same signature once for each peer. */
  private static final int REMEMBERED_SIGNATURES = 16;

  /** The value of all votes and proposals of stolen keys. It tells them from their owners'. */
  public static final Hash THIEF_MARK = Sha256.tagged("adn/chaos/thief");

  private static final Hash WRONG_HASH = Sha256.tagged("adn/chaos/wrong");

  private final ChainId chain;
  private final Signer signer;
  private final BoundedMap<Bytes, Signature> signatures = new BoundedMap<>(REMEMBERED_SIGNATURES);

  public Forger(ChainId chain, Signer signer) {
    this.chain = chain;
    this.signer = signer;
  }

  /** Returns the identity of the chain, which every signature covers. */
  public ChainId chain() {
    return chain;
  }

  public PublicKey key() {
    return signer.publicKey();
  }

  /** Returns a hash that belongs to no block and no state. */
  public static Hash wrongHash() {
    return WRONG_HASH;
  }

  /** Signs a vote. If it names another validator, its signature is invalid. */
  public VoteMessage sign(Vote vote) {
    return new VoteMessage(new SignedVote(vote, sign(vote.signingBytes(chain))));
  }

  /** Signs a proposal, and attaches a block and a polka, neither of which has to match it. */
  public ProposalMessage sign(
      BlockProposal proposal, Optional<Block> block, Optional<PolkaCertificate> polka) {
    return new ProposalMessage(
        new SignedProposal(proposal, sign(proposal.signingBytes(chain)), polka),
        block.map(Block::canonical));
  }

  private Signature sign(Bytes bytes) {
    Signature signature = signatures.get(bytes).orElseGet(() -> signer.sign(bytes));
    signatures.put(bytes, signature);
    return signature;
  }

  /** Returns this node's vote for a block's hash, or for nil if {@code value} is empty. */
  public VoteMessage vote(VoteType type, long height, int round, Optional<Hash> value) {
    return sign(new Vote(type, height, round, value, key()));
  }

  /** Returns a vote with the height, round and step of {@code like}, but for another value. */
  public VoteMessage vote(Vote like, Optional<Hash> value) {
    return vote(like.type(), like.height(), like.round(), value);
  }

  /** Returns a vote for nil with the height, round and step of {@code like}. */
  public VoteMessage nil(Vote like) {
    return vote(like, Optional.empty());
  }

  /** Returns a proposal of a block as a new one, whatever the lock and whoever's turn it is. */
  public ProposalMessage proposal(int round, Block block) {
    return sign(
        new BlockProposal(block.height(), round, block.hash(), Optional.empty(), key()),
        Optional.of(block),
        Optional.empty());
  }

  /** Returns a proposal which claims that the block had a polka in {@code validRound}. */
  public ProposalMessage reproposal(
      int round, Block block, int validRound, Optional<PolkaCertificate> polka) {
    return sign(
        new BlockProposal(block.height(), round, block.hash(), Optional.of(validRound), key()),
        Optional.of(block),
        polka);
  }

  /** Returns an invalid polka, which repeats this node's prevote under each of the given keys. */
  public PolkaCertificate forgedPolka(long height, int round, Hash value, List<PublicKey> names) {
    VoteMessage own = vote(VoteType.PREVOTE, height, round, Optional.of(value));
    return PolkaCertificate.of(height, round, value, repeatSignature(own, names));
  }

  /**
   * Returns a certificate of round 0, which repeats this node's precommit under each of the given
   * keys.
   */
  public CommitCertificate forgedCommit(Header header, List<PublicKey> names) {
    VoteMessage own = vote(VoteType.PRECOMMIT, header.height(), 0, Optional.of(header.hash()));
    return CommitCertificate.of(header.height(), 0, header.hash(), repeatSignature(own, names));
  }

  private static List<VoteSignature> repeatSignature(VoteMessage own, List<PublicKey> names) {
    Signature signature = own.vote().signature();
    return names.stream().distinct().map(name -> new VoteSignature(name, signature)).toList();
  }

  /** Returns a different block that is just as valid. It is one millisecond later. */
  public static Block another(Block block) {
    return withTime(block, block.header().timeMillis() + 1);
  }

  /** Returns the block with another timestamp, in milliseconds since the Unix epoch. */
  public static Block withTime(Block block, long timeMillis) {
    return withTimeAndAnchor(block, timeMillis, block.header().anchor());
  }

  /** Returns copies of a valid block that each break one rule. */
  static List<Block> invalidCopies(Block block) {
    return Stream.of(Flaw.values())
        .map(flaw -> new Block(flaw.applyTo(block.header()), block.transactions()))
        .filter(copy -> !copy.equals(block))
        .toList();
  }

  private enum Flaw {
    PARENT,
    TRANSACTIONS,
    STATE,
    COMMITTEE,
    NEXT_COMMITTEE,
    PROPOSER,
    UPGRADE,
    ANCHOR,
    EPOCH,
    ANCESTORS;

    Header applyTo(Header h) {
      return new Header(
          h.chain(),
          h.height(),
          h.timeMillis(),
          this == PARENT ? WRONG_HASH : h.previous(),
          this == TRANSACTIONS ? WRONG_HASH : h.transactionRoot(),
          this == STATE ? WRONG_HASH : h.stateRoot(),
          this == COMMITTEE ? WRONG_HASH : h.committee(),
          this == NEXT_COMMITTEE ? WRONG_HASH : h.nextCommittee(),
          this == PROPOSER ? KeyPair.ofSeed(WRONG_HASH.bytes()).publicKey() : h.proposer(),
          this == UPGRADE ? Optional.of(WRONG_HASH) : h.upgrade(),
          h.anchor().map(own -> this == ANCHOR ? new BlockId(own.height(), WRONG_HASH) : own),
          h.inherited(),
          this == EPOCH ? h.epoch() + 1 : h.epoch(),
          this == ANCESTORS ? WRONG_HASH : h.ancestorRoot());
    }
  }

  /** Returns the block with a wrong state root, which makes it invalid. */
  public static Block withWrongState(Block block) {
    return new Block(Flaw.STATE.applyTo(block.header()), block.transactions());
  }

  /** Returns a Delta block that refers to another Alpha block. */
  public static Block withAnchor(Block block, BlockId anchor) {
    return withTimeAndAnchor(block, block.header().timeMillis(), Optional.of(anchor));
  }

  /**
   * Returns an empty block that could follow this one, if nothing else had changed.
   *
   * @param ancestors the tree of the blocks before the parent
   */
  static Block emptyChildBlock(Block parent, BlockTree ancestors, PublicKey proposer) {
    Header h = parent.header();
    return new Block(
        new Header(
            h.chain(),
            h.height() + 1,
            h.timeMillis() + 1,
            parent.hash(),
            Block.transactionRoot(List.of()),
            h.stateRoot(),
            h.nextCommittee(),
            h.nextCommittee(),
            proposer,
            Optional.empty(),
            h.anchor(),
            Optional.empty(),
            h.nextEpoch(),
            ancestors.with(parent.hash()).root()),
        List.of());
  }

  private static Block withTimeAndAnchor(Block block, long timeMillis, Optional<BlockId> anchor) {
    Header h = block.header();
    return new Block(
        new Header(
            h.chain(),
            h.height(),
            timeMillis,
            h.previous(),
            h.transactionRoot(),
            h.stateRoot(),
            h.committee(),
            h.nextCommittee(),
            h.proposer(),
            h.upgrade(),
            anchor,
            h.inherited(),
            h.epoch(),
            h.ancestorRoot()),
        block.transactions());
  }

  /** Returns an invented tree of the blocks before a height. */
  public static BlockTree fakeAncestorTree(long height) {
    return new BlockTree(height - 1, Collections.nCopies(Long.bitCount(height - 1), wrongHash()));
  }
}

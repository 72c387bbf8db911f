package org.alphadelta.protocol.wire;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.core.codec.DecodingRejection;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * A message between nodes after the handshake. Constructors enforce the limits on lists and sizes,
 * for sent and received messages alike. They do not verify signatures or hashes.
 */
public sealed interface PeerMessage extends WireMessage
    permits PeerMessage.OfChain,
        PeerMessage.TransactionGossip,
        PeerMessage.Ping,
        PeerMessage.Pong,
        PeerMessage.Goodbye,
        PeerMessage.UpgradeScheduled,
        PeerMessage.KeyProof,
        PeerMessage.Recognition,
        TunnelMessage,
        GenesisMessage {
  /** Returns whether the actors of this chain need the message. */
  default boolean concerns(ChainKind kind) {
    return !(this instanceof OfChain named) || named.chain() == kind;
  }

  /** A message that concerns only Alpha or only Delta. {@link #chain} says which. */
  sealed interface OfChain extends PeerMessage
      permits ConsensusFrame,
          ChainStatus,
          BlocksRequest,
          BlocksResponse,
          CompactMessage,
          MoreRequest,
          More {
    ChainKind chain();
  }

  /** Carries one consensus message for a chain. */
  record ConsensusFrame(@Field(1) ChainKind chain, @Field(2) ConsensusMessage message)
      implements OfChain {
    /** Returns the codec for frames that carry one type of consensus message. */
    static Codec<ConsensusFrame> codec(Codec<?> message) {
      String name = message.type().replace(" message", "") + " frame";
      return Codec.of(ConsensusFrame.class, name, message.maxBytes())
          .with(2, FieldType.message(message));
    }

    /**
     * Wraps a consensus message for sending, and shortens it if it would not fit in one frame. Only
     * a {@link ConsensusMessage.HeightAnswer}, which lists the proposals, votes and polkas of one
     * height, can be too long. It keeps its first proposals, and its last votes and polkas.
     */
    public static ConsensusFrame truncatedToFrame(ChainKind chain, ConsensusMessage message) {
      return message instanceof ConsensusMessage.HeightAnswer answer
          ? new ConsensusFrame(
              chain,
              new ConsensusMessage.HeightAnswer(
                  answer.height(),
                  Batches.fittingPrefix(
                      answer.proposals(),
                      ConsensusMessage.HeightAnswer.MAX_PROPOSALS,
                      Limits.ANSWERED_CERTIFICATES_BYTES),
                  Batches.last(answer.votes(), ConsensusMessage.HeightAnswer.MAX_VOTES),
                  Batches.fittingPrefix(
                          answer.polkas().reversed(),
                          ConsensusMessage.HeightAnswer.MAX_POLKAS,
                          Limits.ANSWERED_CERTIFICATES_BYTES)
                      .reversed()))
          : new ConsensusFrame(chain, message);
    }

    @Override
    public FrameKind frameKind() {
      return FrameKind.ofMessage(message);
    }

    /** The kind's cost has one signature check. Polkas and height answers need many more. */
    @Override
    public long costNanos() {
      int further =
          switch (message) {
            case ConsensusMessage.ProposalMessage one -> countSignatures(one.proposal()) - 1;
            case ConsensusMessage.PolkaMessage polka -> polka.certificate().signatures().size();
            case ConsensusMessage.HeightAnswer all ->
                all.votes().size()
                    + all.proposals().stream().mapToInt(ConsensusFrame::countSignatures).sum()
                    + all.polkas().stream().mapToInt(polka -> polka.signatures().size()).sum();
            case ConsensusMessage.VoteMessage vote -> 0;
            case ConsensusMessage.ValueRequest request -> 0;
            case ConsensusMessage.ValueResponse response -> 0;
            case ConsensusMessage.HeightQuery query -> 0;
          };
      return frameKind().costNanos(1) + further * Cost.CHECK.toNanos();
    }

    private static int countSignatures(SignedProposal signed) {
      return 1 + signed.polka().map(polka -> polka.signatures().size()).orElse(0);
    }
  }

  @Encoded(maxBytes = Limits.UNASKED_BYTES)
  record TransactionGossip(
      @Field(value = 1, max = Limits.MAX_GOSSIPED_TRANSACTIONS)
          List<SignedTransaction> transactions)
      implements PeerMessage {
    /** Transactions of this many bytes always fit into one frame. */
    public static final int CONTENT_BYTES =
        Limits.UNASKED_BYTES
            - Codec.SMALL_BYTES
            - Limits.MAX_GOSSIPED_TRANSACTIONS * Batches.ELEMENT_OVERHEAD;

    /** A small frame takes this much credit, which limits the number of frames that wait. */
    private static final int MIN_CREDIT_BYTES = 1_024;

    public TransactionGossip {
      transactions = Bounds.requireAtMost(transactions, Limits.MAX_GOSSIPED_TRANSACTIONS);
    }

    /** Distributes all transactions over as many frames as needed. */
    public static List<TransactionGossip> batches(List<SignedTransaction> transactions) {
      return Batches.split(
              transactions,
              Limits.MAX_GOSSIPED_TRANSACTIONS,
              Limits.UNASKED_BYTES - Codec.SMALL_BYTES)
          .stream()
          .map(TransactionGossip::new)
          .toList();
    }

    /** Returns false for a frame of governance transactions, which never waits for room. */
    public boolean needsCredit() {
      return transactions.stream().anyMatch(SignedTransaction::isTransfer);
    }

    /** Returns the part of {@link Limits#GOSSIP_CREDIT_BYTES} that this frame takes. */
    public int creditBytes() {
      int bytes = 0;
      for (SignedTransaction signed : transactions) {
        bytes += signed.size();
      }
      return Math.max(MIN_CREDIT_BYTES, bytes);
    }

    @Override
    public int countItems() {
      return transactions.size();
    }

    @Override
    public boolean concerns(ChainKind kind) {
      for (SignedTransaction signed : transactions) {
        if (signed.transaction().chain().kind() == kind) {
          return true;
        }
      }
      return false;
    }

    /** Transfers hold no committee. Counting them as if they did would evict honest senders. */
    @Override
    public long memoryBytes(int length) {
      return transactions.stream().allMatch(SignedTransaction::isTransfer)
          ? 4L * length
          : frameKind().memoryBytes(length);
    }
  }

  /**
   * Asks for a {@link More} once the receiver has handled the sender's earlier gossip.
   *
   * @param position the sum of the {@link TransactionGossip#creditBytes} that the sender has
   *     gossiped for this chain on this connection
   */
  record MoreRequest(@Field(1) ChainKind chain, @Field(2) long position) implements OfChain {}

  /**
   * Returns the credit up to the position of a {@link MoreRequest}. It does not say that the
   * transactions were accepted.
   */
  record More(@Field(1) ChainKind chain, @Field(2) long position) implements OfChain {}

  /**
   * Announces the height and hash of the sender's latest committed block, without proof. At height
   * 0, {@code head} is the genesis hash.
   *
   * @param clockMillis the sender's wall clock in Unix time, or 0 if it announces none
   */
  record ChainStatus(
      @Field(1) ChainKind chain,
      @Field(2) long height,
      @Field(3) Hash head,
      @Field(4) long clockMillis)
      implements OfChain {}

  record Ping(@Field(1) long nonce) implements PeerMessage {}

  /** Responds to the ping with the same nonce. */
  record Pong(@Field(1) long nonce) implements PeerMessage {}

  /**
   * Announces that the sender's Alpha chain will activate an upgrade at this height. It is needed
   * for connections that are already open; the handshake of a new connection includes the height.
   */
  record UpgradeScheduled(@Field(value = 1, name = "activation_height") long activation)
      implements PeerMessage {

    public UpgradeScheduled {
      Bounds.require(activation >= 1, "an activation height", activation);
    }
  }

  /**
   * Proves that the sender holds a validator key. The signature covers the hello messages of this
   * connection, so it is valid on no other ({@link Handshake#proveValidatorKey}). It is part of the
   * handshake's proof, or follows later if the key is new or its signer was away.
   */
  record KeyProof(@Field(1) PublicKey key, @Field(2) Signature signature) implements PeerMessage {}

  /**
   * Says whether the sender counts the receiver as a committee member. A node that is behind does
   * not know the newer members. It would drop their votes, and disconnect them for a large block.
   */
  record Recognition(@Field(1) Verdict verdict) implements PeerMessage {

    /** The receiver's standing with the sender. */
    public enum Verdict implements Numbered {
      MEMBER,
      NO_MEMBER;

      static final FieldType<Verdict> TYPE = Numbered.type("verdict", Verdict.class);
    }
  }

  /** Requests up to {@code count} consecutive committed blocks, starting at height {@code from}. */
  record BlocksRequest(@Field(1) ChainKind chain, @Field(2) long from, @Field(3) int count)
      implements OfChain {

    public BlocksRequest {
      Bounds.require(from >= 1, "a first height", from);
      Bounds.require(
          count >= 1 && count <= BlockBatch.MAX_BLOCKS, "the number of requested blocks", count);
    }

    @Override
    public int countItems() {
      return count;
    }
  }

  /**
   * Carries consecutive blocks from the first requested height, and ends with a certified one; see
   * {@link BlockStore#readSyncResponse}. It is empty if the sender lacks the first block. Each
   * element is an encoded {@link CommittedBlock}, so the sender can serve it from its store without
   * decoding. The last block may begin just below {@link BlockBatch#TARGET_BYTES}.
   */
  @Encoded(maxBytes = BlockBatch.TARGET_BYTES + CertifiedBlock.MAX_BYTES + Codec.SMALL_BYTES)
  record BlocksResponse(
      @Field(1) ChainKind chain, @Field(value = 2, max = BlockBatch.MAX_BLOCKS) List<Bytes> blocks)
      implements OfChain {

    public BlocksResponse {
      blocks = Bounds.requireAtMost(blocks, BlockBatch.MAX_BLOCKS);
    }

    /**
     * Decodes the blocks, or returns the rejection of the first malformed block. Blocks that an
     * honest server would not have added are left out, because decoding multiplies their size.
     *
     * <p>After the end of an epoch, a malformed block only ends the list. It may be valid under a
     * new version of the rules, and an old build needs the blocks before it to learn that.
     */
    public Decoded<List<CommittedBlock>> decode() {
      List<CommittedBlock> decoded = new ArrayList<>();
      int bytes = 0;
      for (Bytes block : blocks) {
        if (!BlockBatch.hasRoom(decoded.size(), bytes)) {
          break;
        }
        bytes += block.length();
        switch (CommittedBlock.CODEC.decode(block)) {
          case Decoded.Malformed<CommittedBlock>(DecodingRejection why) -> {
            return decoded.stream().anyMatch(one -> one.block().header().changesCommittee())
                ? new Decoded.Ok<>(List.copyOf(decoded))
                : new Decoded.Malformed<>(why);
          }
          case Decoded.Ok<CommittedBlock>(CommittedBlock value) -> decoded.add(value);
        }
      }
      return new Decoded.Ok<>(List.copyOf(decoded));
    }
  }

  /**
   * The sender's last message before it closes the connection. {@code text} is an explanation for
   * logs.
   */
  record Goodbye(@Field(1) GoodbyeReason reason, @Field(2) String text) implements PeerMessage {

    public Goodbye {
      Text.requirePrintable("goodbye", text, Text.MAX_SENTENCE);
    }
  }
}

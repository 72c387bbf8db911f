package org.alphadelta.signer;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Family;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SignRequest;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;

/**
 * A message between a node and its remote signer. The node sends {@link Sign}, {@link
 * SignConsensus}, {@link Recall}, {@link RevokeYes}, {@link AskDecisions} and {@link Ping}. The
 * signer answers each of them once, and may answer any with {@link Refused}. Every request may
 * safely be repeated.
 */
public sealed interface SignerMessage extends Canonical
    permits FileMessage,
        SignerMessage.Hello,
        SignerMessage.Sign,
        SignerMessage.Signed,
        SignerMessage.SignConsensus,
        SignerMessage.Recall,
        SignerMessage.State,
        SignerMessage.RevokeYes,
        SignerMessage.AskDecisions,
        SignerMessage.Decisions,
        SignerMessage.Ping,
        SignerMessage.Pong,
        SignerMessage.Refused {
  /** The version of this protocol. A node closes a connection whose hello names another. */
  int VERSION = 2;

  /** The frame id of a hello. A node closes a connection whose hello has a lower one. */
  long REVISION = 1;

  int MAX_KEYS = 256;

  /** The most signers of one validator. */
  int MAX_SIGNERS = 8;

  /** The most requests that a signer keeps for its operator. */
  int MAX_AWAITING = 32;

  Family<SignerMessage> FAMILY =
      Family.of(SignerMessage.class)
          .with(2, Hello.class)
          .with(3, Sign.class)
          .with(4, Signed.class)
          .with(5, SignConsensus.class)
          .with(6, Recall.class)
          .with(7, State.class)
          .with(8, Ping.class)
          .with(9, Pong.class)
          .with(10, Refused.class)
          .with(12, RevokeYes.class)
          .with(13, AskDecisions.class)
          .with(14, Decisions.class)
          .with(20, FileMessage.Poll.class)
          .with(21, FileMessage.Inventory.class)
          .with(22, FileMessage.Piece.class)
          .with(23, FileMessage.Taken.class)
          .with(24, FileMessage.Fetch.class)
          .build();

  /**
   * The signer's first message, with the id {@link #REVISION}. It is sent again when a key is
   * added.
   *
   * @param keys the validator's keys, oldest first; the first is its identity
   */
  @Encoded(name = "signer hello", maxBytes = SignerFrame.MAX_BYTES)
  record Hello(@Field(1) int version, @Field(value = 2, max = MAX_KEYS) List<PublicKey> keys)
      implements SignerMessage {

    public Hello {
      keys = List.copyOf(keys);
    }
  }

  /**
   * Asks for a signature outside consensus. The answer is {@link Signed}.
   *
   * @param message the result of {@code Purpose.signingBytes}, which the signer parses
   * @param context for a vote: the canonical unsigned {@code Transaction} that submitted the
   *     proposal, from which the signer recomputes the proposal's id. A Yes on an upgrade needs it.
   *     For a transfer that is signed again: its {@code Predecessor}.
   * @param commandEndsMillis if an operator's command has caused the request: when that command
   *     gives up, in milliseconds since 1970. Otherwise 0. Only a built-in signer believes it.
   * @param isAutomatic whether the node asks by itself. Such a vote may have been revoked since, so
   *     the operator is not asked to approve it.
   */
  @Encoded(name = "signer sign", maxBytes = SignerFrame.MAX_BYTES)
  record Sign(
      @Field(1) PublicKey key,
      @Field(2) Bytes message,
      @Field(3) Optional<Bytes> context,
      @Field(4) long commandEndsMillis,
      @Field(5) boolean isAutomatic)
      implements SignerMessage {

    public Sign {
      context = context.filter(bytes -> !bytes.isEmpty());
    }
  }

  /** A signature. The signer's record of it is already durable. */
  @Encoded(name = "signer signed")
  record Signed(@Field(1) Signature signature) implements SignerMessage {}

  /**
   * Asks for the signature of a vote or block proposal. The answer is {@link Signed}.
   *
   * @param parent the block before; needed in the first request of each height above 1
   */
  @Encoded(name = "signer sign consensus", maxBytes = SignerFrame.MAX_BYTES)
  record SignConsensus(
      @Field(1) ChainId chain,
      @Field(2) SignRequest request,
      @Field(3) Optional<CertifiedHeader> parent)
      implements SignerMessage {}

  /**
   * Shows the signer a chain's committee, and asks for its signing state. The answer is {@link
   * State}.
   *
   * @param changes the next validator changes or the split, oldest first
   * @param seen a signed message of this validator that the signer may not know
   */
  @Encoded(name = "signer recall", maxBytes = SignerFrame.MAX_BYTES)
  record Recall(
      @Field(1) GenesisHeader genesis,
      @Field(2) Committee founders,
      @Field(value = 3, max = MAX_CHANGES) List<CommitteeChange> changes,
      @Field(4) Optional<OwnMessage> seen)
      implements SignerMessage {
    /** The most changes in one request. Those of the largest committee fit into a frame. */
    public static final int MAX_CHANGES = 4;

    public Recall {
      changes = List.copyOf(changes);
    }
  }

  /**
   * The signer's durable signing state on one chain, and the number of committee changes that it
   * has followed there.
   */
  @Encoded(name = "signer state", maxBytes = SignerFrame.MAX_BYTES)
  record State(@Field(1) SignRecord record, @Field(2) int epoch) implements SignerMessage {}

  /**
   * Says that the operator has typed a No or an Abstain. The signer drops the request and the
   * approval of a Yes that it has not signed. The answer is {@link Refused}, with the code {@link
   * Refused#REVOKED} if no Yes remains.
   *
   * @param proposal the id of an upgrade proposal or of a validator change
   * @param createdAtHeight the height of the block that holds the proposal. No Yes is older.
   */
  @Encoded(name = "signer revoke yes")
  record RevokeYes(@Field(1) ChainId chain, @Field(2) Hash proposal, @Field(3) long createdAtHeight)
      implements SignerMessage {}

  /**
   * Asks what the validator has decided on a chain. The answer is {@link Decisions}.
   *
   * @param proposals the ids of upgrade proposals or validator changes
   */
  @Encoded(name = "signer ask decisions", maxBytes = SignerFrame.MAX_BYTES)
  record AskDecisions(
      @Field(1) ChainId chain, @Field(value = 2, max = Decisions.MAX_VOTES) List<Hash> proposals)
      implements SignerMessage {
    public AskDecisions {
      proposals = List.copyOf(proposals);
    }
  }

  /**
   * A vote that the signer signs with any sequence number, and that every machine should send.
   *
   * @param isSigned false for a Yes that is only approved, and can still be revoked
   */
  @Encoded(name = "signer standing vote")
  record StandingVote(@Field(1) Hash proposal, @Field(2) Ballot ballot, @Field(3) boolean isSigned)
      implements Canonical {}

  /**
   * What the validator has decided on a chain, through any of its machines.
   *
   * @param finalHeight the newest block that the signer knows to be final
   * @param hasLeft whether the validator has a last signable height there
   */
  @Encoded(name = "signer decisions", maxBytes = SignerFrame.MAX_BYTES)
  record Decisions(
      @Field(value = 1, max = MAX_VOTES) List<StandingVote> votes,
      @Field(2) long finalHeight,
      @Field(3) boolean hasLeft)
      implements SignerMessage {
    public static final int MAX_VOTES = 1024;
    public static final Decisions NONE = new Decisions(List.of(), 0, false);

    public Decisions {
      votes = List.copyOf(votes);
    }
  }

  /**
   * Shows that the node is alive. The answer is {@link Pong}. A node sends it about once a second;
   * see {@link SignerConnection#SILENCE}.
   *
   * @param wantsEtcdReport always true. This signer reports in any case, but that of the previous
   *     release does not.
   */
  @Encoded(name = "signer ping")
  record Ping(@Field(1) boolean wantsEtcdReport) implements SignerMessage {}

  /**
   * What a signer knows about the etcd in which it shares its state.
   *
   * @param signer its own name
   * @param signers the names of all that share the state; empty while that cannot be read
   * @param members the number of etcd's members, or 0 until the signer has looked
   * @param problems each has the code of a condition
   */
  @Encoded(name = "signer etcd report", maxBytes = SignerFrame.MAX_BYTES)
  record EtcdReport(
      @Field(1) String signer,
      @Field(value = 2, max = MAX_SIGNERS) List<String> signers,
      @Field(3) int members,
      @Field(value = 4, max = 8) List<Refused> problems)
      implements Canonical {}

  /** A key with which the signer cannot sign now, and the reason. */
  @Encoded(name = "signer unusable key", maxBytes = SignerFrame.MAX_BYTES)
  record UnusableKey(@Field(1) PublicKey key, @Field(2) String code, @Field(3) String text)
      implements Canonical {}

  /**
   * Shows that the signer is alive.
   *
   * @param awaiting one sentence for each request that awaits approval
   * @param unusable lets a node know, before it asks for a vote, that it would get none
   * @param recoveredMillis the date of the signer's last recovery, or 0, for the node's journal
   */
  @Encoded(name = "signer pong", maxBytes = SignerFrame.MAX_BYTES)
  record Pong(
      @Field(value = 1, max = MAX_AWAITING) List<String> awaiting,
      @Field(value = 2, max = MAX_KEYS) List<UnusableKey> unusable,
      @Field(3) long recoveredMillis,
      @Field(4) Optional<EtcdReport> etcd)
      implements SignerMessage {

    public static final Pong EMPTY = new Pong(List.of(), List.of(), 0, Optional.empty());

    public Pong {
      awaiting = List.copyOf(awaiting);
      unusable = List.copyOf(unusable);
    }
  }

  /** The signer will not do what was asked. */
  @Encoded(name = "signer refused", maxBytes = SignerFrame.MAX_BYTES)
  record Refused(@Field(1) String code, @Field(2) String text) implements SignerMessage {
    /** The code of a request that succeeds once the signer's operator has approved it. */
    public static final String NEEDS_APPROVAL = SignerRefused.NEEDS_APPROVAL;

    /** The code that confirms a {@link RevokeYes}. */
    public static final String REVOKED = "signer-dismissed";

    /** The code of a request that may succeed later: a queue is full, or etcd is away. */
    public static final String BUSY = "signer-busy";

    public static Refused of(Rejection rejection) {
      return new Refused(rejection.code(), rejection.message());
    }

    public Rejection rejection() {
      return Rejection.of(code, text);
    }
  }
}

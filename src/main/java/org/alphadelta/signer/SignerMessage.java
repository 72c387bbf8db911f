package org.alphadelta.signer;

import java.util.List;
import java.util.Optional;
import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.consensus.signing.SignRequest;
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
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Family;
import org.alphadelta.core.codec.Field;
import org.alphadelta.ledger.CommitteeChange;

/**
 * A message between a node and its remote signer. The node sends {@link Sign}, {@link
 * SignConsensus}, {@link Recall}, {@link AskDismissal} and {@link Ping}. The signer answers each of
 * them once, and may answer any with {@link Refused}. Every request may safely be repeated.
 */
public sealed interface SignerMessage
    permits FileMessage,
        SignerMessage.Hello,
        SignerMessage.Sign,
        SignerMessage.Signed,
        SignerMessage.SignConsensus,
        SignerMessage.Recall,
        SignerMessage.State,
        SignerMessage.AskDismissal,
        SignerMessage.Ping,
        SignerMessage.Pong,
        SignerMessage.Refused {
  /** The version of this protocol. A node closes a connection whose hello names another. */
  int VERSION = 2;

  /** The most keys that a signer holds. */
  int MAX_KEYS = 256;

  /** The most requests that a signer keeps for its operator. */
  int MAX_AWAITING = 32;

  Family<SignerMessage> FAMILY =
      Family.of(SignerMessage.class)
          .with(2, "hello", Hello.class, Hello.CODEC)
          .with(3, "sign", Sign.class, Sign.CODEC)
          .with(4, "signed", Signed.class, Signed.CODEC)
          .with(5, "sign_consensus", SignConsensus.class, SignConsensus.CODEC)
          .with(6, "recall", Recall.class, Recall.CODEC)
          .with(7, "state", State.class, State.CODEC)
          .with(8, "ping", Ping.class, Ping.CODEC)
          .with(9, "pong", Pong.class, Pong.CODEC)
          .with(10, "refused", Refused.class, Refused.CODEC)
          .with(12, "ask_dismissal", AskDismissal.class, AskDismissal.CODEC)
          .with(20, "poll", FileMessage.Poll.class, FileMessage.Poll.CODEC)
          .with(21, "inventory", FileMessage.Inventory.class, FileMessage.Inventory.CODEC)
          .with(22, "piece", FileMessage.Piece.class, FileMessage.Piece.CODEC)
          .with(23, "taken", FileMessage.Taken.class, FileMessage.Taken.CODEC)
          .complete();

  /**
   * The signer's first message, with the request id 0. It is sent again when a key is added.
   *
   * @param keys the validator's keys, oldest first; the first is its identity
   */
  record Hello(@Field(1) int version, @Field(value = 2, max = MAX_KEYS) List<PublicKey> keys)
      implements SignerMessage, Canonical {
    public static final Codec<Hello> CODEC =
        Codec.of(Hello.class, "signer hello", SignerFrame.MAX_BYTES);

    public Hello {
      keys = List.copyOf(keys);
    }

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /**
   * Asks for a signature outside consensus. The answer is {@link Signed}.
   *
   * @param message the result of {@code Purpose.signingBytes}, which the signer parses
   * @param context for a vote: the canonical unsigned {@code Transaction} that submitted the
   *     proposal, from which the signer recomputes the proposal's id. A Yes on an upgrade needs it.
   */
  record Sign(@Field(1) PublicKey key, @Field(2) Bytes message, @Field(3) Optional<Bytes> context)
      implements SignerMessage, Canonical {
    public static final Codec<Sign> CODEC =
        Codec.of(Sign.class, "signer sign", SignerFrame.MAX_BYTES);

    public Sign {
      context = context.filter(bytes -> !bytes.isEmpty());
    }

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /** A signature. The signer's record of it is already durable. */
  record Signed(@Field(1) Signature signature) implements SignerMessage, Canonical {
    public static final Codec<Signed> CODEC =
        Codec.of(Signed.class, "signer signed", Codec.SMALL_BYTES);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /**
   * Asks for the signature of a vote or block proposal. The answer is {@link Signed}.
   *
   * @param parent the block before; needed in the first request of each height above 1
   */
  record SignConsensus(
      @Field(1) ChainId chain,
      @Field(2) SignRequest request,
      @Field(3) Optional<CertifiedHeader> parent)
      implements SignerMessage, Canonical {
    public static final Codec<SignConsensus> CODEC =
        Codec.of(SignConsensus.class, "signer sign consensus", SignerFrame.MAX_BYTES);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /**
   * Shows the signer a chain's committee, and asks for its signing state. The answer is {@link
   * State}.
   *
   * @param changes the next validator changes or the split, oldest first
   * @param seen a signed message of this validator that the signer may not know
   */
  record Recall(
      @Field(1) GenesisHeader genesis,
      @Field(2) Committee founders,
      @Field(value = 3, max = MAX_CHANGES) List<CommitteeChange> changes,
      @Field(4) Optional<OwnMessage> seen)
      implements SignerMessage, Canonical {
    /** The most changes in one request. Those of the largest committee fit into a frame. */
    public static final int MAX_CHANGES = 4;

    public static final Codec<Recall> CODEC =
        Codec.of(Recall.class, "signer recall", SignerFrame.MAX_BYTES);

    public Recall {
      changes = List.copyOf(changes);
    }

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /**
   * The signer's durable signing state on one chain, and the number of committee changes that it
   * has followed there.
   */
  record State(@Field(1) SignRecord record, @Field(2) int epoch)
      implements SignerMessage, Canonical {
    public static final Codec<State> CODEC =
        Codec.of(State.class, "signer state", SignerFrame.MAX_BYTES);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /**
   * Asks whether the operator has dismissed a Yes that was never signed. The answer is {@link
   * Refused}, with the code {@link Refused#DISMISSED} if so.
   *
   * @param proposal the id of an upgrade proposal or of a validator change
   * @param createdAtHeight the height of the block that holds the proposal. No Yes is older.
   */
  record AskDismissal(
      @Field(1) ChainId chain, @Field(2) Hash proposal, @Field(3) long createdAtHeight)
      implements SignerMessage, Canonical {
    public static final Codec<AskDismissal> CODEC =
        Codec.of(AskDismissal.class, "signer ask dismissal", Codec.SMALL_BYTES);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /**
   * Shows that the node is alive. The answer is {@link Pong}. A node sends it about once a second;
   * see {@link SignerConnection#SILENCE}.
   */
  record Ping() implements SignerMessage, Canonical {
    public static final Codec<Ping> CODEC = Codec.of(Ping.class, "signer ping", Codec.SMALL_BYTES);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /** A key with which the signer cannot sign now, and the reason. */
  record UnusableKey(@Field(1) PublicKey key, @Field(2) String code, @Field(3) String text)
      implements Canonical {
    public static final Codec<UnusableKey> CODEC =
        Codec.of(UnusableKey.class, "signer unusable key", SignerFrame.MAX_BYTES);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /**
   * Shows that the signer is alive.
   *
   * @param awaiting one sentence for each request that awaits approval
   * @param unusable lets a standby machine, which asks for no vote, know that it would get none
   */
  record Pong(
      @Field(value = 1, max = MAX_AWAITING) List<String> awaiting,
      @Field(value = 2, max = MAX_KEYS) List<UnusableKey> unusable)
      implements SignerMessage, Canonical {
    public static final Codec<Pong> CODEC =
        Codec.of(Pong.class, "signer pong", SignerFrame.MAX_BYTES);

    public Pong {
      awaiting = List.copyOf(awaiting);
      unusable = List.copyOf(unusable);
    }

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /** The signer will not do what was asked. */
  record Refused(@Field(1) String code, @Field(2) String text) implements SignerMessage, Canonical {
    /** The code of a request that succeeds once the signer's operator has approved it. */
    public static final String NEEDS_APPROVAL = SignerRefused.NEEDS_APPROVAL;

    /** The code of a Yes that the signer's operator has dismissed. */
    public static final String DISMISSED = "signer-dismissed";

    /** The code of a request that may succeed later: a queue is full. */
    public static final String BUSY = "signer-busy";

    public static final Codec<Refused> CODEC =
        Codec.of(Refused.class, "signer refused", SignerFrame.MAX_BYTES);

    public static Refused of(Rejection rejection) {
      return new Refused(rejection.code(), rejection.message());
    }

    public Rejection rejection() {
      return Rejection.of(code, text);
    }

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }
}

package org.alphadelta.journal;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * The events of the stream {@code node}: starts and stops of the process, changes of the machine
 * that signs for a clustered validator, and the life cycle of signing states. Individual signatures
 * are not recorded. The stream's first record identifies the journal.
 */
public sealed interface NodeEvent extends Canonical {
  /** The maximum length of a text in characters. Longer texts are truncated. */
  int MAX_TEXT = 1_000;

  /** The maximum number of crash recovery messages in one event. */
  int MAX_LINES = 32;

  /**
   * The maximum encoded size in bytes, enough for {@link #MAX_LINES} messages or the positions of
   * all streams.
   */
  int MAX_BYTES = 64 * Codec.SMALL_BYTES;

  private static String cut(String text) {
    return text.substring(0, Math.min(MAX_TEXT, text.length()));
  }

  /**
   * The journal was created. {@code before} holds the last readable positions of the journal that
   * it replaces, if any.
   */
  record JournalBegan(List<LinkChain> before) implements NodeEvent {
    public static final Codec<JournalBegan> CODEC =
        Codec.of(
            "journal began",
            MAX_BYTES,
            Field.list(
                1, "before", JournalAnchor.MAX_STREAMS, LinkChain.CODEC, JournalBegan::before),
            JournalBegan::new);

    public JournalBegan {
      before = List.copyOf(before);
    }
  }

  /** A node process started in this home. */
  record NodeStarted(
      String build, String version, Hash configuration, String lastEnd, List<String> recovered)
      implements NodeEvent {
    public static final Codec<NodeStarted> CODEC =
        Codec.of(
            "node started",
            MAX_BYTES,
            Field.of(1, "build", FieldType.TEXT, NodeStarted::build),
            Field.of(2, "version", FieldType.TEXT, NodeStarted::version),
            Field.of(3, "configuration", FieldType.HASH, NodeStarted::configuration),
            Field.of(4, "last_end", FieldType.TEXT, NodeStarted::lastEnd),
            Field.list(5, "recovered", MAX_LINES, FieldType.TEXT, NodeStarted::recovered),
            NodeStarted::new);

    public NodeStarted {
      lastEnd = cut(lastEnd);
      recovered = recovered.stream().limit(MAX_LINES).map(NodeEvent::cut).toList();
    }
  }

  /** The process is about to exit with this code. Code 10 is a safety stop. */
  record NodeStopped(int exitCode, String reason) implements NodeEvent {
    public static final Codec<NodeStopped> CODEC =
        Codec.of(
            "node stopped",
            MAX_BYTES,
            Field.of(1, "exit_code", FieldType.UINT32, NodeStopped::exitCode),
            Field.of(2, "reason", FieldType.TEXT, NodeStopped::reason),
            NodeStopped::new);

    public NodeStopped {
      reason = cut(reason);
    }
  }

  /** A signing state was created, so the key may sign on this chain. */
  record SignStateCreated(ChainId chain, PublicKey key) implements NodeEvent {
    public static final Codec<SignStateCreated> CODEC =
        Codec.of(
            "sign state created",
            MAX_BYTES,
            Field.of(1, "chain", ChainId.CODEC, SignStateCreated::chain),
            Field.of(2, "key", FieldType.PUBLIC_KEY, SignStateCreated::key),
            SignStateCreated::new);
  }

  /** The operator barred the key from signing up to this height. */
  record SignStateRaised(ChainId chain, PublicKey key, long height) implements NodeEvent {
    public static final Codec<SignStateRaised> CODEC =
        Codec.of(
            "sign state raised",
            MAX_BYTES,
            Field.of(1, "chain", ChainId.CODEC, SignStateRaised::chain),
            Field.of(2, "key", FieldType.PUBLIC_KEY, SignStateRaised::key),
            Field.of(3, "height", FieldType.UINT64, SignStateRaised::height),
            SignStateRaised::new);
  }

  /**
   * This machine took the seat (the exclusive right to sign for a clustered validator). {@code
   * reason} says why no other machine held it.
   */
  record SeatTaken(String machine, long epoch, String reason) implements NodeEvent {
    public static final Codec<SeatTaken> CODEC =
        Codec.of(
            "seat taken",
            MAX_BYTES,
            Field.of(1, "machine", FieldType.TEXT, SeatTaken::machine),
            Field.of(2, "epoch", FieldType.UINT64, SeatTaken::epoch),
            Field.of(3, "reason", FieldType.TEXT, SeatTaken::reason),
            SeatTaken::new);

    public SeatTaken {
      reason = cut(reason);
    }
  }

  /**
   * This machine lost the seat (the exclusive right to sign for a clustered validator). The event
   * goes into the validator's shared journal if that is still writable, and into the machine's own
   * journal when it continues without signing.
   */
  record SeatLost(String machine, long epoch, String reason) implements NodeEvent {
    public static final Codec<SeatLost> CODEC =
        Codec.of(
            "seat lost",
            MAX_BYTES,
            Field.of(1, "machine", FieldType.TEXT, SeatLost::machine),
            Field.of(2, "epoch", FieldType.UINT64, SeatLost::epoch),
            Field.of(3, "reason", FieldType.TEXT, SeatLost::reason),
            SeatLost::new);

    public SeatLost {
      reason = cut(reason);
    }
  }

  /** The key has left the chain and will never sign above this height. */
  record SignStateEnded(ChainId chain, PublicKey key, long lastHeight) implements NodeEvent {
    public static final Codec<SignStateEnded> CODEC =
        Codec.of(
            "sign state ended",
            MAX_BYTES,
            Field.of(1, "chain", ChainId.CODEC, SignStateEnded::chain),
            Field.of(2, "key", FieldType.PUBLIC_KEY, SignStateEnded::key),
            Field.of(3, "last_height", FieldType.UINT64, SignStateEnded::lastHeight),
            SignStateEnded::new);
  }

  @Override
  default Bytes canonical() {
    return switch (this) {
      case JournalBegan e -> JournalBegan.CODEC.encode(e);
      case NodeStarted e -> NodeStarted.CODEC.encode(e);
      case NodeStopped e -> NodeStopped.CODEC.encode(e);
      case SignStateCreated e -> SignStateCreated.CODEC.encode(e);
      case SignStateRaised e -> SignStateRaised.CODEC.encode(e);
      case SeatTaken e -> SeatTaken.CODEC.encode(e);
      case SeatLost e -> SeatLost.CODEC.encode(e);
      case SignStateEnded e -> SignStateEnded.CODEC.encode(e);
    };
  }
}

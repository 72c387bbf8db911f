package org.alphadelta.journal;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.genesis.Inheritance;

/**
 * The events of the journal stream {@code node}. They record when the process starts and stops,
 * which conditions it has, which accounts its chains inherit, and when a key gains or loses
 * permission to sign on a chain. Individual signatures are not recorded.
 */
@Encoded(maxBytes = NodeEvent.MAX_BYTES)
public sealed interface NodeEvent extends Canonical {
  /**
   * The maximum length in characters of a free text in an event, such as the reason for a stop.
   * Longer texts are truncated.
   */
  int MAX_TEXT = 1_000;

  /**
   * The maximum number of lines in {@link NodeStarted#recovered}, which lists the repairs that the
   * node made to its files at startup.
   */
  int MAX_LINES = 32;

  /**
   * The maximum encoded size of a node event in bytes. It allows for the two largest events, {@link
   * NodeStarted} and {@link JournalBegan}.
   */
  int MAX_BYTES = 64 * Codec.SMALL_BYTES;

  /**
   * An event of a type {@code node.info.*}. Older releases skip it, so neither a signature nor the
   * order of the other events may depend on it.
   */
  sealed interface Informational extends NodeEvent permits AdminEvent, DutyEvent, HomeEvent {}

  /** Truncates a text to {@link #MAX_TEXT}. */
  static String truncate(String text) {
    return text.substring(0, Math.min(MAX_TEXT, text.length()));
  }

  /**
   * The journal was created. If it replaces an older journal, {@code before} holds the sequence
   * number and hash of the last readable record of each old stream.
   */
  record JournalBegan(@Field(value = 1, max = JournalAnchor.MAX_STREAMS) List<HashChain> before)
      implements NodeEvent {

    public JournalBegan {
      before = List.copyOf(before);
    }
  }

  /**
   * A node process started in this home. {@code changedSettings} has the keys, never the values,
   * that differ from this machine's previous start.
   */
  record NodeStarted(
      @Field(1) String build,
      @Field(2) String version,
      @Field(3) Hash configuration,
      @Field(4) String lastEnd,
      @Field(value = 5, max = MAX_LINES) List<String> recovered,
      @Field(value = 6, max = MAX_LINES) List<String> changedSettings)
      implements NodeEvent {

    /** The first word of a {@code lastEnd} that is not known. It is part of the stored format. */
    public static final String UNKNOWN = "unknown";

    /** A kill leaves no stop, but neither does a failed disk or a file system's snapshot. */
    public static final String NO_END = UNKNOWN + ", because no end is recorded";

    public NodeStarted {
      lastEnd = truncate(lastEnd);
      recovered = recovered.stream().limit(MAX_LINES).map(NodeEvent::truncate).toList();
      changedSettings = changedSettings.stream().limit(MAX_LINES).toList();
    }

    /** Returns the version with the build. */
    public String release() {
      return version + " (" + build + ")";
    }
  }

  /**
   * The process is about to exit with this code. Code 10 means that the node stopped itself because
   * continuing would be unsafe, for example with a corrupt file.
   */
  record NodeStopped(@Field(1) int exitCode, @Field(2) String reason) implements NodeEvent {

    public NodeStopped {
      reason = truncate(reason);
    }
  }

  /**
   * The signing state file of this key and chain was created. The file records the key's last
   * signed message to prevent double signing, and the key cannot sign on the chain without it.
   */
  record SignStateCreated(@Field(1) ChainId chain, @Field(2) ValidatorId key)
      implements NodeEvent {}

  /**
   * The watermark was raised into this height, unless {@link #isForEver}. The file does not say by
   * whom: a backup, a recovery and a forgotten signature all do that.
   */
  record SignStateRaised(@Field(1) ChainId chain, @Field(2) ValidatorId key, @Field(3) long height)
      implements NodeEvent {
    /** Returns whether a recovery on later chains has disabled signing on the whole chain. */
    public boolean isForEver() {
      return height == Position.SIGNING_DISABLED.height();
    }
  }

  /**
   * A machine became the signer of a cluster on PostgreSQL. Only journals of release 0.4.0 and
   * earlier have this event.
   */
  record SeatTaken(@Field(1) String machine, @Field(2) long epoch, @Field(3) String reason)
      implements NodeEvent {

    public SeatTaken {
      reason = truncate(reason);
    }
  }

  /** Ends a {@link SeatTaken}. */
  record SeatLost(@Field(1) String machine, @Field(2) long epoch, @Field(3) String reason)
      implements NodeEvent {

    public SeatLost {
      reason = truncate(reason);
    }
  }

  /**
   * This validator's key has left the chain in an upgrade, and will never sign on it above {@code
   * lastHeight}. That is 0 after {@code adn signer stop}.
   */
  record SignStateEnded(
      @Field(1) ChainId chain, @Field(2) ValidatorId key, @Field(3) long lastHeight)
      implements NodeEvent {}

  /** The kind of certified block that proves an inherited root. The numbers are stored. */
  enum InheritanceProof implements Numbered, Labeled {
    /** The source Alpha's activation block, or the source Delta's closing block. */
    SOURCE_BLOCK,
    /** Block 1 of the chain that inherits. */
    FIRST_BLOCK;

    public static final FieldType<InheritanceProof> TYPE =
        Numbered.type("inheritance proof", InheritanceProof.class);

    @Override
    public String toString() {
      return label();
    }
  }

  /**
   * The node has decided with which accounts the chain {@code kind} of {@code pair} starts.
   *
   * @param root the root of the inherited accounts tree
   * @param provenOn the Alpha genesis hash of the pair that has the proving block
   * @param height the height of the proving block, on that pair's chain of the same kind
   */
  record AccountsInherited(
      @Field(1) GenesisPairId pair,
      @Field(2) ChainKind kind,
      @Field(3) Hash root,
      @Field(4) InheritanceProof proof,
      @Field(5) Hash provenOn,
      @Field(6) long height,
      @Field(7) Hash block)
      implements NodeEvent, FromBlock {
    @Override
    public Place place() {
      return new Place(kind, height, block);
    }

    /** Returns the event for a verified proof. */
    public static AccountsInherited of(GenesisPairId pair, Inheritance proof) {
      return switch (proof) {
        case Inheritance.FromSource from -> {
          Header last = from.header();
          yield new AccountsInherited(
              pair,
              proof.kind(),
              proof.root(),
              InheritanceProof.SOURCE_BLOCK,
              from.source().hash(),
              last.height(),
              last.hash());
        }
        case Inheritance.FromFirstBlock from ->
            new AccountsInherited(
                pair,
                proof.kind(),
                proof.root(),
                InheritanceProof.FIRST_BLOCK,
                pair.alpha(),
                from.header().height(),
                from.header().hash());
      };
    }

    public ChainId chain() {
      return pair.chain(kind);
    }
  }

  /**
   * An event about a condition. {@code code} is a label of docs/reference/conditions.md. It is
   * stored as text, so that a journal with codes of a later version stays readable.
   */
  sealed interface OfCondition extends NodeEvent {
    String code();

    String subject();

    /** Returns the code and the subject, which together identify a condition. */
    default String key() {
      return code() + " (" + subject() + ")";
    }
  }

  /**
   * A condition has started.
   *
   * @param sinceMillis when its cause began, in milliseconds since 1970
   * @param validators the validators that it is about, such as the missing ones
   * @param height the chain's height, for a condition of a chain that has a block
   * @param skipped how many conditions of this code came and went too quickly to be journaled
   */
  record ConditionStarted(
      @Field(1) String code,
      @Field(2) String subject,
      @Field(3) long sinceMillis,
      @Field(4) String sentence,
      @Field(value = 5, max = Committee.MAX_MEMBERS) List<PublicKey> validators,
      @Field(6) Optional<Long> height,
      @Field(7) int skipped)
      implements OfCondition, Dated {

    private static final String NO_RECENT_VOTE_IN_0_4 =
        "this validator has voted on none of the last ";

    public ConditionStarted {
      height = height.filter(some -> some > 0); // the encoding omits a zero
      subject = truncate(subject);
      sentence = truncate(sentence);
      validators =
          List.copyOf(validators.subList(0, Math.min(validators.size(), Committee.MAX_MEMBERS)));
    }

    @Override
    public long occurredMillis() {
      return sinceMillis;
    }

    /**
     * Returns the code that this release gives the condition. Release 0.4.0 has stored {@code
     * no-recent-vote} as {@code not-signing}, with a fixed beginning.
     */
    public Optional<ConditionCode> currentCode() {
      return sentence.startsWith(NO_RECENT_VOTE_IN_0_4)
          ? Optional.of(ConditionCode.NO_RECENT_VOTE)
          : Labeled.of(ConditionCode.class, code);
    }
  }

  /** A condition now names a validator that it did not name before. */
  record ConditionChanged(
      @Field(1) String code,
      @Field(2) String subject,
      @Field(3) String sentence,
      @Field(value = 4, max = Committee.MAX_MEMBERS) List<PublicKey> validators)
      implements OfCondition {

    public ConditionChanged {
      subject = truncate(subject);
      sentence = truncate(sentence);
      validators = validators.stream().limit(Committee.MAX_MEMBERS).toList();
    }
  }

  /**
   * A condition has ended. {@code lastedMillis} is empty if the process ended first. The next one
   * then writes this event, and a new start if the cause is still there.
   */
  record ConditionEnded(
      @Field(1) String code, @Field(2) String subject, @Field(3) Optional<Long> lastedMillis)
      implements OfCondition {

    public ConditionEnded {
      lastedMillis = lastedMillis.map(millis -> Math.max(1, millis)); // the encoding omits a zero
      subject = truncate(subject);
    }
  }
}

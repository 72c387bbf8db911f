package org.alphadelta.consensus.signing;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.consensus.message.BlockProposal;
import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.RemoteSigner;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.crypto.MissingKey;
import org.alphadelta.crypto.ValidatorKeys;

/**
 * Signs this validator's votes and proposals, with protection against double signing. It checks
 * each message against the stored record of the last signature, and durably updates that record
 * before it returns the new signature (consensus rules 20, 21, 24). All keys of the validator share
 * that record.
 */
public final class MessageSigner {
  private static final Signature NONE = Signature.of(new byte[Signature.LENGTH]);

  private final ChainId chain;
  private final ValidatorKeys keys;
  private final SignState state;
  private Optional<SignRecord> record = Optional.empty();
  private boolean signed;
  private final RemoteSigning remote = new RemoteSigning();

  /** Whether the record's last message is a request whose signature this node has never had. */
  private boolean unanswered;

  /** Whether the operator had put the watermark at the start of a height when this node started. */
  private boolean resumes;

  /** The result of a signing request. */
  public sealed interface Outcome {
    record Signed(OwnMessage message) implements Outcome {}

    record Refused(Rejection reason) implements Outcome {}

    /** The remote signer is away or has not answered yet. The caller must ask again. */
    record Postponed() implements Outcome {}
  }

  public MessageSigner(ChainId chain, ValidatorKeys keys, SignState state) {
    this.chain = chain;
    this.keys = keys;
    this.state = state;
  }

  public boolean holds(PublicKey key) {
    return keys.holds(key);
  }

  /**
   * Returns whether this process has created a new signature since it started (consensus rule 25).
   */
  public boolean hasSigned() {
    return signed;
  }

  /**
   * Returns the signing state (the record of the last signature), loading it on first use. If it is
   * missing, the disk was lost or restored from a backup, and a {@link SafetyViolation} is thrown
   * (consensus rule 25).
   */
  SignRecord open() throws IOException, SafetyViolation {
    if (record.isEmpty()) {
      record = state.load();
      resumes = record.filter(SignRecord::isAtStartOfHeight).isPresent();
    }
    SignRecord found =
        record.orElseThrow(
            () ->
                new SafetyViolation(
                    "the signing state of "
                        + chain
                        + " is missing. Was the disk restored from a backup? Refusing to sign; see "
                        + "docs/damage.md"));
    if (!found.chain().equals(chain) || !found.validator().equals(keys.identity())) {
      throw new SafetyViolation(
          "the signing state belongs to "
              + found.chain()
              + " and key "
              + found.validator()
              + ", expected "
              + chain
              + " and key "
              + keys.identity());
    }
    return found;
  }

  public void stopAfter(long height) throws IOException, SafetyViolation {
    SignRecord stopped = open().stoppedAfter(height);
    if (!stopped.equals(open())) {
      state.store(stopped);
      record = Optional.of(stopped);
    }
  }

  /**
   * Returns the key that signs a height. Returns empty if the committee names none of this
   * validator's keys, if that key's file is missing, or if the height is above the terminal mark.
   */
  public Optional<PublicKey> keyFor(long height, Committee committee)
      throws IOException, SafetyViolation {
    Optional<PublicKey> named =
        keys.in(committee).filter(key -> !(key instanceof MissingKey)).map(Signer::publicKey);
    return named.isEmpty() || open().isPastMark(height) ? Optional.empty() : named;
  }

  /**
   * Returns whether the watermark was raised to a position inside this height, and nothing has been
   * signed since. The key's earlier votes at that height are then known only to its peers.
   */
  public boolean isRaisedWithin(long height) throws IOException, SafetyViolation {
    SignRecord here = open();
    return here.isRaised()
        && here.watermark().height() == height
        && here.watermark().round() != Integer.MAX_VALUE;
  }

  public Outcome sign(BlockProposal proposal) throws IOException, SafetyViolation {
    return sign(
        new OwnMessage.OfProposal(proposal, NONE),
        signature -> new OwnMessage.OfProposal(proposal, signature));
  }

  public Outcome sign(Vote vote) throws IOException, SafetyViolation {
    return sign(
        new OwnMessage.OfVote(new SignedVote(vote, NONE)),
        signature -> new OwnMessage.OfVote(new SignedVote(vote, signature)));
  }

  private Outcome sign(OwnMessage unsigned, Function<Signature, OwnMessage> with)
      throws IOException, SafetyViolation {
    SignRecord before = open();
    Signer signer = keys.get(unsigned.author()).orElseThrow();
    if (signer instanceof RemoteSigner elsewhere) {
      return ask(elsewhere, unsigned, with);
    }
    return switch (before.judge(unsigned)) {
      case SigningVerdict.Refused refused -> new Outcome.Refused(refused.reason());
      case SigningVerdict.Repeat repeat when repeat.signature().equals(NONE) -> {
        unanswered = false; // the key was at a remote signer when the record was written
        yield new Outcome.Signed(with.apply(signer.sign(unsigned.signingBytes(chain))));
      }
      case SigningVerdict.Repeat repeat -> new Outcome.Signed(with.apply(repeat.signature()));
      case SigningVerdict.Fresh fresh -> {
        OwnMessage message = with.apply(signer.sign(unsigned.signingBytes(chain)));
        advance(message);
        signed = true;
        yield new Outcome.Signed(message);
      }
    };
  }

  /**
   * Records the message without a signature while the remote signer signs it, so that the two syncs
   * overlap. The signature is released only after both (consensus rule 31).
   */
  private Outcome ask(
      RemoteSigner elsewhere, OwnMessage unsigned, Function<Signature, OwnMessage> with)
      throws IOException, SafetyViolation {
    SigningVerdict verdict = open().judge(unsigned);
    if (verdict instanceof SigningVerdict.Refused refused) {
      return new Outcome.Refused(refused.reason());
    }
    try {
      Optional<Signature> signature =
          remote.sign(
              elsewhere,
              unsigned.signingBytes(chain),
              () -> {
                if (verdict instanceof SigningVerdict.Fresh) {
                  advance(unsigned);
                }
              });
      if (signature.isEmpty()) {
        return new Outcome.Postponed();
      }
      unanswered = false;
      signed = true;
      return new Outcome.Signed(with.apply(signature.get()));
    } catch (SignerRefused refused) {
      return new Outcome.Refused(refused.rejection());
    }
  }

  /** Stores a new last message. An unanswered request is not in the log, so it is not counted. */
  private void advance(OwnMessage message) throws IOException {
    SignRecord before = record.orElseThrow();
    SignRecord after = (unanswered ? before.withoutLast() : before).signed(message);
    state.store(after);
    record = Optional.of(after);
    unanswered = message.signature().equals(NONE);
  }

  /** Returns whether the key is at a remote signer. */
  public boolean isRemote() {
    return keys.current() instanceof RemoteSigner;
  }

  /** Returns whether the key is at a remote signer that is not connected. */
  public boolean isAway() {
    return keys.current() instanceof RemoteSigner elsewhere && !elsewhere.isConnected();
  }

  /**
   * Checks that a message received from the network with a valid signature of this validator's key
   * could have been signed by this node. The key must be a member at the message's height. If not,
   * another process uses the key or the disk has lost data (consensus rule 25). If the operator has
   * declared that loss by putting the watermark at the start of the message's height, the message
   * raises the watermark instead, until this node first signs.
   *
   * @throws SafetyViolation if the message contradicts the stored record of the last signature
   */
  public void compare(OwnMessage seen) throws IOException, SafetyViolation {
    SignRecord here = open();
    if (resumes && isRaisedWithin(seen.position().height()) && here.contradicts(seen)) {
      SignRecord raised = here.raisedTo(seen.position());
      state.store(raised);
      record = Optional.of(raised);
    }
    if (open().contradicts(seen)) {
      throw new SafetyViolation(
          "received a valid signature of this validator's key at height/round/step "
              + seen.position()
              + " that this node did not create (its signing state is at "
              + open().watermark()
              + "). Was the disk restored, or does another process hold the key? See "
              + "docs/damage.md");
    }
  }

  /**
   * After a restart, compares this validator's messages in the write-ahead log with the stored
   * record of its last signature. A crash can keep the last signed message out of the log. Any
   * other mismatch is a {@link SafetyViolation} (consensus rule 24).
   *
   * @return the last signed message if the log lacks it, or empty if nothing needs restoring
   */
  public Optional<OwnMessage> missingIn(List<OwnMessage> logged, long height)
      throws IOException, SafetyViolation {
    SignRecord here = open();
    Position end = logged.isEmpty() ? Position.NONE : logged.getLast().position();
    if (here.last().isEmpty() && end.compareTo(here.watermark()) <= 0) {
      // Nothing has been signed yet, or the operator has forbidden signing up to some position.
      // There is no message to restore, even if the log lacked its last message at that time.
      if (here.watermark().height() == height) {
        record = Optional.of(here.counting(logged.size()));
      }
      return Optional.empty();
    }
    if (here.watermark().height() > height) {
      throw new SafetyViolation(
          "the signing state (height/round/step "
              + here.watermark()
              + ") is ahead of the block store (next height "
              + height
              + "). Refusing to sign; see docs/damage.md");
    }
    if (here.watermark().height() < height) {
      return agreed(logged.isEmpty(), Optional.empty(), end, here);
    }
    Optional<OwnMessage> last = here.last();
    if (here.ordinal() == logged.size() + 1L && end.compareTo(here.watermark()) < 0) {
      // Without a signature there is nothing to restore. The replayed log asks for it again.
      unanswered = last.filter(message -> message.signature().equals(NONE)).isPresent();
      if (unanswered) {
        return Optional.empty();
      }
      return last;
    }
    boolean same =
        here.ordinal() == logged.size()
            && last.filter(l -> !logged.isEmpty() && l.saysTheSameAs(logged.getLast())).isPresent();
    return agreed(same, Optional.empty(), end, here);
  }

  private static Optional<OwnMessage> agreed(
      boolean agree, Optional<OwnMessage> missing, Position end, SignRecord record)
      throws SafetyViolation {
    if (!agree) {
      throw new SafetyViolation(
          "the consensus log and the signing state disagree: the log ends at "
              + "height/round/step "
              + end
              + ", but the signing state is at "
              + record.watermark()
              + " with "
              + record.ordinal()
              + " messages at that height. Refusing to sign; see docs/damage.md");
    }
    return missing;
  }
}

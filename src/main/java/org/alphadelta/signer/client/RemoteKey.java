package org.alphadelta.signer.client;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.RemoteSigner;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.RemoteAttester;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.signer.SignerMessage;

/**
 * One of the validator's keys at its signer. It verifies every signature that it gets.
 *
 * @param commandEndsMillis see {@link SignerMessage.Sign}
 */
record RemoteKey(PublicKey publicKey, SignerLink link, long commandEndsMillis)
    implements RemoteSigner, RemoteAttester, SignerChannels.Key {
  /** How long after a request {@link Request#poll} still waits. A near signer needs less. */
  private static final Duration POLL_WAIT = Duration.ofMillis(25);

  /** How long {@link #sign} waits. */
  private static final Duration SIGN_WAIT = Duration.ofSeconds(2);

  /** Handshakes use {@link #sign}, and outsiders start those. They must leave room for votes. */
  private static final int MAX_BLOCKING = SignerSession.MAX_OPEN / 2;

  /** The longest that a command without a deadline of its own counts as an approval. */
  private static final Duration MAX_COMMAND_TIME = Duration.ofSeconds(10);

  RemoteKey(PublicKey publicKey, SignerLink link) {
    this(publicKey, link, 0);
  }

  @Override
  public Signer forCommand(Duration timeLeft) {
    Duration time = Comparators.min(timeLeft, MAX_COMMAND_TIME);
    return new RemoteKey(publicKey, link, InstantSource.system().millis() + time.toMillis());
  }

  @Override
  public Status status() {
    return link.status();
  }

  @Override
  public SignerChannels channels() {
    return link.channels();
  }

  @Override
  public void sendGenesis(GenesisPair genesis) {
    if (link.session().isPresent()) {
      link.files().queueGenesisAndAwaitDelivery(genesis);
    }
  }

  @Override
  public Signature sign(Bytes message) {
    try {
      return sendSignRequest(message, Optional.empty(), MAX_BLOCKING, SIGN_WAIT)
          .poll()
          .orElseThrow(() -> new SignerUnavailable("The signer is too slow. Try again later."));
    } catch (SignerRefused refused) {
      throw refused.isHardwareTokenAbsent()
          ? new SignerUnavailable(refused.rejection().message())
          : refused;
    }
  }

  @Override
  public Request request(Bytes message, Optional<Bytes> context) {
    return sendSignRequest(message, context, SignerSession.MAX_OPEN, POLL_WAIT);
  }

  private Request sendSignRequest(
      Bytes message, Optional<Bytes> context, int limit, Duration wait) {
    SignerSession session = link.session().orElseThrow(SignerSession::notConnectedError);
    long deadline = MonotonicClock.system().nanos() + wait.toNanos();
    CompletableFuture<SignerMessage> answer =
        session.ask(
            new SignerMessage.Sign(
                publicKey, message, context, commandEndsMillis, commandEndsMillis == 0),
            limit);
    return () ->
        await(answer, deadline).map(found -> requireValidSignature(session, message, found));
  }

  private static Optional<SignerMessage> await(
      CompletableFuture<SignerMessage> answer, long deadline) {
    try {
      return Optional.of(
          answer.get(deadline - MonotonicClock.system().nanos(), TimeUnit.NANOSECONDS));
    } catch (TimeoutException notYet) {
      return Optional.empty();
    } catch (ExecutionException ended) {
      throw SignerSession.notConnectedError();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw SignerSession.notConnectedError();
    }
  }

  private Signature requireValidSignature(
      SignerSession session, Bytes message, SignerMessage answer) {
    if (answer instanceof SignerMessage.Refused refused) {
      throw refused.code().equals(SignerMessage.Refused.BUSY)
          ? new SignerUnavailable(refused.text())
          : new SignerRefused(refused.rejection());
    }
    if (answer instanceof SignerMessage.Signed(Signature signature)
        && Ed25519.verifier().verify(publicKey, message, signature)) {
      return signature;
    }
    session.disconnect("the signer's answer is not a valid signature of " + publicKey.hex());
    throw SignerSession.notConnectedError();
  }
}

package org.alphadelta.signer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.Printable;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.ledger.ChainOrigin;

/** The chains that a node runs through its remote signer. Thread-safe. */
public final class SignerChannels {
  public interface Key {
    SignerChannels channels();
  }

  /** One connection to the signer. */
  public interface Session {
    /**
     * Sends a request. The result fails if the connection ends first.
     *
     * @throws SignerUnavailable if the request was not sent
     */
    CompletableFuture<SignerMessage> ask(SignerMessage request);
  }

  private final Supplier<Optional<? extends Session>> session;
  private final MonotonicClock clock;
  private final Map<ChainId, ChainChannel> channels = new ConcurrentHashMap<>();

  /** Creates an empty set. {@code session} supplies the current connection, if there is one. */
  public SignerChannels(Supplier<Optional<? extends Session>> session, MonotonicClock clock) {
    this.session = session;
    this.clock = clock;
  }

  /** Returns the channels of a validator whose keys are at a remote signer, or else empty. */
  public static Optional<SignerChannels> of(Optional<ValidatorKeys> keys) {
    return keys.map(ValidatorKeys::current)
        .filter(Key.class::isInstance)
        .map(key -> ((Key) key).channels());
  }

  /** Opens the channel of a chain, in place of any earlier one. */
  public ChainChannel open(ChainOrigin origin, ChainChannel.Blocks blocks) {
    ChainChannel channel = new ChainChannel(origin, blocks, session, clock);
    channels.put(origin.chain(), channel);
    return channel;
  }

  /** Returns the signing states as the signer last reported them. */
  public List<SignRecord> states() {
    return channels.values().stream().flatMap(channel -> channel.state().stream()).toList();
  }

  /**
   * Asks for the signer's lock on a chain, which needs no channel. The result is empty if there is
   * none, or if the signer no longer signs at its height. It fails if the signer is busy, or the
   * connection ends first.
   *
   * @throws SignerUnavailable if the request was not sent
   */
  public CompletableFuture<Optional<PolkaCertificate>> fetchLock(
      GenesisHeader genesis, Committee founders) {
    return session
        .get()
        .orElseThrow(() -> new SignerUnavailable("The remote signer is not connected."))
        .ask(new SignerMessage.Recall(genesis, founders, List.of(), Optional.empty()))
        .thenApply(
            answer -> {
              if (answer instanceof SignerMessage.Refused refused
                  && refused.code().equals(SignerMessage.Refused.BUSY)) {
                throw new SignerUnavailable(refused.text());
              }
              return answer instanceof SignerMessage.State state
                  ? findActiveLock(state.record())
                  : Optional.empty();
            });
  }

  private static Optional<PolkaCertificate> findActiveLock(SignRecord state) {
    long last = state.lastHeight().orElse(Long.MAX_VALUE);
    return state
        .memory()
        .lock()
        .filter(lock -> state.disabledReason().isEmpty() && lock.height() <= last);
  }

  /** Returns why the signer never signs on a chain again, if it has said so. */
  public Optional<DisabledReason> permanentRefusalReason(ChainId chain) {
    return Optional.ofNullable(channels.get(chain)).flatMap(ChainChannel::permanentRefusalReason);
  }

  /** Returns why the signer refuses to sign on some chain, if it does. */
  public Optional<Rejection> refusal() {
    return channels.values().stream().flatMap(channel -> channel.refusal().stream()).findFirst();
  }

  /**
   * Asks the signer whether its operator has dismissed a Yes that was never signed. The result is
   * empty if so, and otherwise says why the Yes stands. It never fails.
   *
   * @param createdAtHeight the height of the block that holds the proposal or validator change
   */
  public CompletableFuture<Optional<String>> askWhyYesVoteNotDismissed(
      ChainId chain, Hash proposal, long createdAtHeight) {
    Optional<String> away =
        Optional.of(
            "The remote signer does not say whether it has signed it. Check that 'adn signer serve' runs.");
    try {
      return session
          .get()
          .map(
              open ->
                  open.ask(new SignerMessage.AskDismissal(chain, proposal, createdAtHeight))
                      .handle(
                          (answer, lost) ->
                              answer instanceof SignerMessage.Refused(String code, String text)
                                  ? reasonUnlessDismissed(code, text)
                                  : away))
          .orElseGet(() -> CompletableFuture.completedFuture(away));
    } catch (SignerUnavailable overloaded) {
      return CompletableFuture.completedFuture(away);
    }
  }

  private static Optional<String> reasonUnlessDismissed(String code, String text) {
    return code.equals(SignerMessage.Refused.DISMISSED)
        ? Optional.empty()
        : Optional.of(Printable.escapeLine(text));
  }

  /** Shows the signer the blocks with which the validator has left chains, unless it has them. */
  public CompletableFuture<Void> sendCommitteeExitProofs() {
    return CompletableFuture.allOf(
        channels.values().stream()
            .map(ChainChannel::sendCommitteeExitProofIfDue)
            .toArray(CompletableFuture<?>[]::new));
  }
}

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
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.HomeStates;

/** The chains that a node runs through its signer. Thread-safe. */
public final class SignerChannels {
  public interface Key {
    SignerChannels channels();

    /** Returns the home's record of the validator's chains, if the signer keeps that itself. */
    default Optional<HomeStates> homeStates() {
      return Optional.empty();
    }
  }

  /** One connection to the signer. */
  public interface Session {
    /**
     * Sends a request. The result fails if the connection ends first.
     *
     * @throws SignerUnavailable if the request was not sent
     */
    CompletableFuture<SignerMessage> ask(SignerMessage request);

    /** See {@link ChainChannel#vouchesForSignatures}. */
    default boolean vouchesForSignatures() {
      return false;
    }

    /** Returns whether the signer has its state in etcd. */
    default boolean isShared() {
      return false;
    }
  }

  private final Supplier<Optional<? extends Session>> session;
  private final MonotonicClock clock;
  private final Map<ChainId, ChainChannel> channels = new ConcurrentHashMap<>();
  private volatile List<MissedUpgrade> missed = List.of();

  /** Creates an empty set. {@code session} supplies the current connection, if there is one. */
  public SignerChannels(Supplier<Optional<? extends Session>> session, MonotonicClock clock) {
    this.session = session;
    this.clock = clock;
  }

  /** Returns the channels of a validator, or empty for an observer. */
  public static Optional<SignerChannels> of(Optional<ValidatorKeys> keys) {
    return keys.flatMap(SignerChannels::findKey).map(Key::channels);
  }

  /** Returns a home's record of the chains of its validator. */
  public static HomeStates statesOf(ValidatorKeys keys, Disk disk, HomeLayout home) {
    return findKey(keys)
        .flatMap(Key::homeStates)
        .orElseGet(() -> new HomeStates.Stubs(disk, home, keys.identity()));
  }

  private static Optional<Key> findKey(ValidatorKeys keys) {
    return keys.all().getLast() instanceof Key key ? Optional.of(key) : Optional.empty();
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

  /** Returns a chain's signing state as the signer last reported it. */
  public Optional<SignRecord> findState(ChainId chain) {
    return Optional.ofNullable(channels.get(chain)).flatMap(ChainChannel::state);
  }

  /** Returns how far the validator had signed before this process, or {@link Position#NONE}. */
  public Position firstWatermark(ChainId chain) {
    ChainChannel channel = channels.get(chain);
    return channel == null ? Position.NONE : channel.firstWatermark();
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
   * Makes the signer drop a Yes that it has not signed, and returns the reason if a Yes may stand.
   * The result fails if the signer is away or busy.
   *
   * @param createdAtHeight the height of the block that holds the proposal or validator change
   */
  public CompletableFuture<Optional<Rejection>> revokeYes(
      ChainId chain, Hash proposal, long createdAtHeight) {
    return ask(new SignerMessage.RevokeYes(chain, proposal, createdAtHeight))
        .thenApply(SignerMessage.Refused.class::cast)
        .thenApply(
            answer ->
                switch (answer.code()) {
                  case SignerMessage.Refused.REVOKED -> Optional.empty();
                  case SignerMessage.Refused.BUSY -> throw new SignerUnavailable(answer.text());
                  default ->
                      Optional.of(Rejection.of(answer.code(), Printable.escapeLine(answer.text())));
                });
  }

  /** Asks what the validator has decided. The result fails if the signer is away or busy. */
  public CompletableFuture<SignerMessage.Decisions> fetchDecisions(
      ChainId chain, List<Hash> proposals) {
    return ask(new SignerMessage.AskDecisions(chain, proposals))
        .thenApply(SignerMessage.Decisions.class::cast);
  }

  /** Returns whether a signer is connected that has its state in etcd. */
  public boolean isShared() {
    return session.get().filter(Session::isShared).isPresent();
  }

  private CompletableFuture<SignerMessage> ask(SignerMessage request) {
    try {
      return session
          .get()
          .orElseThrow(() -> new SignerUnavailable("The remote signer is not connected."))
          .ask(request);
    } catch (SignerUnavailable notSent) {
      return CompletableFuture.failedFuture(notSent);
    }
  }

  /** Returns the upgrades that the signer has followed and this home has not, oldest first. */
  public List<MissedUpgrade> missedUpgrades() {
    return missed;
  }

  public void setMissedUpgrades(List<MissedUpgrade> upgrades) {
    missed = List.copyOf(upgrades);
  }

  /** Shows the signer the blocks with which the validator has left chains, unless it has them. */
  public CompletableFuture<Void> sendCommitteeExitProofs() {
    return CompletableFuture.allOf(
        channels.values().stream()
            .map(ChainChannel::sendCommitteeExitProofIfDue)
            .toArray(CompletableFuture<?>[]::new));
  }
}

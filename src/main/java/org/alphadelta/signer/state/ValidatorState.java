package org.alphadelta.signer.state;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.signer.ChainList;
import org.alphadelta.signer.SignerFrame;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.policy.Approved;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.policy.SignerRejections;
import org.alphadelta.storage.signing.SigningCheck;
import org.alphadelta.storage.signing.SigningHistory;

/**
 * All that a signer must not forget, apart from each chain's {@code GuardState}. Lists are ordered
 * oldest first.
 *
 * @param keys the keys with which the validator may have signed blocks
 * @param origin the lines of the {@link #history}
 * @param rollback the proof that has suspended the signer, until it is recovered
 * @param stopped whether the validator has stopped for a relaunch
 * @param chains the chains that have a state
 * @param requests what nodes have asked for, and the operator has not decided
 * @param signed each Yes that may have been signed, and each No or Abstain that no vote has
 *     replaced. They outlast their approvals.
 * @param signers those that share this state; empty for a lone signer
 */
@Encoded(name = "signer validator state", maxBytes = ValidatorState.MAX_BYTES)
public record ValidatorState(
    @Field(1) ValidatorId validator,
    @Field(value = 2, max = MAX_ENTRIES) List<PublicKey> keys,
    @Field(value = 3, max = MAX_ENTRIES) List<String> origin,
    @Field(4) Optional<SignerMessage.Refused> rollback,
    @Field(5) boolean stopped,
    @Field(value = 6, max = MAX_ENTRIES) List<ChainId> chains,
    @Field(value = 7, max = MAX_ENTRIES) List<RememberedSince> remembered,
    @Field(value = 8, max = MAX_ENTRIES) List<SignedAttestation> attestations,
    @Field(value = 9, max = SignerMessage.MAX_AWAITING) List<Permission> requests,
    @Field(value = 10, max = MAX_ENTRIES) List<Approved> approvals,
    @Field(value = 11, max = MAX_ENTRIES) List<Permission> signed,
    @Field(value = 12, max = SignerMessage.MAX_SIGNERS) List<ListedSigner> signers)
    implements Canonical {
  public static final int MAX_BYTES = SigningCheck.MAX_STATE_BYTES;

  /** Only the operator's decisions make a list with this limit grow. */
  static final int MAX_ENTRIES = 100_000;

  /**
   * The Alpha height from which the signer knows every Yes. A signer that was recovered, or has
   * taken over a key, does not know what was signed before.
   */
  @Encoded(name = "signer remembered since")
  public record RememberedSince(@Field(1) ChainId chain, @Field(2) long height)
      implements Canonical {
    public static final Codec<RememberedSince> CODEC = Codec.of(RememberedSince.class);
  }

  /** One of several signers, with the keys that it could use when it last ran. */
  @Encoded(name = "signer listed signer", maxBytes = SignerFrame.MAX_BYTES)
  public record ListedSigner(
      @Field(1) String name, @Field(value = 2, max = SignerMessage.MAX_KEYS) List<PublicKey> keys)
      implements Canonical {}

  public ValidatorState {
    keys = List.copyOf(keys);
    origin = List.copyOf(origin);
    chains = List.copyOf(chains);
    remembered = List.copyOf(remembered);
    attestations = List.copyOf(attestations);
    requests = List.copyOf(requests);
    approvals = List.copyOf(approvals);
    signed = List.copyOf(signed);
    signers = List.copyOf(signers);
  }

  /** Returns the state of a signer that knows nothing, and so signs nothing. */
  public static ValidatorState unknown(ValidatorId validator) {
    return new ValidatorState(
        validator,
        List.of(),
        List.of(),
        Optional.empty(),
        false,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  public SigningHistory history() {
    return new SigningHistory(validator, origin);
  }

  public boolean lists(String signer) {
    return signers.stream().anyMatch(one -> one.name().equals(signer));
  }

  public boolean maySignBlocks() {
    return !stopped && history().knowsAllSignatures();
  }

  /** Returns why the signer needs a recovery, if it does. */
  public Optional<Rejection> suspension() {
    return history().knowsAllSignatures()
        ? Optional.empty()
        : Optional.of(
            rollback
                .map(SignerMessage.Refused::rejection)
                .orElseGet(SignerRejections::notRecovered));
  }

  /** Returns a copy that allows no signature until it is recovered. */
  public ValidatorState suspended(Rejection why) {
    return edit(
        next -> {
          next.history = next.history.withSuspension();
          next.rollback = Optional.of(SignerMessage.Refused.of(why));
        });
  }

  /** Suspends a state that has proved to be old. Its unsigned Yes must not be said to stand. */
  public ValidatorState suspendedAsOld(Rejection proof) {
    return suspended(proof).edit(Draft::forgetRevocableVotes);
  }

  /** Returns whether one signer has taken this shared state into its own files. */
  public boolean hasMovedAway() {
    return suspension().filter(why -> why.code().equals(SignerRejections.MOVED)).isPresent();
  }

  /** Returns the chains on which the signer signs blocks. A suspended signer has none. */
  public ChainList served() {
    return new ChainList(chains.stream().filter(this::serves).toList());
  }

  public boolean serves(ChainId chain) {
    SigningHistory history = history();
    return chains.contains(chain) && history.knowsAllSignatures() && history.hasStarted(chain);
  }

  /**
   * Returns whether the signer knows how far the validator has signed on both chains of a pair.
   *
   * @param mayBeOwn tests whether a key may be one of the validator's
   */
  public boolean knowsSignaturesOn(
      GenesisPairId pair, List<UpgradeCertificate> verified, Predicate<PublicKey> mayBeOwn) {
    return Stream.of(ChainKind.values())
        .allMatch(kind -> knowsSignaturesOn(pair.chain(kind), verified, mayBeOwn));
  }

  private boolean knowsSignaturesOn(
      ChainId chain, List<UpgradeCertificate> verified, Predicate<PublicKey> mayBeOwn) {
    return history().knowsAllSignatures()
        && history()
            .canSignOn(
                chain,
                chains.contains(chain),
                verified,
                committee -> committee.size() == 1 && committee.keys().stream().allMatch(mayBeOwn));
  }

  /** Like the other {@code withServedIfKnown}, where no certificate dates an upgrade. */
  public ValidatorState withServedIfKnown(SignRecord record) {
    return withServedIfKnown(record, List.of(), key -> true);
  }

  /**
   * Returns a state that serves the chain of a record, unless the validator may have signed there
   * beyond that record. The history names a chain by its genesis hash, so no two may share one.
   */
  public ValidatorState withServedIfKnown(
      SignRecord record, List<UpgradeCertificate> verified, Predicate<PublicKey> mayBeOwn) {
    ChainId chain = record.chain();
    if (!knowsSignaturesOn(chain, verified, mayBeOwn)) {
      return this;
    }
    return edit(
        next -> {
          next.history = next.history.withStarted(chain);
          next.chains.add(chain);
          if (chain.kind() == ChainKind.ALPHA
              && (record.isWatermarkRaisedByOperator() || !next.remembered.containsKey(chain))) {
            next.remembered.put(chain, new RememberedSince(chain, record.watermark().height()));
          }
        });
  }

  /** Returns a changed copy. */
  public ValidatorState edit(Consumer<Draft> change) {
    Draft next = new Draft(this);
    change.accept(next);
    return new ValidatorState(
        validator,
        List.copyOf(next.keys),
        next.history.lines(),
        next.rollback,
        next.stopped,
        List.copyOf(next.chains),
        List.copyOf(next.remembered.values()),
        List.copyOf(next.attestations),
        List.copyOf(next.requests.values()),
        List.copyOf(next.approvals.values()),
        List.copyOf(next.signed.values()),
        List.copyOf(next.signers.values()));
  }

  /** The components of a state during an {@link #edit}. Permissions are keyed by their ids. */
  public static final class Draft {
    public final Set<PublicKey> keys;
    public SigningHistory history;
    public Optional<SignerMessage.Refused> rollback;
    public boolean stopped;
    public final Set<ChainId> chains;
    public final Map<ChainId, RememberedSince> remembered = new LinkedHashMap<>();
    public final Set<SignedAttestation> attestations;
    public final Map<Hash, Permission> requests = new LinkedHashMap<>();
    public final Map<Hash, Approved> approvals = new LinkedHashMap<>();
    public final Map<Hash, Permission> signed = new LinkedHashMap<>();
    public final Map<String, ListedSigner> signers = new LinkedHashMap<>();

    /** A state that needs a recovery may be an old copy, whose votes the operator has replaced. */
    void forgetRevocableVotes() {
      approvals.values().removeIf(one -> !one.isUsed() && one.permission().vote().isPresent());
      signed.values().removeIf(one -> !one.isAnyYes());
    }

    private Draft(ValidatorState from) {
      keys = new LinkedHashSet<>(from.keys);
      history = from.history();
      rollback = from.rollback;
      stopped = from.stopped;
      chains = new LinkedHashSet<>(from.chains);
      attestations = new LinkedHashSet<>(from.attestations);
      from.remembered.forEach(one -> remembered.put(one.chain(), one));
      from.requests.forEach(one -> requests.put(one.id(), one));
      from.approvals.forEach(one -> approvals.put(one.permission().id(), one));
      from.signed.forEach(one -> signed.put(one.id(), one));
      from.signers.forEach(one -> signers.put(one.name(), one));
    }
  }
}

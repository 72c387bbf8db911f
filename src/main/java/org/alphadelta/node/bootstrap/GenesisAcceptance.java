package org.alphadelta.node.bootstrap;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.bootstrap.GenesisFetcher.Verified;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.genesis.GenesisState;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.genesis.CachedGenesis;
import org.alphadelta.storage.genesis.GenesisCache;
import org.alphadelta.storage.signing.AttestationSlot;
import org.alphadelta.storage.signing.SigningOrigin;

/**
 * Performs the disk writes with which a node accepts a verified genesis: first the validator's
 * signing states, then its attestation if it is a governor, and then the cache. Each step can be
 * repeated after a crash. The caller must journal the resulting events before it opens the chains.
 */
final class GenesisAcceptance {
  sealed interface Outcome {}

  /** {@code genesis} includes this validator's own attestation, if it has one. */
  record Accepted(List<GenesisEvent> events, Verified genesis) implements Outcome {}

  /** The journal or the signing files show that it is unsafe to run these chains. */
  record Refused(String reason) implements Outcome {}

  /** The remote signer is away, or awaits its operator's approval. The caller must try again. */
  record Postponed(String reason) implements Outcome {}

  private final NodeEnvironment environment;

  GenesisAcceptance(NodeEnvironment environment) {
    this.environment = environment;
  }

  Outcome accept(Verified genesis, GenesisState journal) {
    GenesisPairId id = genesis.pair().id();
    Optional<String> unsafe =
        journal.findConflict(id).map(Rejection::sentence).or(() -> ensureSignStates(id, journal));
    if (unsafe.isPresent()) {
      return new Refused(unsafe.get());
    }
    Committee founders = genesis.pair().committee();
    return environment
        .validatorIn(founders)
        .filter(key -> founders.keys(Role.GOVERNOR).contains(key.publicKey()))
        .map(governor -> attestAndAccept(genesis, governor, journal))
        .orElseGet(() -> cacheAndAccept(genesis, Optional.empty(), journal));
  }

  /** Creates the signing states of a pair if it is new to this validator, or says why it cannot. */
  private Optional<String> ensureSignStates(GenesisPairId id, GenesisState journal) {
    boolean hasRun =
        journal.hasAccepted(id)
            || new ChainDirectory(environment.disk(), environment.home(), id).exists();
    return environment
        .signStates()
        .filter(states -> !states.tryCreate(id, hasRun))
        .map(states -> SigningOrigin.recoveryAdvice(environment.home(), id));
  }

  private Outcome attestAndAccept(Verified genesis, Signer governor, GenesisState journal) {
    GenesisPairId id = genesis.pair().id();
    try {
      return switch (AttestationSlot.attest(
          environment.disk(), environment.home(), genesis.pair(), governor)) {
        case AttestationSlot.Recorded(SignedAttestation own) ->
            cacheAndAccept(genesis, Optional.of(own), journal);
        case AttestationSlot.KeyMissing missing ->
            cacheAndAccept(genesis, Optional.empty(), journal);
        case AttestationSlot.Refused(SignedAttestation earlier) ->
            new Refused(
                "this governor has already attested "
                    + earlier.attestation().pair()
                    + " and must not also attest "
                    + id);
      };
    } catch (SignerUnavailable | SignerRefused notNow) {
      return new Postponed(String.valueOf(notNow.getMessage()));
    }
  }

  private Outcome cacheAndAccept(
      Verified genesis, Optional<SignedAttestation> own, GenesisState journal) {
    if (genesis.source() == GenesisSource.PEERS) {
      new GenesisCache(environment.disk(), environment.home(), unread -> Optional.empty())
          .write(new CachedGenesis(genesis.pair(), genesis.attestations()));
    }
    List<SignedAttestation> all =
        Stream.concat(genesis.attestations().stream(), own.stream()).toList();
    return new Accepted(
        journal.acceptanceEvents(genesis.pair(), genesis.attestations(), own),
        new Verified(genesis.pair(), all, genesis.source()));
  }
}

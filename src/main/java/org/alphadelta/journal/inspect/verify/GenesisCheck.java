package org.alphadelta.journal.inspect.verify;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.genesis.SignedAttestation;

/**
 * Checks the events of the journal stream {@code genesis}. A node may accept and attest only one
 * genesis per network and generation. An accepted genesis needs valid attestations from enough
 * distinct governors. Evidence of a double attestation must be valid and recorded only once.
 *
 * <p>This class cannot check that the operator trusts those governors, because the journal records
 * only the number of trusted governors.
 */
final class GenesisCheck implements SemanticCheck {
  private final SignatureVerifier verifier;
  private final Map<String, GenesisPairId> pairs = new TreeMap<>();
  private final Map<String, GenesisPairId> attested = new TreeMap<>();
  private final Set<String> offenders = new TreeSet<>();

  GenesisCheck(SignatureVerifier verifier) {
    this.verifier = verifier;
  }

  @Override
  public void checkEvent(JournalRecord record, Canonical event, Consumer<String> wrong) {
    if (event instanceof GenesisEvent genesis) {
      switch (genesis) {
        case GenesisEvent.GenesisImported e -> checkOnePerGeneration(pairs, e.pair(), wrong);
        case GenesisEvent.GenesisAccepted e -> {
          checkOnePerGeneration(pairs, e.pair(), wrong);
          checkAttestationsAndQuorum(e, wrong);
        }
        case GenesisEvent.GenesisAttested e -> {
          checkOnePerGeneration(attested, e.pair(), wrong);
          checkAttestation(e.attestation(), e.pair(), wrong);
        }
        case GenesisEvent.AttestedTwice e -> checkDoubleAttestationEvidence(e, wrong);
        case GenesisEvent.CacheQuarantined e -> {}
      }
    }
  }

  @Override
  public Set<GenesisPairId> possiblyRunningPairs() {
    return Set.copyOf(pairs.values());
  }

  private void checkAttestationsAndQuorum(
      GenesisEvent.GenesisAccepted event, Consumer<String> wrong) {
    Set<PublicKey> governors = new TreeSet<>();
    for (SignedAttestation attestation : event.attestations()) {
      PublicKey governor = attestation.attestation().governor();
      governors.add(governor);

      checkAttestation(attestation, event.pair(), wrong);
    }

    if (!Quorum.isGovernanceQuorum(governors.size(), event.pinned())) {
      wrong.accept(
          lenientFormat(
              "the genesis was accepted with attestations from only %s of %s governors",
              governors.size(), event.pinned()));
    }
  }

  private void checkDoubleAttestationEvidence(
      GenesisEvent.AttestedTwice event, Consumer<String> wrong) {
    if (!event.evidence().verify(verifier)) {
      wrong.accept("the two attestations in the evidence do not contradict each other");
    }
    if (!offenders.add(offenceKey(event.evidence().offender(), event.pair()))) {
      wrong.accept(
          "a double attestation is recorded twice for governor " + event.evidence().offender());
    }
  }

  private static String offenceKey(PublicKey governor, GenesisPairId pair) {
    return governor + " " + pair.network() + " " + pair.generation();
  }

  private void checkAttestation(
      SignedAttestation attestation, GenesisPairId pair, Consumer<String> wrong) {
    if (!attestation.attestation().pair().equals(pair)) {
      wrong.accept(
          "found an attestation of " + attestation.attestation().pair() + ", expected " + pair);
    }
    if (!attestation.verify(verifier)) {
      wrong.accept(
          "the attestation by "
              + attestation.attestation().governor()
              + " has an invalid signature");
    }
  }

  private static void checkOnePerGeneration(
      Map<String, GenesisPairId> seen, GenesisPairId pair, Consumer<String> wrong) {
    GenesisPairId before = seen.putIfAbsent(pair.network() + " " + pair.generation(), pair);
    if (before != null && !before.equals(pair)) {
      wrong.accept(
          lenientFormat(
              "a second genesis is recorded for %s generation %s: %s",
              pair.network(), pair.generation(), pair));
    }
  }
}

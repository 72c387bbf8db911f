package org.alphadelta.trust;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;

/** The true or a forged version of a chain pair, with the certificate of its upgrade. */
record PairVersion(
    GenesisPair pair,
    List<SignedAttestation> attestations,
    ChainVersion alpha,
    ChainVersion delta,
    Optional<UpgradeCertificate> certificate) {

  GenesisPairId id() {
    return pair.id();
  }

  ChainVersion of(ChainKind kind) {
    return kind == ALPHA ? alpha : delta;
  }

  List<ChainVersion> chains() {
    return List.of(alpha, delta);
  }

  boolean inherits() {
    return pair.alpha().header().inheritsAccounts();
  }

  PairVersion upTo(long alphaHeight, long deltaHeight) {
    ChainVersion shorter = alpha.upTo(alphaHeight);
    return new PairVersion(
        pair,
        attestations,
        shorter,
        delta.upTo(deltaHeight),
        certificate.filter(any -> shorter.split().isPresent()));
  }

  /** Returns the pair as it was when Delta made a block. */
  PairVersion atDelta(long height) {
    return upTo(
        delta.at(height).flatMap(step -> step.header().anchor()).map(BlockId::height).orElse(0L),
        height);
  }

  Optional<PairSnapshot> snapshot() {
    return alpha
        .snapshot()
        .flatMap(first -> delta.snapshot().map(second -> new PairSnapshot(first, second)));
  }

  /** Returns the old committee's proof of the accounts that a chain of the successor inherits. */
  Optional<Inheritance> bequest(ChainKind kind) {
    return of(kind)
        .split()
        .flatMap(any -> alpha.split())
        .map(
            activation ->
                new Inheritance.FromSource(
                    pair.alpha().header(),
                    pair.committee(),
                    activation,
                    delta.split().filter(any -> kind == DELTA),
                    alpha.changes()));
  }

  /** Returns block 1 as the proof of the accounts that a chain has inherited. */
  Optional<Inheritance> firstBlock(ChainKind kind) {
    return of(kind)
        .at(1)
        .filter(step -> step.header().inherited().isPresent())
        .map(step -> new Inheritance.FromFirstBlock(step.header(), step.block().certificate()));
  }
}

package org.alphadelta.node.bootstrap;

import akka.actor.typed.ActorRef;
import com.google.common.collect.Sets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.genesis.UpgradeVerdict;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Asks peers whether the upgrade took place whose genesis the operator has imported.
 *
 * <p>The pin file names only the new committee. A valid certificate is therefore not enough: a
 * former committee of the source chains can build one around true Yes votes. The upgrade is proven
 * if more than a third of the new committee offers the certificate. Their signatures in it are not
 * enough either: once their keys have moved in a later upgrade, they may sign anything on the
 * source chains.
 */
final class ImportedUpgrade {
  /** Too few of the new validators support a certificate so far. */
  record Unsupported(String found) implements Rejection {
    @Override
    public String code() {
      return "certificate-unsupported";
    }
  }

  private static final int PATIENCE_TICKS = 10_000 / ParameterRequests.TICK_MILLIS;

  /** How long peers are still asked for their offers once the upgrade is proven: ten minutes. */
  private static final long OFFER_TICKS = 600_000 / ParameterRequests.TICK_MILLIS;

  private final NodeEnvironment environment;
  private final GenesisPair pair;
  private final MemberOffers members;
  private final ActorRef<GenesisFetcher.Command> fetcher;
  private final Poll poll;
  private Optional<UpgradeCertificate> vouched = Optional.empty();
  private boolean proven;
  private long lastTick = Long.MAX_VALUE;
  private long ticks;

  ImportedUpgrade(
      NodeEnvironment environment, GenesisPair pair, ActorRef<GenesisFetcher.Command> fetcher) {
    this.environment = environment;
    this.pair = pair;
    this.fetcher = fetcher;
    PeerMessage request =
        new GenesisMessage.CertificatesRequest(pair.id().network(), pair.id().generation(), true);
    this.poll = new Poll(peer -> request, 1, PATIENCE_TICKS);
    this.members = new MemberOffers(environment, pair);
  }

  /** Advances time by one tick of {@link ParameterRequests}. Returns whether the search goes on. */
  boolean tick(Set<PeerConnection> peers) {
    poll.tick(
        Sets.filter(
            peers,
            peer -> peer.keyIn(pair.committee()).isPresent() || (!proven && !peer.inbound())));
    if (!proven) {
      String lacks =
          "the imported genesis waits for its upgrade certificate from "
              + members.describeMissing();
      fetcher.tell(new GenesisFetcher.Upgraded(Optional.of(lacks)));
    }
    return ++ticks < lastTick;
  }

  /** Notes that the node needs no further proof of the upgrade. */
  void markProven() {
    if (!proven) {
      proven = true;
      lastTick = ticks + OFFER_TICKS;
      fetcher.tell(new GenesisFetcher.Upgraded(Optional.empty()));
    }
  }

  /** Returns the certificate that more than a third of the new committee offers. */
  Optional<UpgradeCertificate> vouchedCertificate() {
    return vouched;
  }

  /** Handles a peer's response. Returns why its certificate of this upgrade does not count yet. */
  Optional<Rejection> onCertificates(PeerConnection from, List<UpgradeCertificate> certificates) {
    poll.tryAcceptAnswer(from);
    return certificates.stream()
        .filter(this::isOfThisUpgrade)
        .findFirst()
        .flatMap(one -> tallyAndVerifyOffer(from, one));
  }

  private boolean isOfThisUpgrade(UpgradeCertificate certificate) {
    return UpgradeCertificates.successor(certificate.terms()).equals(pair.id())
        && pair.alpha().header().predecessor().equals(Optional.of(certificate.source().hash()))
        && certificate.founders().hash().equals(certificate.source().committee());
  }

  private Optional<Rejection> tallyAndVerifyOffer(
      PeerConnection from, UpgradeCertificate certificate) {
    Hash history = Sha256.plain(certificate.history().canonical());
    members.add(from, history);
    if (!members.isOfferedByHonestMember(history)) {
      return Optional.of(new Unsupported("At most a third of the new validators have offered it."));
    }
    if (verify(certificate) instanceof UpgradeVerdict.Refused(Rejection why)) {
      from.close(GoodbyeReason.MISBEHAVED, why.sentence());
      return Optional.of(why);
    }
    vouched = Optional.of(certificate);
    markProven();
    return Optional.empty();
  }

  /** The imported genesis fixes the source's genesis, and so its founders. */
  private UpgradeVerdict verify(UpgradeCertificate certificate) {
    GenesisHeader source = certificate.source();
    Pins founders =
        new Pins(source.network(), source.generation(), certificate.founders().keys(Role.GOVERNOR));
    return UpgradeCertificates.verify(certificate, founders, environment.verifier());
  }
}

package org.alphadelta.node.bootstrap;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.genesis.AttestationTally;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.GoodbyeReason;

/**
 * Finds a genesis among peers. It counts attestations, which any peer may relay. Once enough
 * governors attest one pair, it collects that pair's {@link AttestedFiles}. If they attest two, it
 * fetches neither. So it never holds more than one pair, however many old keys have signed.
 *
 * <p>No attestation ends the search with an error, because keys that have left may have signed it.
 * The search goes on, and {@link #progress} says what is in the way.
 */
final class GenesisSearch {
  private final Sources peers = new Sources();
  private final SortedSet<PublicKey> unpinned = new TreeSet<>();

  /** The upgrades that lead from the pinned generation to the wanted one. */
  private Succession line;

  private OfferedAttestations pinned;

  /** The attestations of the generation that is being searched for, which may be the pinned one. */
  private OfferedAttestations wanted;

  private Optional<AttestedFiles> files = Optional.empty();

  GenesisSearch(Pins pins) {
    this.line = new Succession(pins, List.of());
    this.pinned = new OfferedAttestations(pins);
    this.wanted = pinned;
  }

  /** Restarts the search, for the genesis to which these upgrades lead. */
  void startSearch(Succession to) {
    line = to;
    if (!line.pinned().equals(pinned.pins())) {
      pinned = new OfferedAttestations(line.pinned());
    }
    wanted = line.certificates().isEmpty() ? pinned : new OfferedAttestations(line.newestPins());
    files = Optional.empty();
    unpinned.clear();
    peers.all().forEach(this::requestCertificatesAndAttestations);
  }

  /** Without a pinned genesis, the certificates may start at a false one, so its rivals matter. */
  private List<OfferedAttestations> activeTallies() {
    return line.certificates().isEmpty() || pinned.pins().genesis().isPresent()
        ? List.of(wanted)
        : List.of(pinned, wanted);
  }

  void onPeerConnected(PeerConnection connection) {
    Optional<Rejection> lie = peers.addUnlessBanned(connection);
    if (lie.isPresent()) {
      connection.close(GoodbyeReason.MISBEHAVED, lie.get().sentence());
      return;
    }
    requestCertificatesAndAttestations(connection);
    files.ifPresent(some -> some.requests().onPeerConnected());
  }

  /**
   * Certificates come first, so that this node learns of an upgrade before it fetches an outdated
   * genesis. Those of known upgrades are requested too, in order to detect conflicting ones.
   */
  private void requestCertificatesAndAttestations(PeerConnection connection) {
    for (int upgrades = 0; upgrades <= line.certificates().size(); upgrades++) {
      Pins pins = line.prefix(upgrades).newestPins();
      connection.send(new GenesisMessage.CertificatesRequest(pins.network(), pins.generation()));
    }
    activeTallies().forEach(offered -> offered.requestAttestations(connection));
  }

  void onPeerDisconnected(PeerConnection connection) {
    peers.remove(connection);
    pinned.onPeerDisconnected(connection);
    wanted.onPeerDisconnected(connection);
    files.ifPresent(some -> some.requests().onPeerDisconnected(connection));
  }

  /** Advances time by {@link ParameterRequests#TICK_MILLIS}, and repeats overdue requests. */
  void tick() {
    activeTallies().forEach(OfferedAttestations::tick);
    files.ifPresent(some -> some.requests().tick());
  }

  /** Returns the attestations that are new and worth verifying. */
  List<SignedAttestation> admitForVerification(
      PeerConnection from, List<SignedAttestation> attestations) {
    List<SignedAttestation> news = new ArrayList<>();
    for (SignedAttestation offered : attestations) {
      if (activeTallies().stream()
          .anyMatch(tally -> tally.tryAdmitForVerification(from, offered))) {
        news.add(offered);
      }
      PublicKey governor = offered.attestation().governor();
      if (wanted.pins().matchesGeneration(offered.attestation().pair())
          && !wanted.pins().governors().contains(governor)
          && unpinned.size() < Committee.MAX_MEMBERS) {
        unpinned.add(governor);
      }
    }
    return news;
  }

  /**
   * Counts a peer's attestations within its quota, and returns the double attestations that they
   * reveal. A peer that sends a forged one is banned.
   */
  List<DoubleAttestation> tallyAttestations(
      PeerConnection from, List<SignedAttestation> attestations, SignatureVerifier verifier) {
    List<AttestationTally.Added> all = new ArrayList<>();
    for (SignedAttestation attestation : attestations) {
      activeTallies()
          .forEach(
              offered -> offered.verifyAndTally(from, attestation, verifier).ifPresent(all::add));
    }
    all.stream()
        .flatMap(added -> added.rejection().stream())
        .findFirst()
        .ifPresent(why -> ban(from, why));
    return all.stream().flatMap(added -> added.evidence().stream()).toList();
  }

  /** Takes the headers that came with some attestations, after those have been counted. */
  void onHeaders(List<GenesisHeader> headers) {
    if (!(wanted.result() instanceof AttestationTally.Result.Agreed agreed)) {
      files = Optional.empty();
      return;
    }
    boolean isNew = files.isEmpty();
    AttestedFiles some =
        files.orElseGet(() -> new AttestedFiles(agreed.pair(), wanted, peers.all()));
    files = Optional.of(some);
    some.onHeaders(headers);
    if (isNew && !some.hasHeaders()) {
      // Gossip carries no headers, and those of earlier answers were not kept.
      peers.all().forEach(wanted::requestAttestations);
    }
  }

  void onParametersResponse(PeerConnection from, GenesisMessage.ParametersResponse response) {
    files
        .flatMap(some -> some.onParametersResponse(from, response))
        .ifPresent(why -> ban(from, why));
  }

  private void ban(PeerConnection byzantine, Rejection why) {
    peers.ban(byzantine, why);
    onPeerDisconnected(byzantine);
  }

  /** Returns the attested pair once it is complete and valid. */
  Optional<GenesisFetcher.Verified> verifiedGenesis() {
    return wanted.result() instanceof AttestationTally.Result.Agreed agreed
        ? files
            .flatMap(AttestedFiles::pair)
            .map(
                pair ->
                    new GenesisFetcher.Verified(pair, agreed.attestations(), GenesisSource.PEERS))
        : Optional.empty();
  }

  /** Ends the requests for files, because a genesis has been accepted. */
  void stopFileRequests() {
    files = Optional.empty();
  }

  GenesisFetcher.Progress progress() {
    return files
        .flatMap(AttestedFiles::unusableReason)
        .map(why -> GenesisProgress.ofObstacle(wanted.pins(), why))
        .orElseGet(() -> GenesisProgress.of(wanted.result(), wanted.pins(), List.copyOf(unpinned)));
  }

  /** Returns the pairs of the pinned generation that enough governors attest, at most two. */
  List<GenesisPairId> attestedPairs() {
    return pinned.attestedPairs();
  }
}

package org.alphadelta.bootstrap;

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
import org.alphadelta.genesis.AttestationTally;
import org.alphadelta.genesis.DoubleAttestation;
import org.alphadelta.genesis.Pins;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.Succession;
import org.alphadelta.p2p.PeerConnection;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.GoodbyeReason;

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
  void begin(Succession to) {
    line = to;
    if (!line.pinned().equals(pinned.pins())) {
      pinned = new OfferedAttestations(line.pinned());
    }
    wanted = line.certificates().isEmpty() ? pinned : new OfferedAttestations(line.pins());
    files = Optional.empty();
    unpinned.clear();
    peers.all().forEach(this::ask);
  }

  /** Without a pinned genesis, the certificates may start at a false one, so its rivals matter. */
  private List<OfferedAttestations> tallied() {
    return line.certificates().isEmpty() || pinned.pins().genesis().isPresent()
        ? List.of(wanted)
        : List.of(pinned, wanted);
  }

  void opened(PeerConnection connection) {
    Optional<Rejection> lie = peers.add(connection);
    if (lie.isPresent()) {
      connection.close(GoodbyeReason.MISBEHAVED, lie.get().sentence());
      return;
    }
    ask(connection);
    files.ifPresent(some -> some.requests().opened());
  }

  /**
   * Certificates come first, so that this node learns of an upgrade before it fetches an outdated
   * genesis. Those of known upgrades are requested too, in order to detect conflicting ones.
   */
  private void ask(PeerConnection connection) {
    for (int upgrades = 0; upgrades <= line.certificates().size(); upgrades++) {
      Pins pins = line.first(upgrades).pins();
      connection.send(new GenesisMessage.CertificatesRequest(pins.network(), pins.generation()));
    }
    tallied().forEach(offered -> offered.ask(connection));
  }

  void closed(PeerConnection connection) {
    peers.remove(connection);
    pinned.closed(connection);
    wanted.closed(connection);
    files.ifPresent(some -> some.requests().closed(connection));
  }

  /** Advances time by {@link ParameterRequests#TICK_MILLIS}, and repeats overdue requests. */
  void tick() {
    tallied().forEach(OfferedAttestations::tick);
    files.ifPresent(some -> some.requests().tick());
  }

  /** Returns the attestations that are new and worth verifying. */
  List<SignedAttestation> news(PeerConnection from, List<SignedAttestation> attestations) {
    List<SignedAttestation> news = new ArrayList<>();
    for (SignedAttestation offered : attestations) {
      if (tallied().stream().anyMatch(tally -> tally.offer(from, offered))) {
        news.add(offered);
      }
      PublicKey governor = offered.attestation().governor();
      if (wanted.pins().areOf(offered.attestation().pair())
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
  List<DoubleAttestation> count(
      PeerConnection from, List<SignedAttestation> attestations, SignatureVerifier verifier) {
    List<AttestationTally.Added> all = new ArrayList<>();
    for (SignedAttestation attestation : attestations) {
      tallied().forEach(offered -> offered.count(from, attestation, verifier).ifPresent(all::add));
    }
    all.stream()
        .flatMap(added -> added.rejection().stream())
        .findFirst()
        .ifPresent(why -> ban(from, why));
    return all.stream().flatMap(added -> added.evidence().stream()).toList();
  }

  /** Takes the headers that came with some attestations, after those have been counted. */
  void take(List<GenesisHeader> headers) {
    if (!(wanted.result() instanceof AttestationTally.Result.Agreed agreed)) {
      files = Optional.empty();
      return;
    }
    boolean isNew = files.isEmpty();
    AttestedFiles some =
        files.orElseGet(() -> new AttestedFiles(agreed.pair(), wanted, peers.all()));
    files = Optional.of(some);
    some.take(headers);
    if (isNew && !some.hasHeaders()) {
      // Gossip carries no headers, and those of earlier answers were not kept.
      peers.all().forEach(wanted::ask);
    }
  }

  void take(PeerConnection from, GenesisMessage.ParametersResponse response) {
    files.flatMap(some -> some.take(from, response)).ifPresent(why -> ban(from, why));
  }

  private void ban(PeerConnection liar, Rejection why) {
    peers.ban(liar, why);
    closed(liar);
  }

  /** Returns the attested pair once it is complete and valid. */
  Optional<GenesisFetcher.Verified> found() {
    return wanted.result() instanceof AttestationTally.Result.Agreed agreed
        ? files
            .flatMap(AttestedFiles::pair)
            .map(
                pair ->
                    new GenesisFetcher.Verified(pair, agreed.attestations(), GenesisSource.PEERS))
        : Optional.empty();
  }

  /** Ends the requests for files, because a genesis has been accepted. */
  void finished() {
    files = Optional.empty();
  }

  GenesisFetcher.Progress progress() {
    return files
        .flatMap(AttestedFiles::obstacle)
        .map(why -> GenesisProgress.blocked(wanted.pins(), why))
        .orElseGet(() -> GenesisProgress.of(wanted.result(), wanted.pins(), List.copyOf(unpinned)));
  }

  /** Returns the pairs of the pinned generation that enough governors attest, at most two. */
  List<GenesisPairId> attested() {
    return pinned.attested();
  }
}

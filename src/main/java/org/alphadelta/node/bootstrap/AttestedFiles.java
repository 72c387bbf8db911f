package org.alphadelta.node.bootstrap;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.wire.GenesisMessage;

/**
 * Collects the two headers and the two parameter files of an attested pair, in memory. A header
 * counts if it has an attested hash, and a file if it has the hash in its header. Nothing is parsed
 * before that, and no peer can make the pair unusable: only its governors can.
 */
final class AttestedFiles {
  private final GenesisPairId id;
  private final Pins pins;
  private final ParameterRequests requests;
  private final Map<ChainKind, GenesisHeader> headers = new EnumMap<>(ChainKind.class);
  private final Map<Hash, Bytes> files = new HashMap<>();
  private Optional<GenesisPair> pair = Optional.empty();
  private Optional<String> obstacle = Optional.empty();

  AttestedFiles(GenesisPairId id, OfferedAttestations offered, Set<PeerConnection> peers) {
    this.id = id;
    this.pins = offered.pins();
    this.requests =
        new ParameterRequests(peers, peer -> offered.hasOffered(peer, id), Long.MAX_VALUE);
  }

  ParameterRequests requests() {
    return requests;
  }

  /** Returns the pair once it is complete, valid and fits the pins. */
  Optional<GenesisPair> pair() {
    return pair;
  }

  /** Says why the pair cannot be used, if it is complete. */
  Optional<String> unusableReason() {
    return obstacle;
  }

  boolean hasHeaders() {
    return headers.size() == ChainKind.values().length;
  }

  /**
   * Ignores the headers of other pairs. Their sender may have relayed an attestation as evidence.
   */
  void onHeaders(List<GenesisHeader> offered) {
    for (GenesisHeader header : offered) {
      if (!headers.containsKey(header.kind()) && header.hash().equals(id.hash(header.kind()))) {
        headers.put(header.kind(), header);
        requests.startRequesting(new Cid(header.parameters()));
      }
    }
  }

  /** Handles a parameter file. Returns the reason to drop its sender. */
  Optional<Rejection> onParametersResponse(
      PeerConnection from, GenesisMessage.ParametersResponse response) {
    return requests.onResponse(
        from,
        response,
        content -> {
          files.put(response.cid().digest(), content);
          requests.removeIf(response.cid()::equals);
          if (hasHeaders() && requests.missingFiles().isEmpty()) {
            assembleAndValidatePair();
          }
        });
  }

  private void assembleAndValidatePair() {
    Optional<GenesisPair> whole =
        decodeGenesis(ChainKind.ALPHA)
            .flatMap(
                alpha ->
                    decodeGenesis(ChainKind.DELTA).map(delta -> new GenesisPair(alpha, delta)));
    files.clear();
    obstacle =
        (whole.isEmpty()
                ? Optional.of("they are not genesis parameters")
                : GenesisGenerator.check(whole.get(), pins).map(Rejection::sentence))
            .map(why -> "cannot use the files attested as " + id + ": " + why);
    obstacle.ifPresent(why -> LogCode.GENESIS_UNUSABLE.log("{}", why));
    pair = obstacle.isEmpty() ? whole : Optional.empty();
  }

  private Optional<Genesis> decodeGenesis(ChainKind kind) {
    GenesisHeader header = Objects.requireNonNull(headers.get(kind));
    return GenesisParameters.CODEC
        .decode(Objects.requireNonNull(files.get(header.parameters())))
        .toOptional()
        .map(parameters -> new Genesis(header, parameters));
  }
}

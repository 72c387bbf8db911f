package org.alphadelta.trust;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Address;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.HeadJson;
import org.alphadelta.node.api.json.GenesisApi.AttestationJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisCertificateJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisPairJson;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.GenesisApi.UpgradeCertificateJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.tree.StateKey;

/** What a node's public API says about the newest blocks of a generation, and about one account. */
record ApiView(
    PairVersion generation,
    List<SignedAttestation> attestations,
    List<UpgradeCertificate> certificates) {
  private static final Pattern FROM = Pattern.compile("from=(\\d+)");

  Address owner() {
    return new Address(generation.id().network(), Keyring.BENEFICIARY);
  }

  /** Returns the body of the response to a path with its query. */
  Optional<Bytes> answer(String request) {
    ChainVersion chain = generation.of(request.matches(".*[/.]delta/.*") ? DELTA : ALPHA);
    if (request.contains("/block/")) {
      return chain
          .last()
          .map(ChainVersion.Step::block)
          .map(
              block ->
                  request.contains("canonical=true")
                      ? block.canonical()
                      : Json.write(BlockJson.of(block, false)));
    }
    Map<String, Supplier<Record>> routes = new LinkedHashMap<>();
    routes.put(
        "/genesis/certificate",
        () ->
            new GenesisCertificateJson(
                PairJson.of(generation.id()),
                Json.mapList(attestations, AttestationJson::of),
                Json.mapList(certificates, UpgradeCertificateJson::of)));
    routes.put("/genesis", () -> GenesisPairJson.of(generation.pair()));
    routes.put(
        "/height/latest",
        () ->
            new HeadJson(
                ChainIdJson.of(chain.id()), chain.height(), chain.tip().hash(), Optional.empty()));
    routes.put("/mapping/account/", () -> entry(chain));
    routes.put(
        "/committee-changes",
        () ->
            changes(
                chain,
                FROM.matcher(request)
                    .results()
                    .mapToInt(from -> Integer.parseInt(from.group(1)))
                    .sum()));
    return routes.entrySet().stream()
        .filter(route -> request.contains(route.getKey()))
        .findFirst()
        .map(route -> Json.write(route.getValue().get()));
  }

  Record entry(ChainVersion chain) {
    StateKey key =
        new StateKey(Mappings.program(chain.id().kind()), Mappings.ACCOUNT, owner().toString());
    ChainVersion before = chain.upTo(chain.height() - 1);
    return new StateApi.Version(
            chain.id(),
            chain.height(),
            chain.tip().hash(),
            chain.state().root(),
            before.split(),
            chain.changes().size())
        .toEntryJson(chain.state().prove(key).orElseThrow(), true);
  }

  static Record changes(ChainVersion chain, int from) {
    return StateApi.ChangeProofsJson.of(
        chain.id(), from, chain.changes().stream().skip(from).toList());
  }
}

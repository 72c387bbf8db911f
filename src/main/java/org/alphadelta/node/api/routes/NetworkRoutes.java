package org.alphadelta.node.api.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.GenesisApi.AttestationJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisCertificateJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisPairJson;
import org.alphadelta.node.api.json.GenesisApi.GovernorJson;
import org.alphadelta.node.api.json.GenesisApi.GovernorsJson;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.GenesisApi.UpgradeCertificateJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.Tagged;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/**
 * The routes that serve the network's genesis blocks, and the signatures with which the governors
 * vouch for those blocks.
 */
public record NetworkRoutes(NodeClient client) {
  /** In hexadecimal, this is three quarters of the largest response that a command reads. */
  private static final int MAX_CERTIFICATES_BYTES = 24 << 20;

  private static final String CHAIN = "alpha or delta. Limits the response to that chain.";
  private static final String IGNORED = "Ignored: the response is the same for both chains.";

  public List<HttpOperation> endpoints() {
    return List.of(
        HttpOperation.get("/network/genesis", "Get the genesis blocks", this::serveGenesis)
            .withOperationId("getGenesis", GenesisPairJson.class, GenesisJson.class)
            .withResponseMediaType(ChainRoutes.BINARY)
            .withQuery("chain", CHAIN)
            .withQuery("canonical", "If true, the response is the canonical bytes instead of JSON.")
            .withNetworkAndGenerationQueries(),
        HttpOperation.get("/network/genesis/hash", "Get the genesis hashes", this::serveGenesisHash)
            .withOperationId("getGenesisHash", PairJson.class, ChainIdJson.class)
            .withQuery("chain", CHAIN),
        HttpOperation.get(
                "/network/genesis/certificate",
                "Get the governors' attestations and all upgrade certificates",
                call -> serveCertificates(client.requireGenesis()))
            .withOperationId("getGenesisCertificate", GenesisCertificateJson.class)
            .withQuery("chain", IGNORED),
        HttpOperation.get(
                "/network/governors",
                "List the governors of the current generation",
                call -> serveGovernors(client.requireGenesis()))
            .withOperationId("listGovernors", GovernorsJson.class)
            .withQuery("chain", IGNORED));
  }

  private Answer serveGenesis(Call call) {
    Optional<ChainKind> kind = call.chainQuery();
    boolean canonical = call.queryFlag("canonical");
    GenesisPair pair = requestedPair(call);
    if (canonical) {
      return Answer.immutable(
          ChainRoutes.BINARY,
          kind.isPresent() ? pair.of(kind.get()).canonical() : pair.canonical());
    }
    return Answer.immutable(
        Tagged.of(
            kind.isPresent() ? GenesisJson.of(pair.of(kind.get())) : GenesisPairJson.of(pair)));
  }

  private GenesisPair requestedPair(Call call) {
    if (call.network().isEmpty() && call.queryParam("generation").isEmpty()) {
      return client.requireGenesis().pair();
    }
    return new GenesisPair(
        client.requireChain(call, ChainKind.ALPHA).genesis(),
        client.requireChain(call, ChainKind.DELTA).genesis());
  }

  private Answer serveGenesisHash(Call call) {
    Optional<ChainKind> kind = call.chainQuery();
    GenesisPairId id = client.requireGenesis().pair().id();
    return Answer.immutable(
        Tagged.of(kind.isPresent() ? ChainIdJson.of(id.chain(kind.get())) : PairJson.of(id)));
  }

  private static Answer serveCertificates(ServedGenesis served) {
    return Answer.ok(
        new GenesisCertificateJson(
            PairJson.of(served.pair().id()),
            Json.mapList(served.attestations(), AttestationJson::of),
            newestWithinSizeLimit(served.certificates())));
  }

  /** Leaves out the oldest certificates rather than send a response that no client reads. */
  private static List<UpgradeCertificateJson> newestWithinSizeLimit(
      List<UpgradeCertificate> certificates) {
    List<UpgradeCertificateJson> fitting = new ArrayList<>();
    long bytes = 0;
    for (UpgradeCertificate certificate : Succession.oldestFirst(certificates).reversed()) {
      UpgradeCertificateJson json = UpgradeCertificateJson.of(certificate);
      bytes += json.canonical().length();
      if (bytes > MAX_CERTIFICATES_BYTES) {
        break;
      }
      fitting.addFirst(json);
    }
    return fitting;
  }

  private static Answer serveGovernors(ServedGenesis served) {
    GenesisPairId pair = served.pair().id();
    List<PublicKey> attesters =
        served.attestations().stream()
            .filter(a -> a.attestation().pair().equals(pair))
            .map(a -> a.attestation().governor())
            .toList();
    List<GovernorJson> all =
        Json.mapList(
            served.pair().committee().keys(Role.GOVERNOR),
            key ->
                new GovernorJson(new Address(pair.network(), key), key, attesters.contains(key)));
    long needed = Quorum.governanceThreshold(all.size());
    int attested = (int) all.stream().filter(GovernorJson::attested).count();
    return Answer.ok(
        new GovernorsJson(pair.network(), pair.generation(), all.size(), needed, attested, all));
  }
}

package org.alphadelta.api.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.HttpOperation;
import org.alphadelta.api.json.ChainApi.ChainIdJson;
import org.alphadelta.api.json.GenesisApi.AttestationJson;
import org.alphadelta.api.json.GenesisApi.GenesisCertificateJson;
import org.alphadelta.api.json.GenesisApi.GenesisJson;
import org.alphadelta.api.json.GenesisApi.GenesisPairJson;
import org.alphadelta.api.json.GenesisApi.GovernorJson;
import org.alphadelta.api.json.GenesisApi.GovernorsJson;
import org.alphadelta.api.json.GenesisApi.PairJson;
import org.alphadelta.api.json.GenesisApi.UpgradeCertificateJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.Tagged;
import org.alphadelta.bootstrap.ServedGenesis;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.Succession;
import org.alphadelta.genesis.UpgradeCertificate;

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
        HttpOperation.get("/network/genesis", "Get the genesis blocks", this::genesis)
            .named("getGenesis", GenesisPairJson.class, GenesisJson.class)
            .producing(ChainRoutes.BINARY)
            .with("chain", CHAIN)
            .with("canonical", "If true, the response is the canonical bytes instead of JSON.")
            .ofPair(),
        HttpOperation.get("/network/genesis/hash", "Get the genesis hashes", this::hash)
            .named("getGenesisHash", PairJson.class, ChainIdJson.class)
            .with("chain", CHAIN),
        HttpOperation.get(
                "/network/genesis/certificate",
                "Get the governors' attestations and all upgrade certificates",
                call -> certificate(client.genesis()))
            .named("getGenesisCertificate", GenesisCertificateJson.class)
            .with("chain", IGNORED),
        HttpOperation.get(
                "/network/governors",
                "List the governors of the current generation",
                call -> governors(client.genesis()))
            .named("listGovernors", GovernorsJson.class)
            .with("chain", IGNORED));
  }

  private Answer genesis(Call call) {
    Optional<ChainKind> kind = call.chainQuery();
    boolean canonical = call.flag("canonical");
    GenesisPair pair = pair(call);
    if (canonical) {
      return Answer.immutable(
          ChainRoutes.BINARY,
          kind.isPresent() ? pair.of(kind.get()).canonical() : pair.canonical());
    }
    return Answer.immutable(
        Tagged.of(
            kind.isPresent() ? GenesisJson.of(pair.of(kind.get())) : GenesisPairJson.of(pair)));
  }

  private GenesisPair pair(Call call) {
    if (call.network().isEmpty() && call.text("generation").isEmpty()) {
      return client.genesis().pair();
    }
    return new GenesisPair(
        client.chain(call, ChainKind.ALPHA).genesis(),
        client.chain(call, ChainKind.DELTA).genesis());
  }

  private Answer hash(Call call) {
    Optional<ChainKind> kind = call.chainQuery();
    GenesisPairId id = client.genesis().pair().id();
    return Answer.immutable(
        Tagged.of(kind.isPresent() ? ChainIdJson.of(id.chain(kind.get())) : PairJson.of(id)));
  }

  private static Answer certificate(ServedGenesis served) {
    return Answer.ok(
        new GenesisCertificateJson(
            PairJson.of(served.pair().id()),
            Json.list(served.attestations(), AttestationJson::of),
            newest(served.certificates())));
  }

  /** Leaves out the oldest certificates rather than send a response that no client reads. */
  private static List<UpgradeCertificateJson> newest(List<UpgradeCertificate> certificates) {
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

  private static Answer governors(ServedGenesis served) {
    GenesisPairId pair = served.pair().id();
    List<PublicKey> attesters =
        served.attestations().stream()
            .filter(a -> a.attestation().pair().equals(pair))
            .map(a -> a.attestation().governor())
            .toList();
    List<GovernorJson> all =
        Json.list(
            served.pair().committee().keys(Role.GOVERNOR),
            key ->
                new GovernorJson(new Address(pair.network(), key), key, attesters.contains(key)));
    long needed = Quorum.governanceNeeded(all.size());
    int attested = (int) all.stream().filter(GovernorJson::attested).count();
    return Answer.ok(
        new GovernorsJson(pair.network(), pair.generation(), all.size(), needed, attested, all));
  }
}

package org.alphadelta.operator.proposal;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.HeightForecast;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.api.json.GenesisApi.GenesisCertificateJson;
import org.alphadelta.node.api.json.GenesisApi.ParameterFileJson;
import org.alphadelta.node.api.json.GenesisApi.UpgradeCertificateJson;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.node.api.json.GovernanceApi.ProposalsJson;
import org.alphadelta.node.api.json.GovernanceApi.RuleJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RivalJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.operator.access.HashPrefix;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.HomeGenesis;
import org.alphadelta.operator.client.LightClient;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.governance.DecisionOrder;
import org.alphadelta.protocol.governance.ProposalStatus;

/**
 * Finds proposals on a node. An upgrade replaces the chain that holds its proposal, so the search
 * continues on the earlier chains that the node's upgrade certificates name.
 */
public record ProposalLookup(NodeHttpClient node) {
  private static final String PROPOSALS = "/v1/proposals";

  /** Bounds the requests that a hostile node can cause. A page has 100 closed proposals. */
  private static final int MAX_PAGES = 100;

  /**
   * Returns the whole id of an upgrade or a validator change. Fails with exit code 3 if no proposal
   * matches, or 2 if several do.
   */
  public Hash resolveId(HashPrefix typed) {
    return typed
        .asFullHash()
        .orElseGet(
            () ->
                typed
                    .findUniqueMatch(fetchAllIds())
                    .orElseThrow(() -> unknownProposalError(typed)));
  }

  /** Returns a view of a proposal, such as {@code /tally}, from the chain that has the proposal. */
  public <T> Optional<T> findSubresource(Hash id, String view, Class<T> type) {
    String path = PROPOSALS + "/" + id + view;
    Optional<T> found = node.getIfFound(path, type);
    if (found.isEmpty()) {
      for (UpgradeCertificateJson upgrade : fetchUpgradeCertificates()) {
        found = found.or(() -> node.getIfFound(path + "?" + sourceChainQuery(upgrade), type));
      }
    }
    return found;
  }

  /**
   * Like {@link #findSubresource}, but fails with exit code 3 if no chain of the node has the
   * proposal.
   */
  public <T> T fetchSubresource(Hash id, String view, Class<T> type) {
    return findSubresource(id, view, type).orElseThrow(() -> missingProposalError(id));
  }

  /** Returns the upgrade that a proposal has led to, once the node runs the new chains. */
  public Optional<UpgradeCertificateJson> findUpgradeCertificate(Hash id) {
    return fetchUpgradeCertificates().stream()
        .filter(one -> one.proposalId().equals(id))
        .findFirst();
  }

  /** Returns a light client that trusts the genesis in a home or, without one, the node's. */
  public LightClient createLightClient(Optional<Path> home, CommandContext context)
      throws IOException, ConfigException {
    return RemoteGenesis.createClientTrustingGenesis(
        node,
        home.isPresent()
            ? HomeGenesis.read(HomeFiles.requireHome(home.get()), context)
            : RemoteGenesis.fetchPair(node));
  }

  public ChangeLookup changeLookup() {
    return new ChangeLookup(node);
  }

  /** Returns the node's running or earlier chains whose Alpha has this genesis hash. */
  public Optional<GenesisPair> findPair(Hash alpha) {
    return Optional.of(RemoteGenesis.fetchPair(node))
        .filter(running -> running.alpha().hash().equals(alpha))
        .or(() -> findEarlierPair(alpha));
  }

  /** Returns the chains from before an upgrade whose Alpha has this genesis hash. */
  public Optional<GenesisPair> findEarlierPair(Hash alpha) {
    return fetchUpgradeCertificates().stream()
        .map(UpgradeCertificateJson::source)
        .filter(source -> source.genesisHash().equals(alpha))
        .findFirst()
        .flatMap(
            source -> RemoteGenesis.fetchEarlierPair(node, source.network(), source.generation()))
        .filter(pair -> pair.alpha().hash().equals(alpha));
  }

  /** Returns the places of a proposal's files: the given directories, or else this node. */
  public ProposedFiles parameterFileSources(
      Hash id, Optional<Path> directory, Optional<Path> home) {
    return new ProposedFiles(
        directory,
        home,
        kind ->
            findSubresource(id, "/parameters/" + kind, ParameterFileJson.class)
                .map(ParameterFileJson::canonical));
  }

  /**
   * Returns the forecast from Alpha's present height. It has times if the node states the interval.
   */
  public HeightForecast fetchForecast(long height) {
    return new HeightForecast(
        height,
        System.currentTimeMillis(),
        node.getIfFound("/v1/validators").stream()
            .mapToLong(all -> all.at("/alpha/parameters/block_interval_millis").asLong())
            .filter(millis -> millis > 0)
            .findFirst());
  }

  List<RivalJson> fetchRivals(DecisionOrder own, HeightForecast forecast) {
    List<RivalJson.Contender> all = new ArrayList<>();
    for (ProposalJson one : fetchProposals("", 0, 0)) {
      if (one.status() == ProposalStatus.OPEN) {
        TallyJson tally = fetchSubresource(one.proposalId(), "/tally", TallyJson.class);
        if (tally.canStillPass()) {
          all.add(new RivalJson.Contender(one, tally.rules().stream().allMatch(RuleJson::ok)));
        }
      }
    }
    return RivalJson.listFor(own, all, forecast);
  }

  /** Returns an error that says why the node has no upgrade proposal with this id. */
  public OperatorError missingProposalError(Hash id) {
    if (changeLookup().find(id).isPresent()) {
      return OperatorError.no(
          lenientFormat(
              "Proposal %s is a validator change, and this is only for upgrades. Use 'adn proposal show' with the id alone.",
              id.brief()));
    }
    return findUpgradeCertificate(id)
        .map(
            done ->
                OperatorError.cannotTell(
                    lenientFormat(
                        "Proposal %s was %s. This node does not store the old chain with its votes. Ask a node that does with --node. On mainnet, that is the archive, by default at http://127.0.0.1:4181.",
                        id.brief(), describeActivation(done))))
        .orElseGet(() -> unknownProposalError(id));
  }

  private OperatorError unknownProposalError(Object id) {
    return OperatorError.no(
        lenientFormat(
            "unknown-proposal: %s has no proposal %s. 'adn proposal list' shows the ids; a new proposal appears with the next block.",
            node, id));
  }

  private List<Hash> fetchAllIds() {
    List<Hash> ids = new ArrayList<>(fetchProposalIds(""));
    ids.addAll(
        Json.mapList(
            changeLookup().fetchPendingAndRecent(Integer.MAX_VALUE), ChangeJson::changeId));
    for (UpgradeCertificateJson upgrade : fetchUpgradeCertificates()) {
      ids.add(upgrade.proposalId());
      ids.addAll(fetchProposalIds("&" + sourceChainQuery(upgrade)));
    }
    return ids;
  }

  private List<Hash> fetchProposalIds(String chain) {
    return Json.mapList(fetchProposals(chain, 0, Integer.MAX_VALUE), ProposalJson::proposalId);
  }

  /** Reads a chain's upgrade proposals from an offset, until it has more than {@code wanted}. */
  public List<ProposalJson> fetchProposals(String chain, long from, int wanted) {
    List<ProposalJson> all = new ArrayList<>();
    Optional<Long> skip = Optional.of(from);
    for (int i = 0; i < MAX_PAGES && skip.isPresent() && all.size() <= wanted; i++) {
      Optional<ProposalsJson> page =
          node.getIfFound(PROPOSALS + "?skip=" + skip.get() + chain, ProposalsJson.class);
      page.ifPresent(one -> all.addAll(one.proposals()));
      skip = page.flatMap(ProposalsJson::nextSkip);
    }
    return all;
  }

  private List<UpgradeCertificateJson> fetchUpgradeCertificates() {
    return node.getIfFound("/network/genesis/certificate", GenesisCertificateJson.class).stream()
        .flatMap(json -> json.upgrades().stream())
        .limit(Succession.MAX_UPGRADES)
        .toList();
  }

  private static String sourceChainQuery(UpgradeCertificateJson upgrade) {
    return "network=" + upgrade.source().network() + "&generation=" + upgrade.source().generation();
  }

  /** Says on which chains and at which height an upgrade has activated. */
  public static String describeActivation(UpgradeCertificateJson upgrade) {
    return lenientFormat(
        "approved, and activated at height %s of %s g%s",
        upgrade.activationHeight(), upgrade.source().network(), upgrade.source().generation());
  }
}

package org.alphadelta.cli.proposal;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.access.HashPrefix;
import org.alphadelta.access.HomeFiles;
import org.alphadelta.access.HomeGenesis;
import org.alphadelta.api.json.ChainApi.ChainIdJson;
import org.alphadelta.api.json.GovernanceApi.TermsJson;
import org.alphadelta.cli.MinHeightOption;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.client.LightClient;
import org.alphadelta.client.NodeHttpClient;
import org.alphadelta.client.ProvenEntry;
import org.alphadelta.client.RemoteGenesis;
import org.alphadelta.client.RemoteProofs;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.PinFile;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.ipfs.Gateways;
import org.alphadelta.ledger.Mappings;
import org.alphadelta.ledger.tree.StateKey;
import org.alphadelta.proposal.AccountCounts;
import org.alphadelta.proposal.ProposalLookup;
import org.alphadelta.proposal.ProposedFiles;
import org.alphadelta.proposal.SourcePair;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code adn proposal verify}: rebuilds both genesis blocks from the parameter files and compares
 * them with the proposal.
 *
 * <p>The proposal itself is read with a Merkle proof ({@link ProvenEntry}), so the node need not be
 * trusted.
 */
@Command(
    name = "verify",
    description =
        "Rebuild the Alpha and Delta genesis blocks of a proposed upgrade from its "
            + "parameter files (alpha.params and delta.params), and show what the upgrade "
            + "changes. Exits with 3 if the rebuilt "
            + "blocks differ from the proposed blocks, or 4 if a parameter file is missing.",
    footer = {
      "  adn proposal verify 5f0c93ab --home node1",
      "  adn proposal verify 5f0c93ab --node "
          + "http://127.0.0.1:4180 --pins pins.json --params next"
    })
final class ProposalVerify extends ReviewingCommand {

  @Parameters(paramLabel = "ID", description = "Proposal id, or its first digits.")
  private HashPrefix typed = HashPrefix.UNSET;

  @Mixin private final NodeOption node = new NodeOption();

  @Option(
      names = "--params",
      paramLabel = "DIR",
      description =
          "Directory with the parameter files from which the proposed genesis blocks are "
              + "generated (default: the node's copies).")
  private Optional<Path> params = Optional.empty();

  @Option(
      names = "--pins",
      paramLabel = "FILE",
      description =
          "Pin file: the list of governors (validators that vouch for a genesis) that you "
              + "trust. These governors must have signed the genesis of the --node. Not allowed with "
              + "--home, which trusts the genesis stored in the home directory.")
  private Optional<Path> pins = Optional.empty();

  @Mixin private final GatewayOption gateway = new GatewayOption();
  @Mixin private final MinHeightOption minHeight = new MinHeightOption();

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    if (pins.isPresent() && node.home().isPresent()) {
      throw OperatorError.usage(
          "--pins needs --node, because --home trusts the genesis that is stored in the home.");
    }
    NodeHttpClient client = node.publicClient(context());
    Gateways gateways = gateway.gateways(node.home(), context());
    RemoteProofs running = new RemoteProofs(client, createLightClient(client));
    ProposalLookup lookup = new ProposalLookup(client);
    Hash id = lookup.resolveId(typed);
    progress().showActivity("Verifying");
    Found found = proveProposal(id, running, lookup);

    minHeight.requireReached(found.proven().height(), client);
    Proposal proposal = decodeAndVerifyProposal(id, found.proven(), client);
    ProposalTerms terms = proposal.terms();
    TermsJson shown = TermsJson.of(terms);
    warnIfBalancesDropped(shown);
    printTrustNotes(id, found.source().id());
    progress().showActivity("Verifying");
    ProposedFiles files = lookup.parameterFileSources(id, params, node.home());
    GenesisPair rebuilt =
        rebuildGenesis(
            GatewayOption.readOrFetchParameters(
                ChainKind.ALPHA, terms.alphaParams(), files, gateways, shell()),
            GatewayOption.readOrFetchParameters(
                ChainKind.DELTA, terms.deltaParams(), files, gateways, shell()),
            found.source());
    requireMatchesTerms(id, rebuilt, terms);
    progress().showActivity("Counting accounts");
    AccountCounts counts = files.createAccountCounter(Optional.of(client), AccountCounts.THOROUGH);
    SourcePair source =
        new SourcePair(
            found.source(),
            found.proven().trust().committee(proposal.createdAtHeight(), found.proven().split()));
    printResult(id, proposal, found.proven(), ProposalReview.of(shown, source, rebuilt, counts));
    return ExitCode.DONE;
  }

  /** A proven entry for a proposal, and the chains whose state it is from. */
  private record Found(GenesisPair source, ProvenEntry proven) {}

  /**
   * Searches the running chain and then its predecessors. Each genesis names the hash of the one
   * before, so an earlier genesis is as trusted as the running one. If no chain has the proposal,
   * returns the proof that the running chain lacks it.
   */
  private static Found proveProposal(Hash id, RemoteProofs running, ProposalLookup lookup) {
    StateKey key = Mappings.proposalKey(ChainKind.ALPHA, id);
    Found first = new Found(running.client().pair(), running.fetchProvenEntry(key));
    Found at = first;
    while (at.proven().proof().value().isEmpty()) {
      Optional<GenesisPair> before =
          at.source().alpha().header().predecessor().flatMap(lookup::findEarlierPair);
      if (before.isEmpty()) {
        if (lookup.findUpgradeCertificate(id).isPresent()) {
          throw lookup.missingProposalError(id);
        }
        return first;
      }
      at = new Found(before.get(), running.forPredecessor(before.get()).fetchProvenEntry(key));
    }
    return at;
  }

  private void printTrustNotes(Hash id, GenesisPairId source) throws ConfigException {
    if (PinFile.read(pins).filter(pinned -> pinned.isBeforePinnedGeneration(source)).isPresent()) {
      printNote(
          "note: the proposal is from before the pinned generation. Its id proves its terms,"
              + " but its status rests on keys that the pin file no longer trusts.");
    }
    if (node.home().isEmpty() && pins.isEmpty()) {
      printNote(RemoteGenesis.UNVERIFIED);
    }
    if (typed.asFullHash().isEmpty()) {
      printNote("note: the node completed the id to " + id + ".");
    }
  }

  private void requireMatchesTerms(Hash id, GenesisPair rebuilt, ProposalTerms terms) {
    List<Rejection> differences = new ArrayList<>();
    GenesisGenerator.firstDifference(rebuilt.alpha().header(), terms.alphaHeader())
        .ifPresent(differences::add);
    GenesisGenerator.firstDifference(rebuilt.delta().header(), terms.deltaHeader())
        .ifPresent(differences::add);
    OperatorError.requireValid("proposal " + id.brief(), differences.stream().findFirst());
    requireHash("alpha", rebuilt.alpha().hash(), terms.alphaExpectedHash());
    requireHash("delta", rebuilt.delta().hash(), terms.deltaExpectedHash());
    OperatorError.requireValid("proposal " + id.brief(), GenesisGenerator.check(rebuilt));
  }

  /**
   * Returns a client for the chains that the node runs. Their genesis lists the validators whose
   * block signatures are needed to check the proposal's Merkle proof.
   */
  private LightClient createLightClient(NodeHttpClient client) throws IOException, ConfigException {
    Optional<Path> home = node.home();
    if (home.isPresent()) {
      return RemoteGenesis.createClientTrustingGenesis(
          client, HomeGenesis.read(HomeFiles.requireHome(home.get()), context()));
    }
    return pins.isPresent()
        ? RemoteGenesis.verifyFromPins(client, pins.get())
        : RemoteGenesis.createClientTrustingGenesis(client, RemoteGenesis.fetchPair(client));
  }

  private GenesisPair rebuildGenesis(
      GenesisParameters alpha, GenesisParameters delta, GenesisPair source) {
    try {
      return GenesisGenerator.generatePair(alpha, delta, Optional.of(source.id().alpha()));
    } catch (IllegalArgumentException e) {
      throw OperatorError.no(
          lenientFormat(
              "proposal %s: its parameter files do not form a genesis pair (%s).",
              typed, e.getMessage()));
    }
  }

  private void requireHash(String chain, Hash rebuilt, Hash expected) {
    if (!rebuilt.equals(expected)) {
      throw OperatorError.no(
          lenientFormat(
              "proposal %s: the rebuilt %s genesis has hash %s, but the proposal expects %s.",
              typed, chain, rebuilt, expected.hex()));
    }
  }

  private void printResult(Hash id, Proposal proposal, ProvenEntry proven, ProposalReview review) {
    record Report(
        Hash proposalId,
        boolean verified,
        Hash alphaHash,
        Hash deltaHash,
        ChainIdJson chain,
        long height,
        ProposalStatus status,
        long activationHeight) {}
    ProposalTerms terms = proposal.terms();
    ChainId chain = proven.trust().chain();
    Report json =
        new Report(
            id,
            true,
            terms.alphaExpectedHash(),
            terms.deltaExpectedHash(),
            ChainIdJson.of(chain),
            proven.height(),
            proposal.status(),
            terms.activationHeight());
    print(
        review.appendToLines(
            List.of(
                "verified: both rebuilt genesis blocks match the proposal",
                "alpha " + terms.alphaExpectedHash(),
                "delta " + terms.deltaExpectedHash(),
                lenientFormat(
                    "the proposal is %s at height %s of %s; its activation height is %s",
                    proposal.status(), proven.height(), chain, terms.activationHeight()))),
        review.mergeIntoJson(json));
  }

  /** Decodes the proven proposal, and verifies that its content hashes to the requested id. */
  private Proposal decodeAndVerifyProposal(Hash id, ProvenEntry proven, NodeHttpClient client) {
    Bytes value =
        proven
            .proof()
            .value()
            .orElseThrow(
                () ->
                    OperatorError.no(
                        lenientFormat(
                            "%s: there is no proposal %s at height %s of %s. Check the id.",
                            client, id.hex(), proven.height(), proven.trust().chain())));
    Proposal proposal = RemoteGenesis.decode(value, Proposal.CODEC);
    Hash computed =
        proposal.terms().id(proven.trust().chain(), proposal.proposer(), proposal.sequence());
    if (!computed.equals(id)) {
      throw OperatorError.no(
          lenientFormat(
              "%s sent a proposal whose content hashes to %s instead of %s.",
              client, computed, id.hex()));
    }
    return proposal;
  }
}

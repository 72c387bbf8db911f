package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.access.InputFile;
import org.alphadelta.api.json.ChainApi.HeadJson;
import org.alphadelta.api.json.GovernanceApi.TermsJson;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.client.NodeHttpClient;
import org.alphadelta.client.RemoteGenesis;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.ProposalRules;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.proposal.SourcePair;
import picocli.CommandLine.Option;

/**
 * A picocli mixin that selects the chain that a proposal would upgrade (the source chain). The user
 * names either the chain's genesis file or a node that runs the chain.
 */
final class SourceChain {
  @Option(
      names = "--source",
      paramLabel = "FILE",
      description =
          "In place of a node, the genesis file of the chains that are to be upgraded. It lists only the first validators.")
  private Optional<Path> file = Optional.empty();

  /**
   * The chains that a proposal would upgrade. {@code height} is Alpha's current height, and is
   * present only if a node was queried.
   */
  record Source(SourcePair chains, OptionalLong height, Optional<NodeHttpClient> node) {
    GenesisPair pair() {
      return chains.pair();
    }

    List<String> formatTerms(TermsJson terms) {
      OptionalLong interval =
          OptionalLong.of(chains.parameters(ChainKind.ALPHA).blockIntervalMillis());
      return ProposalText.formatFields(
          terms, terms.successor(), height.orElse(Long.MAX_VALUE), interval);
    }

    /**
     * Fails with exit code 3 if the terms in {@code file} break a rule. The activation height is
     * checked only if the chain's height is known.
     */
    void requireValidTerms(Path file, ProposalTerms terms) {
      Committee committee = chains.members();
      Optional<Rejection> rejection =
          ProposalRules.checkTerms(terms, pair().id().chain(ChainKind.ALPHA), committee);
      if (rejection.isEmpty() && height.isPresent()) {
        rejection =
            ProposalRules.checkHeights(
                    terms.activationHeight(),
                    height.getAsLong() + 1,
                    chains.parameters(ChainKind.ALPHA),
                    committee.size())
                .or(() -> ProposalRules.checkIdentities(terms, committee));
      }
      String caveat = " (judged by the founders; after a validator change, use --node)";
      OperatorError.requireValid(node.isPresent() ? file : file + caveat, rejection);
    }
  }

  boolean isGiven() {
    return file.isPresent();
  }

  Source read(NodeOption node, CliContext context) throws IOException, ConfigException {
    if (file.isPresent() == node.isGiven()) {
      throw OperatorError.usage("Give exactly one of --source, --node and --home.");
    }
    if (file.isPresent()) {
      GenesisPair pair = InputFile.readValidGenesis(file.get());
      return new Source(
          new SourcePair(pair, pair.committee()), OptionalLong.empty(), Optional.empty());
    }
    NodeHttpClient client = node.publicClient(context);
    GenesisPair pair = RemoteGenesis.fetchPair(client);
    long height = client.get("/network/alpha/height/latest", HeadJson.class).height();
    return new Source(
        SourcePair.fetchUnverified(client, pair, OptionalLong.empty()),
        OptionalLong.of(height),
        Optional.of(client));
  }
}

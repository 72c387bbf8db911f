package org.alphadelta.cli.proposal;

import static com.google.common.base.Strings.lenientFormat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.access.HomeFiles;
import org.alphadelta.api.json.GovernanceApi.TermsJson;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.RationaleOptions;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.founding.BlockPeriod;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.proposal.AccountCounts;
import org.alphadelta.proposal.DefaultActivation;
import org.alphadelta.proposal.ParameterFiles;
import org.alphadelta.proposal.ProposedFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn proposal draft}: writes the terms of an upgrade to a file. It signs nothing. */
@Command(
    name = "draft",
    description = "Write an upgrade proposal to a file, for 'adn proposal submit'.",
    footer = {
      "  adn proposal draft upgrade.terms --params next --home node1",
      "  adn proposal draft upgrade.terms --params next --source genesis0/genesis.pair "
          + "--activation-height 500 --min-governors 3"
    })
final class ProposalDraft extends ReviewingCommand {

  @Parameters(
      paramLabel = "FILE",
      description = "Output file. A readable copy is written to FILE.json.")
  private Path file = Path.of("");

  @Option(
      names = "--params",
      required = true,
      paramLabel = "DIR",
      description =
          "Directory with alpha.params and delta.params, as written by 'adn genesis " + "create'.")
  private Path params = Path.of("");

  @Option(
      names = "--activation-height",
      paramLabel = "H",
      description =
          "Height of the Alpha chain at which the upgrade activates (default: the earliest that leaves time to submit the draft).")
  private Optional<Long> activationHeight = Optional.empty();

  @Option(
      names = "--activate-in",
      paramLabel = "PERIOD",
      description = "Instead of a height, the period from now, such as 7d or 300000blocks.")
  private Optional<BlockPeriod> activateIn = Optional.empty();

  @Option(
      names = "--min-governors",
      paramLabel = "N",
      description = "Governors that must vote Yes and be members of the new chains (default: 1).")
  private int minGovernors = 1;

  @Option(
      names = "--min-public",
      paramLabel = "N",
      description =
          "Public validators that must vote Yes and be members of the new chains (default: 0).")
  private int minPublic;

  @Option(
      names = "--readiness-required",
      description =
          "Count a Yes voter only once it has reported on chain that it computed the expected genesis hashes.")
  private boolean readinessRequired;

  @Mixin private final RationaleOptions words = new RationaleOptions();

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final SourceChain source = new SourceChain();

  @Override
  protected int run() throws IOException, ConfigException {
    if (activationHeight.isPresent() && activateIn.isPresent()) {
      throw OperatorError.usage("Give only one of --activation-height and --activate-in.");
    }
    GenesisParameters alpha = ParameterFiles.read(params.resolve("alpha.params"));
    GenesisParameters delta = ParameterFiles.read(params.resolve("delta.params"));
    requireKind(alpha, ChainKind.ALPHA);
    requireKind(delta, ChainKind.DELTA);
    SourceChain.Source from = source.read(node, context());
    GenesisPair next =
        GenesisGenerator.generatePair(alpha, delta, Optional.of(from.pair().id().alpha()));
    OperatorError.requireValid(params, GenesisGenerator.check(next));
    ProposalTerms terms =
        buildTerms(
            from.pair(), next, activationHeight.orElseGet(() -> chooseActivationHeight(from)));
    from.requireValidTerms(params, terms);
    TermsJson shown = TermsJson.of(terms);
    AccountCounts counts =
        ProposedFiles.ofDirectory(params).createAccountCounter(from.node(), AccountCounts.BRIEF);
    ProposalReview review = ProposalReview.of(shown, from.chains(), next, counts);
    ObjectNode json = review.mergeIntoJson(ProposalText.toJson(shown));
    Path copy = file.resolveSibling(file.getFileName() + ".json");
    if (Files.exists(copy) && !Files.exists(file)) {
      throw new FileAlreadyExistsException(copy.toString()); // before half of the output exists
    }
    HomeFiles.createFile(file, terms.canonical().toArray(), false);
    HomeFiles.createFile(copy, json.toPrettyString() + "\n", false);
    warnIfBalancesDropped(shown);
    print(review.appendToLines(from.formatTerms(shown)), json);
    return ExitCode.DONE;
  }

  private long chooseActivationHeight(SourceChain.Source from) {
    long now =
        from.height()
            .orElseThrow(
                () ->
                    OperatorError.usage(
                        "A genesis file does not tell the chain's height. Add --activation-height, or use --node or --home."));
    ChainParameters chain = from.chains().parameters(ChainKind.ALPHA);
    if (activateIn.isPresent()) {
      return now + activateIn.get().toBlocks(chain.blockIntervalMillis());
    }
    DefaultActivation proposed = DefaultActivation.of(now, chain, from.chains().members().size());
    printNote(
        lenientFormat(
            "note: chose the activation height %s. Submit the draft before height %s.",
            proposed.height(),
            Quantities.formatHeightWithDistance(
                proposed.submitBy(), now, OptionalLong.of(chain.blockIntervalMillis()))));
    return proposed.height();
  }

  private void requireKind(GenesisParameters parameters, ChainKind kind) {
    if (parameters.kind() != kind) {
      throw OperatorError.no(
          lenientFormat(
              "%s contains the parameters of %s instead of %s.",
              params.resolve(kind + ".params"), parameters.kind(), kind));
    }
  }

  private ProposalTerms buildTerms(GenesisPair from, GenesisPair next, long activation) {
    try {
      return new ProposalTerms(
          from.id().network(),
          next.id().network(),
          next.id().generation(),
          activation,
          next.alpha().hash(),
          next.alpha().parameters().cid(),
          next.delta().hash(),
          next.delta().parameters().cid(),
          next.alpha().parameters().deltaMinAlphaBlocks(),
          minGovernors,
          minPublic,
          readinessRequired,
          next.alpha().header(),
          next.delta().header(),
          next.committee(),
          words.rationale());
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage("terms: " + e.getMessage());
    }
  }
}

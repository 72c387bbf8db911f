package org.alphadelta.cli.swap;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.RationaleOptions;
import org.alphadelta.cli.genesis.GenesisOptions;
import org.alphadelta.cli.genesis.GenesisOptions.NewGenesis;
import org.alphadelta.cli.genesis.Lineage;
import org.alphadelta.cli.journal.TypedTime;
import org.alphadelta.cli.proposal.ProposalReview;
import org.alphadelta.cli.proposal.ProposalText;
import org.alphadelta.cli.proposal.SubmittingCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.HeightForecast;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ShellWord;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.GovernanceApi.TermsJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.HomeGenesis;
import org.alphadelta.operator.access.ScratchFolder;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.founding.BlockPeriod;
import org.alphadelta.operator.proposal.DefaultActivation;
import org.alphadelta.operator.proposal.ParameterFiles;
import org.alphadelta.operator.proposal.ProposalSource;
import org.alphadelta.operator.proposal.SourcePair;
import org.alphadelta.operator.proposal.UpgradeDraft;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code adn upgrade propose}: derives a new genesis from a node's chains, and proposes it. */
@Command(
    name = "propose",
    description = {
      "Propose an upgrade to a new genesis. It keeps the present members, parameters and balances, except for what the options change. Shows the review and asks before it submits.",
      "A PERIOD is a time such as 90m, 24h or 7d, or a number of Alpha blocks such as 43200blocks."
    },
    footer = {
      "  adn upgrade propose --home node1 --transfer-fee 2 --out draft",
      "  adn upgrade propose --home node1 --network testnet --activate-in 7d --title Testnet"
    })
final class ProposeCommand extends SubmittingCommand {
  @Option(
      names = "--network",
      paramLabel = "NETWORK",
      description = "Network of the new chains: devnet, testnet or mainnet (default: the same).")
  private Optional<NetworkId> network = Optional.empty();

  @Mixin private final GenesisOptions changes = new GenesisOptions();

  @Option(
      names = "--params",
      paramLabel = "DIR",
      description = "Instead of such changes, the genesis that 'adn genesis create' wrote here.")
  private Optional<Path> params = Optional.empty();

  @Option(
      names = "--activate-in",
      paramLabel = "PERIOD",
      description =
          "Period from now until the activation (default: the earliest that leaves time to submit).")
  private Optional<BlockPeriod> activateIn = Optional.empty();

  @Option(
      names = "--activate-at",
      paramLabel = "DATE",
      description =
          "Time of the activation, such as '2027-03-01 14:00 UTC'. It is converted to a height, so the real time can differ.")
  private Optional<String> activateAt = Optional.empty();

  @Option(
      names = "--activation-height",
      paramLabel = "H",
      description = "Height of the Alpha chain at which the upgrade activates.")
  private Optional<Long> activationHeight = Optional.empty();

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
      names = "--no-readiness",
      description =
          "Also count a Yes voter whose node has not reported on chain that it built the same genesis.")
  private boolean needsNoReadiness;

  @Mixin private final RationaleOptions words = new RationaleOptions();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Submit nothing, and write the proposal, its genesis and its pin file here, for 'adn proposal submit'. The node may then be stopped.")
  private Optional<Path> out = Optional.empty();

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    requireCompatibleOptions();
    if (out.isPresent()) {
      HomeFiles.requireAbsentOrEmpty(out.get());
    }
    ProposalSource source = readSource();
    if (params.isPresent()) {
      return propose(source, readGenesis(params.get(), source), params);
    }
    try (NewGenesis genesis =
        changes.build(
            Lineage.after(source.chains(), network, Optional.empty()),
            () ->
                out.isPresent()
                    ? ScratchFolder.createOnDiskOf(out.get())
                    : ScratchFolder.createPreferablyIn(home()),
            progress(),
            this::printNote)) {
      return propose(
          source, genesis.pair().orElseThrow(), genesis.scratch().map(ScratchFolder::path));
    }
  }

  private void requireCompatibleOptions() {
    if (Stream.of(activateIn, activateAt, activationHeight).filter(Optional::isPresent).count()
        > 1) {
      throw OperatorError.usage(
          "Give only one of --activate-in, --activate-at and --activation-height.");
    }
    boolean hasChanges =
        network.isPresent()
            || spec.mixins().get("changes") instanceof CommandSpec mixin
                && mixin.options().stream().anyMatch(one -> !one.originalStringValues().isEmpty());
    if (params.isPresent() && hasChanges) {
      throw OperatorError.usage(
          "--params names a finished genesis. Give the changes to 'adn genesis create' instead.");
    }
  }

  private ProposalSource readSource() throws IOException, ConfigException {
    if (out.isPresent() && !AdminAccess.hasOnlyTokenAccess(home(), shell())) {
      HomeLayout layout = HomeFiles.requireHome(home());
      if (NodeOption.findRunningNode(layout, context()).isEmpty()) {
        return ProposalSource.ofFiles(
            SourcePair.readFromHome(layout, HomeGenesis.read(layout, context())));
      }
    }
    return ProposalSource.fetch(publicClient());
  }

  private static GenesisPair readGenesis(Path folder, ProposalSource source) throws IOException {
    GenesisPair pair =
        GenesisGenerator.generatePair(
            readParameters(folder, ChainKind.ALPHA),
            readParameters(folder, ChainKind.DELTA),
            Optional.of(source.chains().pair().id().alpha()));
    OperatorError.requireValid(folder, GenesisGenerator.check(pair));
    return pair;
  }

  private static GenesisParameters readParameters(Path folder, ChainKind kind) throws IOException {
    Path file = folder.resolve(kind + ".params");
    GenesisParameters parameters = ParameterFiles.read(file);
    if (parameters.kind() != kind) {
      throw OperatorError.no(
          lenientFormat(
              "%s contains the parameters of %s instead of %s.", file, parameters.kind(), kind));
    }
    return parameters;
  }

  private int propose(ProposalSource source, GenesisPair target, Optional<Path> folder)
      throws IOException, ConfigException, InterruptedException {
    ProposalTerms terms = buildTerms(source, target);
    source.requireValidTerms("the proposal", terms);
    UpgradeDraft draft = new UpgradeDraft(terms, target, folder);
    if (out.isEmpty()) {
      return reviewAndSubmit(draft, source);
    }
    ProposalReview review = printReview(draft, source);
    draft.write(out.get(), progress());
    print(
        List.of(
            lenientFormat(
                "wrote %s. To submit it, run: adn proposal submit %s --home %s",
                out.get(), ShellWord.quote(out.get()), ShellWord.quote(home()))),
        review.mergeIntoJson(ProposalText.toJson(TermsJson.of(terms)), validatorNames()::isOwn));
    return ExitCode.DONE;
  }

  private long chooseActivationHeight(ProposalSource source) {
    if (source.node().isEmpty()) {
      throw OperatorError.usage(
          "The node is stopped, so the chain's height is unknown. Start it, or give --activation-height.");
    }
    HeightForecast now = source.forecast();
    long interval = source.parameters().blockIntervalMillis();
    return activateAt
        .map(date -> TypedTime.parseLaterTime("--activate-at", date, this::printNote))
        .map(millis -> Math.max(0, Math.ceilDiv(millis - now.nowMillis(), interval)))
        .or(() -> activateIn.map(period -> period.toBlocks(interval)))
        .map(blocks -> now.height() + blocks)
        .orElseGet(
            () ->
                DefaultActivation.heightAt(
                    now.height(), source.parameters(), source.chains().members().size()));
  }

  private ProposalTerms buildTerms(ProposalSource source, GenesisPair next) {
    long activation = activationHeight.orElseGet(() -> chooseActivationHeight(source));
    try {
      return new ProposalTerms(
          source.chains().pair().id().network(),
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
          !needsNoReadiness,
          next.alpha().header(),
          next.delta().header(),
          next.committee(),
          words.rationale());
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage("terms: " + e.getMessage());
    }
  }

  /** A remote signer's operator approves exact terms, and a period yields another height later. */
  @Override
  protected Hash postProposal(NodeHttpClient admin, ProposalTerms terms) {
    try {
      return super.postProposal(admin, terms);
    } catch (OperatorError refused) {
      if (activationHeight.isEmpty()) {
        printNote(
            "note: to send the same terms again, as a signer's approval requires, give --activation-height "
                + terms.activationHeight()
                + " in place of a period or date.");
      }
      throw refused;
    }
  }
}

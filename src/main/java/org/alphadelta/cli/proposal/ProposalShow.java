package org.alphadelta.cli.proposal;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.JsonShape;
import org.alphadelta.cli.MinHeightOption;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.cli.validator.ValidatorText;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.HeightForecast;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.GenesisApi.UpgradeCertificateJson;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.node.api.json.GovernanceApi.TermsJson;
import org.alphadelta.node.api.json.GovernanceApi.VoteJson;
import org.alphadelta.node.api.json.GovernanceApi.VotesJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.ipfs.Gateways;
import org.alphadelta.operator.access.HashPrefix;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.client.LightClient;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.operator.client.Watch;
import org.alphadelta.operator.founding.GenesisFolder;
import org.alphadelta.operator.proposal.AccountCounts;
import org.alphadelta.operator.proposal.ProposalLookup;
import org.alphadelta.operator.proposal.ProposalSource;
import org.alphadelta.operator.proposal.ProposedFiles;
import org.alphadelta.operator.proposal.ProvenProposal;
import org.alphadelta.operator.proposal.SourcePair;
import org.alphadelta.operator.proposal.UpgradeDraft;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code adn proposal show}: prints or verifies a proposal of a node, or checks a draft. */
@Command(
    name = "show",
    description = {
      "Show a proposal of any kind and its votes, or check a draft.",
      "An upgrade is compared with the chains that it would replace. A validator change is shown with its votes and the committee that it would leave. A draft that breaks a rule of the chain exits with 3."
    },
    footer = {
      "  adn proposal show 5f0c93ab --home node1",
      "  adn proposal show 5f0c93ab --votes --home node1",
      "  adn proposal show 5f0c93ab --watch --home node1",
      "  adn proposal show 5f0c93ab --node http://127.0.0.1:4180 --pins pins.json --out proposed",
      "  adn proposal show draft --home node1"
    })
final class ProposalShow extends AdnCommand {
  @Parameters(
      paramLabel = "ID|DIR",
      description = "Proposal id or its first digits, or a draft from 'adn upgrade propose --out'.")
  private Path subject = Path.of("");

  @Option(
      names = "--votes",
      description =
          "In place of an upgrade's terms, show the count, the rules of approval, how many faults each chain would tolerate, and each validator's vote.")
  private boolean showsVotes;

  @Option(
      names = "--watch",
      description = "Show an upgrade's votes whenever the count changes, until it is decided.")
  private boolean watches;

  @Option(
      names = "--params",
      paramLabel = "DIR",
      description =
          "Directory with the parameter files (default: the node's copies, or the draft's).")
  private Optional<Path> params = Optional.empty();

  @Mixin private final NodeOption node = new NodeOption();

  @Option(
      names = "--source",
      paramLabel = "FILE",
      description =
          "For a draft, in place of a node: the genesis file of the chains that are to be upgraded. It lists only the first validators.")
  private Optional<Path> source = Optional.empty();

  @Option(
      names = "--verify",
      description =
          "Read an upgrade with a Merkle proof and rebuild its genesis, as a Yes vote does. Exits with 3 if the result differs, or 4 if a parameter file is missing. --pins, --min-height, --gateway and --out imply it.")
  private boolean verifies;

  @Option(
      names = "--pins",
      paramLabel = "FILE",
      description =
          "With --node, the pin file of the governors that must have signed the node's genesis.")
  private Optional<Path> pins = Optional.empty();

  @Mixin private final MinHeightOption minHeight = new MinHeightOption();

  @Mixin private final GatewayOption gateway = new GatewayOption();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "Write the proposed genesis and its pin file here, for new validators and later joiners.")
  private Optional<Path> out = Optional.empty();

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    Optional<HashPrefix> typed = parseSubjectAsId();
    ParseResult given = spec.commandLine().getParseResult();
    boolean proves =
        verifies
            || Stream.of("--pins", "--min-height", "--gateway", "--out")
                .anyMatch(given::hasMatchedOption);
    boolean isDraft = typed.isEmpty() || source.isPresent();
    if ((showsVotes || watches) && (isDraft || proves)) {
      throw OperatorError.usage(
          "--votes and --watch take a proposal's id and a node, and verify nothing. Leave out the other options.");
    }
    if (isDraft) {
      if (proves) {
        throw OperatorError.usage(
            "Only a proposal on the chain can be verified. Give its id and a node.");
      }
      showDraft();
    } else if (proves) {
      verifyUpgrade(typed.get());
    } else {
      showProposal(typed.get());
    }
    return ExitCode.DONE;
  }

  private void showProposal(HashPrefix typed)
      throws IOException, ConfigException, InterruptedException {
    ProposalLookup proposals = new ProposalLookup(node.publicClient(context()));
    Hash id = proposals.resolveId(typed);
    if (watches) {
      watchVotes(proposals, id);
      return;
    }
    Optional<TallyJson> tally =
        showsVotes ? proposals.findSubresource(id, "/tally", TallyJson.class) : Optional.empty();
    if (tally.isPresent()) {
      printVotes(proposals, tally.get());
      return;
    }
    proposals
        .changeLookup()
        .find(id)
        .ifPresentOrElse(
            change ->
                print(
                    ValidatorText.formatDetail(change, proposals.fetchForecast(change.height())),
                    change),
            () -> showUpgrade(proposals, id));
  }

  /** The key that the JSON has beside those of a tally. */
  private record Votes(Optional<List<VoteJson>> votes) {}

  private void printVotes(ProposalLookup proposals, TallyJson tally) {
    Optional<VotesJson> votes =
        proposals.findSubresource(tally.proposalId(), "/votes", VotesJson.class);
    List<String> lines =
        new ArrayList<>(
            ProposalText.formatTally(
                tally, tally.rivals(), proposals.fetchForecast(tally.height())));
    votes.ifPresent(all -> lines.addAll(ProposalText.formatVotes(all, validatorNames())));
    print(
        lines,
        JsonShape.mergeWithNullDefaults(
            TallyJson.class, tally, new Votes(votes.map(VotesJson::votes))));
  }

  /** Prints the count whenever it changes, until the proposal is decided. */
  private void watchVotes(ProposalLookup proposals, Hash proposal)
      throws IOException, ConfigException, InterruptedException {
    AtomicBoolean isStored = new AtomicBoolean();
    Watch.pollAndPrintChanges(
        tally -> tally.filter(json -> json.status() == ProposalStatus.OPEN).isEmpty(),
        () -> proposals.findSubresource(proposal, "/tally", TallyJson.class),
        tally -> tally.map(ProposalShow::watchedFields).orElse(List.of()),
        tally -> {
          tally.ifPresent(json -> printVotes(proposals, json));
          isStored.set(tally.isPresent());
        });
    if (!isStored.get()) {
      UpgradeCertificateJson done =
          proposals
              .findUpgradeCertificate(proposal)
              .orElseThrow(() -> proposals.missingProposalError(proposal));
      print(
          List.of(ProposalLookup.describeActivation(done)),
          JsonShape.mergeWithNullDefaults(
              TallyJson.class,
              Map.of(
                  "proposal_id",
                  proposal,
                  "status",
                  ProposalStatus.APPROVED,
                  "activation_height",
                  done.activationHeight()),
              new Votes(Optional.empty())));
    }
  }

  /** Returns the parts of a tally that do not change with every block. */
  private static List<Object> watchedFields(TallyJson tally) {
    return List.of(
        tally.status(),
        tally.governors(),
        tally.publics(),
        tally.committed(),
        tally.divergent(),
        Json.mapList(tally.rivals(), one -> List.of(one.proposalId(), one.wouldWin())));
  }

  /** An id is never read as a file, so that no file can stand in for a proposal on the chain. */
  private Optional<HashPrefix> parseSubjectAsId() {
    try {
      return Optional.of(HashPrefix.parse(subject.toString()));
    } catch (IllegalArgumentException notAnId) {
      if (Files.notExists(subject) && !subject.toString().equals("-")) {
        throw OperatorError.usage(
            "'" + subject + "' is neither a file nor 4 to 64 hexadecimal digits.");
      }
      return Optional.empty();
    }
  }

  private void showUpgrade(ProposalLookup proposals, Hash id) {
    ProposalJson json = proposals.fetchSubresource(id, "", ProposalJson.class);
    warnIfBalancesDropped(json.terms());
    progress().showActivity("Counting accounts");
    ProposedFiles files = proposals.parameterFileSources(id, params, node.readableHome(shell()));
    AccountCounts counts =
        files.createAccountCounter(Optional.of(proposals.node()), AccountCounts.THOROUGH);
    printUpgrade(
        proposals,
        json,
        ProposalReview.of(
            json.terms(), OptionalLong.of(json.createdAtHeight()), proposals, files, counts),
        List.of(
            "not verified: add --verify to rebuild the genesis and compare it with the proposal"),
        json);
  }

  private void printUpgrade(
      ProposalLookup proposals,
      ProposalJson proposal,
      ProposalReview comparison,
      List<String> head,
      Object json) {
    Optional<TallyJson> tally =
        proposal.status() == ProposalStatus.OPEN
            ? proposals.findSubresource(proposal.proposalId(), "/tally", TallyJson.class)
            : Optional.empty();
    ProposalReview review = comparison.withRivals(tally.map(TallyJson::rivals).orElse(List.of()));
    List<String> lines = new ArrayList<>(head);
    lines.addAll(
        ProposalText.formatFields(
            proposal,
            proposal.terms().successor(),
            tally.map(now -> proposals.fetchForecast(now.height())).orElse(HeightForecast.NONE)));
    tally.ifPresent(
        now -> lines.add("Yes votes: " + ProposalText.formatNeeded(now) + " (see --votes)"));
    printReview(review, lines, json);
  }

  private void printReview(ProposalReview review, List<String> lines, Object json) {
    print(
        review.formatInFull(lines, validatorNames()::isOwn),
        review.mergeIntoJson(json, validatorNames()::isOwn));
  }

  private void verifyUpgrade(HashPrefix typed)
      throws IOException, ConfigException, InterruptedException {
    if (pins.isPresent() && node.home().isPresent()) {
      throw OperatorError.usage(
          "--pins needs --node, because --home trusts the genesis that is stored in the home.");
    }
    if (out.isPresent()) {
      HomeFiles.requireAbsentOrEmpty(out.get());
    }
    ProposalLookup lookup = new ProposalLookup(node.publicClient(context()));
    Optional<Path> home = node.readableHome(shell());
    Gateways gateways = gateway.gateways(home, context());
    LightClient trusted =
        pins.isPresent()
            ? RemoteGenesis.verifyFromPins(lookup.node(), pins.get())
            : lookup.createLightClient(home, context());
    Hash id = lookup.resolveId(typed);
    progress().showActivity("Verifying");
    ProvenProposal proven = ProvenProposal.fetch(id, lookup, trusted);
    minHeight.requireReached(proven.proof().height(), lookup.node());
    ProposalJson json = ProposalJson.of(proven.proposal());
    warnIfBalancesDropped(json.terms());
    printTrustNotes(typed, proven);
    ProposedFiles files = lookup.parameterFileSources(id, params, home);
    ProposalTerms terms = proven.proposal().terms();
    GenesisPair rebuilt =
        proven.rebuildGenesis(
            GatewayOption.readOrFetchParameters(
                ChainKind.ALPHA, terms.alphaParams(), files, gateways, shell()),
            GatewayOption.readOrFetchParameters(
                ChainKind.DELTA, terms.deltaParams(), files, gateways, shell()));
    if (out.isPresent()) {
      GenesisFolder.create(out.get(), rebuilt);
      printNote("wrote the genesis and its pin file to " + out.get());
    }
    progress().showActivity("Counting accounts");
    AccountCounts counts =
        files.createAccountCounter(Optional.of(lookup.node()), AccountCounts.THOROUGH);
    record Report(
        @JsonUnwrapped ProposalJson proposal,
        boolean verified,
        Hash alphaHash,
        Hash deltaHash,
        ChainIdJson chain,
        long height) {}
    printUpgrade(
        lookup,
        json,
        ProposalReview.of(json.terms(), proven.source(), rebuilt, counts),
        List.of(proven.describeVerification()),
        new Report(
            json,
            true,
            rebuilt.alpha().hash(),
            rebuilt.delta().hash(),
            ChainIdJson.of(proven.proof().trust().chain()),
            proven.proof().height()));
  }

  private void printTrustNotes(HashPrefix typed, ProvenProposal proven) throws ConfigException {
    if (PinFile.read(pins)
        .filter(pinned -> pinned.isBeforePinnedGeneration(proven.chains().id()))
        .isPresent()) {
      printNote(
          "note: the proposal is from before the pinned generation. Its id proves its terms,"
              + " but its status rests on keys that the pin file no longer trusts.");
    }
    if (node.readableHome(shell()).isEmpty() && pins.isEmpty()) {
      printNote(RemoteGenesis.UNVERIFIED);
    }
    if (typed.asFullHash().isEmpty()) {
      printNote("note: the node completed the id to " + proven.proposal().id() + ".");
    }
  }

  private void showDraft() throws IOException, ConfigException {
    ProposalTerms terms = UpgradeDraft.readTerms(subject);
    ProposalSource from = readSource();
    from.requireValidTerms(subject, terms);
    TermsJson shown = TermsJson.of(terms);
    warnIfBalancesDropped(shown);
    if (from.node().isEmpty()) {
      printNote("note: the activation height was not checked. That needs --node or --home.");
    }
    ProposedFiles files = ProposedFiles.ofDirectory(params.orElse(UpgradeDraft.folderOf(subject)));
    AccountCounts counts = files.createAccountCounter(from.node(), AccountCounts.BRIEF);
    printReview(
        ProposalReview.of(shown, from.chains(), files, counts).withRivals(from.fetchRivals(terms)),
        ProposalText.formatFields(shown, shown.successor(), from.forecast()),
        ProposalText.toJson(shown));
  }

  private ProposalSource readSource() throws IOException, ConfigException {
    if (source.isPresent() == node.isGiven()) {
      throw OperatorError.usage("Give exactly one of --source, --node and --home.");
    }
    if (source.isEmpty()) {
      return ProposalSource.fetch(node.publicClient(context()));
    }
    GenesisPair pair = InputFile.readValidGenesis(source.get());
    return ProposalSource.ofFiles(new SourcePair(pair, pair.committee()));
  }

  /**
   * Call this before any other output. The line is part of a text result, and goes to stderr beside
   * a JSON result.
   */
  private void warnIfBalancesDropped(TermsJson terms) {
    progress().erase();
    ProposalReview.droppedBalancesWarning(terms)
        .ifPresent(format() == OutputFormat.TEXT ? line -> print(line, line) : this::printNote);
  }
}

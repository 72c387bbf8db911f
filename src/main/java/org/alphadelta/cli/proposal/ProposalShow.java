package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.access.HashPrefix;
import org.alphadelta.access.InputFile;
import org.alphadelta.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.api.json.GovernanceApi.TallyJson;
import org.alphadelta.api.json.GovernanceApi.TermsJson;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.cli.validator.ValidatorText;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.proposal.AccountCounts;
import org.alphadelta.proposal.ProposalLookup;
import org.alphadelta.proposal.ProposedFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn proposal show}: prints a proposal of a node, or checks and prints a draft. */
@Command(
    name = "show",
    description = {
      "Show a proposal of any kind, or check a draft.",
      "An upgrade is compared with the chains that it would replace. A validator change is shown with its votes and the committee that it would leave. A draft that breaks a rule of the chain exits with 3."
    },
    footer = {
      "  adn proposal show 5f0c93ab --home node1",
      "  adn proposal show upgrade.terms --home node1"
    })
final class ProposalShow extends ReviewingCommand {
  @Parameters(
      paramLabel = "ID|FILE",
      description = "Proposal id or its first digits, or a file from 'adn proposal draft'.")
  private Path subject = Path.of("");

  @Option(
      names = "--params",
      paramLabel = "DIR",
      description =
          "Directory with the parameter files (default: the node's copies, or the directory of FILE).")
  private Optional<Path> params = Optional.empty();

  @Mixin private final NodeOption node = new NodeOption();
  @Mixin private final SourceChain source = new SourceChain();

  @Override
  protected int run() throws IOException, ConfigException {
    Optional<HashPrefix> typed = parseSubjectAsId();
    if (typed.isEmpty() || source.isGiven()) {
      showDraft();
      return ExitCode.DONE;
    }
    ProposalLookup proposals = new ProposalLookup(node.publicClient(context()));
    Hash id = proposals.resolveId(typed.get());
    proposals
        .changeLookup()
        .find(id)
        .ifPresentOrElse(
            change -> print(ValidatorText.formatDetail(change), change),
            () -> showUpgrade(proposals, id));
    return ExitCode.DONE;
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
    boolean showsDeadlines = json.status() == ProposalStatus.OPEN && format() == OutputFormat.TEXT;
    List<String> fields =
        ProposalText.formatFields(
            json,
            json.terms().successor(),
            showsDeadlines
                ? proposals.fetchSubresource(id, "/tally", TallyJson.class).height()
                : Long.MAX_VALUE,
            showsDeadlines ? proposals.fetchBlockIntervalMillis() : OptionalLong.empty());
    progress().showActivity("Counting accounts");
    ProposedFiles files = proposals.parameterFileSources(id, params, node.readableHome(shell()));
    AccountCounts counts =
        files.createAccountCounter(Optional.of(proposals.node()), AccountCounts.THOROUGH);
    ProposalReview review =
        ProposalReview.of(
            json.terms(), OptionalLong.of(json.createdAtHeight()), proposals, files, counts);
    print(review.appendToLines(fields), review.mergeIntoJson(json));
  }

  private void showDraft() throws IOException, ConfigException {
    ProposalTerms terms = InputFile.read(subject, ProposalTerms.CODEC);
    SourceChain.Source from = source.read(node, context());
    from.requireValidTerms(subject, terms);
    TermsJson shown = TermsJson.of(terms);
    warnIfBalancesDropped(shown);
    if (from.height().isEmpty()) {
      printNote("note: the activation height was not checked. That needs --node or --home.");
    }
    ProposedFiles files =
        ProposedFiles.ofDirectory(params.orElse(subject.toAbsolutePath().resolveSibling("")));
    AccountCounts counts = files.createAccountCounter(from.node(), AccountCounts.BRIEF);
    ProposalReview review = ProposalReview.of(shown, from.chains(), files, counts);
    print(
        review.appendToLines(from.formatTerms(shown)),
        review.mergeIntoJson(ProposalText.toJson(shown)));
  }
}

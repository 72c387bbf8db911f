package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.alphadelta.api.json.GenesisApi.UpgradeCertificateJson;
import org.alphadelta.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.api.json.GovernanceApi.TallyJson;
import org.alphadelta.api.json.GovernanceApi.VotesJson;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HashPrefix;
import org.alphadelta.cli.JsonShape;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.cli.client.NodeOption;
import org.alphadelta.cli.client.WatchOption;
import org.alphadelta.cli.genesis.AccountCounts;
import org.alphadelta.cli.validator.ValidatorText;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.governance.ProposalStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands of {@code adn proposal} that query a node's public port. */
final class ProposalQueryCommands {
  private ProposalQueryCommands() {}

  /** Base class of the commands that query one proposal. */
  @Command
  abstract static class AboutOne extends ReviewingCommand {

    @Mixin private final NodeOption nodeOption = new NodeOption();

    @Parameters(paramLabel = "ID", description = "Proposal id, or its first digits.")
    private HashPrefix id = HashPrefix.UNSET;

    AboutOne(CliContext context) {
      super(context);
    }

    @Override
    protected final int run() throws IOException, ConfigException, InterruptedException {
      ProposalLookup proposals = new ProposalLookup(nodeOption.publicPort(context));
      show(proposals, proposals.id(id));
      return ExitCode.DONE;
    }

    final Optional<Path> home() {
      return nodeOption.home();
    }

    abstract void show(ProposalLookup proposals, Hash proposal)
        throws IOException, InterruptedException;
  }

  @Command(
      name = "show",
      description = {
        "Show a proposed upgrade or validator change.",
        "An upgrade is compared with the chains that it would replace. A validator change is shown with its votes and the committee that it would leave."
      },
      footer = "  adn proposal show 5f0c93ab --home node1")
  static final class Show extends AboutOne {
    @Option(
        names = "--params",
        paramLabel = "DIR",
        description = "Directory with the proposal's parameter files (default: the node's copies).")
    private Optional<Path> params = Optional.empty();

    Show(CliContext context) {
      super(context);
    }

    @Override
    void show(ProposalLookup proposals, Hash proposal) {
      proposals
          .changes()
          .find(proposal)
          .ifPresentOrElse(
              change -> print(ValidatorText.detail(change), change),
              () -> showUpgrade(proposals, proposal));
    }

    private void showUpgrade(ProposalLookup proposals, Hash proposal) {
      ProposalJson json = proposals.get(proposal, "", ProposalJson.class);
      warnFirst(json.terms());
      List<String> fields =
          json.status() == ProposalStatus.OPEN && format() == OutputFormat.TEXT
              ? ProposalText.fields(
                  json,
                  json.terms().successor(),
                  proposals.get(proposal, "/tally", TallyJson.class).height(),
                  proposals.blockInterval())
              : ProposalText.fields(json, json.terms().successor());
      progress().busy("Counting accounts");
      ProposedFiles files = proposals.files(proposal, params, home());
      AccountCounts counts = files.counts(Optional.of(proposals.node()), AccountCounts.THOROUGH);
      ProposalReview review =
          ProposalReview.of(
              json.terms(), OptionalLong.of(json.createdAtHeight()), proposals, files, counts);
      print(review.after(fields), review.in(json));
    }
  }

  @Command(
      name = "votes",
      description =
          "Show each validator's vote on a proposal, and whether the validator has "
              + "reported that it is ready for the upgrade.",
      footer = "  adn proposal votes 5f0c93ab --home node1")
  static final class Votes extends AboutOne {
    Votes(CliContext context) {
      super(context);
    }

    @Override
    void show(ProposalLookup proposals, Hash proposal) {
      VotesJson json = proposals.get(proposal, "/votes", VotesJson.class);
      print(ProposalText.votes(json, names()), json);
    }
  }

  @Command(
      name = "tally",
      description =
          "Show the vote count, the approval rules, and how many faulty validators each "
              + "chain would tolerate after the upgrade.",
      footer = {
        "  adn proposal tally 5f0c93ab --home node1",
        "  adn proposal tally 5f0c93ab --home node1 --watch"
      })
  static final class TallyNow extends AboutOne {
    @Option(
        names = "--watch",
        description = "Print the count whenever it changes, until the proposal is decided.")
    private boolean watches;

    @Mixin private final WatchOption watch = new WatchOption();

    TallyNow(CliContext context) {
      super(context);
    }

    @Override
    void show(ProposalLookup proposals, Hash proposal) throws IOException, InterruptedException {
      if (watches) {
        follow(proposals, proposal);
      } else {
        TallyJson json = proposals.get(proposal, "/tally", TallyJson.class);
        print(ProposalText.tally(json, proposals.blockInterval()), json);
      }
    }

    private void follow(ProposalLookup proposals, Hash proposal)
        throws IOException, InterruptedException {
      OptionalLong interval = proposals.blockInterval();
      AtomicBoolean isStored = new AtomicBoolean();
      watch.until(
          tally -> tally.filter(json -> json.status() == ProposalStatus.OPEN).isEmpty(),
          () -> proposals.find(proposal, "/tally", TallyJson.class),
          tally -> tally.map(TallyNow::count).orElse(List.of()),
          tally -> {
            tally.ifPresent(json -> print(ProposalText.tally(json, interval), json));
            isStored.set(tally.isPresent());
          });
      if (!isStored.get()) {
        UpgradeCertificateJson done =
            proposals.upgrade(proposal).orElseThrow(() -> proposals.missing(proposal));
        print(
            ProposalText.activated(done),
            JsonShape.of(
                TallyJson.class,
                Map.of(
                    "proposal_id",
                    proposal,
                    "status",
                    ProposalStatus.APPROVED,
                    "activation_height",
                    done.activationHeight())));
      }
    }

    /** Returns the parts of a tally that do not change with every block. */
    private static List<Object> count(TallyJson tally) {
      return List.of(
          tally.status(), tally.governors(), tally.publics(), tally.committed(), tally.divergent());
    }
  }
}

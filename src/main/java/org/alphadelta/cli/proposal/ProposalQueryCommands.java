package org.alphadelta.cli.proposal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.api.json.GovernanceApi.ProposalsJson;
import org.alphadelta.api.json.GovernanceApi.TallyJson;
import org.alphadelta.api.json.GovernanceApi.VotesJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.NodeOption;
import org.alphadelta.cli.client.WatchOption;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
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
  abstract static class AboutOne extends ContextCommand {

    @Mixin private final NodeOption nodeOption = new NodeOption();

    @Parameters(paramLabel = "ID", description = "Proposal id, 64 hexadecimal digits.")
    private Hash id = Hash.of(new byte[Hash.LENGTH]);

    AboutOne(CliContext context) {
      super(context);
    }

    final NodeHttpClient node() throws IOException, ConfigException {
      return nodeOption.publicPort(context);
    }

    final String path() {
      return "/v1/proposals/" + id.hex();
    }
  }

  @Command(
      name = "list",
      description = "List the upgrade proposals of a chain.",
      footer = {
        "  adn proposal list --home node1",
        "  adn proposal list --node http://127.0.0.1:4180 -o json"
      })
  static final class ListAll extends ContextCommand {

    @Mixin private final NodeOption nodeOption = new NodeOption();

    @Option(
        names = "--skip",
        paramLabel = "COUNT",
        description = "List older closed proposals, leaving out this many recent ones.")
    private long skip;

    ListAll(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException {
      if (skip < 0 || skip > Integer.MAX_VALUE) {
        throw OperatorError.usage("--skip must be from 0 to " + Integer.MAX_VALUE + ".");
      }
      String path = "/v1/proposals" + (skip == 0 ? "" : "?skip=" + skip);
      ProposalsJson json = nodeOption.publicPort(context).get(path, ProposalsJson.class);
      List<String> lines = new ArrayList<>(Json.list(json.proposals(), ProposalText::line));
      json.nextSkip().ifPresent(next -> lines.add("For older proposals, use --skip " + next + "."));
      print(lines.isEmpty() ? List.of("no proposals at height " + json.height()) : lines, json);
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "show",
      description = "Show one upgrade proposal.",
      footer =
          "  adn proposal show "
              + "5f0c000000000000000000000000000000000000000000000000000000000000 --home node1")
  static final class Show extends AboutOne {
    Show(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException {
      ProposalJson json = node().get(path(), ProposalJson.class);
      print(ProposalText.fields(json, json.terms().successor()), json);
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "votes",
      description =
          "Show each validator's vote on a proposal, and whether the validator has "
              + "reported that it is ready for the upgrade.",
      footer =
          "  adn proposal votes "
              + "5f0c000000000000000000000000000000000000000000000000000000000000 --home node1")
  static final class Votes extends AboutOne {
    Votes(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException {
      VotesJson json = node().get(path() + "/votes", VotesJson.class);
      print(ProposalText.votes(json), json);
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "tally",
      description =
          "Show the vote count, the approval rules, and how many faulty validators each "
              + "chain would tolerate after the upgrade.",
      footer =
          "  adn proposal tally "
              + "5f0c000000000000000000000000000000000000000000000000000000000000 --home node1")
  static final class TallyNow extends AboutOne {
    TallyNow(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException {
      TallyJson json = node().get(path() + "/tally", TallyJson.class);
      print(ProposalText.tally(json), json);
      return ExitCode.DONE;
    }
  }

  @Command(
      name = "watch",
      description =
          "Print an upgrade proposal's vote count whenever it changes, until the proposal "
              + "is decided.",
      footer =
          "  adn proposal watch "
              + "5f0c000000000000000000000000000000000000000000000000000000000000 --home node1")
  static final class Watch extends AboutOne {
    @Mixin private final WatchOption watch = new WatchOption();

    Watch(CliContext context) {
      super(context);
    }

    @Override
    protected int run() throws IOException, ConfigException, InterruptedException {
      NodeHttpClient node = node();
      watch.until(
          json -> json.status() != ProposalStatus.OPEN,
          () -> node.get(path() + "/tally", TallyJson.class),
          ProposalText::tally,
          this::print);
      return ExitCode.DONE;
    }
  }
}

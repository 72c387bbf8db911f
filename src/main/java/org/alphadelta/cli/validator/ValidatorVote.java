package org.alphadelta.cli.validator;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.api.json.ValidatorApi.ChangeVoteRequestJson;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.HashPrefix;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Address;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.ChangeStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn validator vote}: a governor's vote on a validator change. */
@Command(
    name = "vote",
    description = {
      "Vote on a validator change, as a governor. A vote is final. The proposer's No withdraws the proposal.",
      "Before a Yes, the node checks that the new committee would have a quorum, and shows how many faults it tolerates."
    },
    footer = "  adn validator vote 5f0c93ab yes --home node1")
final class ValidatorVote extends ChangeCommand {
  private enum Choice {
    YES,
    NO
  }

  @Parameters(
      index = "0",
      paramLabel = "ID",
      description = "Id of the change, or its first digits.")
  private HashPrefix id = HashPrefix.UNSET;

  @Parameters(index = "1", paramLabel = "yes|no", description = "Your vote.")
  private Choice choice = Choice.NO;

  @Option(
      names = "--force",
      description =
          "Go ahead even if the validators that this node has seen lately would not form a quorum. A chain without a quorum stalls.")
  private boolean force;

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  ValidatorVote(CliContext context) {
    super(context);
  }

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    ChangeDetailJson before = lookup().get(id);
    Hash change = before.change().changeId();
    if (choice == Choice.YES && before.change().status().isApproved()) {
      shell().say("The change is approved already, and needs no more votes.");
      report(change, now -> true);
      return ExitCode.DONE;
    }
    if (choice == Choice.YES && before.tally().isPresent()) {
      confirmYes(before);
    }
    Ballot ballot = choice == Choice.YES ? Ballot.YES : Ballot.NO;
    Address voter =
        send(
                "/changes/" + change + "/vote",
                Json.write(new ChangeVoteRequestJson(ballot, Optional.of(force))))
            .sender();
    Predicate<ChangeJson> isCounted =
        now ->
            now.votes().stream()
                .anyMatch(vote -> vote.voter().equals(voter) && vote.ballot() == ballot);
    ChangeJson after =
        report(change, isCounted.or(now -> now.status() != ChangeStatus.OPEN)).change();
    if (!isCounted.test(after) && after.status().isApproved() != (ballot == Ballot.YES)) {
      shell()
          .say("The vote came too late and was not counted. The change is " + after.status() + ".");
      return ExitCode.NO;
    }
    return ExitCode.DONE;
  }

  private void confirmYes(ChangeDetailJson detail) {
    detail
        .outlook()
        .map(ValidatorText::outlook)
        .orElse(List.of())
        .forEach(line -> shell().say(names().in(line)));
    confirmation.require(
        shell(),
        "A Yes cannot be taken back. It agrees to " + names().in(detail.change().summary()) + ".");
  }
}

package org.alphadelta.cli.validator;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.TimeInput;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.HeightForecast;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.node.api.json.ValidatorApi.SubmittedChangeJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.proposal.ChangeLookup;
import org.alphadelta.operator.proposal.ProposalLookup;
import org.alphadelta.protocol.governance.ChangeRejections;
import org.alphadelta.protocol.governance.ChangeStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Base class of the commands that ask the local node to sign a proposal of either kind, or a vote
 * on one.
 */
@Command
public abstract class GovernanceCommand extends AdnCommand {
  static final String ADMIN = "/v1/admin/validators";

  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description = "Home directory of the running node that signs the transaction.")
  private Path home = Path.of("");

  @Option(
      names = "--wait",
      description =
          "Wait for a final block, and for a validator change to take effect on both chains. Exits with 3 if that can no longer happen.")
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = TimeInput.InSeconds.class,
      description =
          "Time limit for each wait (default: ${DEFAULT-VALUE}s). Exits with 4 if it is exceeded.")
  private int timeout = 120;

  protected final Path home() {
    return home;
  }

  protected final boolean shouldWait() {
    return wait;
  }

  protected final Deadline startDeadline() {
    return new Deadline(timeout);
  }

  protected final NodeHttpClient adminClient() throws IOException {
    return AdminAccess.adminClient(home, shell());
  }

  protected final NodeHttpClient publicClient() throws IOException, ConfigException {
    return NodeOption.publicClient(home, context());
  }

  protected final HeightForecast fetchForecast(long height) throws IOException, ConfigException {
    return new ProposalLookup(publicClient()).fetchForecast(height);
  }

  /** Prints lines to stderr, with the validators' names. */
  protected final void printNamedNotes(List<String> lines) {
    lines.forEach(line -> printNote(validatorNames().nameAddressesIn(line)));
  }

  /**
   * Sends a request about a validator change. While another change is about to take effect, it
   * waits for that on the public port, and then tries again.
   */
  protected final SubmittedChangeJson sendChangeRequest(String path, Bytes body)
      throws IOException, ConfigException, InterruptedException {
    NodeHttpClient admin = adminClient();
    String awaited = "the scheduled change to take effect";
    Deadline deadline = startDeadline();
    do {
      try {
        return admin.post(ADMIN + path, "application/json", body, SubmittedChangeJson.class);
      } catch (OperatorError refused) {
        if (!refused.hasCode(ChangeRejections.CHANGE_SCHEDULED)) {
          throw refused;
        }
      }
      ChangeLookup lookup = new ChangeLookup(publicClient());
      pollUntilPresent(
          deadline,
          awaited,
          "Nothing was sent.",
          () -> Optional.of(lookup.fetchValidators()).filter(now -> now.scheduled().isEmpty()));
    } while (deadline.awaitNextPoll());
    throw deadline.timeoutError(awaited, "Nothing was sent.");
  }

  /** Waits until a block has a validator change or, with {@code --wait}, until it is effective. */
  protected final ChangeDetailJson awaitChangeIncludedOrEffective(Hash id)
      throws IOException, ConfigException, InterruptedException {
    return awaitChangeIncludedOrEffective(id, change -> true, describeUnfinished(id));
  }

  private static String describeUnfinished(Hash id) {
    return "It may still happen, so check with 'adn proposal show " + id.brief() + "'.";
  }

  /**
   * Waits until the chain's record of a validator change satisfies {@code included} or, with {@code
   * --wait}, until the change is effective. Fails with exit code 4 and the advice at the time
   * limit.
   */
  protected final ChangeDetailJson awaitChangeIncludedOrEffective(
      Hash id, Predicate<ChangeJson> included, String advice)
      throws IOException, ConfigException, InterruptedException {
    ChangeLookup lookup = new ChangeLookup(publicClient());
    Predicate<ChangeDetailJson> isDone =
        now -> wait ? now.deltaEffectiveHeight().isPresent() : included.test(now.change());
    ChangeDetailJson detail =
        pollUntilPresent(
            startDeadline(),
            wait ? "the change to take effect" : "a block with the transaction",
            wait ? describeUnfinished(id) : advice,
            () -> lookup.find(id).filter(isDone.or(GovernanceCommand::hasFailed)));
    if (wait && hasFailed(detail)) {
      throw OperatorError.no(
          "Change " + id + " did not take effect. Its status is " + detail.change().status() + ".");
    }
    return detail;
  }

  /** Prints a change once a block has it, so that the next command can rely on it. */
  final ChangeDetailJson awaitAndPrintChange(Hash id)
      throws IOException, ConfigException, InterruptedException {
    ChangeDetailJson detail = awaitChangeIncludedOrEffective(id);
    print(ValidatorText.formatDetail(detail, fetchForecast(detail.height())), detail);
    return detail;
  }

  private static boolean hasFailed(ChangeDetailJson detail) {
    ChangeStatus status = detail.change().status();
    return status != ChangeStatus.OPEN && !status.isApproved();
  }

  private <T> T pollUntilPresent(
      Deadline deadline, String awaited, String advice, Supplier<Optional<T>> attempt)
      throws InterruptedException {
    progress().showActivity("Waiting for " + awaited);
    Optional<T> result = attempt.get();
    while (result.isEmpty() && deadline.awaitNextPoll()) {
      result = attempt.get();
    }
    progress().erase();
    return result.orElseThrow(() -> deadline.timeoutError(awaited, advice));
  }
}

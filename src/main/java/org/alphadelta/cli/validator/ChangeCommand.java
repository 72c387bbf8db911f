package org.alphadelta.cli.validator;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.alphadelta.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.api.json.ValidatorApi.SubmittedChangeJson;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.TimeInput;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.SigningNodeOption;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.governance.ChangeRejections;
import org.alphadelta.governance.ChangeStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Base class of the commands that ask the local node to sign a validator change or a vote on one.
 * They return once a block has the transaction, so that the next command can rely on it.
 */
@Command
abstract class ChangeCommand extends ContextCommand {
  static final String ADMIN = "/v1/admin/validators";

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  @Mixin private final SigningNodeOption node = new SigningNodeOption();

  @Option(
      names = "--wait",
      description =
          "Wait until the change is effective on both chains. Exits with 3 if it is closed instead.")
  private boolean wait;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = TimeInput.InSeconds.class,
      description =
          "Time limit for each wait (default: ${DEFAULT-VALUE}s). Exits with 4 if it is exceeded.")
  private int timeout = 120;

  ChangeCommand(CliContext context) {
    super(context);
  }

  final ChangeLookup lookup() throws IOException, ConfigException {
    return new ChangeLookup(node.publicPort(context));
  }

  /** Sends a request. While another change is about to take effect, it waits and tries again. */
  final SubmittedChangeJson send(String path, Bytes body) throws IOException, InterruptedException {
    NodeHttpClient admin = node.admin();
    return poll(
        "the scheduled change to take effect",
        "Nothing was sent.",
        () -> {
          try {
            return Optional.of(
                admin.post(ADMIN + path, "application/json", body, SubmittedChangeJson.class));
          } catch (OperatorError refused) {
            if (NodeHttpClient.isRefusal(refused, ChangeRejections.CHANGE_SCHEDULED)) {
              return Optional.empty();
            }
            throw refused;
          }
        });
  }

  /**
   * Waits until the chain's record of a change satisfies {@code included}, and prints the change.
   */
  final ChangeDetailJson report(Hash id, Predicate<ChangeJson> included)
      throws IOException, ConfigException, InterruptedException {
    ChangeLookup lookup = lookup();
    String advice = "It may still happen, so check with 'adn validator show " + id.brief() + "'.";
    ChangeDetailJson detail =
        poll(
            wait ? "the change to take effect" : "a block with the transaction",
            advice,
            () ->
                lookup
                    .find(id)
                    .filter(
                        now ->
                            hasFailed(now)
                                || (wait
                                    ? now.deltaEffectiveHeight().isPresent()
                                    : included.test(now.change()))));
    if (wait && hasFailed(detail)) {
      throw OperatorError.no(
          "Change " + id + " did not take effect. Its status is " + detail.change().status() + ".");
    }
    print(ValidatorText.detail(detail), detail);
    return detail;
  }

  private static boolean hasFailed(ChangeDetailJson detail) {
    ChangeStatus status = detail.change().status();
    return status != ChangeStatus.OPEN && !status.isApproved();
  }

  private <T> T poll(String awaited, String advice, Supplier<Optional<T>> attempt)
      throws InterruptedException {
    MonotonicClock clock = MonotonicClock.system();
    long end = clock.millis() + Duration.ofSeconds(timeout).toMillis();
    progress().busy("Waiting for " + awaited);
    Optional<T> result = attempt.get();
    while (result.isEmpty() && clock.millis() < end) {
      Thread.sleep(POLL_INTERVAL);
      result = attempt.get();
    }
    progress().erase();
    return result.orElseThrow(
        () ->
            new OperatorError(
                ExitCode.CANNOT_TELL,
                "Gave up waiting for " + awaited + " after " + timeout + " s. " + advice));
  }
}

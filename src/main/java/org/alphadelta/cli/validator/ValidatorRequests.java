package org.alphadelta.cli.validator;

import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.DepartureRequestJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.client.Deadline;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The subcommands of {@code adn validator} with which a validator changes itself, without a vote.
 */
final class ValidatorRequests {
  private ValidatorRequests() {}

  @Command(
      name = "rotate-key",
      description = {
        "Give this validator a new key, while it keeps signing. The node stores the new key and switches to it at the effective height.",
        "If the old key may be stolen, ask the governors to replace it instead, because the thief can rotate too."
      },
      footer = "  adn validator rotate-key --home node1 --wait")
  static final class RotateKey extends GovernanceCommand {
    private static final Pattern APPROVE = Pattern.compile("adn signer approve [0-9a-f]+");

    /** Each attempt is journaled, so attempts are rarer than the polls of other waits. */
    private static final int POLLS_PER_ATTEMPT = 4;

    @Mixin private final ConfirmOption confirmation = new ConfirmOption();

    @Override
    protected int run() throws IOException, ConfigException, InterruptedException {
      confirmation.warnAndConfirm(
          shell(),
          "The current key can never be a validator of this chain again. Its credits stay in its account.");
      awaitAndPrintChange(retryUntilSignerApproves());
      printNote(
          "Back up the new key now, with validator.pub or a remote signer's signer.conf. The old key alone can no longer run this validator.");
      printNote("Keep the old key until 'adn keys list' says that it is safe to destroy.");
      return ExitCode.DONE;
    }

    /**
     * Waits for a remote signer's operator. The node learns of the approval only by asking for the
     * signature again, so each attempt is a request of its own.
     */
    private Hash retryUntilSignerApproves()
        throws IOException, ConfigException, InterruptedException {
      Set<String> shown = new HashSet<>();
      Deadline deadline = startDeadline();
      int polls = 0;
      do {
        if (polls++ % POLLS_PER_ATTEMPT != 0) {
          continue;
        }
        try {
          return sendChangeRequest("/rotation", Bytes.EMPTY).changeId();
        } catch (OperatorError refused) {
          boolean isPatient = shouldWait() || shell().terminal().isPresent();
          if (!isPatient || !refused.hasCode(SignerRefused.NEEDS_APPROVAL)) {
            throw refused;
          }
          APPROVE
              .matcher(refused.lines().getFirst())
              .results()
              .map(MatchResult::group)
              .filter(shown::add)
              .forEach(
                  command ->
                      printNote(
                          "Waiting for approval. On the signer's host, run '" + command + "'."));
        }
      } while (deadline.awaitNextPoll());
      throw deadline.timeoutError(
          "the signer's approval", "Approve the request, and run this command again.");
    }
  }

  @Command(
      name = "leave",
      description =
          "Take this validator out of the committee. The node goes on following the chains.",
      footer = "  adn validator leave --home node1 --wait")
  static final class Leave extends GovernanceCommand {
    @Option(
        names = "--force",
        description =
            "Go ahead even if the validators that this node has seen lately would not form a quorum. A chain without a quorum stalls.")
    private boolean force;

    @Mixin private final ConfirmOption confirmation = new ConfirmOption();

    @Override
    protected int run() throws IOException, ConfigException, InterruptedException {
      confirmation.warnAndConfirm(
          shell(),
          "Leaving cannot be taken back, and this key can never be a validator of this chain again.");
      Hash id =
          sendChangeRequest("/departure", Json.write(new DepartureRequestJson(Optional.of(force))))
              .changeId();
      if (awaitAndPrintChange(id).deltaEffectiveHeight().isEmpty()) {
        printNote(
            "Keep the node running until 'adn proposal show "
                + id.brief()
                + "' names a Delta height. The chains need its signature until then.");
      }
      return ExitCode.DONE;
    }
  }
}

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
import org.alphadelta.core.crypto.ValidatorKeyFiles;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.DepartureRequestJson;
import org.alphadelta.node.api.json.ValidatorApi.NextKeyJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.access.HomeFiles;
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
        "Give this validator a new key, while it keeps signing. The command names the key's files, and switches to it once you confirm that you have saved them.",
        "If the old key may be stolen, ask the governors to replace it instead, because the thief can rotate too."
      },
      footer = "  adn validator rotate-key --home node1 --wait")
  static final class RotateKey extends GovernanceCommand {
    private static final Pattern APPROVE = Pattern.compile("adn signer approve [0-9a-f]+");

    /** Each attempt is journaled, so attempts are rarer than the polls of other waits. */
    private static final int POLLS_PER_ATTEMPT = 4;

    @Option(
        names = "--saved",
        paramLabel = "KEY",
        description = "The new key that an earlier run has written, once you have saved its files.")
    private Optional<String> saved = Optional.empty();

    @Mixin private final ConfirmOption confirmation = new ConfirmOption();

    @Override
    protected int run() throws IOException, ConfigException, InterruptedException {
      String key = saved.isPresent() ? saved.get() : prepareNextKey();
      if (!key.matches("\\p{XDigit}{64}")) {
        throw OperatorError.usage(
            "--saved needs the new key's 64 hex digits. See 'adn keys list'.");
      }
      confirmation.warnAndConfirm(
          shell(),
          "Continue only if the new key is saved on another machine. The current key can never be a validator of this chain again. Its credits stay in its account.");
      awaitAndPrintChange(retryUntilSignerApproves("/rotation?saved=" + key));
      printNote("Keep the old key until 'adn keys list' says that it is safe to destroy.");
      return ExitCode.DONE;
    }

    /** Says what to save. {@code --yes} cannot vouch for a file that this very run may write. */
    private String prepareNextKey() throws IOException, ConfigException {
      String key =
          adminClient()
              .post(ADMIN + "/next-key", "application/json", Bytes.EMPTY, NextKeyJson.class)
              .key()
              .hex();
      printNote("The new key is " + key + ". Save these on another machine:");
      if (AdminAccess.hasOnlyTokenAccess(home(), shell())) {
        printNote("  the files that this command names to the node's user");
      } else {
        NodeConfig config = HomeFiles.loadConfig(HomeFiles.requireHome(home()), context());
        if (config.hasSeparateSigner()) {
          printNote("  its file and signer.conf, which 'adn signer add-key' has named");
          return key;
        }
        ValidatorKeyFiles files = config.home().validatorKeyFiles();
        files.listRotatedFiles().reversed().stream()
            .limit(1)
            .forEach(file -> printNote("  " + file));
        printNote("  " + files.keyListFile());
      }
      if (confirmation.isGiven() || shell().terminal().isEmpty()) {
        throw new OperatorError(
            ExitCode.NOT_CONFIRMED,
            "The new key is not in use yet. Save its files, and repeat with --yes --saved " + key);
      }
      return key;
    }

    /**
     * Waits for a remote signer's operator. The node learns of the approval only by asking for the
     * signature again, so each attempt is a request of its own.
     */
    private Hash retryUntilSignerApproves(String path)
        throws IOException, ConfigException, InterruptedException {
      Set<String> shown = new HashSet<>();
      Deadline deadline = startDeadline();
      int polls = 0;
      do {
        if (polls++ % POLLS_PER_ATTEMPT != 0) {
          continue;
        }
        try {
          return sendChangeRequest(path, Bytes.EMPTY).changeId();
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

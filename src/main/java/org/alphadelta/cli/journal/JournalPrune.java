package org.alphadelta.cli.journal;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.ContextCommand;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.SharedRecords;
import org.alphadelta.config.Home;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.crypto.KeyFile;
import org.alphadelta.home.JournalPruning;
import org.alphadelta.inspect.verify.Checkpoint;
import org.alphadelta.journal.Streams;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.HomeLock;
import org.alphadelta.store.disk.StoreDamage;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn journal prune}: deletes the journal's vote records for proposals that ended without
 * approval. It deletes only records that are covered by a signed checkpoint from {@code adn journal
 * checkpoint}.
 */
@Command(
    name = "prune",
    description =
        "Delete the journal's records of votes, readiness reports and tallies for upgrade "
            + "proposals that ended without approval. Only records covered by the --checkpoint "
            + "file (from 'adn journal checkpoint') are deleted. The node never deletes records "
            + "by itself. Export the journal first if you want to keep a copy.",
    footer = {
      "  adn journal checkpoint --home node1",
      "  adn journal prune --home node1 --checkpoint node1.checkpoint --yes"
    })
final class JournalPrune extends ContextCommand {

  @Mixin private final HomeOption home = new HomeOption();

  @Option(
      names = "--checkpoint",
      required = true,
      paramLabel = "FILE",
      description = "Output of 'adn journal checkpoint', taken after the node was stopped.")
  private Path checkpoint = Path.of("");

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  JournalPrune(CliContext context) {
    super(context);
  }

  @Override
  protected int run() throws IOException {
    Home existing = home.existing();
    HomeLayout layout = HomeFiles.layout(existing);
    SharedRecords.requireNone(layout);
    Optional<PublicKey> key = KeyFile.publicKey(existing.nodeKey());
    Checkpoint known =
        CheckpointFile.of(
            checkpoint,
            key.orElseThrow(
                () ->
                    OperatorError.usage(
                        "Cannot read the node key "
                            + existing.nodeKey()
                            + ", which is needed to verify the checkpoint.")),
            Streams.GOVERNOR);
    try (HomeLock lock = HomeFiles.lock(existing)) {
      JournalPruning pruning = new JournalPruning(new FileDisk(), layout, context.codecs());
      return switch (pruning.plan(known)) {
        case JournalPruning.Refused(var reason) ->
            throw OperatorError.no(checkpoint + ": " + reason.message());
        case JournalPruning.Plan plan -> prune(pruning, plan);
      };
    } catch (StoreDamage damage) {
      throw OperatorError.no(
          "Cannot prune a damaged journal ("
              + damage.getMessage()
              + "). Run 'adn journal verify'.");
    }
  }

  private int prune(JournalPruning pruning, JournalPruning.Plan plan) {
    if (plan.deleted() > 0) {
      confirmation.require(
          shell(),
          plan.deleted()
              + " of "
              + (plan.deleted() + plan.kept())
              + " records of stream governor will be deleted permanently.");
      pruning.run(plan, InstantSource.system().millis());
    }
    record Report(long deleted, long kept) {}
    print(
        "deleted " + plan.deleted() + " records of stream governor, kept " + plan.kept(),
        new Report(plan.deleted(), plan.kept()));
    return ExitCode.DONE;
  }
}

package org.alphadelta.cli.journal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.JsonText;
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

/** {@code adn journal prune}: deletes what a checkpoint commits to and nothing follows from. */
@Command(
    name = "prune",
    description =
        "Delete votes, readiness and tallies of proposals that ended without approval, as far as a"
            + " checkpoint commits to them. Nothing else is ever deleted, and nothing without this"
            + " command. Export the journal first if you may want to read them again.",
    footer = {
      "Examples:",
      "  adn journal checkpoint --home node1",
      "  adn journal prune --home node1 --checkpoint node1.checkpoint --yes",
      ""
    })
final class JournalPrune extends AdnCommand {
  private final CliContext context;

  @Mixin private final HomeOption home = new HomeOption();

  @Option(
      names = "--checkpoint",
      required = true,
      paramLabel = "FILE",
      description = "What 'adn journal checkpoint' printed after the node had stopped.")
  private Path checkpoint = Path.of("");

  @Option(names = "--yes", description = "Do not ask.")
  private boolean yes;

  JournalPrune(CliContext context) {
    super(context.shell());
    this.context = context;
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
                        existing.nodeKey().toString(), "no key", "the key of this node")),
            Streams.GOVERNOR);
    try (HomeLock lock = HomeFiles.lock(existing)) {
      JournalPruning pruning = new JournalPruning(new FileDisk(), layout, context.codecs());
      return switch (pruning.plan(known)) {
        case JournalPruning.Refused(var reason) ->
            throw OperatorError.no(checkpoint.toString(), reason.found(), reason.expected());
        case JournalPruning.Plan plan -> prune(pruning, plan);
      };
    } catch (StoreDamage damage) {
      throw OperatorError.no(
          "journal",
          String.valueOf(damage.getMessage()),
          "an undamaged one; see 'adn journal verify'");
    }
  }

  private int prune(JournalPruning pruning, JournalPruning.Plan plan) {
    if (plan.deleted() > 0) {
      shell()
          .confirm(
              plan.deleted()
                  + " of "
                  + (plan.deleted() + plan.kept())
                  + " records of stream governor will be deleted for good.",
              yes);
      pruning.run(plan, InstantSource.system().millis());
    }
    ObjectNode json = JsonText.object();
    json.put("deleted", String.valueOf(plan.deleted())).put("kept", String.valueOf(plan.kept()));
    print(
        List.of("deleted " + plan.deleted() + " records of stream governor, kept " + plan.kept()),
        json);
    return ExitCode.DONE;
  }
}

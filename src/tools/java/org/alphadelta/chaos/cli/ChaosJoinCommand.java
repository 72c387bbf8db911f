package org.alphadelta.chaos.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.run.Interruption;
import org.alphadelta.chaos.run.JoinPlan;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.run.ResultText;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.supervisor.OwnValidator;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ShellWord;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code adn chaos join}: makes a user's own validator Byzantine in the user's own network. */
@Command(
    name = "join",
    description = {
      "Run your own stopped validator with a scenario's behaviours, in your own test network.",
      "The file has one node under 'byzantine', and its heights count from the height at which the "
          + "validator joins. The command asks first, and ends by itself. It exits like "
          + "'adn chaos run', with 6 if you decline, and with 10 if the node is running."
    },
    footer = {
      "  adn chaos join --home node4 equivocate.conf",
      "  adn chaos join --home node4 equivocate.conf --yes -o json"
    })
public final class ChaosJoinCommand extends ChaosCommand {
  /** The key of {@code result.json} that only a run of this command has. */
  static final String HOME = "home";

  @Mixin private final HomeOption home = new HomeOption();
  @Mixin private final ConfirmOption confirm = new ConfirmOption();

  @Parameters(paramLabel = "FILE", description = "A scenario file, or a shipped scenario.")
  private String file = "";

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "New or empty directory for the run (default: adn-chaos/NAME-NUMBER).")
  private Optional<Path> out = Optional.empty();

  @Mixin private final DetailsOption details = new DetailsOption();

  @Override
  public Integer call() throws IOException, InterruptedException, ConfigException {
    OwnValidator validator = OwnValidator.of(home.requireHome(), shell());
    JoinPlan plan = JoinPlan.read(validator, ScenarioSource.find(file), catalog());
    JoinNotice notice = new JoinNotice(plan);
    notice.lines().forEach(this::say);
    confirm.warnAndConfirm(shell(), notice.confirmationWarning());
    RunDirectory directory = RunDirectory.create(out, plan.scenario().name());
    try (Interruption interruption = new Interruption()) {
      say("Starting the validator. Its log is in " + directory.path().resolve("logs") + ".");
      JoinPlan.Joined joined = plan.run(file, directory, interruption, this::say);
      ObjectNode json = toJson(joined, validator);
      Files.writeString(directory.result(), json.toPrettyString() + "\n");
      print(formatResult(json, joined.raised()), json);
      return Outcome.exitCode(joined.outcome().verdict());
    }
  }

  private static ObjectNode toJson(JoinPlan.Joined joined, OwnValidator validator) {
    ObjectNode json = joined.outcome().toJson().put(HOME, validator.layout().root().toString());
    ArrayNode raised = json.putArray("raised_watermarks");
    for (SignRecord record : joined.raised()) {
      raised
          .addObject()
          .put("chain", record.chain().kind().label())
          .put("height", record.watermark().height())
          .put("round", record.watermark().round());
    }
    return json;
  }

  private List<String> formatResult(ObjectNode json, List<SignRecord> raised) {
    List<String> lines = new ArrayList<>(ResultText.lines(json, details.isOn()));
    lines.add("");
    for (SignRecord record : raised) {
      Position last = record.watermark();
      lines.add(
          "The behaviours signed on %s up to height %s, round %s. The watermark is now there, so the validator votes again only after it."
              .formatted(record.chain().kind().label(), last.height(), last.round()));
    }
    lines.add(
        "Next: the validator is stopped. Start it again with 'adn start --home "
            + ShellWord.quote(home.path())
            + "'. 'adn journal' shows on the other nodes what they have recorded.");
    return lines;
  }
}

package org.alphadelta.cli.journal;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.core.Quantities;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.VerificationReport;
import org.alphadelta.journal.inspect.verify.CompletenessCheck;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.operator.forensics.DumpedJournal;
import org.alphadelta.operator.forensics.Journal;
import org.alphadelta.operator.forensics.JournalCheck;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn journal verify}: verifies a journal. With {@code --home}, it also verifies the other
 * files in the node's home directory.
 */
@Command(
    name = "verify",
    description =
        "Verify the journal's sequence numbers, hash links, signatures, encoding and "
            + "consistency. Exits with 3 if it is damaged, or 4 if a check cannot run. Events about blocks that the node "
            + "never had or has dropped are listed as unchecked, and are no error.",
    footer = {
      "  adn journal verify --home node1",
      "  adn journal verify --node http://127.0.0.1:4180 -o json"
    })
final class JournalVerify extends AdnCommand {

  @Mixin private final JournalReader reader = new JournalReader();

  @Option(
      names = "--checkpoint",
      paramLabel = "FILE",
      description =
          "Also verify that the journal still contains the records covered by this file, "
              + "the saved output of 'adn journal checkpoint'.")
  private Optional<Path> checkpoint = Optional.empty();

  @Option(
      names = "--node-key",
      paramLabel = "KEY",
      description =
          "Public key that signed the checkpoint or dump, as a verifier key or 64 hexadecimal digits (default: the "
              + "home's node key).")
  private Optional<String> nodeKey = Optional.empty();

  /**
   * The kind, location and description of a problem that {@code adn journal verify} has found, for
   * JSON output. Parts of the location that are unknown are empty strings.
   */
  record Location(
      String kind,
      String stream,
      String event,
      String file,
      @JsonProperty("byte") String offset,
      String message) {
    static Location of(Finding finding) {
      return new Location(
          finding.kind().label(),
          finding.event().map(EventId::stream).orElse(""),
          finding.event().map(e -> String.valueOf(e.sequence())).orElse(""),
          finding.file().map(Path::toString).orElse(""),
          finding.file().map(f -> String.valueOf(finding.offset())).orElse(""),
          finding.what());
    }
  }

  @Override
  protected int run() throws IOException {
    Journal journal = reader.read(context());
    VerificationReport report =
        JournalCheck.verifyAgainst(
            new JournalCheck.Trusted(checkpoint, nodeKey),
            journal,
            reader.home(),
            context(),
            progress());
    progress().erase();
    String verdict = report.verdict().label();
    record Report(
        String verdict,
        @Json.Numeric long events,
        @Json.Numeric long streams,
        List<Location> findings,
        List<String> notChecked) {}
    List<String> limits =
        CompletenessCheck.describeLimitations(
            checkpoint.isPresent(),
            reader.home().isPresent(),
            journal.source() instanceof DumpedJournal);
    Report json =
        new Report(
            verdict,
            report.events(),
            report.streams(),
            Json.mapList(report.findings(), Location::of),
            limits);
    List<String> lines = new ArrayList<>(Json.mapList(report.findings(), Finding::sentence));

    if (format() == OutputFormat.JSON) {
      lines.forEach(this::printNote);
    }
    boolean isPartial =
        report.findings().stream().anyMatch(one -> one.kind() == Finding.Kind.UNCHECKED);
    lines.add(
        verdict
            + ": "
            + Quantities.formatCount(report.events(), "event")
            + " in "
            + Quantities.formatCount(report.streams(), "stream")
            + (isPartial ? "; those marked 'unchecked' cannot be confirmed here" : ""));
    limits.forEach(limit -> lines.add("not checked: " + limit));
    print(lines, json);
    return report.verdict().exitCode();
  }
}

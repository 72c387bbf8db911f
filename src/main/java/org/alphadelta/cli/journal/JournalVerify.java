package org.alphadelta.cli.journal;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.PinFile;
import org.alphadelta.core.OperatorError;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.genesis.Pins;
import org.alphadelta.inspect.read.Finding;
import org.alphadelta.inspect.read.VerificationReport;
import org.alphadelta.inspect.verify.CompletenessCheck;
import org.alphadelta.inspect.verify.FileCheck;
import org.alphadelta.inspect.verify.JournalVerifier;
import org.alphadelta.inspect.verify.SemanticCheck;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HomeCodecs;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.runtime.PendingEvents;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.HomeLock;
import org.alphadelta.store.disk.ReadOnlyDisk;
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
    VerificationReport report = verify(journal);
    progress().erase();
    String verdict = report.verdict().label();
    record Report(
        String verdict,
        @Json.Numeric long events,
        @Json.Numeric long streams,
        List<Location> findings,
        List<String> notChecked) {}
    List<String> limits =
        reader.home().isPresent()
            ? List.of()
            : CompletenessCheck.limits(
                checkpoint.isPresent(), journal.source() instanceof DumpedJournal);
    Report json =
        new Report(
            verdict,
            report.events(),
            report.streams(),
            Json.list(report.findings(), Location::of),
            limits);
    List<String> lines = new ArrayList<>(Json.list(report.findings(), Finding::sentence));

    if (format() == OutputFormat.JSON) {
      lines.forEach(this::say);
    }
    boolean isPartial =
        report.findings().stream().anyMatch(one -> one.kind() == Finding.Kind.UNCHECKED);
    lines.add(
        verdict
            + ": "
            + report.events()
            + " events in "
            + report.streams()
            + " streams"
            + (isPartial ? "; those marked 'unchecked' cannot be confirmed here" : ""));
    limits.forEach(limit -> lines.add("not checked: " + limit));
    print(lines, json);
    return report.verdict().exitCode();
  }

  /**
   * Checks the local files on one machine of a validator that runs on several machines. Only the
   * machine's own files are checked. Its local copies of the signing state are skipped, because
   * they may be out of date.
   */
  private static List<Finding> ofMachine(HomeLayout machine) {
    HomeLayout own = machine.follower();
    return HomeLock.heldBy(own).isPresent() ? FileCheck.ofRunning(own) : FileCheck.ofStopped(own);
  }

  private VerificationReport verify(Journal opened) throws IOException {
    Journal journal = opened.counted(progress());
    List<Finding> known = new ArrayList<>();
    if (opened.source() instanceof DumpedJournal dump) {
      dump.checkSignature(nodeKey.map(any -> CheckpointFile.key(nodeKey, Optional.empty())))
          .filter(one -> !journal.findings().contains(one))
          .ifPresent(known::add);
    } else if (nodeKey.isPresent() && checkpoint.isEmpty()) {
      throw OperatorError.no(
          "This journal is not a dump, so it has no signature for --node-key. Give --checkpoint too.");
    }
    if (checkpoint.isPresent() && journal.source().hasOnlyMachines()) {
      known.add(
          Finding.of(
              Finding.Kind.UNKNOWN,
              "the checkpoint cannot be compared without the validator's events"));
    } else if (checkpoint.isPresent()) {
      known.addAll(
          CheckpointFile.compare(
              checkpoint.get(), CheckpointFile.key(nodeKey, reader.home()), journal));
    }
    return verify(journal, known, reader.home(), context());
  }

  /**
   * Verifies a journal and its home, and also reports {@code more}.
   *
   * @param named the home that the operator has named, even if its journal is in a database
   */
  static VerificationReport verify(
      Journal journal, List<Finding> more, Optional<HomeLayout> named, CliContext context) {
    List<Supplier<SemanticCheck>> checks = new ArrayList<>(context.checks());
    if (named.isEmpty() && journal.home().isEmpty()) {
      checks.add(() -> new CompletenessCheck(journal.source()));
    }
    var verifier = new JournalVerifier(context.codecs(), Ed25519.verifier(), checks);
    List<Finding> known = new ArrayList<>(journal.findings());
    known.addAll(more);
    named
        .map(own -> journal.home().orElse(own.follower()))
        .ifPresent(own -> known.addAll(unjournaledRestores(own)));
    if (journal.home().isEmpty()) {
      named.ifPresent(machine -> known.addAll(ofMachine(machine)));
      return verifier.verify(journal.source(), known);
    }
    journal.lacking().ifPresent(line -> known.add(Finding.of(Finding.Kind.UNKNOWN, line)));
    HomeLayout home = journal.home().get();
    List<Finding> findings = new ArrayList<>(known);
    findings.addAll(journal.running() ? FileCheck.ofRunning(home) : FileCheck.ofStopped(home));
    Optional<Pins> pins = Optional.empty();
    if (Files.exists(home.pins())) {
      try {
        pins = Optional.of(PinFile.read(home.pins()));
      } catch (ConfigException e) {
        findings.add(
            Finding.of(Finding.Kind.DAMAGED, home.pins(), 0, String.join("; ", e.lines())));
      }
    } else {
      findings.add(
          Finding.of(
              Finding.Kind.UNKNOWN,
              home.pins(),
              0,
              "the pin file is missing, so the genesis cannot be verified"));
    }
    return verifier.verify(journal.source(), findings, home, pins);
  }

  private static List<Finding> unjournaledRestores(HomeLayout home) {
    return new PendingEvents(new ReadOnlyDisk(), home)
        .all().stream()
            .filter(HomeEvent.Restored.class::isInstance)
            .map(
                event ->
                    Finding.of(
                        Finding.Kind.UNCHECKED,
                        home.pendingEvents(),
                        0,
                        HomeCodecs.sentence(event)))
            .toList();
  }
}

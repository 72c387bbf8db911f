package org.alphadelta.operator.forensics;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.HomeCodecs;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.VerificationReport;
import org.alphadelta.journal.inspect.verify.CompletenessCheck;
import org.alphadelta.journal.inspect.verify.FileCheck;
import org.alphadelta.journal.inspect.verify.JournalVerifier;
import org.alphadelta.journal.inspect.verify.SemanticCheck;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.runtime.PendingEvents;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.operator.access.ProgressDisplay;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;

/** Chooses and runs the checks that fit a journal's source: a home, a node, an export or a dump. */
public final class JournalCheck {
  private JournalCheck() {}

  /**
   * The operator's own knowledge about a journal.
   *
   * @param checkpoint the file of a journal checkpoint, whose records the journal must still have
   * @param nodeKey the key that has signed that file or the dump, as typed; empty for the home's
   */
  public record Trusted(Optional<Path> checkpoint, Optional<String> nodeKey) {}

  /**
   * Verifies a journal and its home, and compares them with the operator's knowledge. Damage is
   * reported as findings. Fails with exit code 3 if a key is given, but nothing is signed.
   */
  public static VerificationReport verifyAgainst(
      Trusted trusted,
      Journal opened,
      Optional<HomeLayout> home,
      CommandContext context,
      ProgressDisplay progress)
      throws IOException {
    Optional<Path> checkpoint = trusted.checkpoint();
    Optional<String> nodeKey = trusted.nodeKey();
    Journal journal = opened.withProgress(progress);
    List<Finding> known = new ArrayList<>();
    if (opened.source() instanceof DumpedJournal dump) {
      dump.checkSignature(
              nodeKey.map(any -> JournalCheckpointFile.resolveSignerKey(nodeKey, Optional.empty())))
          .filter(one -> !journal.findings().contains(one))
          .ifPresent(known::add);
    } else if (nodeKey.isPresent() && checkpoint.isEmpty()) {
      throw OperatorError.no(
          "This journal is not a dump, so it has no signature for --node-key. Give --checkpoint too.");
    }
    if (checkpoint.isPresent()) {
      known.addAll(
          JournalCheckpointFile.compare(
              checkpoint.get(), JournalCheckpointFile.resolveSignerKey(nodeKey, home), journal));
    }
    return verify(journal, known, home, context);
  }

  /**
   * Verifies a journal and its home, and also reports {@code more}.
   *
   * @param named the home that the operator has named
   */
  static VerificationReport verify(
      Journal journal, List<Finding> more, Optional<HomeLayout> named, CommandContext context) {
    List<Supplier<SemanticCheck>> checks = new ArrayList<>(context.checks());
    if (named.isEmpty() && journal.home().isEmpty()) {
      checks.add(() -> new CompletenessCheck(journal.source()));
    }
    var verifier = new JournalVerifier(context.codecs(), Ed25519.verifier(), checks);
    List<Finding> known = new ArrayList<>(journal.findings());
    known.addAll(more);
    journal.home().ifPresent(own -> known.addAll(findUnjournaledRestores(own)));
    if (journal.home().isEmpty()) {
      return verifier.verify(journal.source(), known);
    }
    journal.lacking().ifPresent(line -> known.add(Finding.of(Finding.Kind.UNKNOWN, line)));
    HomeLayout home = journal.home().get();
    List<Finding> findings = new ArrayList<>(known);
    findings.addAll(
        journal.running() ? FileCheck.checkRunningHome(home) : FileCheck.checkStoppedHome(home));
    Optional<Pins> pins = Optional.empty();
    if (FileStatus.exists(home.pins())) {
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

  private static List<Finding> findUnjournaledRestores(HomeLayout home) {
    return new PendingEvents(new ReadOnlyDisk(), home)
        .readAll().stream()
            .filter(HomeEvent.Restored.class::isInstance)
            .map(
                event ->
                    Finding.of(
                        Finding.Kind.UNCHECKED,
                        home.pendingEvents(),
                        0,
                        HomeCodecs.describeEvent(event)))
            .toList();
  }
}

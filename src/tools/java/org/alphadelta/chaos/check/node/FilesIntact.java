package org.alphadelta.chaos.check.node;

import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.core.ExitCode;

/** Judges what the runner has found on the disks of the honest nodes. */
public final class FilesIntact extends NamedProperty {
  public FilesIntact() {
    super(
        "files-intact",
        "The journals and backups of an honest node pass 'adn journal verify' and 'adn backup verify', unless a fault has damaged its disk. The output of a command that has succeeded survives a power cut.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.FilesVerified e when !run.operations().isFaulty(e.node()) -> {
        findings.checked();
        if (e.exitCode() != ExitCode.DONE) {
          findings.violation(
              "On %s, 'adn %s' exited with code %s: %s."
                  .formatted(
                      e.node(),
                      e.command(),
                      e.exitCode(),
                      FindingPhrases.withoutFinalPeriod(e.complaint())),
              e.node());
        }
      }
      case Event.OutputSought e -> {
        findings.checked();
        if (!e.exists()) {
          findings.violation(
              "On %s, %s had succeeded, but a power cut lost %s."
                  .formatted(e.node(), e.command(), e.file()),
              e.node());
        }
      }
      default -> {}
    }
  }
}

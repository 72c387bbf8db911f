package org.alphadelta.chaos.check.verdict;

import java.util.Optional;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Signatures;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.protocol.consensus.message.OwnMessage;

/** Reports edited lines as a violation, and missing lines as a reason for doubt. */
final class HistoryIntact extends NamedProperty.GapTolerant {
  private long expected;
  private Optional<Long> firstGap = Optional.empty();

  HistoryIntact() {
    super(
        "history-intact",
        "No line of the history has been altered. Missing or unreadable lines, or an interruption, make the verdict unknown.");
  }

  boolean hasGap() {
    return firstGap.isPresent();
  }

  /** Says why another property could not be checked to the end. */
  String describeSkippedCheck() {
    return "It was not checked after entry "
        + firstGap.orElse(0L)
        + ", where the history is damaged.";
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    findings.checked();
    if (event instanceof Event.LineAltered altered) {
      recordGap();
      reportAlteredLine(altered, run, findings);
    } else if (event instanceof Event.LineUnreadable(long line, String reason)) {
      recordGap();
      findings.unknown(
          "Line "
              + line
              + " of the history cannot be read: "
              + FindingPhrases.withoutFinalPeriod(reason)
              + ".");
    } else if (run.entryIndex() != expected) {
      recordGap();
      findings.unknown(
          "The history has a gap: entry %s stands in the place of entry %s."
              .formatted(run.entryIndex(), expected));
    } else if (expected == 0 && !(event instanceof Event.RunStarted)) {
      recordGap();
      findings.unknown("The history does not begin with the start of a run.");
    }
    expected = run.entryIndex() + 1;
  }

  private void recordGap() {
    firstGap = firstGap.or(() -> Optional.of(expected));
  }

  private static void reportAlteredLine(
      Event.LineAltered altered, RunFacts run, PropertyFindings findings) {
    String line = "Line " + altered.line() + " of the history was altered: ";
    Event claim = altered.claim().orElse(altered);
    Optional<Transmission> sent =
        claim instanceof Event.RuleFired fired
            ? fired.subject()
            : Optional.ofNullable(claim instanceof Event.MessageSent e ? e.transmission() : null);
    if (sent.flatMap(Transmission::position).isEmpty()) {
      findings.violation(line + "it does not match its digest.");
      return;
    }
    ChainName chain = sent.get().chain().orElseThrow();
    OwnMessage message =
        Signatures.primarySignaturesOf(sent.get().consensus().orElseThrow()).getFirst();
    boolean forged = run.has(chain) && !run.chain(chain).votes().isValid(message);
    String signer = run.nameOf(message.author());
    findings.violation(
        chain,
        message.position().height(),
        "%sit shows %s by %s, which does not match the line's digest%s"
            .formatted(
                line,
                FindingPhrases.describeMessage(chain, message),
                signer,
                forged ? " or the signature." : "."),
        signer);
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    if (expected == 0) {
      findings.unknown("The history is empty.");
    } else if (run.endCause().isEmpty()) {
      findings.unknown(
          "The history breaks off after entry "
              + run.entryIndex()
              + ", before the end of the run.");
    }
  }
}

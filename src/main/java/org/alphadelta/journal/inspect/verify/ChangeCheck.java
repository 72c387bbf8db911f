package org.alphadelta.journal.inspect.verify;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.protocol.governance.ValidatorChanges;
import org.alphadelta.protocol.governance.governor.ChangeEvent;
import org.alphadelta.protocol.governance.governor.ChangeEvent.ChangeClosed;
import org.alphadelta.protocol.governance.governor.ChangeEvent.ChangeEffective;
import org.alphadelta.protocol.governance.governor.ChangeEvent.ChangeProposed;
import org.alphadelta.protocol.governance.governor.ChangeEvent.ChangeScheduled;
import org.alphadelta.protocol.governance.governor.ChangeEvent.DeltaFollowed;
import org.alphadelta.protocol.governance.governor.ChangeEvent.Own;
import org.alphadelta.protocol.governance.governor.ChangeEvent.Step;

/**
 * Checks the journal stream {@code validators}. The steps of each change must be in a possible
 * order, and {@link #compareWithAlphaState} holds them against the chain.
 */
final class ChangeCheck implements SemanticCheck {

  private final Map<Hash, List<RecordedEvent<Step>>> steps = new TreeMap<>();
  private final Map<Hash, RecordedEvent<DeltaFollowed>> closings = new TreeMap<>();

  @Override
  public void checkEvent(JournalRecord record, Canonical event, Consumer<String> wrong) {
    if (event instanceof ChangeEvent change) {
      switch (change) {
        case Own decision -> {}
        case Step step -> {
          if (!isValidNextStep(findLastStep(step.id()), step)) {
            wrong.accept("this step of change " + step.id() + " cannot follow the steps before it");
          }
          steps
              .computeIfAbsent(step.id(), first -> new ArrayList<>())
              .add(new RecordedEvent<>(record.id(), step));
        }
        case DeltaFollowed delta -> {
          if (closings.put(delta.id(), new RecordedEvent<>(record.id(), delta)) != null
              || findLastStep(delta.id()).filter(ChangeEffective.class::isInstance).isEmpty()) {
            wrong.accept(
                "Delta follows change " + delta.id() + " twice, or before it is effective");
          }
        }
      }
    }
  }

  private Optional<Step> findLastStep(Hash change) {
    return Optional.ofNullable(steps.get(change)).map(recorded -> recorded.getLast().event());
  }

  private static boolean isValidNextStep(Optional<Step> last, Step next) {
    if (last.isEmpty() || next instanceof ChangeProposed) {
      return last.isEmpty() && next instanceof ChangeProposed;
    }
    Step before = last.get();
    return before.height() <= next.height()
        && !(before instanceof ChangeClosed || before instanceof ChangeEffective)
        && (before instanceof ChangeScheduled) == (next instanceof ChangeEffective);
  }

  /**
   * Compares the events of one chain with its stored state. The journal may be behind that state.
   */
  void compareWithAlphaState(
      Hash chain,
      ValidatorChanges changes,
      CommitteeHistory committees,
      HeldChain alpha,
      Findings findings) {
    for (List<RecordedEvent<Step>> recorded : steps.values()) {
      Step first = recorded.getFirst().event();
      if (!first.chain().equals(chain)) {
        continue;
      }
      List<Step> real =
          changes
              .get(first.id())
              .map(one -> ChangeEvent.steps(chain, one, committees))
              .orElse(List.of());
      for (int i = 0; i < recorded.size(); i++) {
        Step step = recorded.get(i).event();
        long block = step.place().height();
        if (i >= real.size() && block > alpha.height()) {
          alpha.reportMissingBlock(recorded.get(i).at(), block, true, findings);
        } else if (i >= real.size() || !real.get(i).equals(step)) {
          findings.addWrong(
              recorded.get(i).at(),
              "the chain's state does not have this step of change " + step.id());
        }
      }
    }
  }

  /**
   * Compares the closing blocks of one chain with {@code delta}, the committees that Delta stores.
   */
  void compareWithDeltaCommittees(
      Hash chain,
      ValidatorChanges changes,
      CommitteeHistory delta,
      HeldChain held,
      Findings findings) {
    for (RecordedEvent<DeltaFollowed> closing : closings.values()) {
      DeltaFollowed event = closing.event();
      if (event.chain().equals(chain)) {
        changes
            .get(event.id())
            .flatMap(change -> changes.lastDeltaHeightBeforeChange(change, delta))
            .ifPresentOrElse(
                height -> {
                  if (height != event.closingHeight()) {
                    findings.addWrong(
                        closing.at(),
                        "Delta followed this change with block "
                            + height
                            + ", not "
                            + event.closingHeight());
                  }
                },
                () -> {
                  if (event.closingHeight() > held.height()) {
                    held.reportMissingBlock(closing.at(), event.closingHeight(), true, findings);
                  } else if (changes.get(event.id()).isPresent()) {
                    findings.addWrong(closing.at(), "Delta has not followed this change");
                  }
                });
      }
    }
  }
}

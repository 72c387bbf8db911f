package org.alphadelta.journal.inspect.explain;

import java.util.List;
import java.util.Optional;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;

/**
 * Cites the admin events about a proposal or a change. A script may repeat a request without end,
 * so a story cites only the first ones. Accepted outcomes have a limit of their own, so that
 * refusals cannot hide who has voted.
 */
final class CitedRequests {
  static final int MAX_OF_A_KIND = 20;

  private final Story.Draft draft;
  private long accepted;
  private long others;
  private long omitted;
  private Optional<EventId> lastOmitted = Optional.empty();

  CitedRequests(Story.Draft draft) {
    this.draft = draft;
  }

  void addSentenceOrCountOmitted(JournalRecord record, AdminEvent event) {
    boolean isAccepted = event instanceof AdminEvent.AdminOutcome outcome && outcome.isAccepted();
    if ((isAccepted ? ++accepted : ++others) <= MAX_OF_A_KIND) {
      draft.addSentence(record);
    } else {
      omitted++;
      lastOmitted = Optional.of(record.id());
    }
  }

  /** Says how many events were not cited, if any. */
  void addOmittedCountSentence() {
    lastOmitted.ifPresent(
        last ->
            draft.addSentence(
                "Further events of admin requests about it are left out, "
                    + omitted
                    + " in all. 'adn journal show "
                    + last.stream()
                    + "' lists them.",
                List.of(last)));
  }
}

package org.alphadelta.operator.forensics;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.journal.inspect.verify.SemanticCheck;
import org.alphadelta.operator.access.CommandContext;

/** Finds the chains that a validator has begun to leave in an upgrade, and must still close. */
public final class UnclosedSources {
  private UnclosedSources() {}

  /**
   * Returns their Alpha genesis hashes, from the journal of a home. Fails with exit code 3 if the
   * journal is damaged.
   */
  public static Set<Hash> readFromJournal(Path home, CommandContext context) throws IOException {
    Journal journal = Journal.ofHome(home, context);
    if (journal.isDamaged()) {
      throw OperatorError.no("The journal is damaged. Run 'adn journal verify'.");
    }
    List<SemanticCheck> checks = context.checks().stream().map(Supplier::get).toList();
    Timeline.of(
            journal.source(),
            Streams.withoutEarlier(Streams.withoutAudit(journal.source().streams())))
        .forEachEvent(
            context.codecs(),
            (record, event) ->
                checks.forEach(check -> check.checkEvent(record, event, reportedByVerify -> {})));
    return checks.stream()
        .flatMap(check -> check.unclosedSourceChains().stream())
        .collect(Collectors.toSet());
  }
}

package org.alphadelta.chaos.check.node;

import com.google.common.collect.Comparators;
import com.google.common.collect.Table;
import com.google.common.collect.TreeBasedTable;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.Sighting;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.protocol.consensus.message.Position;

/**
 * Compares a cluster's database with the signatures that have left its machines. It needs no
 * conflict, which a forgetful validator seldom has the bad luck to sign.
 */
public final class DatabaseRemembers extends NamedProperty {
  private final Table<String, ChainName, Position> released = TreeBasedTable.create();

  /** The first reading of each database after its last restore. */
  private final Map<String, Event.SeatRead> restored = new HashMap<>();

  /** A reading of each database that a restore has left without a released signature. */
  private final Map<String, Event.SeatRead> rolledBack = new HashMap<>();

  public DatabaseRemembers() {
    super(
        "database-remembers",
        "The database of a simulated cluster without a remote signer has every released signature. After a rollback, nothing is signed until a recovery has brought them back.");
  }

  @Override
  public void onSignature(Sighting sighting, RunFacts run, PropertyFindings findings) {
    if (sighting.valid() && !run.scenario().network().clustered().isEmpty()) {
      released
          .row(run.nameOf(sighting.message().author()))
          .merge(sighting.chain(), sighting.message().position(), Comparators::max);
    }
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (!(event instanceof Event.SeatRead read)
        || run.operations().stage().hasSigner(read.node())) {
      return;
    }
    findings.checked();
    String node = read.node();
    Optional<String> missing = findMissingSignature(read);
    Event.SeatRead copy = restored.get(node);
    if ((copy == null ? 0 : copy.restores()) != read.restores()) {
      copy = read;
      restored.put(node, read);
      rolledBack.remove(node);
    }
    // Without relays, a signature from before the restore is seen only when its block is reported.
    if (copy != null && copy.recovery() == read.recovery() && copy.stored().equals(read.stored())) {
      missing.ifPresent(any -> rolledBack.put(node, read));
    }
    Event.SeatRead first = rolledBack.get(node);
    if (first == null || first.recovery() != read.recovery()) {
      rolledBack.remove(node);
      missing.ifPresent(
          what ->
              findings.violation(
                  node + " has released " + what + ", which its database lacks.",
                  run.evidence().describeDatabase(read),
                  node));
    } else if (!read.paused() && !read.stored().equals(first.stored())) {
      findings.violation(
          node + " signed on a database that had lost signatures, without a recovery.",
          run.evidence().describeDatabase(read),
          node);
    }
  }

  private Optional<String> findMissingSignature(Event.SeatRead read) {
    return released.row(read.node()).entrySet().stream()
        .filter(
            sent ->
                read.stored().stream()
                    .noneMatch(
                        one ->
                            one.chain() == sent.getKey()
                                && one.position().compareTo(sent.getValue()) >= 0))
        .findFirst()
        .map(sent -> sent.getValue() + " on " + FindingPhrases.describeChain(sent.getKey()));
  }
}

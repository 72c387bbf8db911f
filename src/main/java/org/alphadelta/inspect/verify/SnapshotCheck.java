package org.alphadelta.inspect.verify;

import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorState;
import org.alphadelta.inspect.read.StateJson;
import org.alphadelta.journal.GovernorSnapshot;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.LinkChain;
import org.alphadelta.journal.Streams;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.ListFile;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.store.disk.StoreDamage;

/**
 * Compares the stored snapshot of the governor actor's state with the state that results from
 * replaying the journal. A snapshot of a different journal is ignored, because the node discards it
 * on start.
 */
final class SnapshotCheck implements SemanticCheck {
  private Optional<Claim> awaited = Optional.empty();
  private Optional<StoreDamage> damage = Optional.empty();
  private GovernorState replayed = GovernorState.EMPTY;

  SnapshotCheck(HomeLayout home) {
    try {
      awaited =
          new ListFile(new ReadOnlyDisk(), home.snapshots().resolve(Streams.GOVERNOR))
              .read(GovernorSnapshot::decode)
              .map(Claim::of);
    } catch (StoreDamage found) {
      damage = Optional.of(found);
    }
  }

  /**
   * The parts of a stored snapshot that are needed to verify it: the hash of the last journal
   * record that it covers, and a hash of the governor state in it. The state itself is not kept, to
   * save memory.
   */
  private record Claim(Hash link, Hash state) {
    static Claim of(GovernorSnapshot snapshot) {
      return new Claim(snapshot.position().link(), digest(snapshot.state()));
    }
  }

  private static Hash digest(GovernorState state) {
    return StateJson.hash(LinkChain.start(Streams.GOVERNOR), state);
  }

  @Override
  public void see(JournalRecord record, Canonical event, Consumer<String> wrong) {
    if (awaited.isEmpty() || !(event instanceof GovernorEvent governor)) {
      return;
    }
    replayed = replayed.after(governor);
    if (record.link().equals(awaited.get().link())) {
      if (!digest(replayed).equals(awaited.get().state())) {
        wrong.accept(
            "snapshots/governor differs from the state that the events up to here "
                + "produce; delete that file");
      }
      awaited = Optional.empty();
    }
  }

  @Override
  public void end(Objections objections) {
    damage.ifPresent(objections::damaged);
  }
}

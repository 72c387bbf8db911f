package org.alphadelta.signer.store;

import java.io.IOException;
import java.util.Optional;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.FollowedCommittee;

/** The two files of a {@link GuardState}, which no other process may write. Not thread-safe. */
public final class ChainFiles {
  private final Disk disk;
  private final HomeLayout home;
  private final FileSignState records;
  private final FollowedCommittee followed;
  private Optional<GuardState> current;

  /** Opens the files if they exist. Throws {@code StoreDamage} if one is damaged. */
  public ChainFiles(Disk disk, HomeLayout home, ChainId chain, ValidatorId validator) {
    this.disk = disk;
    this.home = home;
    this.records = new FileSignState(disk, home, chain, validator);
    this.followed = new FollowedCommittee(disk, home, chain);
    try {
      this.current = records.load().map(record -> new GuardState(record, followed.read()));
    } catch (IOException failure) {
      throw new DiskFailure("read", records.path(), failure);
    }
  }

  public Optional<GuardState> read() {
    return current;
  }

  /** Returns whether writing this state changes only one file, and so is atomic. */
  static boolean isOneWrite(Optional<GuardState> current, GuardState next) {
    return current
        .filter(
            now -> now.lastChange().equals(next.lastChange()) || now.record().equals(next.record()))
        .isPresent();
  }

  /** Durably writes the parts that have changed. A signature takes one sync. */
  public void write(GuardState next) {
    if (!current.map(GuardState::record).equals(Optional.of(next.record()))) {
      writeRecord(next.record());
    }
    if (!current.flatMap(GuardState::lastChange).equals(next.lastChange())) {
      next.lastChange().ifPresent(followed::write);
    }
    // The committee of a chain whose record was lost still counts.
    current =
        Optional.of(current.isPresent() ? next : new GuardState(next.record(), followed.read()));
  }

  /** The file refuses to move backwards. A recovery may only replace a stub or a last message. */
  private void writeRecord(SignRecord next) {
    try {
      if (current
          .map(GuardState::record)
          .map(now -> now.isRemoteSignerStub() || now.withoutLastMessageIfInMemory().equals(next))
          .orElse(true)) {
        records.close();
        FileSignState.overwrite(disk, home, next);
        var unused = records.load(); // opening syncs, which the next vote should not wait for
      } else {
        records.store(next);
      }
    } catch (IOException failure) {
      throw new DiskFailure("write", records.path(), failure);
    }
  }

  public void close() {
    records.close();
  }
}

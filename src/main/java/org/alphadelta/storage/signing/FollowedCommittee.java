package org.alphadelta.storage.signing;

import java.util.Optional;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * The file in which a remote signer keeps the last validator change or split that it has verified
 * on a chain. Keys that have left can therefore never lead it along another history.
 */
public final class FollowedCommittee {
  private final CheckedFile file;

  public FollowedCommittee(Disk disk, HomeLayout home, ChainId chain) {
    this.file =
        new CheckedFile(
            disk,
            home.signing().resolve(chain.genesis().hex() + ".committee"),
            CommitteeChange.MAX_BYTES);
  }

  /**
   * Returns the last change, or empty if the founders are the newest known committee.
   *
   * @throws StoreDamage if the file is damaged
   */
  public Optional<CommitteeChange> read() {
    return file.readOrThrow(CommitteeChange.CODEC);
  }

  /** Stores a change that the caller has verified, atomically and durably. */
  public void write(CommitteeChange change) {
    file.replace(change.canonical());
  }
}

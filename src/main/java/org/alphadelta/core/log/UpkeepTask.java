package org.alphadelta.core.log;

import org.alphadelta.core.Labeled;

/**
 * Work whose failure does not stop a node, but may last until its operator acts. A label is the
 * subject of a condition, and has a row in docs/runbooks/resources.md#a-task-fails.
 */
public enum UpkeepTask implements Labeled {
  PRUNING(LogCode.STORAGE_PRUNING_FAILED, "old blocks cannot be deleted"),
  COLLECTION(LogCode.STORAGE_PRUNING_FAILED, "old states cannot be deleted"),
  INDEXING(LogCode.STORAGE_INDEXING_FAILED, "blocks cannot be indexed"),
  PRUNED_IDS(LogCode.STORAGE_PRUNED_IDS_LOST, "ids of pruned transactions are lost"),
  SNAPSHOT(LogCode.STORAGE_SNAPSHOT_SKIPPED, "the last snapshot was not written"),
  VALIDATOR_CHANGES(
      LogCode.STORAGE_SNAPSHOT_SKIPPED, "the validator changes cannot be written for peers"),
  INHERITANCE(
      LogCode.STORAGE_INHERITANCE_POSTPONED, "inherited accounts cannot be written for peers"),
  ADDRESSES(LogCode.PEER_ADDRESS_FILE, "the validators' addresses cannot be saved"),
  HISTORIES(LogCode.STORAGE_WRITE_FAILED, "verified validator changes cannot be saved"),
  UPGRADE_FILES(
      LogCode.STORAGE_WRITE_FAILED, "a parameter file or an upgrade certificate cannot be stored"),
  ACCOUNTS(LogCode.STORAGE_WRITE_FAILED, "the accounts of a new chain cannot be stored"),
  EVIDENCE(LogCode.STORAGE_WRITE_FAILED, "the proof of a rival upgrade or history cannot be saved"),
  SERVING(LogCode.STORAGE_READ_FAILED, "a file that a peer asks for cannot be read"),
  TOKENS(LogCode.HTTP_TOKENS_UNREADABLE, "no named admin token works"),
  ARCHIVE(LogCode.NODE_ARCHIVE_STOPPED, "the archive does not run");

  private final LogCode logCode;
  private final String trouble;

  UpkeepTask(LogCode logCode, String trouble) {
    this.logCode = logCode;
    this.trouble = trouble;
  }

  LogCode logCode() {
    return logCode;
  }

  /** Returns what is wrong while the task fails, as the beginning of a sentence. */
  public String trouble() {
    return trouble;
  }
}

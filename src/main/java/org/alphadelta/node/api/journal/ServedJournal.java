package org.alphadelta.node.api.journal;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.VerificationReport;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

/** A journal that is served over HTTP. Its methods may block, and must be thread-safe. */
public interface ServedJournal {
  /** Returns whether this process is the node that writes the journal. */
  boolean isLive();

  /** Returns the last sequence number of each stream, without reading any record. */
  SortedMap<String, Long> lastSequences();

  /** Returns the records, at least up to the present {@link #lastSequences}. */
  RecordSource records();

  /** Returns codecs that name validators by their addresses. */
  EventCodecs codecs();

  /** Verifies {@code records}, which is a view of {@link #records}. */
  VerificationReport verify(RecordSource records);

  /** Returns whether {@link #verify} also checks the other files of the home. */
  default boolean verifiesHome() {
    return false;
  }

  /** Returns one sentence for each problem that was found when the journal was opened. */
  default List<String> problems() {
    return List.of();
  }

  /** Returns the status of the node that writes the journal, if it is this process. */
  default Optional<NodeStatus> status() {
    return Optional.empty();
  }

  /** Returns the certificates of the upgrades that have led to that node's chains, oldest first. */
  default List<UpgradeCertificate> certificates() {
    return List.of();
  }
}

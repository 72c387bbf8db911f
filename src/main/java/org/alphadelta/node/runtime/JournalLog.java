package org.alphadelta.node.runtime;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.core.log.LogLine;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.JournalRecord;

/**
 * Logs each new journal record with the sentence that {@code adn journal show} shows for it. This
 * gives every step of joining, of governance and of an upgrade one line, which a restart does not
 * repeat.
 *
 * @param network the network that the node runs now, which determines the form of addresses
 * @param names replace the addresses of validators
 */
public record JournalLog(
    EventCodecs codecs, Supplier<NetworkId> network, Supplier<ValidatorNames> names)
    implements Consumer<JournalRecord> {
  /** The areas of the log that are not named like their journal stream. */
  private static final Map<String, String> AREAS =
      Map.of("governor", "governance", "ratifier", "governance", "succession", "upgrade");

  /** The stop is logged where it happens, because the journal may be what has failed. */
  private static final Set<LogCode> LOGGED_ELSEWHERE = Set.of(LogCode.NODE_STOPPED);

  /**
   * Returns the code of an event type such as {@code governor.vote-cast.1}, if it is logged here.
   */
  public static Optional<LogCode> codeOf(String manifest) {
    String stream = manifest.substring(0, manifest.indexOf('.'));
    return LogCode.of(AREAS.getOrDefault(stream, stream) + "." + EventCodecs.kindOf(manifest))
        .filter(code -> !LOGGED_ELSEWHERE.contains(code));
  }

  @Override
  public void accept(JournalRecord record) {
    codeOf(record.manifest()).ifPresent(code -> log(code, record));
  }

  private void log(LogCode code, JournalRecord record) {
    LogLine line = code.with("stream", record.stream()).with("sequence", record.sequence());
    record
        .correlation()
        .map(
            about ->
                line.with(
                    switch (about.subject()) {
                      case JOIN -> "genesis";
                      case CHANGE -> "change";
                      case PROPOSAL, UPGRADE -> "proposal";
                    },
                    about.id().hex()))
        .orElse(line)
        .log("{}", names.get().nameAddressesIn(codecs.withNetwork(network.get()).describe(record)));
  }
}

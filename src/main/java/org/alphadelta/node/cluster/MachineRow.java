package org.alphadelta.node.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.alphadelta.node.chain.monitor.MemberHeights;
import org.alphadelta.protocol.wire.ListenAddress;
import org.jspecify.annotations.Nullable;

/**
 * One machine's last heartbeat, as the table {@code machine} has it. Maps are keyed by genesis
 * hash, in hex.
 *
 * @param process a random id of its process; empty after a clean stop
 * @param beat the number of its heartbeats, over all its processes
 * @param server the database server that received the heartbeat
 * @param trouble why it must not sign or is not ready to take over, or empty
 * @param votes the heights of its last votes
 * @param tried the heights of the chains when it last took the seat
 */
public record MachineRow(
    String name,
    String process,
    String nodeKey,
    long beat,
    String server,
    String host,
    int port,
    boolean joined,
    String trouble,
    Map<String, Long> heights,
    Map<String, Long> votes,
    Map<String, Long> tried,
    Progress progress) {
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  /**
   * A machine's own account of its work, by which the standbys judge a holder.
   *
   * @param stuck which of its actors or disks does not respond, or empty
   * @param busy whether it does long work that keeps it from voting, such as starting its term
   * @param isolated whether it is connected to too few validators for a quorum
   * @param hears the number of other validators that it is connected to
   * @param clockWrong whether its clock is far from theirs
   * @param replacedKey its newest validator key in hex, if the governors have replaced it, or empty
   */
  public record Progress(
      String stuck,
      boolean busy,
      boolean isolated,
      int hears,
      boolean clockWrong,
      String replacedKey,
      Map<String, MemberHeights.Duty> duties) {
    public Progress {
      stuck = Sql.toPrintable(stuck);
      duties =
          duties == null
              ? Map.of()
              : ImmutableMap.copyOf(Maps.filterValues(duties, Objects::nonNull));
    }

    static final Progress NONE = new Progress("", false, false, 0, false, "", Map.of());
  }

  public MachineRow {
    name = Sql.toPrintable(name);
    host = Sql.toPrintable(host);
    trouble = Sql.toPrintable(trouble);
    heights = filterValidHeights(heights);
    votes = filterValidHeights(votes);
    tried = filterValidHeights(tried);
    progress = Objects.requireNonNullElse(progress, Progress.NONE);
  }

  /** Returns empty if the machine does not listen, or if its row holds no valid address. */
  Optional<ListenAddress> address() {
    try {
      return port != 0 ? Optional.of(new ListenAddress(host, port)) : Optional.empty();
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  /** Leaves out the entries that are no height of a chain. */
  private static Map<String, Long> filterValidHeights(@Nullable Map<String, Long> heights) {
    return heights == null
        ? Map.of()
        : ImmutableMap.copyOf(
            Maps.filterEntries(
                heights, one -> one.getKey().matches("[0-9a-f]{64}") && one.getValue() != null));
  }

  /** Returns by how many blocks it is behind {@code others}, on the chains that it has. */
  long blocksBehind(Map<String, Long> others) {
    return heights.entrySet().stream()
        .mapToLong(own -> others.getOrDefault(own.getKey(), 0L) - own.getValue())
        .reduce(0, Math::max);
  }

  static <T> T parse(String json, Class<T> type) throws SQLException {
    try {
      return JSON.readValue(json, type);
    } catch (JsonProcessingException e) {
      throw new SQLException("cannot read the table adn.machine: " + e.getOriginalMessage(), e);
    }
  }

  static String toJson(Object value) {
    return JSON.valueToTree(value).toString();
  }
}

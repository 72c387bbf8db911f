package org.alphadelta.bench.measure;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.alphadelta.bench.load.RestConnection;
import org.alphadelta.bench.load.Senders;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.protocol.wire.FrameKind;

/** What some nodes together have exchanged with their peers, from their metrics and without TLS. */
public record PeerTraffic(Map<String, Double> counters) {
  private static final Pattern COUNTER =
      Pattern.compile(
          "adn_peer_(messages|message_bytes)_total\\{direction=\"(\\w+)\",kind=\"(.+)\"} (\\S+)");
  private static final String FRAMES_IN = "messages received ";
  private static final String FRAMES_OUT = "messages sent ";
  private static final String BYTES_IN = "message_bytes received ";
  private static final String BYTES_OUT = "message_bytes sent ";

  /** Every way in which a validator gets a proposal or the contents of a block. */
  private static final List<FrameKind> PROPOSALS =
      List.of(
          FrameKind.PROPOSAL,
          FrameKind.COMPACT_BODY,
          FrameKind.MISSING_REQUEST,
          FrameKind.MISSING_RESPONSE,
          FrameKind.VALUE_REQUEST,
          FrameKind.VALUE_RESPONSE,
          FrameKind.BLOCKS_RESPONSE);

  /**
   * The traffic of an average validator. Figures per transfer count what it has received, and
   * figures per block count the blocks of both chains.
   *
   * @param gossipCopies the bytes of gossip for each byte of a committed transfer
   */
  public record Report(
      BigDecimal receivedBytesPerTx,
      BigDecimal proposalBytesPerTx,
      BigDecimal gossipBytesPerTx,
      BigDecimal gossipCopies,
      BigDecimal receivedKbit,
      BigDecimal sentKbit,
      Map<String, BigDecimal> framesReceivedPerBlock,
      Map<String, BigDecimal> framesSentPerBlock) {}

  public static PeerTraffic scrape(List<LiveMember> nodes) throws IOException {
    StringBuilder all = new StringBuilder();
    for (LiveMember node : nodes) {
      try (RestConnection rest = new RestConnection(node.restPort())) {
        all.append(rest.fetchWithRetry("/metrics").utf8());
      }
    }
    return parse(all.toString());
  }

  public static PeerTraffic parse(String metrics) {
    return new PeerTraffic(
        COUNTER
            .matcher(metrics)
            .results()
            .collect(
                Collectors.toMap(
                    line -> line.group(1) + " " + line.group(2) + " " + line.group(3),
                    line -> Double.valueOf(line.group(4)),
                    Double::sum)));
  }

  /** Returns the traffic of one of {@code nodes} validators between two samples. */
  public static Report between(NetworkSample from, NetworkSample to, int nodes, long transfers) {
    Map<String, Double> each = new HashMap<>(to.traffic().counters());
    each.replaceAll(
        (name, now) -> (now - from.traffic().counters().getOrDefault(name, 0.0)) / nodes);
    PeerTraffic mean = new PeerTraffic(each);
    List<FrameKind> all = List.of(FrameKind.values());
    double gossip = mean.sum(BYTES_IN, List.of(FrameKind.TRANSACTIONS));
    double millis = 1e3 * to.processor().elapsedSeconds(from.processor());
    return new Report(
        Rounded.ratio(1, mean.sum(BYTES_IN, all), (double) transfers),
        Rounded.ratio(1, mean.sum(BYTES_IN, PROPOSALS), (double) transfers),
        Rounded.ratio(1, gossip, (double) transfers),
        Rounded.ratio(2, gossip, (double) transfers * Senders.BYTES),
        Rounded.ratio(0, Byte.SIZE * mean.sum(BYTES_IN, all), millis),
        Rounded.ratio(0, Byte.SIZE * mean.sum(BYTES_OUT, all), millis),
        mean.framesPerBlockByKind(FRAMES_IN, to.blocksSince(from)),
        mean.framesPerBlockByKind(FRAMES_OUT, to.blocksSince(from)));
  }

  private double sum(String counter, List<FrameKind> kinds) {
    return kinds.stream().mapToDouble(kind -> counters.getOrDefault(counter + kind, 0.0)).sum();
  }

  private Map<String, BigDecimal> framesPerBlockByKind(String counter, double blocks) {
    Map<String, BigDecimal> frames = new TreeMap<>();
    for (FrameKind kind : FrameKind.values()) {
      double count = sum(counter, List.of(kind));
      if (count > 0) {
        frames.put(kind.toString(), Rounded.ratio(2, count, blocks));
      }
    }
    return frames;
  }
}

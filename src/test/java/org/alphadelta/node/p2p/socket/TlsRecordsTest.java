package org.alphadelta.node.p2p.socket;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.alphadelta.node.p2p.Dialer;
import org.alphadelta.node.p2p.ListeningNode;
import org.alphadelta.node.p2p.budget.WorkBudget;
import org.alphadelta.protocol.wire.Cost;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsRecordsTest {
  private static final int SHORT = TlsRecords.HEADER_BYTES + 17;

  private final List<Long> charged = new ArrayList<>();
  private Duration debt = Duration.ZERO;
  private final TlsRecords records =
      new TlsRecords(
          work -> {
            charged.add(work);
            return debt;
          });

  private long work() {
    return charged.stream().mapToLong(Long::longValue).sum();
  }

  @Test
  void everyRecordIsChargedOnce() {
    Random random = new Random(1);
    long expected = 0;
    for (int i = 0; i < 100 * TlsRecords.PAID_TOGETHER; i++) {
      int length = random.nextInt(i % 10 == 0 ? 1 << 14 : 30);
      assertThat(records.chargeRecord(TlsRecords.HEADER_BYTES + length)).isZero();
      expected += Cost.tlsRecordNanos(length);
    }

    assertThat(work()).isEqualTo(expected);
  }

  @Test
  void doesNotThrottleAPeerWithFewRecords() {
    debt = Duration.ofHours(1);
    for (int i = 1; i < TlsRecords.PAID_TOGETHER; i++) {
      assertThat(records.chargeRecord(SHORT)).isZero();
    }
  }

  @Test
  void aSenderInDebtWaitsFirstAndIsChargedThen() {
    doesNotThrottleAPeerWithFewRecords();

    assertThat(records.chargeRecord(SHORT)).isEqualTo(debt);
    assertThat(records.isPaused()).isTrue();
    assertThat(work()).isZero();

    records.onPauseOver();
    assertThat(work()).isEqualTo(TlsRecords.PAID_TOGETHER * Cost.tlsRecordNanos(17));
  }

  @Tag("slow")
  @Test
  void throttlesOneByteRecordsToTheUntrustedBudget(@TempDir Path home) throws Exception {
    try (ListeningNode node = new ListeningNode(home, ListeningNode.Patience.USUAL);
        Dialer outsider = Dialer.established("127.0.0.1", node.port, Optional.empty())) {
      byte[] ping = Frames.encode(new PeerMessage.Ping(1)).toArray();
      int pings = 2_000 / ping.length;
      long start = System.nanoTime();
      for (int i = 0; i < pings * ping.length; i++) {
        outsider.write(ping[i % ping.length]);
      }
      for (int i = 0; i < pings; i++) {
        outsider.read(PeerMessage.Pong.class);
      }
      long work = pings * ping.length * Cost.tlsRecordNanos(100);
      long least = work * 1_000 / WorkBudget.cpuSharePermille(PeerClass.UNTRUSTED);
      assertThat(System.nanoTime() - start).isGreaterThan(least - 2 * WorkBudget.BURST_NANOS);
    }
  }
}

package org.alphadelta.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.alphadelta.bench.load.Latencies;
import org.alphadelta.bench.load.LoadGenerator;
import org.alphadelta.bench.load.RestConnection;
import org.alphadelta.bench.load.Senders;
import org.alphadelta.bench.load.Via;
import org.alphadelta.bench.load.WaitingChannel;
import org.alphadelta.bench.measure.LoadResult;
import org.alphadelta.bench.measure.NetworkSample;
import org.alphadelta.bench.measure.PeerTraffic;
import org.alphadelta.bench.measure.ProcessorTime;
import org.alphadelta.bench.measure.Rounded;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgreementBenchTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "agreement --window 0 | --window: found 0, expected 1 to 50000",
        "agreement --window 50 --accounts 49 | --accounts: found 49, expected 50",
        "agreement --stopped 2 | --stopped: found 2, expected 0 to 1",
        "agreement --then via=batch,window=1001 | --accounts: found 1000, expected 1001",
        "agreement --then validators=2 | --then: found validators=2, expected values of",
        "agreement --then via=p2p,remote | --remote and --await-answers need HTTP",
        "agreement --history 500 | A history takes long",
        "member --committee 1 | --committee: found 1, expected 2 to 100",
        "agreement --seconds 0 | --seconds: found 0, expected 1 to 3600",
        "agreement --validators 101 | --validators: found 101, expected 1 to 100",
      })
  void anInvalidOptionIsAOneLineUsageError(String command, String line) {
    StringWriter err = new StringWriter();
    int exitCode =
        BenchMain.commandLine().setErr(new PrintWriter(err, true)).execute(command.split(" "));
    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString()).startsWith("adn: " + line).hasLineCount(1);
  }

  @Test
  void reportHasTheKeysThatThePerformanceScriptReads() {
    String metrics =
        """
        adn_peer_message_bytes_total{direction="received",kind="proposal"} 1000.0
        adn_peer_message_bytes_total{direction="received",kind="transactions"} 4.0E4
        adn_peer_messages_total{direction="sent",kind="vote"} 24.0
        """;
    NetworkSample from =
        new NetworkSample(
            new ProcessorTime(0, 0, -1, 0), 0, 0, 0, 0, 0, PeerTraffic.parse(metrics));
    NetworkSample to =
        new NetworkSample(
            new ProcessorTime(0, 0, -1, 1_000_000_000),
            2,
            2,
            4,
            100,
            70_000,
            PeerTraffic.parse(metrics + metrics));
    LoadResult result =
        LoadResult.of(from, to, new LoadGenerator.Progress(100, 1, 0, 5, 9, 2, 1), 1);
    var measured =
        new LoadedNetwork.Measured(
            result,
            PeerTraffic.between(from, to, 1, 100),
            List.of(3),
            List.of(2),
            List.of(1),
            List.of(),
            List.of(),
            Rounded.to(2, 0.5),
            0,
            1);
    var phase = new AgreementBench.PhaseReport(measured, 5, Via.P2P, 2);
    var report = new AgreementBench.Report(phase, Optional.empty(), Map.of());
    assertThat(Json.write(report).utf8())
        .isEqualToIgnoringWhitespace(
            """
            {"tx_per_second":100.0,"blocks_per_second":2.0,"p50_ms":5.00,"p99_ms":9.00,
             "cpu_us_per_tx":0,"cores_per_validator":0.000,
             "syncs_per_block":1.00,"checks_per_tx":1.00,"written_bytes_per_tx":700,
             "validators_busy":0.00,"client_busy":0.00,"others_busy":null,
             "delta_blocks_per_second":2.0,"refused":1,"unsent":0,
             "blocks":2,"second_round_blocks":1,
             "traffic":{"received_bytes_per_tx":410.0,"proposal_bytes_per_tx":10.0,
              "gossip_bytes_per_tx":400.0,"gossip_copies":1.56,"received_kbit":328,"sent_kbit":0,
              "frames_received_per_block":{},"frames_sent_per_block":{"vote":6.00}},
             "resident_mb":[3],"resident_mb_each_30_s":[2],"anonymous_mb_each_30_s":[1],
             "warm_up_tx_per_second_each_30_s":[],"warm_up_written_bytes_per_tx_each_30_s":[],
             "collecting":0.50,"warm_up_s":0,"measured_s":1,"window":5,"via":"p2p","sync_delay_ms":2}
            """);
  }

  @Test
  void aPercentileIsAMeasuredDuration() {
    Latencies latencies = new Latencies();
    assertThat(latencies.percentileMillis(50)).isZero();
    for (int i = 100; i >= 1; i--) {
      latencies.add(i * 1_000_000L);
    }
    assertThat(List.of(latencies.percentileMillis(50), latencies.percentileMillis(99)))
        .containsExactly(50.0, 99.0);
  }

  /**
   * Idle and iowait time do not count, and guest time is already part of user time (see proc(5)).
   */
  @Test
  void machineCpuTimeExcludesIdleTime() {
    assertThat(ProcessorTime.parseBusyNanos("cpu  10 20 30 4000 500 6 7 8 9 10"))
        .isEqualTo((10 + 20 + 30 + 6 + 7 + 8) * 10_000_000L);
  }

  @Test
  void anAccountSendsItsNextTransferWhenTheOneBeforeIsDone() {
    ChainId chain =
        new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, Sha256.plain(Bytes.utf8("genesis")));
    Senders senders = new Senders(chain, Senders.accounts(2), 2);
    Senders.Transfer first = senders.nextTransfer().orElseThrow();
    Senders.Transfer second = senders.nextTransfer().orElseThrow();
    assertThat(first.node()).isNotEqualTo(second.node());
    assertThat(senders.nextTransfer()).isEmpty();
    senders.requeue(second);
    assertThat(senders.nextTransfer()).contains(second);
    senders.onCommitted(first);
    SignedTransaction next = senders.nextTransfer().orElseThrow().signed();
    assertThat(next.transaction().sender()).isEqualTo(first.signed().transaction().sender());
    assertThat(next.transaction().sequence()).isEqualTo(1);
    assertThat(next.canonical().length()).isEqualTo(Senders.BYTES);
  }

  @Test
  void signingAheadGivesTheSameTransfersAndNoMemoTwice() {
    ChainId chain = new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, Sha256.plain(Bytes.EMPTY));
    Senders ahead = new Senders(chain, Senders.accounts(4), 2);
    Senders late = new Senders(chain, Senders.accounts(4), 2);
    Set<Bytes> memos = new HashSet<>();
    for (int i = 0; i < 30; i++) {
      ahead.signAhead(i % 5 == 0 ? i : 0);
      Senders.Transfer transfer = late.nextTransfer().orElseThrow();
      assertThat(ahead.nextTransfer()).contains(transfer);
      ahead.onCommitted(transfer);
      late.onCommitted(transfer);
      memos.add(((Payload.TransferPublic) transfer.signed().transaction().payload()).memo());
    }
    assertThat(memos).hasSize(30);
  }

  @Test
  void aWaitingClientPollsOnlyWhatHasNoHeightAndCountsNoDroppedTransfer() throws IOException {
    ChainId chain = new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, Sha256.plain(Bytes.EMPTY));
    Senders senders = new Senders(chain, Senders.accounts(3), 1);
    List<SignedTransaction> batch =
        List.of(senders.signNthTransfer(0), senders.signNthTransfer(1), senders.signNthTransfer(2));
    try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        WaitingChannel channel =
            new WaitingChannel(new RestConnection(port.getLocalPort()), true, new AtomicBoolean());
        Socket node = port.accept()) {
      answer(node, "Server: older", "{'results':[{},{},{}]}");
      answer(node, "Preference-Applied: wait=5", "{'results':[{'height':'7'},{},{}]}");
      for (String status : List.of("pending", "included", "dropped")) {
        answer(node, "Server: newer", "{'status':'" + status + "'}");
      }
      node.shutdownOutput();

      assertThat(channel.send(batch)).isEmpty();
      assertThat(channel.areLastSentTransactionsFinal()).isFalse();
      assertThat(channel.send(batch)).containsExactly(batch.getLast());
      assertThat(channel.areLastSentTransactionsFinal()).isTrue();
    }
  }

  private static void answer(Socket node, String header, String json) throws IOException {
    String head =
        "HTTP/1.1 202 OK\r\n" + header + "\r\nContent-Length: " + json.length() + "\r\n\r\n";
    node.getOutputStream().write(Bytes.utf8(head + json.replace('\'', '"')).toArray());
  }
}

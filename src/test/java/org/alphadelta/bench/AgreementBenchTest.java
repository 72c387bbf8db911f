package org.alphadelta.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.ledger.SignedTransaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AgreementBenchTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "agreement --window 0 | --window: found 0, expected 1 to 50000",
        "agreement --window 50 --accounts 49 | --accounts: found 49, expected 50 (--window, each"
            + " transfer has its account) to 1000000",
        "agreement --bytes 96 | --bytes: found 96, expected 200 to 1024",
        "agreement --then 5 | --then: found 5, expected a load like 1000,p2p,256",
        "floor --seconds 0 | --seconds: found 0, expected 1 to 3600",
        "floor --validators 101 | --validators: found 101, expected 1 to 100",
        "floor --bytes 96 | --bytes: found 96, expected 97 to 36864"
      })
  void aLoadThatCannotBeIsAMistakeOfOneLine(String command, String line) {
    StringWriter err = new StringWriter();
    int exitCode =
        BenchMain.commandLine().setErr(new PrintWriter(err, true)).execute(command.split(" "));
    assertThat(exitCode).isEqualTo(2);
    assertThat(err.toString()).isEqualToIgnoringNewLines(line);
  }

  @Test
  void aPercentileIsAMeasuredDuration() {
    Latencies latencies = new Latencies();
    assertThat(latencies.percentile(50)).isZero();
    for (int i = 100; i >= 1; i--) {
      latencies.add(i * 1_000_000L);
    }
    assertThat(List.of(latencies.percentile(50), latencies.percentile(99)))
        .containsExactly(50.0, 99.0);
  }

  /** The line of proc(5): idle and waiting time are none, guests are counted in user time. */
  @Test
  void processorTimeOfTheMachineLeavesOutWhatWasIdle() {
    assertThat(ProcessorTime.busy("cpu  10 20 30 4000 500 6 7 8 9 10"))
        .isEqualTo((10 + 20 + 30 + 6 + 7 + 8) * 10_000_000L);
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 256, 1024})
  void anAccountSendsItsNextTransferWhenTheOneBeforeIsDone(int bytes) {
    ChainId chain =
        new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, Sha256.plain(Bytes.utf8("genesis")));
    Senders senders = new Senders(chain, Senders.accounts(2), 2);
    Senders.Transfer first = senders.next(bytes).orElseThrow();
    Senders.Transfer second = senders.next(bytes).orElseThrow();
    assertThat(first.node()).isNotEqualTo(second.node());
    assertThat(senders.next(bytes)).isEmpty();
    senders.takeBack(second);
    assertThat(senders.next(bytes)).contains(second);
    senders.done(first);
    SignedTransaction next = senders.next(bytes).orElseThrow().signed();
    assertThat(next.transaction().sender()).isEqualTo(first.signed().transaction().sender());
    assertThat(next.transaction().sequence()).isEqualTo(1);
    assertThat(next.canonical().length()).isEqualTo(bytes);
  }

  @Test
  @Tag("slow")
  void everyPartOfTheFloorHasALimit() throws IOException {
    assertThat(new PartLimits(Duration.ofMillis(5)).measure())
        .hasSize(6)
        .allSatisfy(limit -> assertThat(limit.asDouble()).isPositive());
  }
}

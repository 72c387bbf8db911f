package org.alphadelta.bench.floor;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.alphadelta.bench.load.Senders;
import org.alphadelta.bench.measure.ProcessorTime;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.storage.leveldb.NativeLibrary;

/**
 * The process of one validator in the baseline benchmark ({@link Floor}). The process prints its
 * {@link Result} when its measurement is over. It keeps running until it is killed, because the
 * other validators may still need its votes.
 */
record FloorValidator(FloorRound round, BlockingQueue<FloorMessage> inbox) {
  private static final long POLL_MILLIS = 100;
  private static final long TIMEOUT_SECONDS = 120;

  /**
   * CPU time and disk syncs are per block. The median runs from the start of a height until its
   * block is durable.
   */
  record Result(double blocksPerSecond, double cpuMicros, double syncs, double p50Millis) {}

  /**
   * Runs a validator. The arguments are its index, all ports, transactions per block, warm-up
   * seconds, measured seconds and a directory.
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    NativeLibrary.unpack(Ed25519::loadNative);
    int self = Digits.toInt(arguments[0]);
    List<Integer> ports = Arrays.stream(arguments[1].split(",")).map(Digits::toInt).toList();
    List<KeyPair> keys = Senders.accounts(ports.size());

    Bytes block = FloorBlock.of(Digits.toInt(arguments[2]), self);
    BlockingQueue<FloorMessage> inbox = new LinkedBlockingQueue<>();
    FloorLinks links = FloorLinks.connect(self, ports, keys.get(self), inbox);
    FloorRound round =
        new FloorRound(
            self,
            keys,
            block,
            Path.of(arguments[5]),
            message -> {
              links.broadcast(message);
              if (message.step() == FloorMessage.Step.PROPOSE) {
                inbox.add(message);
              }
            });
    new FloorValidator(round, inbox).run(Digits.toInt(arguments[3]), Digits.toInt(arguments[4]));
  }

  private void run(int warmUp, int seconds) throws IOException, InterruptedException {
    round.start();
    runConsensus(warmUp);
    long blocks = round.height();
    long syncs = round.syncs();
    round.latencies().clear();
    ProcessorTime before = readCpuTime();
    runConsensus(seconds);
    ProcessorTime after = readCpuTime();
    Result result =
        new Result(
            (round.height() - blocks) / after.elapsedSeconds(before),
            after.usedCpuMicros(before) / (round.height() - blocks),
            (double) (round.syncs() - syncs) / (round.height() - blocks),
            round.latencies().percentileMillis(50));
    System.out.println(Json.write(result).utf8());
    while (true) {
      round.onMessage(inbox.take());
    }
  }

  private static ProcessorTime readCpuTime() throws IOException {
    return ProcessorTime.of(List.of(ProcessHandle.current().pid()));
  }

  /**
   * Runs consensus for the given time, or longer if no block has been decided by then. The first
   * block can be slow when many validators share few cores.
   */
  private void runConsensus(int seconds) throws InterruptedException {
    MonotonicClock clock = MonotonicClock.system();
    long begun = clock.nanos();
    long height = round.height();
    while (clock.nanos() - begun < TimeUnit.SECONDS.toNanos(seconds) || round.height() == height) {
      if (clock.nanos() - begun > TimeUnit.SECONDS.toNanos(seconds + TIMEOUT_SECONDS)) {
        throw new IllegalStateException("the baseline validators did not decide a block in time");
      }
      FloorMessage next = inbox.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
      if (next != null) {
        round.onMessage(next);
      }
    }
  }
}

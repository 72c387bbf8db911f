package org.alphadelta.bench;

import com.google.common.base.Splitter;
import org.alphadelta.bench.load.Via;
import org.alphadelta.core.OperatorError;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code adn bench agreement} that can change while its network runs. */
final class Phase {
  private static final int MAX_WINDOW = 50_000;
  private static final int MAX_RATE = 100_000;
  private static final int MAX_SIGNED = 1_000_000;
  private static final int MAX_READERS = 64;
  private static final int MAX_SYNC_DELAY_MILLIS = 1_000;

  @Mixin final RunOptions run = new RunOptions();

  @Option(
      names = "--window",
      description = "Number of transfers in flight at once (default: ${DEFAULT-VALUE}).")
  int window = 50;

  @Option(
      names = "--via",
      description =
          "How transfers reach the validators: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  Via via = Via.REST;

  @Option(
      names = "--sync-delay-ms",
      description =
          "Make each disk sync of a validator this much slower, but not those of the baseline. "
              + "Delaying and counting syncs need Linux and a C compiler (default: ${DEFAULT-VALUE}).")
  int syncDelayMillis;

  @Option(
      names = "--rate",
      description =
          "Submit this many transfers a second instead of keeping --window in flight. Each account still has at most one in flight.")
  int rate;

  @Option(
      names = "--remote",
      description =
          "Connect from loopback addresses that the nodes treat as other hosts. Needs Linux.")
  boolean isRemote;

  @Option(
      names = "--await-answers",
      description =
          "Ask the nodes to answer a post when its transfers are final, and read no blocks if they do.")
  boolean waits;

  @Option(
      names = "--sign-ahead",
      description =
          "Number of transfers to sign before the load begins (default: ${DEFAULT-VALUE}).")
  int signAhead;

  @Option(names = "--senders", description = "Let only this many accounts send (default: all).")
  int senders = AgreementBench.MAX_SENDERS;

  @Option(
      names = "--readers",
      description =
          "Send no transfers. Let this many clients read balances with proofs from one node.")
  int readers;

  @Option(
      names = "--await-collection",
      paramLabel = "SECONDS",
      description =
          "Before the warm-up, keep up the load for at most about this long, until half of the validators collect old states. Needs Linux.")
  int collectionWait;

  @Option(
      names = "--slow-down",
      description =
          "First let a network with fast timing vote for the default block interval, which then stays.")
  boolean slowsDown;

  /** Parses a value of {@code --then}. */
  static Phase parse(String text) {
    Phase phase = new Phase();
    String expected = "values of the options for a load, such as window=1,remote,seconds=5";
    try {
      new CommandLine(phase)
          .parseArgs(
              Splitter.on(',').splitToStream(text).map(one -> "--" + one).toArray(String[]::new));
    } catch (CommandLine.ParameterException invalid) {
      throw Benchmark.invalidOptionError("--then", text, expected);
    }
    if (!phase.run.javaOptions.isEmpty()) {
      throw Benchmark.invalidOptionError("--then", text, expected);
    }
    return phase;
  }

  /** Throws a usage error for the first invalid option, if there is one. */
  void checkOptions() {
    run.checkOptions();
    Benchmark.requireWithin("--window", window, 1, MAX_WINDOW);
    Benchmark.requireWithin("--rate", rate, 0, MAX_RATE);
    Benchmark.requireWithin("--sign-ahead", signAhead, 0, MAX_SIGNED);
    Benchmark.requireWithin("--senders", senders, window, AgreementBench.MAX_SENDERS);
    Benchmark.requireWithin("--readers", readers, 0, MAX_READERS);
    if (via == Via.P2P && (isRemote || waits)) {
      throw OperatorError.usage("--remote and --await-answers need HTTP. Choose another --via.");
    }
    Benchmark.requireWithin("--sync-delay-ms", syncDelayMillis, 0, MAX_SYNC_DELAY_MILLIS);
  }
}

package org.alphadelta.bench;

import com.google.common.math.Quantiles;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.SignerSetup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code adn bench signer} command. It measures what a remote signer adds to a block. */
@Command(
    name = "signer",
    description =
        "Compare the block time of validators with local keys and with remote signers. "
            + "Blocks are empty and follow each other at once. In the second network, every "
            + "validator has its own 'adn signer serve' process on loopback.",
    footer = {"  adn bench signer", "  adn bench signer --validators 1 --rounds 1 -o json"})
final class SignerBench extends Benchmark {
  /** The most that a block with remote signers may take, in times of one with local keys. */
  private static final double TARGET = 1.25;

  private static final long BLOCK_INTERVAL_MILLIS = 1;
  private static final int MAX_ROUNDS = 100;

  @Mixin private final LoadOptions load = new LoadOptions();

  @Option(
      names = "--rounds",
      description = "How often to measure both networks, in turn (default: ${DEFAULT-VALUE}).")
  private int rounds = 3;

  /** {@code ratio} is the median of the rounds' ratios of remote to local. */
  record Report(
      int validators,
      List<BigDecimal> localBlockMs,
      List<BigDecimal> remoteBlockMs,
      BigDecimal ratio,
      double target,
      boolean targetMet) {}

  @Override
  void checkOptions() {
    load.checkOptions();
    requireWithin("--rounds", rounds, 1, MAX_ROUNDS);
  }

  @Override
  Report measure() throws IOException {
    List<BigDecimal> local = new ArrayList<>();
    List<BigDecimal> remote = new ArrayList<>();
    List<Double> ratios = new ArrayList<>();
    for (int round = 1; round <= rounds; round++) {
      say("Round " + round + " of " + rounds);
      double near = blockMillis(false);
      double far = blockMillis(true);
      local.add(Rounded.to(2, near));
      remote.add(Rounded.to(2, far));
      ratios.add(far / near);
    }
    double ratio = Quantiles.median().compute(ratios);
    return new Report(
        load.validators, local, remote, Rounded.to(3, ratio), TARGET, ratio <= TARGET);
  }

  private double blockMillis(boolean remote) throws IOException {

    try (TemporaryFolder folder = TemporaryFolder.create();
        LiveNetwork network =
            LiveNetwork.found(folder.path(), load.validators, BLOCK_INTERVAL_MILLIS)) {
      for (LiveMember member : remote ? network.members() : List.<LiveMember>of()) {
        startSigner(network, member);
      }
      LoadedNetwork.start(network, network.members(), load.java());
      return blockMillis(network.members().getFirst());
    }
  }

  private void startSigner(LiveNetwork network, LiveMember member) throws IOException {
    String name = member.name() + "-signer";
    SignerSetup signer = new SignerSetup(network.directory().resolve(name), OperatorCommands::json);
    signer.run("init", "--network", "devnet", "--from", member.home().toString(), "--yes");
    List<String> serve = signer.command("serve", "--node", signer.connect(member.home()));
    network.start(name, Launch.ofBuiltJar().withOptions(load.java()).adn(serve, false));
  }

  private double blockMillis(LiveMember member) throws IOException {
    MonotonicClock clock = MonotonicClock.system();
    Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(load.warmUp));
    long first = member.height(ChainKind.ALPHA);
    long began = clock.millis();
    Uninterruptibles.sleepUninterruptibly(Duration.ofSeconds(load.seconds));
    long last = member.height(ChainKind.ALPHA);
    if (first < 0 || last <= first) {
      throw new IOException(member.name() + " has made no block during the measurement");
    }
    return (double) (clock.millis() - began) / (last - first);
  }
}

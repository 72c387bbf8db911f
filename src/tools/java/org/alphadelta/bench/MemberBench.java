package org.alphadelta.bench;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.bench.load.BlockWatch;
import org.alphadelta.bench.load.LoadGenerator;
import org.alphadelta.bench.load.PlayedEntry;
import org.alphadelta.bench.load.RestConnection;
import org.alphadelta.bench.load.RestSubmitChannel;
import org.alphadelta.bench.load.Senders;
import org.alphadelta.bench.load.SubmitChannel;
import org.alphadelta.bench.load.TemporaryFolder;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.played.PlayedCommittee;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code adn bench member} command. It measures one validator of a large committee. */
@Command(
    name = "member",
    description =
        "Measure the CPU time, traffic and memory of one validator in a committee of any size. "
            + "This process plays the other members, each over its own connection. The chains have "
            + "default timing.",
    footer = {
      "  adn bench member --committee 40 --rate 1000",
      "  adn bench member --committee 100 --rate 0 --warm-up 5"
    })
final class MemberBench extends Benchmark {
  private static final int MAX_RATE = 5_000;
  private static final int REST_CONNECTIONS = 8;

  /** An account sends once in this time, so its previous transfer has long been committed. */
  private static final int SECONDS_PER_ACCOUNT = 8;

  @Mixin private final RunOptions run = new RunOptions();

  @Option(
      names = "--committee",
      description = "Number of validators, with the real one (default: ${DEFAULT-VALUE}).")
  private int committee = 40;

  @Option(
      names = "--rate",
      description =
          "Transfers a second on Alpha, spread over all members (default: ${DEFAULT-VALUE}).")
  private int rate = 1_000;

  record Report(int committee, int rate, @JsonUnwrapped LoadedNetwork.Measured measured) {}

  @Override
  void checkOptions() {
    run.checkOptions();
    requireWithin("--committee", committee, 2, PlayedCommittee.MAX_MEMBERS);
    requireWithin("--rate", rate, 0, MAX_RATE);
  }

  @Override
  Report measure() throws IOException {
    new Training(this::say).beforeBenchmark();
    List<KeyPair> accounts = Senders.accounts(Math.max(committee, SECONDS_PER_ACCOUNT * rate));
    SecureRandom random = new SecureRandom();
    List<KeyPair> others =
        Stream.generate(() -> KeyPair.generate(random)).limit(committee - 1L).toList();
    try (TemporaryFolder folder = TemporaryFolder.create();
        LiveNetwork network =
            PlayedCommittee.found(folder.path(), accounts, others, NetworkOptions.DEFAULT_TIMING)) {
      Senders senders = new Senders(network.pair().chain(ChainKind.ALPHA), accounts, committee);
      try (PlayedCommittee played = new PlayedCommittee(network, others, accounts)) {
        return run(network, senders, played);
      }
    }
  }

  private Report run(LiveNetwork network, Senders senders, PlayedCommittee played)
      throws IOException {
    try {
      played.start();
      LoadedNetwork.start(network, network.members(), run.jvmOptions());
      return measureUnderLoad(network, senders, played);
    } finally {
      played.requireSound(); // Its failure is the cause of any other.
    }
  }

  private Report measureUnderLoad(LiveNetwork network, Senders senders, PlayedCommittee played)
      throws IOException {
    List<List<SubmitChannel>> entries =
        new ArrayList<>(Collections.nCopies(committee - 1, List.of(new PlayedEntry(played))));
    List<SubmitChannel> rest = new ArrayList<>();
    while (rest.size() < REST_CONNECTIONS) {
      rest.add(new RestSubmitChannel(new RestConnection(network.members().getFirst().restPort())));
    }
    entries.add(rest);
    LoadedNetwork loaded =
        new LoadedNetwork(network, network.members(), network.members(), senders);
    try (BlockWatch watch = loaded.openBlockWatch(played::decided);
        LoadGenerator clients = new LoadGenerator(senders, entries)) {
      clients.startOpenLoop(rate);
      return new Report(committee, rate, loaded.measure(watch, clients, run));
    }
  }
}

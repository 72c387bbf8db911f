package org.alphadelta.chaos;

import static org.alphadelta.harness.ProposedUpgrade.adn;
import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Main;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.ParameterStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One real validator proposes large upgrades to another, which has a budget of 4 MiB. */
@NotInMainnetBuild
@Tag("full")
class ProposalBudgetIT {
  private static final ChainTiming TIMING = ChainTiming.running(500);

  /** The accounts that fill a parameter file to within one percent of its limit. */
  private static final int MAX_LISTED = 55_000;

  @TempDir private Path directory;

  @Test
  void largeProposalsAreRefusedOrBuiltAndLeaveNothingWhenWithdrawn() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 2, TIMING)) {
      LiveMember proposer = network.members().getFirst();
      LiveMember voter = network.members().getLast();
      HomeLayout home = new HomeLayout(voter.home());
      Files.writeString(
          home.config(), "\nadn.governance.proposal-mib = 4\n", StandardOpenOption.APPEND);
      network.members().forEach(network::start);
      List<String> options = new ArrayList<>(TIMING.options(NetworkId.DEVNET));
      Iterable<String> lines =
          owners(35_000).map(key -> new Address(NetworkId.DEVNET, key) + "=1")::iterator;
      options.addAll(
          List.of("--accounts", Files.write(directory.resolve("many"), lines).toString()));

      ProposedUpgrade byRoot =
          ProposedUpgrade.submit(network, network.pair(), TIMING, network.members(), options);
      await("the warning", () -> warnings(voter).contains("adn.governance.proposal-mib"));
      assertThat(
              refused(3, "proposal", "vote", byRoot.id(), "yes", "--home", voter.home(), "--yes"))
          .contains("adn.governance.proposal-mib");
      withdraw(byRoot.id(), proposer, home);
      await("the end of the warning", () -> !warnings(voter).contains("proposal-mib"));

      Path successor = directory.resolve("successor");
      list(successor, MAX_LISTED);
      Path alpha = successor.resolve("alpha.params");
      byte[] fitting = Files.readAllBytes(alpha);
      Files.write(alpha, fitting, StandardOpenOption.APPEND);
      assertThat(
              refused(
                  2,
                  (Object[])
                      Typed.words(
                          Typed.DRAFT + " --home %s",
                          directory.resolve("terms"),
                          successor,
                          byRoot.activation(),
                          proposer.home())))
          .contains("--accounts");

      Files.write(alpha, fitting);
      ProposedUpgrade.propose(network, proposer, byRoot.activation() + 1);
      await("the second proposal", () -> !open(voter).isEmpty());
      String id = open(voter);
      new ProposedUpgrade(id, byRoot.target(), byRoot.activation(), byRoot.trigger())
          .awaitRebuild(voter);
      withdraw(id, proposer, home);

      assertThat(network.members()).allMatch(network::isAlive);
      assertThat(new ParameterStore(new FileDisk(), new HomeLayout(proposer.home())).list())
          .hasSize(4);
      network.stop(network.members());
      adn("journal", "verify", "--home", voter.home());
    }
  }

  private static Stream<PublicKey> owners(int count) {
    return IntStream.range(0, count)
        .mapToObj(n -> new PublicKey(Sha256.plain(Bytes.utf8("owner " + n)).bytes()));
  }

  /** Rewrites both parameter files so that they list this many accounts. */
  private static void list(Path parameters, int count) throws IOException {
    List<GenesisAccount> accounts = owners(count).map(key -> new GenesisAccount(key, 1)).toList();
    for (ChainKind kind : ChainKind.values()) {
      Path file = parameters.resolve(kind.label() + ".params");
      GenesisParameters old =
          GenesisParameters.CODEC.decode(Bytes.of(Files.readAllBytes(file))).orThrow();
      GenesisParameters next =
          GenesisParameters.of(
              old.network(),
              old.generation(),
              kind,
              old.chain(),
              old.deltaMinAlphaBlocks(),
              old.committee(),
              accounts);
      Files.write(file, next.canonical().toArray());
    }
  }

  private static void withdraw(String id, LiveMember proposer, HomeLayout voter) {
    assertThat(new FileDisk().list(voter.parameters())).isNotEmpty();
    adn("proposal", "withdraw", id, "--home", proposer.home(), "--yes");
    await("the deletion of the files", () -> new FileDisk().list(voter.parameters()).isEmpty());
    await("the withdrawal at the proposer", () -> open(proposer).isEmpty());
  }

  private static String open(LiveMember member) {
    for (var proposal : member.node().get("/v1/proposals").path("proposals")) {
      if (proposal.path("status").asString().equals("open")) {
        return proposal.path("proposal_id").asString();
      }
    }
    return "";
  }

  private static String warnings(LiveMember member) {
    return member
        .ask("/v1/node/status")
        .map(status -> status.path("conditions").toString())
        .orElse("");
  }

  private static String refused(int exitCode, Object... words) {
    Typed typed = new Typed();
    int found =
        Main.run(typed.shell(), Stream.of(words).map(String::valueOf).toArray(String[]::new));
    assertThat(found).as("%s%s", typed.out(), typed.err()).isEqualTo(exitCode);
    return typed.err();
  }
}

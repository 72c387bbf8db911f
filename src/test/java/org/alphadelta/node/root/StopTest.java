package org.alphadelta.node.root;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorRef;
import akka.actor.PoisonPill;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.internal.JournalFailureException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CachedGenesis;
import org.alphadelta.storage.genesis.GenesisCache;
import org.alphadelta.storage.signing.FileConsensusLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the exit code and reason with which a node stops after a failure. */
class StopTest {
  private static final int FAILURE = 1;
  private static final int SAFETY_STOP = 10;

  @TempDir private Path directory;

  private static Stop opening(Path log) {
    try {
      FileConsensusLog.open(new FileDisk(), log).close();
    } catch (IOException e) {
      return Stop.of(
          "pair", new RuntimeException("exception during creation", new UncheckedIOException(e)));
    }
    throw new AssertionError(log + " was opened");
  }

  @Test
  void aLogThatCannotBeOpenedAllowsARestartAndIsNamed() throws IOException {
    Path dangling = directory.resolve("dangling.log");
    Files.createSymbolicLink(dangling, directory.resolve("nowhere"));
    Path folder = Files.createDirectory(directory.resolve("folder.log"));
    assertThat(opening(dangling))
        .returns(ExitCode.NOT_READY, Stop::exitCode)
        .returns("pair: open " + dangling + ": no such file", Stop::reason);
    assertThat(opening(folder))
        .returns(ExitCode.NOT_READY, Stop::exitCode)
        .returns("pair: open " + folder + ": Is a directory", Stop::reason);
  }

  @Test
  void theJournalLearnsOnlyTheKindOfAFailure() {
    String address = "10.1.2.3";
    assertThat(
            List.of(
                Stop.of("pair", new SQLException(address)),
                Stop.of("pair", new DiskFailure("write", Path.of(address), address)),
                Stop.of("pair", new UnsafeState(address)),
                Stop.of("pair", new JournalFailureException(address, new IOException(address))),
                Stop.of("pair", new IllegalStateException(address)),
                new Stop(ExitCode.USAGE, address)))
        .allSatisfy(stop -> assertThat(stop.reason()).contains(address))
        .allSatisfy(stop -> assertThat(stop.why().toString()).doesNotContain(address));
  }

  @Test
  void programmingErrorExitsWithFailure() {
    assertThat(Stop.of("pair", new IllegalArgumentException("x")).exitCode()).isEqualTo(FAILURE);
  }

  @Test
  void onlyOurOwnBrokenInvariantsAreSafetyStops() {
    assertThat(Stop.of("pair", new IllegalStateException("Queue full")).exitCode())
        .isEqualTo(FAILURE);
    assertThat(Stop.of("pair", new IllegalStateException("wrapped", new UnsafeState("x"))))
        .returns(SAFETY_STOP, Stop::exitCode)
        .returns("pair: x", Stop::reason);
  }

  /** Only the root actor writes the current-chain pointer. */
  @Test
  void diskFailureInTheRootActorStopsTheNode() throws IOException {
    Stop why = stopOf(InterceptedDisk.of(new FileDisk(), StopTest::failAtThePointer), kit -> {});

    assertThat(why.exitCode()).isEqualTo(ExitCode.NOT_READY);
    assertThat(why.reason()).startsWith("node: ").contains("no permission");
  }

  @Test
  void droppedChainsCannotBecomeCurrentAgain() throws IOException {
    GenesisPair pair = Pairs.testnet(1);
    SteeredNode.prepare(directory, pair);
    drop(pair);
    cache(pair);

    assertThat(stopOf(new FileDisk(), kit -> {}).exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void aFormerValidatorMayDropTheChainsOfItsLastOwnUpgrade() throws IOException {
    GenesisPair own = Pairs.testnet(1);
    GenesisPair followed = Pairs.successor(own, 1, 1000);
    for (GenesisPair pair : List.of(own, followed)) {
      SteeredNode.prepare(directory, pair);
    }
    drop(own);
    cache(followed);
    CompletableFuture<NetworkId> runs = new CompletableFuture<>();
    ActorTestKit kit = ActorSystemRun.inRealTime(directory);
    try {
      kit.spawn(
          Node.create(
              SteeredNode.setup(
                  directory,
                  followed,
                  new FileDisk(),
                  (notifications, environment) -> {
                    notifications.tell(new UpgradeProtocol.Recovered(Optional.of(own.id())));
                    return Optional.of(Behaviors.ignore());
                  },
                  runs::complete,
                  stop -> runs.completeExceptionally(new AssertionError(stop.reason())))));

      assertThat(runs).succeedsWithin(ActorSystemRun.PATIENCE);
    } finally {
      kit.shutdownTestKit();
    }
  }

  @Test
  void aStartingNodeDoesNotCallItsOwnChainWrong() {
    GenesisPair pair = Pairs.testnet(1);
    var transfer =
        new Transaction(
            pair.id().chain(ChainKind.ALPHA),
            SteeredNode.SELF.publicKey(),
            0,
            new Payload.TransferPublic(Actors.v(2), 1));
    ActorTestKit kit = ActorSystemRun.inRealTime(directory);
    try {
      TestProbe<CommandResult> client = kit.createTestProbe();
      NodeSetup setup =
          SteeredNode.setup(
              directory,
              pair,
              new FileDisk(),
              (node, environment) -> Optional.empty(),
              runs -> {},
              stop -> {});
      kit.spawn(Node.create(setup))
          .tell(
              new Node.Asked(
                  new NodeQueries.Broadcast(
                      SignedTransaction.sign(transfer, SteeredNode.SELF),
                      Source.LOCAL,
                      client.getRef())));
      assertThat(
              client
                  .expectMessageClass(CommandResult.Refused.class, ActorSystemRun.PATIENCE)
                  .code())
          .isEqualTo("not-ready");
    } finally {
      kit.shutdownTestKit();
    }
  }

  private void drop(GenesisPair pair) {
    new ChainDirectory(new FileDisk(), new HomeLayout(directory), pair.id()).markDropped();
  }

  private void cache(GenesisPair pair) {
    new GenesisCache(new FileDisk(), new HomeLayout(directory), any -> Optional.empty())
        .write(new CachedGenesis(pair, List.of()));
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(
      strings = {"genesis-store/server", "genesis-store/state-fetcher", "certificate-assembler"})
  void stopsWhenAChildActorTerminates(String part) throws IOException {
    Stop why =
        stopOf(
            new FileDisk(),
            kit ->
                kit.system()
                    .classicSystem()
                    .actorSelection("/system/*/node/" + part)
                    .tell(PoisonPill.getInstance(), ActorRef.noSender()));

    assertThat(why.exitCode()).isEqualTo(FAILURE);
    assertThat(why.reason()).contains(part);
  }

  /** Repeats {@code harm} until the node stops, and returns the reason. */
  private Stop stopOf(Disk disk, Consumer<ActorTestKit> harm) throws IOException {
    GenesisPair pair = Pairs.testnet(1);
    SteeredNode.prepare(directory, pair);
    CompletableFuture<Stop> stop = new CompletableFuture<>();
    ActorTestKit kit = ActorSystemRun.inRealTime(directory);
    try {
      kit.spawn(
          Node.create(
              SteeredNode.setup(
                  directory,
                  pair,
                  disk,
                  (notifications, environment) -> {
                    notifications.tell(new UpgradeProtocol.Recovered(Optional.of(pair.id())));
                    return Optional.of(Behaviors.ignore());
                  },
                  running -> {},
                  stop::complete)),
          "node");
      await()
          .atMost(ActorSystemRun.PATIENCE)
          .until(
              () -> {
                harm.accept(kit);
                return stop.isDone();
              });
      return stop.join();
    } finally {
      kit.shutdownTestKit();
    }
  }

  private static void failAtThePointer(String operation, Path file) {
    if (!operation.equals("exists") && file.getFileName().toString().startsWith("current.")) {
      throw new DiskFailure(operation, file, "no permission");
    }
  }
}

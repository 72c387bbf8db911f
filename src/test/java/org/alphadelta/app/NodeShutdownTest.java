package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorRef;
import akka.actor.CoordinatedShutdown;
import akka.actor.ExtendedActorSystem;
import akka.actor.PoisonPill;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.Records;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.api.http.HttpPort;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a whole node in this process and terminates its actor system from outside. */
@NotInMainnetBuild
@Tag("slow")
@Isolated("lists the threads of the JVM")
class NodeShutdownTest {
  private HomeLayout home;

  @BeforeEach
  void found(@TempDir Path directory) {
    home = new HomeLayout(SoleValidator.found(directory).home());
  }

  static Stream<Arguments> ends() {
    Consumer<ActorSystem<?>> byItself = ActorSystem::terminate;
    Consumer<ActorSystem<?>> bySignal =
        system -> CoordinatedShutdown.get(system).run(CoordinatedShutdown.jvmExitReason());
    return Stream.of(
        Arguments.of(
            Named.of("by itself", byItself), 1, "the actor system terminated unexpectedly"),
        Arguments.of(Named.of("by a signal", bySignal), 0, "told to stop"));
  }

  @ParameterizedTest
  @MethodSource("ends")
  void exitsWithTheActorSystemAndJournalsTheReason(
      Consumer<ActorSystem<?>> end, int exitCode, String why) throws Exception {

    assertThat(exitCodeAfter(home, end)).isEqualTo(exitCode);

    Adn.Outcome journal = Adn.run("journal", "show", "--home", home.toString());
    assertThat(journal.out()).contains("Stopped with exit code " + exitCode + ": " + why);
  }

  /** A leftover watchdog could halt the test JVM during another test's garbage collection. */
  @AfterEach
  void theHeapWatchdogStopsWithTheNode() {
    await()
        .atMost(SoleValidator.PATIENCE)
        .untilAsserted(
            () ->
                assertThat(Thread.getAllStackTraces().keySet())
                    .extracting(Thread::getName)
                    .doesNotContain(HeapWatchdog.THREAD));
  }

  /** When the guardian stops, the coordinated shutdown phases do not run. */
  @Test
  void theProcessEndsWithItsGuardianToo() throws Exception {

    assertThat(
            exitCodeAfter(
                home,
                system ->
                    ((ExtendedActorSystem) system.classicSystem())
                        .guardian()
                        .tell(PoisonPill.getInstance(), ActorRef.noSender())))
        .isEqualTo(1);
  }

  @Test
  void aFailedSyncDuringAHarmlessStopStillForbidsARestart() {
    NodeShutdown shutdown = new NodeShutdown(why -> why);
    shutdown.begin(new Stop(ExitCode.NO_ROOM, "the disk is full"));
    shutdown.begin(Stop.of("pair", new DiskFailure("write", home.root(), "Input/output error")));
    assertThat(shutdown.await().exitCode()).isEqualTo(ExitCode.NO_ROOM);

    shutdown.begin(Stop.of("pair", new DiskFailure("sync", home.root(), "Input/output error")));
    assertThat(shutdown.await().exitCode()).isEqualTo(ExitCode.SAFETY_STOP);
  }

  /** Exit code 2 would keep a service manager from starting it again. */
  @Test
  void aNodeThatFailsBeforeItsPortsAreOpenIsNotMisconfigured() throws Exception {

    UpgradeProtocol.Upgrades failing =
        (node, environment) -> {
          throw new UnsupportedOperationException("no upgrades");
        };
    assertThat(run(node(home, failing))).isEqualTo(1);
  }

  /** The wait for the actors fails like this if it is the first to notice that they have ended. */
  @Test
  void aFailedWaitEndsAStartLikeAnyOtherStop() throws Exception {
    HttpPort.Binder<HttpPort> failing =
        (host, port, gateway, slots, tls) -> {
          throw new CompletionException(new TimeoutException());
        };
    NodeWiring wiring = Records.with(NodeWiring.standard(), "http", failing);

    assertThat(run(node(home, (node, environment) -> Optional.empty(), wiring))).isEqualTo(1);
  }

  /** Runs a node, and ends its actor system when the ports are open. */
  private static int exitCodeAfter(HomeLayout home, Consumer<ActorSystem<?>> end) throws Exception {
    CompletableFuture<ActorSystem<?>> system = new CompletableFuture<>();
    CompletableFuture<Integer> ended = new CompletableFuture<>();
    NodeProcess node = node(home, system);
    Thread.ofPlatform().start(() -> ended.completeAsync(() -> run(node), Runnable::run));
    await().atMost(SoleValidator.PATIENCE).until(() -> Files.exists(home.adminFile()));
    end.accept(system.join());
    return ended.get(SoleValidator.PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  /** The upgrade actor's factory gives the test access to the actor system. */
  private static NodeProcess node(HomeLayout home, CompletableFuture<ActorSystem<?>> system)
      throws Exception {
    return node(
        home,
        (node, environment) ->
            Optional.of(
                Behaviors.setup(
                    upgrade -> {
                      system.complete(upgrade.getSystem());
                      return Behaviors.ignore();
                    })));
  }

  private static NodeProcess node(HomeLayout home, UpgradeProtocol.Upgrades upgrades)
      throws Exception {
    return node(home, upgrades, NodeWiring.standard());
  }

  private static NodeProcess node(
      HomeLayout home, UpgradeProtocol.Upgrades upgrades, NodeWiring wiring) throws Exception {
    CliContext context = Main.context(new Typed().shell());
    NodeConfig config = HomeFiles.loadConfig(home, context);
    return new NodeProcess(
        new NodeProcess.Definition(context, config, HomeFiles.readPins(config)),
        new NodeProcess.Keys(HomeFiles.readNodeKey(config), Optional.empty()),
        wiring,
        journaling -> upgrades);
  }

  private static int run(NodeProcess node) {
    try {
      return node.run(List.of());
    } catch (OperatorError stop) {
      return stop.exitCode();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

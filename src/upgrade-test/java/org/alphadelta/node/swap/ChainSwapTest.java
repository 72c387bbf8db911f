package org.alphadelta.node.swap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.Typed;
import org.alphadelta.cli.VotePreflight;
import org.alphadelta.cli.root.Commands;
import org.alphadelta.cli.swap.UpgradeCommand;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.StreamStates;
import org.alphadelta.node.runtime.TestSystems;
import org.alphadelta.node.runtime.UpgradeProtocol.Activate;
import org.alphadelta.node.runtime.UpgradeProtocol.ChainAdvanced;
import org.alphadelta.node.runtime.UpgradeProtocol.ClockCompared;
import org.alphadelta.node.runtime.UpgradeProtocol.Command;
import org.alphadelta.node.runtime.UpgradeProtocol.DeltaClosed;
import org.alphadelta.node.runtime.UpgradeProtocol.FetchParameters;
import org.alphadelta.node.runtime.UpgradeProtocol.NoUpgrade;
import org.alphadelta.node.runtime.UpgradeProtocol.Notification;
import org.alphadelta.node.runtime.UpgradeProtocol.Occasion;
import org.alphadelta.node.runtime.UpgradeProtocol.Prepare;
import org.alphadelta.node.runtime.UpgradeProtocol.Progress;
import org.alphadelta.node.runtime.UpgradeProtocol.Recovered;
import org.alphadelta.node.runtime.UpgradeProtocol.RetireSource;
import org.alphadelta.node.runtime.UpgradeProtocol.Retry;
import org.alphadelta.node.runtime.UpgradeProtocol.StartAlpha;
import org.alphadelta.node.runtime.UpgradeProtocol.StartDelta;
import org.alphadelta.node.runtime.UpgradeProtocol.Supported;
import org.alphadelta.node.serial.AdnSerialization;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the chain swap actor with a real disk, a real LevelDB journal and the node's serializers.
 * Each simulated process is a separate actor system.
 */
class ChainSwapTest {
  private static final SwapWorld WORLD = new SwapWorld();
  private static final StartAlpha START =
      new StartAlpha(WORLD.target, Optional.of(WORLD.attestation(WORLD.target, 1)));
  private static final EventCodecs CODECS = NodeEvents.codecs().withCodecs(SwapCodecs.ALL);
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir private Path home;
  private BuildInfo.Kind build = BuildInfo.Kind.NETWORK_UPGRADES;
  private NodeEnvironment environment;
  private Life life;
  private final AtomicInteger writes = new AtomicInteger();

  /** One run of the node, from start to stop. */
  private final class Life implements AutoCloseable {
    final ActorTestKit kit;
    final TestProbe<Notification> node;
    final ActorRef<Command> swap;

    Life() {
      Config config =
          ConfigFactory.parseMap(
              Map.of(
                  "akka.persistence.journal.leveldb.dir",
                  environment.home().journal().toString(),
                  "akka.loglevel",
                  "WARNING"));
      kit = TestSystems.start("adn", config, AdnSerialization.ofEvents(CODECS));
      node = kit.createTestProbe();
      Behavior<Command> behavior =
          ChainSwap.create(
              node.getRef(),
              environment,
              new Journaling(
                  CODECS,
                  InstantSource.system(),
                  position -> writes.incrementAndGet(),
                  new StreamStates(JournalAnchor.EMPTY)),
              build::canRun);
      Props disk = DispatcherSelector.fromConfig("adn-disk-dispatcher");
      swap = kit.spawn(behavior, "succession", disk);
    }

    /** Returns the next notification that is not a progress report. */
    Notification order() {
      while (true) {
        Notification notification = node.receiveMessage(PATIENCE);
        if (!(notification instanceof Progress || notification instanceof NoUpgrade)) {
          return notification;
        }
      }
    }

    Progress progress(String step) {
      return progress(step, PATIENCE);
    }

    Progress progress(String step, Duration patience) {
      while (true) {
        Notification notification = node.receiveMessage(patience);
        if (notification instanceof Progress progress
            && step.equals(progress.blocked().isPresent() ? "blocked" : progress.step().label())) {
          return progress;
        }
      }
    }

    @Override
    public void close() {
      kit.shutdownTestKit();
    }
  }

  @BeforeEach
  void settle() {
    environment = WORLD.machine(new FileDisk(), home, 1);
    WORLD.settle(environment);
    life = new Life();
  }

  @AfterEach
  void end() {
    life.close();
  }

  private void restart() {
    life.close();
    life = new Life();
  }

  private void advance(ChainKind kind, long height) {
    life.swap.tell(
        new ChainAdvanced(WORLD.targetId(), kind, height, SwapWorld.hash(kind + " " + height)));
  }

  @Test
  void carriesOutAnUpgradeOverRestartsAtEveryStep() {
    assertThat(life.order()).isEqualTo(new Recovered(Optional.empty()));
    life.swap.tell(new Prepare(WORLD.sourceId(), WORLD.proposal));
    life.progress("preflighted");

    restart();
    assertThat(life.order()).isEqualTo(new Recovered(Optional.empty()));
    life.progress("preflighted");
    life.swap.tell(new Activate(WORLD.sourceId(), WORLD.certificate));
    assertThat(life.order()).isEqualTo(new RetireSource(WORLD.sourceId(), SwapWorld.HEIGHT));
    assertThat(life.order()).isEqualTo(START);
    assertThat(new ChainPointer(environment.disk(), environment.home()).read())
        .contains(WORLD.targetId());

    restart();
    assertThat(life.order()).isEqualTo(new Recovered(Optional.of(WORLD.targetId())));
    assertThat(life.order()).isEqualTo(new RetireSource(WORLD.sourceId(), SwapWorld.HEIGHT));
    assertThat(life.order()).isEqualTo(START);
    advance(ChainKind.ALPHA, 2);
    advance(ChainKind.ALPHA, 3);
    // The retry timer may have resent the unanswered orders.
    List<Notification> repeated =
        List.of(new RetireSource(WORLD.sourceId(), SwapWorld.HEIGHT), START);
    assertThat(Stream.generate(life::order).dropWhile(repeated::contains).findFirst())
        .contains(new StartDelta(WORLD.targetId()));
    life.progress("delta-started");
    int before = writes.get();
    life.swap.tell(new DeltaClosed(WORLD.sourceId(), 41, SwapWorld.hash("D")));
    await().atMost(PATIENCE).until(() -> writes.get() > before);

    restart();
    assertThat(life.order()).isEqualTo(new Recovered(Optional.of(WORLD.targetId())));
    life.progress("delta-started");
    advance(ChainKind.DELTA, 1);
    assertThat(life.progress("completed").sentence()).contains("closed");

    life.close();
    assertThat(told(0, "journal", "show", "succession"))
        .containsSubsequence(
            "were rebuilt",
            "activated proposal",
            "started on this node",
            "finalized height 3",
            "Delta of testnet g1",
            "The old Delta closed",
            "is complete");
    assertThat(told(0, "upgrade", "status")).contains("completed", WORLD.targetId().directory());
    assertThat(told(0, "journal", "streams")).contains("9 events");
    assertThat(told(31, "upgrade", "preflight", WORLD.proposal.id().hex()))
        .contains("no proposal with id");
    assertThat(told(31, "upgrade", "preflight")).contains("has no proposal");
  }

  @Test
  void aBlockedUpgradeGoesOnWhenItIsTriedAgain() throws Exception {
    Path params = environment.home().parameters(WORLD.proposal.terms().alphaParams());
    byte[] content = Files.readAllBytes(params);
    Files.delete(params);
    life.swap.tell(new Prepare(WORLD.sourceId(), WORLD.proposal));
    Progress blocked = life.progress("blocked");
    assertThat(blocked.blocked().orElseThrow())
        .startsWith("parameters-missing at alpha parameters");
    life.swap.tell(new Activate(WORLD.sourceId(), WORLD.certificate));
    life.progress("activated");
    life.progress("blocked");

    Files.write(params, content);
    life.swap.tell(new Retry(Occasion.OPERATOR));

    life.progress("alpha-started");
  }

  @Test
  void aBlockedUpgradeFetchesItsMissingFileAndResumes() throws Exception {
    Path params = environment.home().parameters(WORLD.proposal.terms().deltaParams());
    byte[] content = Files.readAllBytes(params);
    Files.delete(params);
    assertThat(life.order()).isInstanceOf(Recovered.class);
    life.swap.tell(new Activate(WORLD.sourceId(), WORLD.certificate));
    assertThat(life.order()).isInstanceOf(RetireSource.class);
    assertThat(life.order()).isEqualTo(new FetchParameters(WORLD.proposal.terms().deltaParams()));
    life.progress("blocked");

    Files.write(params, content);

    life.progress("alpha-started");
    life.close();
    assertThat(told(0, "journal", "show", "succession"))
        .containsSubsequence("is blocked: parameters-missing", "resumed after an automatic retry");
  }

  @Test
  void aBuildThatCannotRunTheTargetIsBlockedUntilAnotherOneIsStarted() {
    build = BuildInfo.Kind.DEV;
    restart();
    life.swap.tell(new Prepare(WORLD.sourceId(), WORLD.proposal));
    assertThat(life.progress("blocked").blocked().orElseThrow()).startsWith("other-build");
    life.swap.tell(new Activate(WORLD.sourceId(), WORLD.certificate));
    life.progress("activated");
    life.progress("blocked");

    build = BuildInfo.Kind.NETWORK_UPGRADES;
    restart();

    life.progress("alpha-started");
  }

  @Test
  @Tag("slow")
  void aParameterFileThatIsLostAfterAGoodPreflightIsNoticed() throws Exception {
    life.swap.tell(new Prepare(WORLD.sourceId(), WORLD.proposal));
    life.progress("preflighted");
    Path params = environment.home().parameters(WORLD.proposal.terms().alphaParams());
    byte[] content = Files.readAllBytes(params);

    Files.delete(params);

    // The backoff is a multiple of the last preflight's duration, including any stall.
    Duration patience = PATIENCE.plus(RetryBackoff.minimumDelay(Duration.ofSeconds(10)));
    life.progress("blocked", patience);
    Files.write(params, content);
    life.progress("preflighted", patience);
    life.swap.tell(new Supported(WORLD.sourceId(), List.of(), List.of()));
    life.node.fishForMessage(
        PATIENCE,
        told ->
            told instanceof NoUpgrade
                ? FishingOutcomes.complete()
                : FishingOutcomes.continueAndIgnore());
  }

  @Test
  @Tag("slow")
  void anOrderWhoseEffectIsNotSeenIsRepeated() {
    assertThat(life.order()).isInstanceOf(Recovered.class);
    life.swap.tell(new Activate(WORLD.sourceId(), WORLD.certificate));
    RetireSource retire = new RetireSource(WORLD.sourceId(), SwapWorld.HEIGHT);
    assertThat(List.of(life.order(), life.order(), life.order(), life.order()))
        .containsExactly(retire, START, retire, START);
    advance(ChainKind.ALPHA, 3);
    StartDelta delta = new StartDelta(WORLD.targetId());
    life.node.fishForMessage(
        PATIENCE,
        told ->
            told.equals(delta) ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    assertThat(List.of(life.order(), life.order())).containsExactly(retire, delta);
  }

  @Test
  void aBlockedPreflightIsRepairedByTryingAgain() throws Exception {
    Path params = environment.home().parameters(WORLD.proposal.terms().alphaParams());
    byte[] content = Files.readAllBytes(params);
    Files.delete(params);
    life.swap.tell(new Prepare(WORLD.sourceId(), WORLD.proposal));
    life.progress("blocked");

    Files.write(params, content);
    life.swap.tell(new Retry(Occasion.OPERATOR));

    life.progress("preflighted");
  }

  @Test
  void aWrongClockBlocksThePreflightUntilItIsCorrected() {
    clock(Duration.ofHours(1));
    life.swap.tell(new Prepare(WORLD.sourceId(), WORLD.proposal));
    assertThat(life.progress("blocked").blocked().orElseThrow()).startsWith("clock-wrong");

    clock(Duration.ZERO);
    life.swap.tell(new Retry(Occasion.OPERATOR));

    life.progress("preflighted");
  }

  private void clock(Duration ahead) {
    life.swap.tell(new ClockCompared(WORLD.sourceId(), ahead.toMillis()));
  }

  @Test
  void twoCertificatesOfOneChainStopTheActorAndAreBothKept() {
    life.swap.tell(new Activate(WORLD.sourceId(), WORLD.certificate));
    life.progress("alpha-started");
    SwapWorld other = new SwapWorld(NetworkId.TESTNET, List.of(1, 2, 3, 4, 5));

    life.swap.tell(new Activate(WORLD.sourceId(), other.certificate));

    life.node.expectTerminated(life.swap, PATIENCE);
    Path certificates = new HomeLayout(home).certificates();
    assertThat(environment.disk().list(certificates)).hasSize(2);
  }

  @Test
  void aLostSigningStateStopsTheActorBeforeItNotifiesTheNode() throws Exception {
    life.swap.tell(new Activate(WORLD.sourceId(), WORLD.certificate));
    life.progress("alpha-started");
    life.close();
    Files.delete(
        environment
            .home()
            .signState(
                WORLD.targetId().chain(ChainKind.ALPHA),
                new ValidatorId(WORLD.key(1).publicKey())));

    life = new Life();

    life.node.expectTerminated(life.swap, PATIENCE);
    life.node.expectNoMessage(Duration.ZERO);
  }

  private String told(int exitCode, String... verb) {
    List<String> arguments = new ArrayList<>(List.of(verb));
    arguments.addAll(List.of("--home", home.toString()));
    Typed typed = new Typed();
    new FormatFile(new HomeLayout(home)).writeIfAbsent(new FileDisk());
    write(home.resolve("config").resolve("adn.conf"), "adn.network = testnet\n");
    write(home.resolve("config").resolve("pins.json"), PinFile.format(WORLD.pins()));
    CliContext context =
        new CliContext(
            typed.shell(),
            new BuildInfo(BuildInfo.Kind.NETWORK_UPGRADES, "1.2.3", List.of()),
            List.of(UpgradeCommand.FREE_SPACE),
            () ->
                new CliContext.JournalTypes(
                    CODECS, List.of(() -> new SuccessionCheck(Ed25519.verifier())), List.of()),
            VotePreflight.NONE);
    int is =
        Commands.buildTreeFor(context, verb[0])
            .orElseGet(() -> Commands.of(context, List.of(new UpgradeCommand())))
            .execute(arguments.toArray(new String[0]));
    assertThat(is).as(typed.err()).isEqualTo(exitCode);
    return typed.out();
  }

  private static void write(Path file, String text) {
    try {
      Files.createDirectories(file.getParent());
      Files.writeString(file, text);
    } catch (java.io.IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}

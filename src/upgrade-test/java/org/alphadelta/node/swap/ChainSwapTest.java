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
import org.alphadelta.journal.Occasion;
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
  private static final EventCodecs CODECS = NodeEvents.codecs();
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir private Path home;
  private BuildInfo.Kind build = BuildInfo.Kind.NETWORK_UPGRADES;
  private NodeEnvironment environment;
  private Incarnation incarnation;
  private final AtomicInteger writes = new AtomicInteger();

  /** One run of the node, from start to stop. */
  private final class Incarnation implements AutoCloseable {
    final ActorTestKit kit;
    final TestProbe<Notification> node;
    final ActorRef<Command> swap;

    Incarnation() {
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
    incarnation = new Incarnation();
  }

  @AfterEach
  void end() {
    incarnation.close();
  }

  private void restart() {
    incarnation.close();
    incarnation = new Incarnation();
  }

  private void advance(ChainKind kind, long height) {
    incarnation.swap.tell(
        new ChainAdvanced(WORLD.targetId(), kind, height, SwapWorld.hash(kind + " " + height)));
  }

  @Test
  void carriesOutAnUpgradeOverRestartsAtEveryStep() {
    assertThat(incarnation.order()).isEqualTo(new Recovered(Optional.empty()));
    incarnation.swap.tell(new Prepare(WORLD.sourceId(), WORLD.proposal));
    incarnation.progress("preflighted");

    restart();
    assertThat(incarnation.order()).isEqualTo(new Recovered(Optional.empty()));
    incarnation.progress("preflighted");
    incarnation.swap.tell(new Activate(WORLD.sourceId(), WORLD.certificate));
    assertThat(incarnation.order()).isEqualTo(new RetireSource(WORLD.sourceId(), SwapWorld.HEIGHT));
    assertThat(incarnation.order()).isEqualTo(START);
    assertThat(new ChainPointer(environment.disk(), environment.home()).read())
        .contains(WORLD.targetId());

    restart();
    assertThat(incarnation.order()).isEqualTo(new Recovered(Optional.of(WORLD.targetId())));
    assertThat(incarnation.order()).isEqualTo(new RetireSource(WORLD.sourceId(), SwapWorld.HEIGHT));
    assertThat(incarnation.order()).isEqualTo(START);
    advance(ChainKind.ALPHA, 2);
    advance(ChainKind.ALPHA, 3);
    // The retry timer may have resent the unanswered orders.
    List<Notification> repeated =
        List.of(new RetireSource(WORLD.sourceId(), SwapWorld.HEIGHT), START);
    assertThat(Stream.generate(incarnation::order).dropWhile(repeated::contains).findFirst())
        .contains(new StartDelta(WORLD.targetId()));
    incarnation.progress("delta-started");
    int before = writes.get();
    incarnation.swap.tell(new DeltaClosed(WORLD.sourceId(), 41, SwapWorld.hash("D")));
    await().atMost(PATIENCE).until(() -> writes.get() > before);

    restart();
    assertThat(incarnation.order()).isEqualTo(new Recovered(Optional.of(WORLD.targetId())));
    incarnation.progress("delta-started");
    advance(ChainKind.DELTA, 1);
    assertThat(incarnation.progress("completed").sentence()).contains("closed");

    incarnation.close();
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
    incarnation.swap.tell(new Prepare(WORLD.sourceId(), WORLD.proposal));
    Progress blocked = incarnation.progress("blocked");
    assertThat(blocked.blocked().orElseThrow().sentence())
        .startsWith("parameters-missing at alpha parameters");
    incarnation.swap.tell(new Activate(WORLD.sourceId(), WORLD.certificate));
    incarnation.progress("activated");
    incarnation.progress("blocked");

    Files.write(params, content);
    incarnation.swap.tell(new Retry(Occasion.OPERATOR));

    incarnation.progress("alpha-started");
  }

  @Test
  void aBlockedUpgradeFetchesItsMissingFileAndResumes() throws Exception {
    Path params = environment.home().parameters(WORLD.proposal.terms().deltaParams());
    byte[] content = Files.readAllBytes(params);
    Files.delete(params);
    assertThat(incarnation.order()).isInstanceOf(Recovered.class);
    incarnation.swap.tell(new Activate(WORLD.sourceId(), WORLD.certificate));
    assertThat(incarnation.order()).isInstanceOf(RetireSource.class);
    assertThat(incarnation.order())
        .isEqualTo(new FetchParameters(WORLD.proposal.terms().deltaParams()));
    incarnation.progress("blocked");

    Files.write(params, content);

    incarnation.progress("alpha-started");
    incarnation.close();
    assertThat(told(0, "journal", "show", "succession"))
        .containsSubsequence("is blocked: parameters-missing", "resumed after an automatic retry");
  }

  @Test
  void aBuildThatCannotRunTheTargetIsBlockedUntilAnotherOneIsStarted() {
    build = BuildInfo.Kind.DEV;
    restart();
    incarnation.swap.tell(new Prepare(WORLD.sourceId(), WORLD.proposal));
    assertThat(incarnation.progress("blocked").blocked().orElseThrow().code())
        .isEqualTo("other-build");
    incarnation.swap.tell(new Activate(WORLD.sourceId(), WORLD.certificate));
    incarnation.progress("activated");
    incarnation.progress("blocked");

    build = BuildInfo.Kind.NETWORK_UPGRADES;
    restart();

    incarnation.progress("alpha-started");
  }

  @Test
  @Tag("slow")
  void aParameterFileThatIsLostAfterAGoodPreflightIsNoticed() throws Exception {
    incarnation.swap.tell(new Prepare(WORLD.sourceId(), WORLD.proposal));
    incarnation.progress("preflighted");
    Path params = environment.home().parameters(WORLD.proposal.terms().alphaParams());
    byte[] content = Files.readAllBytes(params);

    Files.delete(params);

    // The backoff is a multiple of the last preflight's duration, including any stall.
    Duration patience = PATIENCE.plus(RetryBackoff.minimumDelay(Duration.ofSeconds(10)));
    incarnation.progress("blocked", patience);
    Files.write(params, content);
    incarnation.progress("preflighted", patience);
    incarnation.swap.tell(new Supported(WORLD.sourceId(), List.of(), List.of()));
    incarnation.node.fishForMessage(
        PATIENCE,
        told ->
            told instanceof NoUpgrade
                ? FishingOutcomes.complete()
                : FishingOutcomes.continueAndIgnore());
  }

  @Test
  @Tag("slow")
  void anOrderWhoseEffectIsNotSeenIsRepeated() {
    assertThat(incarnation.order()).isInstanceOf(Recovered.class);
    incarnation.swap.tell(new Activate(WORLD.sourceId(), WORLD.certificate));
    RetireSource retire = new RetireSource(WORLD.sourceId(), SwapWorld.HEIGHT);
    assertThat(
            List.of(
                incarnation.order(), incarnation.order(), incarnation.order(), incarnation.order()))
        .containsExactly(retire, START, retire, START);
    advance(ChainKind.ALPHA, 3);
    StartDelta delta = new StartDelta(WORLD.targetId());
    incarnation.node.fishForMessage(
        PATIENCE,
        told ->
            told.equals(delta) ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
    assertThat(List.of(incarnation.order(), incarnation.order())).containsExactly(retire, delta);
  }

  @Test
  void aBlockedPreflightIsRepairedByTryingAgain() throws Exception {
    Path params = environment.home().parameters(WORLD.proposal.terms().alphaParams());
    byte[] content = Files.readAllBytes(params);
    Files.delete(params);
    incarnation.swap.tell(new Prepare(WORLD.sourceId(), WORLD.proposal));
    incarnation.progress("blocked");

    Files.write(params, content);
    incarnation.swap.tell(new Retry(Occasion.OPERATOR));

    incarnation.progress("preflighted");
  }

  @Test
  void aWrongClockBlocksThePreflightUntilItIsCorrected() {
    clock(Duration.ofHours(1));
    incarnation.swap.tell(new Prepare(WORLD.sourceId(), WORLD.proposal));
    assertThat(incarnation.progress("blocked").blocked().orElseThrow().code())
        .isEqualTo("clock-wrong");

    clock(Duration.ZERO);
    incarnation.swap.tell(new Retry(Occasion.OPERATOR));

    incarnation.progress("preflighted");
  }

  private void clock(Duration ahead) {
    incarnation.swap.tell(new ClockCompared(WORLD.sourceId(), ahead.toMillis()));
  }

  @Test
  void twoCertificatesOfOneChainStopTheActorAndAreBothKept() {
    incarnation.swap.tell(new Activate(WORLD.sourceId(), WORLD.certificate));
    incarnation.progress("alpha-started");
    SwapWorld other = new SwapWorld(NetworkId.TESTNET, List.of(1, 2, 3, 4, 5));

    incarnation.swap.tell(new Activate(WORLD.sourceId(), other.certificate));

    incarnation.node.expectTerminated(incarnation.swap, PATIENCE);
    Path certificates = new HomeLayout(home).certificates();
    assertThat(environment.disk().list(certificates)).hasSize(2);
  }

  @Test
  void aLostSigningStateStopsTheActorBeforeItNotifiesTheNode() throws Exception {
    incarnation.swap.tell(new Activate(WORLD.sourceId(), WORLD.certificate));
    incarnation.progress("alpha-started");
    incarnation.close();
    Files.delete(
        environment
            .home()
            .signState(
                WORLD.targetId().chain(ChainKind.ALPHA),
                new ValidatorId(WORLD.key(1).publicKey())));

    incarnation = new Incarnation();

    incarnation.node.expectTerminated(incarnation.swap, PATIENCE);
    incarnation.node.expectNoMessage(Duration.ZERO);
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

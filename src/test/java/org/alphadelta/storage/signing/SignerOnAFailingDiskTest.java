package org.alphadelta.storage.signing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.chaos.engine.FaultyDisk.Fault;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.consensus.engine.Effect;
import org.alphadelta.protocol.consensus.engine.Engine;
import org.alphadelta.protocol.consensus.engine.EngineConfig;
import org.alphadelta.protocol.consensus.engine.EngineInput;
import org.alphadelta.protocol.consensus.engine.EngineStage;
import org.alphadelta.protocol.consensus.engine.PeerIdentity;
import org.alphadelta.protocol.consensus.engine.StageSigner;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.signer.store.ChainFiles;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs a single validator with a real log and signing state on a disk that fills up or fails to
 * sync at each operation in turn. The validator must stop, sign nothing more, and not sign twice
 * after a restart.
 */
class SignerOnAFailingDiskTest {
  private static final KeyPair KEY = Actors.pair(1);
  private static final ChainId CHAIN = EngineStage.CHAIN;
  private static final Committee COMMITTEE = Actors.committee(1, 0);
  private static final Committee FOUR = Actors.committee(4, 0);
  private static final HomeLayout HOME = new HomeLayout(Path.of("/home"));
  private static final Path LOG = Path.of("/home/consensus.log");
  private static final long LAST_HEIGHT = 3;
  private static final int POWER_LOSSES = 3;

  /**
   * The messages released across all restarts. Two different messages for one position are a double
   * signature.
   */
  private final Map<Position, OwnMessage> said = new TreeMap<>();

  private long decided;

  /** A signer that counts its signatures, whether or not they are released. */
  private static final class CountingSigner implements Signer {
    private int signatures;

    @Override
    public PublicKey publicKey() {
      return KEY.publicKey();
    }

    @Override
    public Signature sign(Bytes message) {
      signatures++;
      return KEY.sign(message);
    }
  }

  /** One process on a disk. */
  private final class Incarnation {
    private final String proposes;
    private final CountingSigner signer = new CountingSigner();
    private final List<EngineInput> inputs = new ArrayList<>();
    private final FileConsensusLog log;
    private final Engine engine;
    private Optional<String> stopped = Optional.empty();

    Incarnation(FaultyDisk disk, String proposes, Committee committee) throws IOException {
      this.proposes = proposes;
      log = FileConsensusLog.open(disk, LOG);
      ValidatorKeys keys = ValidatorKeys.of(signer);
      ChainFiles files = new ChainFiles(disk, HOME, CHAIN, keys.identity());
      var guard = new StageSigner(EngineStage.GENESIS, EngineStage.FOUNDERS, keys, files::write);
      guard.setRecord(files.read().orElseThrow().record());
      guard.follow(committee);
      engine =
          new Engine(
              new EngineConfig(
                  CHAIN,
                  any -> Timeouts.STANDARD,
                  Proposers.ROTATING,
                  0,
                  Timeouts.STANDARD,
                  false,
                  Set.of()),
              guard.storageWith(log),
              Ed25519.verifier(),
              (value, body) -> Sha256.plain(body).equals(value),
              Optional.of(keys));
    }

    Incarnation run() {
      Deque<EngineInput> waiting = new ArrayDeque<>();
      waiting.add(new EngineInput.StartHeight(decided + 1, COMMITTEE, 0));
      while (!waiting.isEmpty() && stopped.isEmpty()) {
        EngineInput input = waiting.remove();
        inputs.add(input);
        engine.handle(input).forEach(effect -> perform(effect, waiting));
      }
      return this;
    }

    private void perform(Effect effect, Deque<EngineInput> waiting) {
      switch (effect) {
        case Effect.BuildBlock build -> {
          Bytes body = Bytes.utf8(proposes + " " + build.height() + "/" + build.round());
          waiting.add(
              new EngineInput.ValueBuilt(build.height(), build.round(), Sha256.plain(body), body));
        }
        case Effect.ValidateBlock judge ->
            waiting.add(
                new EngineInput.ValueValidated(judge.height(), judge.value(), Optional.empty()));
        case Effect.Decided done -> {
          decided = done.height();
          if (decided < LAST_HEIGHT) {
            waiting.add(new EngineInput.StartHeight(decided + 1, COMMITTEE, 0));
          }
        }
        case Effect.Broadcast broadcast -> hear(broadcast.message());
        case Effect.Send send -> hear(send.message());
        case Effect.RequestBody send -> hear(send.message());
        case Effect.SafetyStop stop -> stopped = Optional.of(stop.reason());
        case Effect.Schedule schedule -> {}
        case Effect.Marked marked -> {}
        case Effect.EvidenceFound found -> throw new AssertionError("accuses itself: " + found);
        case Effect.PeerRefused refused -> throw new AssertionError("there is no peer: " + refused);
        case Effect.Withheld withheld ->
            throw new AssertionError("its signer is sound: " + withheld);
      }
    }

    /** Feeds the same and further inputs, and checks that nothing is signed. */
    void staysSilent() {
      int before = signer.signatures;
      inputs.add(new EngineInput.StartHeight(decided + 2, COMMITTEE, 0));
      for (EngineInput input : inputs) {
        assertThat(engine.handle(input)).isEmpty();
      }
      assertThat(signer.signatures).isEqualTo(before);
    }
  }

  private void hear(ConsensusMessage message) {
    switch (message) {
      case ConsensusMessage.VoteMessage vote -> hear(new OwnMessage.OfVote(vote.vote()));
      case ConsensusMessage.ProposalMessage proposal ->
          hear(
              new OwnMessage.OfProposal(
                  proposal.proposal().proposal(), proposal.proposal().signature()));
      case ConsensusMessage.PolkaMessage other -> {}
      case ConsensusMessage.ValueRequest other -> {}
      case ConsensusMessage.ValueResponse other -> {}
      case ConsensusMessage.HeightQuery other -> {}
      case ConsensusMessage.HeightAnswer other -> {}
    }
  }

  private void hear(OwnMessage message) {
    OwnMessage earlier = said.putIfAbsent(message.position(), message);
    assertThat(Optional.ofNullable(earlier).orElse(message))
        .as("a second signature at " + message.position())
        .isEqualTo(message);
  }

  private static FaultyDisk prepared() throws IOException {
    FaultyDisk disk = new FaultyDisk();
    disk.mkdirs(HOME.signing());
    FileSignState.overwrite(
        disk, HOME, SignRecord.initial(CHAIN, new ValidatorId(KEY.publicKey())));
    return disk;
  }

  /**
   * Runs one process on a disk that fails at some point. Returns empty if its files could not be
   * opened.
   */
  private Optional<Incarnation> incarnations(FaultyDisk disk, String proposes) {
    try {
      return Optional.of(new Incarnation(disk, proposes, COMMITTEE).run());
    } catch (IOException | DiskFailure e) {
      return Optional.empty();
    }
  }

  @Test
  void decidesBlocksOnAHealthyDisk() throws IOException {
    Incarnation incarnation = incarnations(prepared(), "first").orElseThrow();
    assertThat(incarnation.stopped).isEmpty();
    assertThat(decided).isEqualTo(LAST_HEIGHT);
    assertThat(said).hasSize((int) (3 * LAST_HEIGHT));
  }

  @ParameterizedTest
  @EnumSource(names = {"FULL", "IO_ERROR"})
  @Tag("slow")
  void stopsAtEveryFailureAndSignsNothingAfterIt(Fault fault) throws IOException {
    FaultyDisk whole = prepared();
    long first = whole.countOperations() + 1;
    incarnations(whole, "first");
    long last = whole.countOperations();
    assertThat(last - first).isGreaterThan(3 * LAST_HEIGHT);
    for (long at = first; at <= last; at++) {
      for (int seed = -1; seed < POWER_LOSSES; seed++) {
        said.clear();
        decided = 0;
        FaultyDisk disk = prepared().scheduleFault(at, fault);
        Optional<Incarnation> incarnation = incarnations(disk, "first");
        String where = fault + " at operation " + at + ", seed " + seed;
        if (incarnation.isPresent()) {
          assertThat(incarnation.get().stopped).as(where).isPresent();
          assertThat(incarnation.get().stopped.get()).as(where).contains("cannot read or write");
          incarnation.get().staysSilent();
        }
        FaultyDisk next = seed < 0 ? disk.afterKill() : disk.afterPowerLoss(new Random(seed));
        Incarnation second = incarnations(next, "second").orElseThrow();
        assertThat(second.stopped).as(where).isEmpty();
        assertThat(decided).as(where).isEqualTo(LAST_HEIGHT);
      }
    }
  }

  @Test
  void aDiskThatFillsUpStopsItWhereverThatHappens() throws IOException {
    for (long free = 0; free < 4_000; free += 37) {
      said.clear();
      decided = 0;
      FaultyDisk disk = prepared().limitFreeSpace(free);
      Optional<Incarnation> incarnation = incarnations(disk, "first");
      if (incarnation.isPresent() && decided < LAST_HEIGHT) {
        assertThat(incarnation.get().stopped.orElse("")).contains("No space left");
        incarnation.get().staysSilent();
      }
      Incarnation second =
          incarnations(disk.afterKill().limitFreeSpace(Long.MAX_VALUE), "second").orElseThrow();
      assertThat(second.stopped).isEmpty();
      assertThat(decided).isEqualTo(LAST_HEIGHT);
    }
  }

  @Test
  void anOldCopyOfLogAndSignStateStopsAtItsOwnNewerSignature() throws IOException {
    FaultyDisk disk = prepared();
    FaultyDisk old = disk.copy();
    incarnations(disk, "first");
    PeerIdentity peer = new PeerIdentity("peer", Optional.of(Actors.v(2)));
    List<SignedVote> own =
        said.values().stream()
            .filter(OwnMessage.OfVote.class::isInstance)
            .map(message -> ((OwnMessage.OfVote) message).signed())
            .filter(vote -> vote.vote().height() == 1)
            .toList();
    assertThat(own).hasSize(2);
    decided = 0;
    Incarnation restored = new Incarnation(old, "second", FOUR);
    List<Effect> effects = new ArrayList<>();
    effects.addAll(restored.engine.handle(new EngineInput.StartHeight(1, FOUR, 0)));
    effects.addAll(
        restored.engine.handle(
            new EngineInput.Receive(
                peer, new ConsensusMessage.HeightAnswer(1, List.of(), own, List.of()))));
    assertThat(effects.stream().filter(Effect.SafetyStop.class::isInstance).toList())
        .singleElement()
        .asString()
        .contains("signer-state-behind");
    assertThat(restored.signer.signatures).isZero();
    restored.staysSilent();
  }
}

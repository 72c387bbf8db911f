package org.alphadelta.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;
import org.alphadelta.cli.ScratchFolder;
import org.alphadelta.consensus.engine.Effect;
import org.alphadelta.consensus.engine.Engine;
import org.alphadelta.consensus.engine.EngineConfig;
import org.alphadelta.consensus.engine.EngineInput;
import org.alphadelta.consensus.engine.PeerIdentity;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.round.Proposers;
import org.alphadelta.consensus.round.Timeouts;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.crypto.VerifiedSignatures;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.FileConsensusLog;
import org.alphadelta.store.signing.FileSignState;

/**
 * Warms up the JVM's consensus code by deciding a few heights in memory with throwaway keys. The
 * standby machines of a clustered validator never run consensus, and the first run of that code
 * takes longer than a block. Without the warm-up, a standby machine that takes over would usually
 * miss a vote.
 */
final class ConsensusWarmUp {
  static final int HEIGHTS = 8;
  private static final int VALIDATORS = 4;
  private static final Bytes BODY = Bytes.utf8("rehearsal");

  private record Player(PeerIdentity identity, Engine engine) {}

  private record Delivery(Player to, EngineInput input) {}

  private final List<Player> players = new ArrayList<>();
  private final List<Member> members = new ArrayList<>();
  private final List<Runnable> closing = new ArrayList<>();
  private final Queue<Delivery> underWay = new ArrayDeque<>();
  private final SignatureVerifier verifier = new VerifiedSignatures(Ed25519.verifier());
  private final ChainId chain;
  private long decided;

  private ConsensusWarmUp(NetworkId network) {
    this.chain = new ChainId(network, 0, ChainKind.ALPHA, Sha256.plain(BODY));
  }

  /**
   * Runs the warm-up in {@code folder}, deletes the folder, and returns the last decided height.
   */
  static long run(NetworkId network, Path folder, SecureRandom random) throws IOException {
    ConsensusWarmUp warmUp = new ConsensusWarmUp(network);
    try (ScratchFolder scratch = new ScratchFolder(Files.createDirectories(folder))) {
      for (int i = 0; i < VALIDATORS; i++) {
        warmUp.add(scratch.path(), KeyPair.generate(random));
      }
      return warmUp.play();
    } finally {
      warmUp.closing.forEach(Runnable::run);
    }
  }

  private void add(Path folder, KeyPair key) throws IOException {
    String name = key.publicKey().hex();
    var state = new FileSignState(new FileDisk(), new HomeLayout(folder), chain, key.publicKey());
    closing.add(state::close);
    state.create();
    FileConsensusLog log = FileConsensusLog.open(new FileDisk(), folder.resolve(name));
    closing.add(log::close);
    members.add(new Member(key.publicKey(), Role.GOVERNOR));
    players.add(
        new Player(
            new PeerIdentity(name, Optional.of(key.publicKey())),
            new Engine(
                new EngineConfig(chain, Timeouts.STANDARD, Proposers.ROTATING),
                new Engine.Storage(log, state),
                verifier,
                (value, body) -> true,
                Optional.of(key))));
  }

  private long play() {
    for (int height = 1; height <= HEIGHTS; height++) {
      EngineInput start = new EngineInput.StartHeight(height, Committee.of(members));
      players.forEach(player -> underWay.add(new Delivery(player, start)));
      while (!underWay.isEmpty()) {
        Delivery next = underWay.remove();
        next.to().engine().handle(next.input()).forEach(effect -> perform(next.to(), effect));
      }
    }
    return decided;
  }

  /**
   * Carries out an action that a warm-up validator's consensus engine has requested. Timers are
   * ignored, because the in-memory warm-up never loses a message.
   */
  private void perform(Player of, Effect effect) {
    if (effect instanceof Effect.Broadcast(ConsensusMessage message)) {
      send(of, to -> !to.equals(of.identity()), message);
    } else if (effect instanceof Effect.Send(PeerIdentity to, ConsensusMessage message)) {
      send(of, to::equals, message);
    } else if (effect instanceof Effect.BuildBlock(long height, int round)) {
      underWay.add(
          new Delivery(of, new EngineInput.ValueBuilt(height, round, Sha256.plain(BODY), BODY)));
    } else if (effect instanceof Effect.ValidateBlock block) {
      underWay.add(
          new Delivery(
              of, new EngineInput.ValueValidated(block.height(), block.value(), Optional.empty())));
    } else if (effect instanceof Effect.Decided decision) {
      decided = decision.height();
    }
  }

  private void send(Player from, Predicate<PeerIdentity> to, ConsensusMessage message) {
    players.stream()
        .filter(player -> to.test(player.identity()))
        .forEach(
            player ->
                underWay.add(
                    new Delivery(player, new EngineInput.Receive(from.identity(), message))));
  }
}

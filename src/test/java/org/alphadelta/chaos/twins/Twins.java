package org.alphadelta.chaos.twins;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.chaos.behavior.SelfFilter;
import org.alphadelta.chaos.check.SingleHeightChecker;
import org.alphadelta.chaos.engine.Engines;
import org.alphadelta.chaos.engine.VerificationCache;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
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
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.consensus.round.Timeout;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.consensus.round.Timeouts;

/**
 * Runs one scenario of the Twins test with real consensus engines. There are four validators. One
 * validator runs as two correct processes with the same key, and therefore equivocates.
 *
 * <p>The scenario fixes the proposer and the network partition for three rounds. Afterwards the
 * network heals, and all honest nodes must decide the same block.
 */
final class Twins {
  /**
   * The number of rounds within which every honest node must decide once the network partitions
   * have ended. It covers the current round and 2f + 2 more.
   */
  private static final int ROUNDS_TO_HEAL = 6;

  /**
   * The result of one scenario of the Twins test: the safety violations, and whether all honest
   * nodes decided.
   */
  record Outcome(List<String> violations, boolean decided) {}

  private record Delivery(int from, int to, ConsensusMessage message) {}

  private final World world;
  private final TwinSchedule schedule;
  private final Engine[] engines = new Engine[TwinSchedule.NODES];
  private final List<Map<TimeoutKind, Timeout>> timers = new ArrayList<>();
  private final Deque<Delivery> mail = new ArrayDeque<>();
  private final Deque<Delivery> held = new ArrayDeque<>();
  private final Deque<Runnable> fetches = new ArrayDeque<>();
  private final SingleHeightChecker checker;
  private final List<Optional<Effect.Decided>> blocks = new ArrayList<>();
  private int round = -1;

  /**
   * The keys and the verification cache that are shared by all Twins scenarios that run on one
   * thread.
   */
  static final class World {
    private final ChainId chain = EngineStage.CHAIN;
    private final VerificationCache cache = new VerificationCache(true);
    private final List<Signer> signers = new ArrayList<>();
    private final Committee committee;
    private final List<PeerIdentity> peers = new ArrayList<>();
    private final SortedSet<PublicKey> honest = new TreeSet<>();
    private final Engines engines;

    World(Engines engines) {
      this.engines = engines;
      List<Member> members = new ArrayList<>();
      for (int i = 0; i < TwinSchedule.NODES; i++) {
        int key = i % TwinSchedule.VALIDATORS;
        Signer signer =
            cache.cachingSigner(KeyPair.ofSeed(Sha256.tagged("twins/key" + key).bytes()));
        signers.add(signer);
        peers.add(new PeerIdentity("n" + i, Optional.of(signer.publicKey())));
        if (i < TwinSchedule.VALIDATORS) {
          members.add(new Member(signer.publicKey(), Role.GOVERNOR));
        }
        if (key != 0) {
          honest.add(signer.publicKey());
        }
      }
      committee = Committee.of(members);
    }

    private PublicKey key(int node) {
      return signers.get(node).publicKey();
    }
  }

  private Twins(World world, TwinSchedule schedule) {
    this.world = world;
    this.schedule = schedule;
    Proposers proposers = (height, of, committee) -> world.key(schedule.leader(of));
    this.checker =
        new SingleHeightChecker(world.chain, world.committee, world.honest, proposers, world.cache);
    EngineConfig config =
        new EngineConfig(
            world.chain,
            any -> Timeouts.STANDARD,
            proposers,
            0,
            Timeouts.STANDARD,
            false,
            Set.of());
    for (int i = 0; i < TwinSchedule.NODES; i++) {
      ValidatorKeys keys = ValidatorKeys.of(world.signers.get(i));
      var signer = new StageSigner(EngineStage.GENESIS, EngineStage.FOUNDERS, keys, state -> {});
      signer.follow(world.committee);
      engines[i] =
          world.engines.create(
              config,
              signer.storageWith(new MemoryLog()),
              world.cache,
              Twins::names,
              Optional.of(keys));
      timers.add(new EnumMap<>(TimeoutKind.class));
      blocks.add(Optional.empty());
    }
  }

  static Outcome run(World world, int schedule) {
    return new Twins(world, TwinSchedule.of(schedule)).run();
  }

  private Outcome run() {
    for (int i = 0; i < TwinSchedule.NODES; i++) {
      handle(i, new EngineInput.StartHeight(1, world.committee, 0));
    }
    for (round = 0; round < TwinSchedule.ROUNDS && !decided(); round++) {
      play();
    }
    for (int i = 0; i < ROUNDS_TO_HEAL && !decided(); i++) {
      play();
      synchronize();
    }
    return new Outcome(checker.violations(), decided());
  }

  /**
   * Runs one consensus round under that round's network partition. Precommits are held back until
   * the next round, so that nodes can lock without deciding. Timeouts fire when no message is left
   * to deliver.
   */
  private void play() {
    mail.addAll(held);
    held.clear();
    deliver();
    if (round > 0) {
      fire(TimeoutKind.PRECOMMIT);
      fire(TimeoutKind.REPAIR);
      deliver();
    }
    fire(TimeoutKind.PROPOSE);
    deliver();
    fire(TimeoutKind.PREVOTE);
    deliver();
  }

  /**
   * Simulates block sync by giving a decided block to the nodes that lack it. Without block sync, a
   * node could stay undecided: if it counted a conflicting precommit from the equivocating
   * validator, it may never see a quorum.
   */
  private void synchronize() {
    Optional<Effect.Decided> block = blocks.stream().flatMap(Optional::stream).findFirst();
    for (int i = 0; i < TwinSchedule.NODES; i++) {
      if (block.isPresent() && blocks.get(i).isEmpty()) {
        handle(i, new EngineInput.HeightSynced(1));
        store(i, block.get());
      }
    }
  }

  private boolean decided() {
    return blocks.subList(1, TwinSchedule.VALIDATORS).stream().allMatch(Optional::isPresent);
  }

  private void fire(TimeoutKind kind) {
    for (int i = 0; i < TwinSchedule.NODES; i++) {
      Optional<Timeout> due = Optional.ofNullable(timers.get(i).remove(kind));
      if (due.isPresent()) {
        handle(i, new EngineInput.Elapse(due.get()));
      }
    }
  }

  /** Delivers all messages. A node whose request for a body is lost asks the next holder. */
  private void deliver() {
    deliverMail();
    while (!fetches.isEmpty()) {
      fetches.remove().run();
      deliverMail();
    }
  }

  private void deliverMail() {
    while (!mail.isEmpty()) {
      Delivery delivery = mail.removeFirst();
      boolean open =
          round < 0
              || round >= TwinSchedule.ROUNDS
              || schedule.connected(round, delivery.from(), delivery.to());
      if (open) {
        var input = new EngineInput.Receive(world.peers.get(delivery.from()), delivery.message());
        checker.delivered(
            world.key(delivery.to()), input.peer().validator().orElseThrow(), delivery.message());
        handle(delivery.to(), input);
      }
    }
  }

  private void handle(int node, EngineInput input) {
    for (Effect effect : engines[node].handle(input)) {
      perform(node, effect);
    }
  }

  private void perform(int node, Effect effect) {
    PublicKey sender = world.key(node);
    switch (effect) {
      case Effect.Broadcast e -> {
        checker.sent(sender, e.message());
        for (int to = 0; to < TwinSchedule.NODES; to++) {
          post(node, to, e.message());
        }
      }
      case Effect.Send e -> {
        checker.sent(sender, e.message());
        post(node, Digits.toInt(e.to().name().substring(1)), e.message());
      }
      case Effect.RequestBody e -> {
        checker.sent(sender, e.message());
        for (int to = 0; to < TwinSchedule.NODES; to++) {
          if (e.holder().equals(world.key(to))) {
            post(node, to, e.message());
          }
        }
      }
      case Effect.Schedule e when e.timeout().kind() == TimeoutKind.FETCH ->
          fetches.add(() -> handle(node, new EngineInput.Elapse(e.timeout())));
      case Effect.Schedule e -> timers.get(node).put(e.timeout().kind(), e.timeout());
      case Effect.BuildBlock e -> {
        Bytes body = Bytes.utf8("the block of node " + node + " in round " + e.round());
        handle(node, new EngineInput.ValueBuilt(1, e.round(), Sha256.plain(body), body));
      }
      case Effect.ValidateBlock e ->
          handle(node, new EngineInput.ValueValidated(e.height(), e.value(), Optional.empty()));
      case Effect.Decided e -> store(node, e);
      case Effect.Marked e -> {}
      case Effect.EvidenceFound e -> checker.accused(e.evidence());
      case Effect.PeerRefused e -> {}
      case Effect.Withheld e -> {}
      case Effect.SafetyStop e -> {
        if (!twin(node)) {
          checker.violation("node " + node + " stopped: " + e.reason());
        }
      }
    }
  }

  private void store(int node, Effect.Decided block) {
    blocks.set(node, Optional.of(block));
    if (!twin(node)) {
      checker.stored(world.key(node), block.certificate());
      if (!names(block.certificate().value(), block.body())) {
        checker.violation("node " + node + " stored a body that its certificate does not name");
      }
    }
  }

  private static boolean names(Hash value, Bytes body) {
    return Sha256.plain(body).equals(value);
  }

  private static boolean twin(int node) {
    return node % TwinSchedule.VALIDATORS == 0;
  }

  /**
   * Queues a message for delivery. In the Twins test, two processes share one validator key.
   * Neither receives signatures made with that key, because it would notice the other process and
   * stop.
   */
  private void post(int from, int to, ConsensusMessage message) {
    if (from == to) {
      return;
    }

    // No quorum is high enough to save a polka that has the twins' signature.
    Optional<ConsensusMessage> observed =
        twin(to)
            ? SelfFilter.withoutSignatures(
                world.key(to), signature -> true, Integer.MAX_VALUE, message)
            : Optional.of(message);
    boolean late =
        message instanceof ConsensusMessage.VoteMessage m
            && m.vote().vote().type() == VoteType.PRECOMMIT;
    observed.ifPresent(m -> (late ? held : mail).addLast(new Delivery(from, to, m)));
  }
}

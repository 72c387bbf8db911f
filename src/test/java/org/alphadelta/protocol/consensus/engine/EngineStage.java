package org.alphadelta.protocol.consensus.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.KeeperTraces;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Timeout;
import org.alphadelta.protocol.consensus.round.TimeoutKind;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SignState;
import org.alphadelta.protocol.consensus.signing.SignerChannel;

/**
 * The fixture for engine stories. It runs one engine on a fake log and a {@link StageSigner}, which
 * record the order of calls and can simulate power loss and disk failure. Signatures are cheap
 * hashes.
 */
public final class EngineStage {
  public static final Committee FOUNDERS =
      Committee.of(List.of(new Member(KeeperTraces.key("founder"), Role.GOVERNOR)));
  public static final GenesisHeader GENESIS =
      new GenesisHeader(
          NetworkId.DEVNET,
          0,
          ChainKind.ALPHA,
          Optional.empty(),
          Sha256.tagged("parameters"),
          FOUNDERS.hash(),
          Sha256.tagged("state"),
          0,
          Optional.empty());
  public static final ChainId CHAIN = GENESIS.chain();
  public static final SignatureVerifier VERIFIER =
      (key, message, signature) -> sign(key, message).equals(signature);
  public static final Bytes BODY_A = Bytes.utf8("body a");
  public static final Bytes BODY_B = Bytes.utf8("body b");
  public static final Hash A = Sha256.plain(BODY_A);
  public static final Hash B = Sha256.plain(BODY_B);

  public final Committee committee;
  public final List<PublicKey> keys;
  public final List<String> order = new ArrayList<>();
  public final List<LogEntry> durable = new ArrayList<>();
  public final List<LogEntry> buffered = new ArrayList<>();
  final List<PublicKey> verified = new ArrayList<>();
  final ValidatorKeys held;
  final StageSigner own;
  private final Timeouts timeouts;
  private final long quickBlocks;
  private long logHeight;
  private long height = 1;
  private boolean hasState = true;
  private Optional<SignerChannel> remote = Optional.empty();
  private Engine engine;
  private List<Effect> effects = List.of();
  private boolean failing;
  private boolean failingState;
  private boolean hasSiblings;
  private int durableAtSignature;

  /**
   * Creates the fixture.
   *
   * @param self this validator's index; an index out of range creates an observer with a non-member
   *     key
   */
  private Set<PublicKey> absent = Set.of();

  public EngineStage(int validators, int self) {
    this(validators, self, Timeouts.STANDARD);
  }

  EngineStage(int validators, int self, Timeouts timeouts) {
    this(validators, self, timeouts, 0);
  }

  EngineStage(int validators, int self, Timeouts timeouts, long quickBlocks) {
    this.quickBlocks = quickBlocks;
    this.timeouts = timeouts;
    List<Member> members = new ArrayList<>();
    for (int i = 0; i < validators; i++) {
      members.add(new Member(KeeperTraces.key("member " + i), Role.GOVERNOR));
    }
    this.committee = Committee.of(members);
    this.keys = new ArrayList<>(committee.keys());
    keys.add(KeeperTraces.key("stranger"));

    this.held = ValidatorKeys.of(signer(keys.get(self)));
    this.own = new StageSigner(GENESIS, FOUNDERS, held, state -> onStore());
    this.engine = engine();
  }

  private Engine engine() {
    EngineConfig config =
        new EngineConfig(
            CHAIN,
            any -> timeouts,
            (h, r, c) -> c.keys().get(r % c.size()),
            quickBlocks,
            Timeouts.STANDARD,
            hasSiblings,
            absent);
    return new Engine(
        config,
        new Engine.Storage(new Log(), new State(), Optional.of(remote.orElse(own))),
        (key, message, signature) -> verified.add(key) && VERIFIER.verify(key, message, signature),
        (value, body) -> Sha256.plain(body).equals(value),
        Optional.of(held));
  }

  EngineStage withAbsent(int member) {
    absent = Set.of(keys.get(member));
    return restart();
  }

  EngineStage withSiblings() {
    hasSiblings = true;
    return restart();
  }

  /** Restarts the validator with its key at this signer, or at its own. */
  EngineStage signingWith(Optional<SignerChannel> signer) {
    remote = signer;
    return restart();
  }

  public static Signature sign(PublicKey key, Bytes message) {
    Hash one = Sha256.plain(key.bytes(), message);
    byte[] both = new byte[Signature.LENGTH];
    System.arraycopy(one.bytes().toArray(), 0, both, 0, Hash.LENGTH);
    System.arraycopy(one.bytes().toArray(), 0, both, Hash.LENGTH, Hash.LENGTH);
    return Signature.of(both);
  }

  public static Signer signer(PublicKey key) {
    return new Signer() {
      @Override
      public PublicKey publicKey() {
        return key;
      }

      @Override
      public Signature sign(Bytes message) {
        return EngineStage.sign(key, message);
      }
    };
  }

  /** Notes in {@link #order} when the engine hands out a message ahead of its effects. */
  EngineStage sendingAtOnce() {
    engine.setOwnMessageSender(message -> order.add("send"));
    order.clear();
    return this;
  }

  public EngineStage on(EngineInput input) {
    if (input instanceof EngineInput.StartHeight start) {
      own.follow(start.committee());
    }
    effects = engine.handle(input);
    return this;
  }

  /** Makes all later messages refer to this height. */
  public EngineStage start(long next) {
    return start(next, committee);
  }

  EngineStage start(long next, Committee members) {
    return startAt(next, members, 0);
  }

  EngineStage startAt(long next, Committee members, long nowMillis) {
    height = next;
    return on(new EngineInput.StartHeight(next, members, nowMillis));
  }

  /** Starts height 1 and lets enough members respond to the height query that signing can start. */
  public EngineStage ready() {
    List<Effect> all = new ArrayList<>(start(1).effects);
    for (int i = 0; i < 3; i++) {
      all.addAll(answers(1, i, List.of()).effects);
    }
    effects = all;
    return this;
  }

  public EngineStage answers(long height, int from, List<SignedVote> votes) {
    return hears(from, new ConsensusMessage.HeightAnswer(height, List.of(), votes, List.of()));
  }

  public EngineStage hears(int from, ConsensusMessage message) {
    return on(new EngineInput.Receive(peer(from), message));
  }

  public PeerIdentity peer(int of) {
    return new PeerIdentity("n" + of, Optional.of(keys.get(of)));
  }

  public SignedVote vote(
      VoteType type, long height, int round, Optional<Hash> value, int validator) {
    Vote vote = new Vote(type, height, round, value, keys.get(validator));
    return new SignedVote(vote, sign(keys.get(validator), vote.signingBytes(CHAIN)));
  }

  public EngineStage hearsVotes(VoteType type, int round, Optional<Hash> value, int... validators) {
    List<Effect> all = new ArrayList<>();
    for (int v : validators) {
      hears(v, new ConsensusMessage.VoteMessage(vote(type, height, round, value, v)));
      all.addAll(effects);
    }
    effects = all;
    return this;
  }

  /** Creates a proposal of a new value. */
  public SignedProposal proposal(int round, Hash value, int proposer) {
    return proposal(round, value, Optional.empty(), proposer);
  }

  /** Creates a re-proposal of an earlier value. */
  SignedProposal proposedAgain(int round, Hash value, int validRound, int proposer) {
    return proposal(round, value, Optional.of(validRound), proposer);
  }

  private SignedProposal proposal(
      int round, Hash value, Optional<Integer> validRound, int proposer) {
    BlockProposal proposal =
        new BlockProposal(height, round, value, validRound, keys.get(proposer));
    return new SignedProposal(
        proposal, sign(keys.get(proposer), proposal.signingBytes(CHAIN)), Optional.empty());
  }

  /**
   * Delivers a proposal from the round's proposer, with its body, and reports the block as valid.
   */
  public EngineStage hearsProposal(int round, Bytes body) {
    Hash value = Sha256.plain(body);
    hears(
        round % committee.size(),
        new ConsensusMessage.ProposalMessage(
            proposal(round, value, round % committee.size()), Optional.of(body)));
    return on(new EngineInput.ValueValidated(height, value, Optional.empty()));
  }

  public EngineStage elapses(TimeoutKind kind, int round) {
    return on(new EngineInput.Elapse(new Timeout(height, round, kind)));
  }

  public List<Effect> effects() {
    return effects;
  }

  /** Returns the consensus messages that were broadcast in the last step. */
  public List<ConsensusMessage> broadcasts() {
    return effects.stream()
        .filter(e -> e instanceof Effect.Broadcast)
        .map(e -> ((Effect.Broadcast) e).message())
        .toList();
  }

  /** Returns the validators that were asked for this body in the last step. */
  List<PublicKey> askedFor(Hash value) {
    return effects.stream()
        .filter(e -> e instanceof Effect.RequestBody ask && ask.message().value().equals(value))
        .map(e -> ((Effect.RequestBody) e).holder())
        .toList();
  }

  public List<Vote> votesSaid() {
    return broadcasts().stream()
        .filter(m -> m instanceof ConsensusMessage.VoteMessage)
        .map(m -> ((ConsensusMessage.VoteMessage) m).vote().vote())
        .toList();
  }

  public EngineStage stops(String why) {
    assertThat(effects).hasSize(1);
    assertThat(effects.getFirst())
        .isInstanceOfSatisfying(Effect.SafetyStop.class, s -> assertThat(s.reason()).contains(why));
    return this;
  }

  public EngineStage doesNotStop() {
    assertThat(effects).noneMatch(e -> e instanceof Effect.SafetyStop);
    return this;
  }

  public Engine current() {
    return engine;
  }

  public SignRecord record() {
    return own.record();
  }

  public EngineStage withRecord(Optional<SignRecord> other) {
    hasState = other.isPresent();
    other.ifPresent(own::setRecord);
    return this;
  }

  /** Makes every later call to the log and the signing state fail. */
  public EngineStage failingDisk() {
    failing = true;
    return this;
  }

  /** Makes every later write of the signing state fail. */
  public EngineStage failingSigningState() {
    failingState = true;
    return this;
  }

  /** Simulates a power loss, which drops all unsynced data. */
  public EngineStage powerLoss() {
    buffered.clear();
    return restart();
  }

  /** Simulates a power loss right after the last signature became durable. */
  public EngineStage powerLossAfterSignature() {
    return logCutTo(durableAtSignature).powerLoss();
  }

  public EngineStage restart() {
    durable.addAll(buffered);
    buffered.clear();
    order.clear();
    engine = engine();
    return this;
  }

  /** Truncates the log to this many entries. */
  public EngineStage logCutTo(int entries) {
    durable.subList(entries, durable.size()).clear();
    return this;
  }

  private final class Log implements ConsensusLog {
    @Override
    public long height() {
      return logHeight;
    }

    @Override
    public Entries entries() throws IOException {
      check();
      Iterator<LogEntry> entries = List.copyOf(durable).iterator();
      return () -> entries.hasNext() ? Optional.of(entries.next()) : Optional.empty();
    }

    @Override
    public void startHeight(long height) throws IOException {
      check();
      durable.clear();
      buffered.clear();
      logHeight = height;
    }

    @Override
    public void append(LogEntry entry) throws IOException {
      check();
      order.add(entry instanceof LogEntry.Own ? "append own" : "append input");
      buffered.add(entry);
    }

    @Override
    public void replace(List<LogEntry> entries) throws IOException {
      startHeight(logHeight);
      order.add("replace");
      durable.addAll(entries);
    }

    @Override
    public void sync() throws IOException {
      check();
      order.add("sync");
      durable.addAll(buffered);
      buffered.clear();
    }
  }

  /** The home of a remote signer's node has a file for the stub. Any other shows its signer's. */
  private final class State implements SignState {
    @Override
    public Optional<SignRecord> load() throws IOException {
      check();
      if (!hasState) {
        return Optional.empty();
      }
      return remote.isPresent() ? Optional.of(record()) : own.load();
    }

    @Override
    public void store(SignRecord stub) {
      onStore();
      if (remote.isPresent()) {
        own.setRecord(stub);
      } else {
        own.store(stub);
      }
    }
  }

  private void onStore() {
    if (failing || failingState) {
      throw new UncheckedIOException(new IOException("no space left"));
    }
    order.add("store");
    durableAtSignature = durable.size();
  }

  private void check() throws IOException {
    if (failing) {
      throw new IOException("no space left");
    }
  }
}

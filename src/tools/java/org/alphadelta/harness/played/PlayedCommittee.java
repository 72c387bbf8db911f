package org.alphadelta.harness.played;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.CompactMessage;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Plays all members of a committee but one, which is a real node. Each has its own connection to
 * that node, and returns every status and query that it gets, so it is as talkative as a node. All
 * state belongs to one thread.
 */
public final class PlayedCommittee implements AutoCloseable {
  /** The largest committee that has been tried. */
  public static final int MAX_MEMBERS = 100;

  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  /** Runs a task on the committee's thread. */
  interface Timer {
    void after(Duration delay, Runnable task);
  }

  private final LiveNetwork network;
  private final LiveMember real;
  private final List<KeyPair> keys;
  private final PlayedChain alpha;
  private final PlayedChain delta;
  private final List<PlayedMember> members = new ArrayList<>();
  private final List<WireClient> links = new CopyOnWriteArrayList<>();
  private final SecureRandom random = new SecureRandom();
  private final AtomicReference<Exception> failure = new AtomicReference<>();
  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(
          1,
          Thread.ofPlatform().daemon().name("played-committee").factory(),
          new ThreadPoolExecutor.DiscardPolicy());

  /**
   * Creates a network, and the home of its only governor. The {@code others} are public validators.
   *
   * @param timing options of {@code adn genesis create}
   */
  public static LiveNetwork found(
      Path folder, List<KeyPair> accounts, List<KeyPair> others, List<String> timing)
      throws IOException {
    List<String> options = new ArrayList<>(timing);
    for (KeyPair key : others) {
      options.addAll(
          List.of("--public", new Address(NetworkId.DEVNET, key.publicKey()).toString()));
    }
    return LiveNetwork.found(
        folder, 1, accounts.stream().map(KeyPair::publicKey).toList(), options);
  }

  /**
   * Plays the members with these keys, in a network that {@link #found} has made with these
   * accounts.
   */
  public PlayedCommittee(LiveNetwork network, List<KeyPair> keys, List<KeyPair> accounts)
      throws IOException {
    GenesisPair genesis = network.genesis();
    Path folder = network.directory();
    this.network = network;
    this.real = network.members().getFirst();
    this.keys = keys;
    this.alpha =
        new PlayedChain(
            origin(genesis.alpha(), real, accounts),
            folder.resolve("alpha"),
            Optional.empty(),
            members,
            this::schedule);
    this.delta =
        new PlayedChain(
            origin(genesis.delta(), real, accounts),
            folder.resolve("delta"),
            Optional.of(alpha),
            members,
            this::schedule);
  }

  /** A large genesis holds only the root of its accounts. */
  private static ChainOrigin origin(Genesis genesis, LiveMember real, List<KeyPair> accounts) {
    Account funded = new Account(LiveNetwork.CREDITS, 0);
    SortedMap<PublicKey, Account> all = new TreeMap<>(Map.of(real.key(), funded));
    accounts.forEach(account -> all.put(account.publicKey(), funded));
    ChainState empty = ChainState.empty(genesis.header().network(), genesis.header().kind());
    return GenesisGenerator.origin(
        genesis, empty.with(all, GovernanceState.EMPTY).trees().getFirst());
  }

  /** Connects in the background, as soon as the real node is ready. Nobody acts before all have. */
  public void start() {
    schedule(
        Duration.ZERO,
        () -> {
          await(() -> real.height(ChainKind.ALPHA) >= 0 && tryGetRecognizedAsMember());
          keys.forEach(this::connect);
        });
  }

  /** Returns the Alpha block of this height if it is the newest. Any thread may call this. */
  public Optional<CertifiedBlock> decided(long height) {
    return alpha.lastDecided().filter(newest -> newest.block().height() == height);
  }

  /** Hands a client's transfer to a random played member. Any thread may call this. */
  public void enter(SignedTransaction transfer) {
    schedule(
        Duration.ZERO, () -> members.get(random.nextInt(members.size())).submitTransfer(transfer));
  }

  private void connect(KeyPair key) {
    await(() -> tryDial(key));
    WireClient link = links.getLast();
    PlayedMember member =
        new PlayedMember(key, link, alpha.gossipInterval(), this::schedule, alpha::onGossip);
    boolean first = members.isEmpty();
    members.add(member);
    Thread.ofPlatform()
        .daemon()
        .name("played-member")
        .start(() -> readMessages(link, member, first));
  }

  private static void await(BooleanSupplier connected) {
    if (!Waiting.until(START_TIMEOUT, connected)) {
      throw new IllegalStateException("the node accepts no member");
    }
  }

  /** A node closes the first connection of a member from a new host, and accepts the next. */
  private boolean tryGetRecognizedAsMember() {
    try (WireClient link = dial(keys.getLast())) {
      while (true) {
        if (link.next() instanceof PeerMessage.Recognition(var verdict)) {
          return verdict == PeerMessage.Recognition.Verdict.MEMBER;
        }
      }
    } catch (IOException notYet) {
      return false;
    }
  }

  private WireClient dial(KeyPair key) throws IOException {
    return WireClient.dial(
        real.p2pPort(), network.pair(), KeyPair.generate(random), Optional.of(key));
  }

  private boolean tryDial(KeyPair key) {
    try {
      return links.add(dial(key));
    } catch (IOException notYet) {
      return false;
    }
  }

  /** The first member reads the node's broadcasts for all. */
  private void readMessages(WireClient link, PlayedMember member, boolean first) {
    try {
      while (true) {
        PeerMessage message = link.next();
        if (message instanceof PeerMessage.Goodbye goodbye) {
          throw new IOException("the node said " + goodbye);
        }
        schedule(Duration.ZERO, () -> answer(member, message));
        if (first) {
          schedule(Duration.ZERO, () -> onBroadcast(message));
        }
      }
    } catch (IOException e) {
      recordFailureAndKillNode(e);
    }
  }

  private void answer(PlayedMember member, PeerMessage message) {
    switch (message) {
      case PeerMessage.Recognition recognition -> member.send(recognition);
      case PeerMessage.ChainStatus status -> member.send(status);
      case PeerMessage.ConsensusFrame(var kind, ConsensusMessage.HeightQuery query) -> {
        member.send(
            kind,
            new ConsensusMessage.HeightAnswer(query.height(), List.of(), List.of(), List.of()));
        member.send(message);
        chain(kind).scheduleFirstProposalOnce();
      }
      case PeerMessage.ConsensusFrame(var kind, ConsensusMessage.ValueRequest request) ->
          chain(kind)
              .block(request.value())
              .ifPresent(
                  block ->
                      member.send(
                          kind,
                          new ConsensusMessage.ValueResponse(
                              block.height(), block.hash(), block.canonical())));
      case PeerMessage.MoreRequest(var kind, long position) ->
          member.send(new PeerMessage.More(kind, position));
      case CompactMessage.MissingRequest request ->
          member.send(
              request.answer(
                  chain(request.chain())
                      .block(request.value())
                      .map(Block::transactions)
                      .orElse(List.of())));
      default -> {}
    }
  }

  private void onBroadcast(PeerMessage message) {
    switch (message) {
      case PeerMessage.TransactionGossip gossip -> alpha.onGossip(gossip.transactions());
      case CompactMessage.CompactBody(var kind, CompactBlock block) ->
          chain(kind).onProposal(block);
      case PeerMessage.ConsensusFrame(var kind, ConsensusMessage.ValueResponse whole) ->
          chain(kind).onProposal(Block.CODEC.decode(whole.body()).orThrow());
      case PeerMessage.ConsensusFrame(var kind, ConsensusMessage.ProposalMessage proposal) ->
          proposal
              .body()
              .ifPresent(body -> chain(kind).onProposal(Block.CODEC.decode(body).orThrow()));
      case PeerMessage.ConsensusFrame(var kind, ConsensusMessage.VoteMessage(SignedVote signed))
          when signed.vote().validator().equals(real.key()) ->
          chain(kind).onRealVote(signed.vote());
      default -> {}
    }
  }

  private PlayedChain chain(ChainKind kind) {
    return kind == ChainKind.ALPHA ? alpha : delta;
  }

  private void schedule(Duration delay, Runnable task) {
    Runnable guarded =
        () -> {
          try {
            task.run();
          } catch (RuntimeException e) {
            recordFailureAndKillNode(e);
          }
        };
    thread.schedule(guarded, delay.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Kills the node, so that the measurement ends at once. */
  private void recordFailureAndKillNode(Exception cause) {
    if (!thread.isShutdown() && failure.compareAndSet(null, cause)) {
      network.kill(real);
    }
  }

  /** Fails with exit code 1 if a member has lost its connection or could not play its part. */
  public void requireSound() {
    Exception cause = failure.get();
    if (cause != null) {
      throw new OperatorError(ExitCode.FAILURE, "A played member has failed: " + cause);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    links.forEach(WireClient::close);
    thread.close();
    alpha.close();
    delta.close();
  }
}

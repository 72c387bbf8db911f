package org.alphadelta.chaos.clients;

import com.google.common.base.Preconditions;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.Books;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.ClientInformed.Reply;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.nodes.Nodes;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.SupervisedNode;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Extensions;
import org.alphadelta.chaos.workload.Client;
import org.alphadelta.chaos.workload.Workload;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Sends the transfers of a {@link Workload} to the honest nodes. A valid transfer is sent again
 * until a block holds it or makes it invalid. Unless noted, only the loop's thread may call a
 * method.
 *
 * <p>Sending a transfer to another node would hide a node that loses it or never passes it on. So
 * some clients are <em>patient</em>: they stay with the node that has accepted their transfer, for
 * as long as it says that the transfer is pending. After a restart, a node is asked about all that
 * it had accepted.
 */
public final class Clients implements AutoCloseable {
  private static final long TICK_MILLIS = 20;
  private static final int MAX_IN_FLIGHT = 64;

  /** One transfer in this many goes to Delta, which makes a block for each one. */
  private static final int DELTA_EVERY = 7;

  /**
   * An expected answer is followed by a query in one of so many cases, and any other answer always.
   */
  private static final int QUERY_EVERY = 4;

  /**
   * The other clients keep the chain busy while the patient ones wait at a node that is cut off.
   */
  private static final int PATIENT_EVERY = 3;

  private static final int MALFORMED_EVERY = 12;
  private static final int SURGE_TRANSFERS = 75;

  private static final int UNFUNDED_CLIENTS = 2;
  private static final long RESEND_MILLIS = 5_000;

  /**
   * The longest wait for the last transfers, in seconds or block intervals. The checker ends it
   * sooner.
   */
  private static final long CALM_PATIENCE = 150;

  private static final long FAULTY_PATIENCE = 5;

  private record Account(ChainName chain, PublicKey key) {}

  private record Server(String node, ChainName chain) {}

  /** A transfer that may still become final. */
  private static final class Open {
    final SignedTransaction transfer;
    String node;
    long sentMillis;

    Open(SignedTransaction transfer, String node) {
      this.transfer = transfer;
      this.node = node;
    }
  }

  private final RunContext run;
  private final Nodes nodes;
  private final RunFacts facts;
  private final Workload workload;
  private final List<KeyPair> clients;
  private final List<PublicKey> keys;
  private final Map<Account, List<Open>> open = new LinkedHashMap<>();

  /** The accepted requests whose node has not yet stored the block that decides them. */
  private final Table<Server, Long, SignedTransaction> undecided = HashBasedTable.create();

  private final Map<ChainName, Long> prunedHeights = new EnumMap<>(ChainName.class);

  /** The holders of undecided requests that have started again, and stored no block since. */
  private final Set<Server> restarted = new HashSet<>();

  private final Set<Server> probed = new HashSet<>();
  private final ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor();
  private OptionalLong finishingMillis = OptionalLong.empty();
  private long requests;
  private long turns;
  private long extraTurns;

  private int surgeLeft;
  private int inFlight;
  private volatile boolean alphaPaused;

  public Clients(RunContext run, Nodes nodes, RunFacts facts, Workload workload) {
    this.run = run;
    this.nodes = nodes;
    this.facts = facts;
    this.workload = workload;
    this.clients =
        Stream.concat(
                run.homes().clients().stream(),
                IntStream.range(0, UNFUNDED_CLIENTS)
                    .mapToObj(i -> Roster.deriveKeys("new client " + i)))
            .toList();
    this.keys = clients.stream().map(KeyPair::publicKey).toList();
    run.subscribe(this::onEvent);
  }

  /**
   * Stops or resumes the transfers on Alpha, which then makes only one block per interval. Any
   * thread may call this.
   */
  public void setAlphaTransfersPaused(boolean paused) {
    alphaPaused = paused;
  }

  /** Adds a transfer to each of the next ticks. Any thread may call this. */
  public void startSurge() {
    run.loop().execute(() -> surgeLeft = SURGE_TRANSFERS);
  }

  /**
   * With operations, Alpha gets only as many transfers as Delta while a starting node needs the
   * CPU.
   */
  private boolean shouldSkipTurn(long turn) {
    return run.scenario().hasOperations()
        && turn % DELTA_EVERY != 1
        && nodes.all().stream().anyMatch(SupervisedNode::isStartingWithinTimeLimit);
  }

  public void sendPeriodically() {
    if (senders.isShutdown() || run.homes().clients().isEmpty() || finishingMillis.isPresent()) {
      return;
    }
    if (surgeLeft > 0) {
      surgeLeft--;
      extraTurns++;
    }
    long due = extraTurns + run.loop().nowMillis() * run.scenario().transfersPerSecond() / 1_000;
    for (turns = Math.max(turns, due - MAX_IN_FLIGHT); turns < due; turns++) {
      Draws draws = new Draws(run.scenario().seed()).of("load").of(turns);
      List<Server> servers =
          findHonestServers(turns % DELTA_EVERY == 0 ? ChainKind.DELTA : ChainKind.ALPHA);
      if (!servers.isEmpty()
          && inFlight < MAX_IN_FLIGHT
          && (turns % DELTA_EVERY == 0 || !(alphaPaused || shouldSkipTurn(turns)))) {
        sendNextTransfers(draws.of("node").among(servers), draws);
      }
    }
    run.loop().schedule(TICK_MILLIS, this::sendPeriodically);
  }

  /** Returns the newest chains of the honest nodes that run. Observers count while they keep up. */
  private List<Server> findHonestServers(ChainKind kind) {
    List<Server> servers = new ArrayList<>();
    for (SupervisedNode node : nodes.all()) {
      Server server =
          new Server(node.home().name(), ChainName.of(node.record().newestPair(), kind));
      if (node.isUp()
          && !node.isFrozen()
          && facts.isHonest(server.node())
          && facts.books(server.chain()).isPresent()
          && node.record().heights().getOrDefault(server.chain(), -1L)
              >= (kind == ChainKind.DELTA ? 1 : 0)
          && (node.home().node().part() != Roster.Part.JOINER || mustServe(server))) {
        servers.add(server);
      }
    }
    return servers;
  }

  private boolean mustServe(Server server) {
    return facts.transfers().isHealthyAndAdvancingOn(server.node(), server.chain());
  }

  private Books books(ChainName chain) {
    return facts.books(chain).orElseThrow();
  }

  private void sendNextTransfers(Server server, Draws draws) {
    oldestOpenTransferPerAccount(server.chain())
        .filter(this::isOverdue)
        .findFirst()
        .ifPresent(late -> askOrResend(late, server));
    drawIdleClient(server.chain(), draws).ifPresent(client -> send(server, nextTransfers(client)));
    if (draws.of("malformed").below(MALFORMED_EVERY) == 0) {
      Malformed flaw = draws.of("flaw").among(List.of(Malformed.values()));
      ClientPort port = port(server);
      drawIdleClient(server.chain(), draws)
          .map(flaw::signedBy)
          .ifPresent(bytes -> senders.execute(() -> port.submit(flaw, bytes)));
    }
  }

  private List<SignedTransaction> nextTransfers(Client client) {
    try {
      List<SignedTransaction> transfers = List.copyOf(workload.next(client));
      Preconditions.checkArgument(
          transfers.stream().allMatch(one -> one.transaction().payload() instanceof TransferPublic),
          "it may send only transfers");
      return transfers;
    } catch (RuntimeException | LinkageError e) {
      throw Extensions.failure("workload", workload.getClass(), "in next()", e);
    }
  }

  /** Draws a client that has no open transfer, and can pay for a new one. */
  private Optional<Client> drawIdleClient(ChainName chain, Draws draws) {
    Books books = books(chain);
    int first = draws.of("sender").below(clients.size());
    return IntStream.range(first, first + clients.size())
        .mapToObj(i -> clients.get(i % clients.size()))
        .filter(one -> !open.containsKey(new Account(chain, one.publicKey())))
        .map(one -> new Client(one, books, keys, draws.of("workload")))
        .filter(client -> client.account().credits() > books.fee(plainTransfer(client)))
        .findFirst();
  }

  private static TransferPublic plainTransfer(Client client) {
    return new TransferPublic(client.clients().getFirst(), 1);
  }

  private Stream<Open> oldestOpenTransferPerAccount(ChainName chain) {
    return open.entrySet().stream()
        .filter(one -> one.getKey().chain() == chain)
        .map(one -> one.getValue().getFirst());
  }

  private boolean isOverdue(Open one) {
    return run.loop().nowMillis() - one.sentMillis >= RESEND_MILLIS;
  }

  private void send(Server server, List<SignedTransaction> transfers) {
    for (SignedTransaction transfer : transfers) {
      Account account = new Account(server.chain(), transfer.transaction().sender());
      List<Open> queue = open.computeIfAbsent(account, first -> new ArrayList<>());
      queue.add(new Open(transfer, server.node()));
      markSent(queue.getLast(), server);
      if (dropLeadingInvalid(account, queue)) {
        open.remove(account);
      }
    }
    submitInOrder(server, transfers);
  }

  private void askOrResend(Open one, Server other) {
    Server holder = new Server(one.node, other.chain());
    Optional<Long> accepted =
        undecided.row(holder).entrySet().stream()
            .filter(request -> request.getValue().equals(one.transfer))
            .map(Map.Entry::getKey)
            .findFirst();
    if (accepted.isPresent()
        && nodes.get(holder.node()).isUp()
        && !restarted.contains(holder)
        && keys.indexOf(one.transfer.transaction().sender()) % PATIENT_EVERY == 0) {
      markSent(one, holder);
      askWhetherPending(holder, accepted.get(), one.transfer);
    } else {
      resend(one, other);
    }
  }

  /** The request counts as undecided again only if the node says so. */
  private void askWhetherPending(Server holder, long id, SignedTransaction transfer) {
    undecided.remove(holder, id);
    ClientPort port = port(holder);
    senders.execute(
        () -> {
          if (port.recordTransferStatus(id, transfer.transaction())) {
            run.loop().execute(() -> undecided.put(holder, id, transfer));
          }
        });
  }

  private void askAboutAllUndecided(Server holder) {
    new LinkedHashMap<>(undecided.row(holder))
        .forEach((id, transfer) -> askWhetherPending(holder, id, transfer));
  }

  private void resend(Open one, Server server) {
    markSent(one, server);
    submitInOrder(server, List.of(one.transfer));
  }

  private void markSent(Open one, Server server) {
    one.node = server.node();
    one.sentMillis = run.loop().nowMillis();
  }

  /** Removes transfers until the first one is valid, and returns whether none is left. */
  private boolean dropLeadingInvalid(Account account, List<Open> queue) {
    while (!queue.isEmpty() && !isValid(account.chain(), queue.getFirst().transfer)) {
      queue.removeFirst();
    }
    return queue.isEmpty();
  }

  private boolean isValid(ChainName chain, SignedTransaction transfer) {
    return books(chain).findTransactionDefects(transfer, books(chain).height()).isEmpty();
  }

  private void submitInOrder(Server server, List<SignedTransaction> transfers) {
    if (transfers.isEmpty() || senders.isShutdown()) {
      return;
    }
    SignedTransaction transfer = transfers.getFirst();
    long id = requests++;
    boolean asksHeight = id % QUERY_EVERY == 0 || !isValid(server.chain(), transfer);
    run.record(new Event.ClientRequested(id, server.node(), server.chain(), transfer));
    inFlight++;
    ClientPort port = port(server);
    senders.execute(
        () -> {
          Optional<Event.ClientInformed> answer = port.submit(id, transfer, asksHeight);
          run.loop()
              .execute(
                  () -> {
                    onSubmitted(server, transfer, answer);
                    submitInOrder(server, transfers.subList(1, transfers.size()));
                  });
        });
  }

  private void onSubmitted(
      Server server, SignedTransaction transfer, Optional<Event.ClientInformed> answer) {
    inFlight--;
    answer.ifPresent(
        told -> {
          run.record(told);
          if (told.reply() == Reply.ACCEPTED) {
            undecided.put(server, told.id(), transfer);
          } else {
            run.record(new Event.ClientAnswered(told.id(), OptionalLong.empty(), told.reason()));
          }
        });
  }

  private ClientPort port(Server server) {
    return new ClientPort(run, run.homes().node(server.node()), server.chain());
  }

  private void onEvent(Event event) {
    if (event instanceof Event.NodeStarted started) {
      undecided.rowKeySet().stream()
          .filter(server -> server.node().equals(started.node()))
          .forEach(restarted::add);
    }
    if (event instanceof Event.BlockStored stored
        && !senders.isShutdown()
        && facts.books(stored.chain()).isPresent()) {
      Books books = books(stored.chain());
      Long before = prunedHeights.put(stored.chain(), books.height());
      if (before == null || before < books.height()) {
        open.entrySet()
            .removeIf(
                one ->
                    one.getKey().chain() == stored.chain()
                        && dropLeadingInvalid(one.getKey(), one.getValue()));
      }
      if (!nodes.get(stored.node()).isUp()) {
        return;
      }
      // No block may ever decide the requests that were open when a node left their chain.
      stored
          .chain()
          .previous()
          .ifPresent(old -> askAboutAllUndecided(new Server(stored.node(), old)));
      Server server = new Server(stored.node(), stored.chain());
      long height = Math.min(books.height(), stored.block().block().height());
      undecided
          .row(server)
          .entrySet()
          .removeIf(one -> recordOutcomeIfDecided(server, one.getKey(), one.getValue(), height));
      if (restarted.remove(server)) {
        askAboutAllUndecided(server);
      }
    }
  }

  /** Returns whether a node's blocks up to a height hold a transfer, or have made it invalid. */
  private boolean recordOutcomeIfDecided(
      Server server, long id, SignedTransaction transfer, long height) {
    Books books = books(server.chain());
    Optional<Long> at = books.heightOf(transfer.id());
    boolean isDecided =
        at.map(block -> block <= height)
            .orElseGet(
                () ->
                    height == books.height()
                        && open
                            .getOrDefault(
                                new Account(server.chain(), transfer.transaction().sender()),
                                List.of())
                            .stream()
                            .noneMatch(one -> one.transfer.equals(transfer)));
    if (isDecided) {
      at.ifPresent(
          block -> run.record(new Event.ClientAnswered(id, OptionalLong.of(block), "included")));
      if (at.isEmpty() || id % QUERY_EVERY == 1) {
        ClientPort port = port(server);
        senders.execute(() -> port.recordTransferStatus(id, transfer.transaction()));
      }
    }
    return isDecided;
  }

  /**
   * Ends the workload. Every working node gets one last transfer on each chain, and the open
   * transfers are sent again. Call this until it returns true, which it does when they are all
   * decided or the patience is used up.
   */
  public boolean tryFinishLastTransfers() {
    long now = run.loop().nowMillis();
    finishingMillis = OptionalLong.of(finishingMillis.orElse(now));
    boolean isDone = true;
    for (ChainKind kind : ChainKind.values()) {
      List<Server> working = findHonestServers(kind).stream().filter(this::mustServe).toList();
      for (Server server : working) {
        if (!probed.contains(server)) {
          drawIdleClient(server.chain(), new Draws(requests))
              .ifPresent(
                  client -> {
                    probed.add(server);
                    send(server, List.of(client.sign(plainTransfer(client))));
                  });
        }
        for (Open one : oldestOpenTransferPerAccount(server.chain()).toList()) {
          isDone = false;
          // Another node must not make up for the one that has the transfer.
          if (!working.contains(new Server(one.node, server.chain()))
              || (one.node.equals(server.node()) && isOverdue(one))) {
            resend(one, server);
          }
        }
      }
    }
    long unit = Math.max(1_000, run.scenario().network().blockInterval().toMillis());
    return isDone
        || now - finishingMillis.getAsLong()
            > unit
                * (facts.faults().faultFreeSinceMillis().isPresent()
                    ? CALM_PATIENCE
                    : FAULTY_PATIENCE);
  }

  /** Starts a thread that records the supply and a few accounts on each chain of a node. */
  public Thread startBalanceReader(SupervisedNode node) {
    List<ClientPort> ports =
        node.record().heights().keySet().stream()
            .map(chain -> new ClientPort(run, node.home(), chain))
            .toList();
    return run.loop()
        .runInBackground(
            "balances of " + node.home().name(),
            () -> {
              for (ClientPort port : ports) {
                List.of(node.home().node().key(), keys.getFirst(), keys.getLast())
                    .forEach(port::recordBalanceAndReadHeight);
                port.readAndRecordSupply();
              }
            });
  }

  @Override
  public void close() {
    senders.shutdownNow();
  }
}

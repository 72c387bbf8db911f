package org.alphadelta.chaos.check;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Table;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Event.ClientInformed.Reply;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** The clients' requests, and the nodes that must serve them. */
public final class TransferFacts {
  /** A mempool knows a block this long after the history has shown it. Real machines may stall. */
  private static final long SIMULATED_LAG_MILLIS = 500;

  private static final long REAL_LAG_MILLIS = 5_000;

  /** A node without a new block for so long, plus two block intervals, is not working. */
  private static final long IDLE_MILLIS = 8_000;

  /** One submission of a transfer. */
  public static final class Request {
    public final Event.ClientRequested sent;
    public final long entry;
    public final long millis;

    /** The mempool has judged the transfer at this height or a later one. */
    public final long leastHeight;

    Optional<Reply> admission = Optional.empty();
    public long answerEntry = Long.MAX_VALUE;
    long answerMillis = Long.MAX_VALUE;

    /** Whether its node has served a block that holds it. */
    public boolean isServed;

    Request(Event.ClientRequested sent, long entry, long millis, long leastHeight) {
      this.sent = sent;
      this.entry = entry;
      this.millis = millis;
      this.leastHeight = leastHeight;
    }

    public Transaction transaction() {
      return sent.transaction().transaction();
    }

    public boolean wasAnswered(Reply reply) {
      return admission.equals(Optional.of(reply));
    }
  }

  private final RunFacts run;
  private final Map<Long, Request> requests = new HashMap<>();
  private final ListMultimap<PublicKey, Request> bySender = ArrayListMultimap.create();

  private final Map<String, Long> startedMillis = new HashMap<>();

  /** The heights of each node's present process, by the time at which they were reported. */
  private final Table<String, ChainName, NavigableMap<Long, Long>> heights =
      HashBasedTable.create();

  TransferFacts(RunFacts run) {
    this.run = run;
  }

  void onEvent(Event event) {
    switch (event) {
      case Event.BlockStored e ->
          storedHeightsByTime(e.node(), e.chain()).put(run.millis(), e.block().block().height());
      case Event.NodeStarted e -> {
        heights.row(e.node()).clear();
        startedMillis.put(e.node(), run.millis());
      }
      case Event.ClientRequested e -> {
        long lag = run.isSimulated() ? SIMULATED_LAG_MILLIS : REAL_LAG_MILLIS;
        Map.Entry<Long, Long> known =
            storedHeightsByTime(e.node(), e.chain()).floorEntry(run.millis() - lag);
        Request request =
            new Request(e, run.entryIndex(), run.millis(), known == null ? 0 : known.getValue());
        requests.put(e.id(), request);
        bySender.put(request.transaction().sender(), request);
      }
      case Event.ClientInformed e when e.reply() == Reply.ACCEPTED || e.reply() == Reply.REFUSED ->
          findRequest(e.id())
              .ifPresent(
                  request -> {
                    request.admission = Optional.of(e.reply());
                    request.answerEntry = run.entryIndex();
                    request.answerMillis = run.millis();
                  });
      case Event.ClientAnswered e ->
          findRequest(e.id()).ifPresent(request -> request.isServed = e.finalAt().isPresent());
      default -> {}
    }
  }

  private NavigableMap<Long, Long> storedHeightsByTime(String node, ChainName chain) {
    return heights.row(node).computeIfAbsent(chain, first -> new TreeMap<>());
  }

  public Optional<Request> findRequest(long id) {
    return Optional.ofNullable(requests.get(id));
  }

  /** Returns whether the node of a request has not started again since. */
  public boolean hasNoNodeRestartSince(Request request) {
    return startedMillis.getOrDefault(request.sent.node(), 0L) <= request.millis;
  }

  /** Returns the sender's other requests on the same chain that may have entered a mempool. */
  public List<Request> otherRequestsOfSender(Request request) {
    return bySender.get(request.transaction().sender()).stream()
        .filter(one -> one.sent.id() != request.sent.id() && !one.wasAnswered(Reply.REFUSED))
        .filter(one -> one.transaction().chain().equals(request.transaction().chain()))
        .toList();
  }

  /**
   * Returns whether the clients should use a node: it belongs on the chain, and gains its blocks.
   */
  public boolean isHealthyAndAdvancingOn(String node, ChainName name) {
    ObservedChain chain = run.chain(name);
    long idle = IDLE_MILLIS + 2 * chain.parameters(chain.height() + 1).blockIntervalMillis();
    return storedHeightsByTime(node, name).ceilingKey(run.millis() - idle) != null
        && isHealthyNodeOn(node, name);
  }

  /** Returns whether a sound node runs, and has not left a chain whose committee is sound. */
  public boolean isHealthyNodeOn(String node, ChainName name) {
    ObservedChain chain = run.chain(name);
    Committee committee = chain.committee(chain.height() + 1);
    return run.isHonest(node)
        && run.isRunning(node)
        && !run.hadDiskDamage(node)
        && !committee.isEmpty()
        && run.isWithinFaultTolerance(committee)
        && !run.wasRemovedByUpgrade(node, chain)
        && run.chains().stream()
            .noneMatch(
                later -> later.name().pair().compareTo(name.pair()) > 0 && later.wasOpenedBy(node));
  }

  public boolean isFinal(Request request) {
    return run.books(request.sent.chain())
        .flatMap(books -> books.heightOf(request.transaction().id()))
        .isPresent();
  }

  public Result.Transfers counts() {
    return new Result.Transfers(
        count(any -> true),
        count(this::isFinal),
        count(one -> one.wasAnswered(Reply.REFUSED) && !isFinal(one)));
  }

  private long count(Predicate<Request> which) {
    return requests.values().stream()
        .filter(which)
        .map(one -> one.transaction().id())
        .distinct()
        .count();
  }
}

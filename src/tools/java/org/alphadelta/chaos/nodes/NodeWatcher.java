package org.alphadelta.chaos.nodes;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Observation;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.node.api.json.JournalApi.EventJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi;
import org.alphadelta.node.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.node.api.json.NodeApi.ClusterHealthJson;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.node.api.json.NodeApi.MachineHealthJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.health.Assessment;
import org.alphadelta.node.health.Verdict;
import org.alphadelta.operator.client.EventReader;
import org.alphadelta.protocol.ledger.block.CommittedBlock;

/**
 * Follows one process of a node through its public HTTP port: its chains, its blocks and its
 * journal. The results are recorded on the loop's thread, unless the watcher is closed by then.
 */
final class NodeWatcher implements AutoCloseable {
  private static final long POLL_MILLIS = 300;
  private static final long PROBE_MILLIS = 2_000;

  /** The same as in the liveness probes of deploy/kubernetes. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

  /** The time that a node usually needs to store a block after its precommit. */
  private static final long STORE_MILLIS = 30;

  /** A status is dear. The other polls only ask for the next blocks of the newest chains. */
  private static final int POLLS_PER_STATUS = 3;

  /**
   * After a pruned block, only so many of the newest are fetched. Asking for every height of a long
   * chain would make a rebuilt node seem to stay behind. The final audit reads the others.
   */
  private static final int BLOCKS_AFTER_GAP = 200;

  private final RunContext run;
  private final NodeHome node;
  private final NodeRecord record;
  private final Runnable responds;
  private final Map<ChainName, Long> fetched;
  private final Set<ChainName> listed = EnumSet.noneOf(ChainName.class);
  private final Map<ChainName, Long> expected = new ConcurrentHashMap<>();
  private final Semaphore news = new Semaphore(0);
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean closed;
  private long polls;

  /** {@code responds} is called at each status that the node sends after it has started. */
  NodeWatcher(RunContext run, NodeHome node, NodeRecord record, Runnable responds) {
    this.run = run;
    this.node = node;
    this.record = record;
    this.responds = responds;
    this.fetched = record.heights();
  }

  /** Starts to follow the node. {@code onDisk} are the chains that it has at its start. */
  void start(List<StoppedChain> onDisk) {
    onDisk.forEach(stored -> fetched.put(stored.chain(), stored.height()));
    threads.add(run.loop().runInBackground("blocks of " + node.name(), this::watchBlocks));
    threads.add(run.loop().runInBackground("journal of " + node.name(), this::watchJournal));
    if (run.scenario().expect().observations().contains(new Observation.StaysLive(node.name()))) {
      threads.add(run.loop().runInBackground("liveness of " + node.name(), this::probeLiveness));
    }
  }

  /** Reports that the node has this block, or will have it in a moment. */
  void requestBlockFetch(ChainName chain, long height) {
    Long before = expected.put(chain, height);
    news.release(before == null || height >= before ? 1 : 0);
  }

  private void watchBlocks() {
    try {
      for (long pollDue = System.nanoTime(); !closed; ) {
        if (System.nanoTime() - pollDue >= 0) {
          poll();
          pollDue = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS);
        }
        if (news.tryAcquire(pollDue - System.nanoTime(), TimeUnit.NANOSECONDS)) {
          Thread.sleep(STORE_MILLIS);
          news.drainPermits();
          listed.forEach(chain -> fetchBlocks(chain, expected.getOrDefault(chain, 0L), false));
        }
      }
    } catch (InterruptedException closing) {
      // The process has ended.
    }
  }

  private void poll() {
    boolean isDue = polls++ % POLLS_PER_STATUS == 0;
    if (isDue || listed.isEmpty()) {
      node.member().status().ifPresent(status -> onStatus(status, isDue));
    } else {
      PairName newest = Collections.max(listed.stream().map(ChainName::pair).toList());
      listed.stream()
          .filter(chain -> chain.pair() == newest)
          .forEach(chain -> fetchBlocks(chain, Long.MAX_VALUE, false));
    }
  }

  private void onStatus(StatusJson status, boolean reportsHealth) {
    run.logbook().onStatus(node.name(), status);
    if (!status.chains().isEmpty()
        || node.node().part() == Roster.Part.JOINER
        || (run.scenario().hasOperations() && fetched.isEmpty())) {
      runOnLoopUnlessClosed(responds);
    }
    if (reportsHealth) {
      runOnLoopUnlessClosed(() -> run.record(toHealthEvent(status.conditions())));
      status
          .health()
          .filter(any -> status.validator().isPresent())
          .ifPresent(health -> recordVerdict(health, status.chains()));
      status.cluster().filter(any -> isNamingExpected()).ifPresent(this::recordNamedHosts);
    }
    for (ChainName chain : List.copyOf(listed)) {
      if (status.chains().stream()
          .noneMatch(json -> json.genesisHash().equals(run.homes().id(chain).genesis()))) {
        fetchBlocks(
            chain, Long.MAX_VALUE, false); // the last blocks of a chain that the node has left
        listed.remove(chain);
      }
    }
    for (ChainStatusJson json : status.chains()) {
      run.homes()
          .findChain(json.genesisHash())
          .ifPresent(
              chain -> {
                if (listed.add(chain)) {
                  runOnLoopUnlessClosed(() -> record.onChainListed(chain));
                }
                fetchBlocks(chain, json.height(), true);
              });
    }
  }

  private void recordVerdict(NodeApi.HealthJson health, List<ChainStatusJson> chains) {
    Function<Verdict, List<ChainName>> having =
        verdict ->
            chains.stream()
                .filter(chain -> chain.signs().equals(Optional.of(verdict)))
                .flatMap(chain -> run.homes().findChain(chain.genesisHash()).stream())
                .toList();
    Event event =
        new Event.VerdictReported(
            node.name(),
            health.level() == Assessment.HealthLevel.OK,
            having.apply(Verdict.YES),
            having.apply(Verdict.NO),
            having.apply(Verdict.UNKNOWN));
    runOnLoopUnlessClosed(() -> run.record(event));
  }

  private boolean isNamingExpected() {
    return run.scenario().expect().observations().stream()
        .filter(Observation.NamesHost.class::isInstance)
        .anyMatch(one -> one.node().equals(run.scenario().nodeOf(node.name())));
  }

  /** The sentence's first clause is its verdict, and each further one is about a fault. */
  private void recordNamedHosts(ClusterHealthJson cluster) {
    List<String> words =
        Splitter.on(CharMatcher.anyOf(" ;:,."))
            .splitToList(cluster.sentence().replaceFirst("[^;]*", ""));
    List<String> named =
        cluster.machines().stream()
            .map(MachineHealthJson::name)
            .filter(host -> words.contains(host) || words.contains(ClusterEtcd.nameMemberOn(host)))
            .toList();
    runOnLoopUnlessClosed(() -> run.record(new Event.ClusterReported(node.name(), named)));
  }

  private Event toHealthEvent(List<ConditionJson> conditions) {
    Roster roster = run.facts().roster();
    return new Event.HealthReported(
        node.name(),
        conditions.stream().map(ConditionJson::code).distinct().toList(),
        conditions.stream()
            .flatMap(
                one ->
                    one.validators().stream()
                        .map(
                            named ->
                                new Event.HealthReported.Blame(
                                    one.code(), roster.nameOf(named.key()))))
            .distinct()
            .toList());
  }

  /** Fetches blocks up to a height. {@code certain} says that the node has reached that height. */
  private void fetchBlocks(ChainName chain, long last, boolean certain) {
    ChainId id = run.homes().id(chain);
    try {
      for (long height = fetched.getOrDefault(chain, 0L) + 1; height <= last; height++) {
        String path =
            "/%s/%s/block/%s?canonical=true&generation=%s"
                .formatted(id.network(), id.kind().label(), height, id.generation());
        Optional<Bytes> bytes = node.member().node().getBytesIfFound(path);
        if (bytes.isPresent()) {
          CommittedBlock block = CommittedBlock.CODEC.decode(bytes.get()).orThrow();
          fetched.put(chain, height);
          runOnLoopUnlessClosed(() -> record.onBlockStored(chain, block));
        } else if (!certain || !mayLackFirstBlocks(chain)) {
          return;
        } else if (run.homes().isPruned(node.name())) {
          height = Math.max(height, last - BLOCKS_AFTER_GAP);
        }
      }
    } catch (OperatorError unreachable) {
      // The next status shows whether the node is still there.
    }
  }

  private boolean mayLackFirstBlocks(ChainName chain) {
    return run.homes().isPruned(node.name())
        || (run.homes().mayBeginWithSnapshot(node.name()) && fetched.getOrDefault(chain, 0L) == 0);
  }

  private void probeLiveness() {
    LivenessProbe probe = new LivenessProbe(node.member().node());
    while (!closed) {
      probe
          .probeForFailure(PROBE_TIMEOUT)
          .ifPresent(
              why ->
                  runOnLoopUnlessClosed(
                      () -> run.record(new Event.LivenessFailed(node.name(), why))));
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PROBE_MILLIS));
    }
  }

  private void watchJournal() {
    JournalFacts facts = new JournalFacts(run.homes(), node);
    String cursor = "0";
    while (!closed) {
      try (EventReader events =
          node.member().node().openEventStream("/v1/events?topics=journal", cursor)) {
        while (!closed) {
          EventReader.Message message = events.next();
          cursor = message.id().isEmpty() ? cursor : message.id();
          if (message.type().equals("journal")) {
            EventJson json = Json.read(message.data(), EventJson.class);
            facts
                .toEvent(json)
                .ifPresent(
                    event ->
                        runOnLoopUnlessClosed(() -> record.onJournalEvent(event, json.payload())));
          }
        }
      } catch (IOException | OperatorError unreachable) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
      }
    }
  }

  /**
   * Runs on a simulated node's own thread. The event stream is up to a quarter of a second late,
   * and a whole swap may take less. The node waits a moment, so that a fault comes before its next
   * step.
   */
  void onJournaled(JournalRecord written) {
    new JournalFacts(run.homes(), node)
        .toUpgradeStep(written.manifest())
        .ifPresent(
            step -> {
              runOnLoopUnlessClosed(() -> record.onJournalEvent(step, written.payload()));
              LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            });
  }

  private void runOnLoopUnlessClosed(Runnable action) {
    run.loop()
        .execute(
            () -> {
              if (!closed) {
                action.run();
              }
            });
  }

  @Override
  public void close() {
    closed = true;
    threads.forEach(Thread::interrupt);
  }
}

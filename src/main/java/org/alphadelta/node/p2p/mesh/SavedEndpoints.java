package org.alphadelta.node.p2p.mesh;

import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import com.google.common.collect.Iterables;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.wire.SignedEndpoint;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.ListFile;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Keeps the newest endpoints of each committee member and pinned governor on disk, so that a node
 * finds them after a restart, even if its configured peers are gone.
 *
 * <p>Only a newer signature of such a validator causes a write. The file is a cache: the node goes
 * on if it cannot be read or written. Only a failed sync stops the node, as it does for any file.
 */
final class SavedEndpoints {
  /** The maximum number of saved endpoints. Those of former members make room first. */
  static final int MAX_SAVED = 1_024;

  /** The minimum time between writes, except for a validator's first endpoint. */
  static final long PAUSE_MILLIS = 10_000;

  private record Write(Runnable task) implements LocalMessage {}

  private final AddressBook book;
  private final ListFile file;
  private final Executor writer;
  private final Upkeep upkeep;
  private final Map<PublicKey, List<SignedEndpoint>> saved = new TreeMap<>();
  private long dueMillis;
  private boolean changed;
  private volatile boolean hasWriteFailed;

  /**
   * Reads the file, and puts the endpoints with valid signatures into the address book.
   *
   * @param writer runs the writes, one at a time
   */
  SavedEndpoints(AddressBook book, NodeEnvironment node, Executor writer, long nowMillis) {
    this.book = book;
    this.file = new ListFile(node.disk(), node.home().endpoints());
    this.writer = writer;
    this.upkeep = node.upkeep();
    this.dueMillis = nowMillis;
    read().stream().filter(signed -> signed.verify(node.verifier())).forEach(this::addIfNew);
    book.restore(Iterables.concat(saved.values()), nowMillis);
  }

  /** Starts a child actor for the writes, so that none delays its parent or outlives it. */
  static Executor spawnWriter(ActorContext<?> parent) {
    ActorRef<Write> child =
        parent.spawn(
            Behaviors.<Write>receiveMessage(
                write -> {
                  write.task().run();
                  return Behaviors.same();
                }),
            "saved-endpoints",
            DispatcherSelector.fromConfig("adn-disk-dispatcher"));
    parent.watch(child);
    return task -> child.tell(new Write(task));
  }

  /** Saves the news of the address book, if a write is due. */
  void saveIfDue(long nowMillis) {
    changed |= saved.keySet().removeIf(book::isRetired);
    int before = saved.size();
    for (SignedEndpoint signed : book.endpoints(book::isMemberOrPinnedGovernor, nowMillis)) {
      changed |= addIfNew(signed);
    }
    if ((changed || hasWriteFailed) && (nowMillis >= dueMillis || saved.size() > before)) {
      changed = false;
      dueMillis = nowMillis + PAUSE_MILLIS;
      List<Bytes> values = encodeMostUseful();
      writer.execute(() -> write(values));
    }
  }

  private boolean addIfNew(SignedEndpoint signed) {
    List<SignedEndpoint> known = saved.getOrDefault(signed.endpoint().validator(), List.of());
    List<SignedEndpoint> merged =
        known.contains(signed) ? known : book.mergeEndpoint(known, signed);
    saved.put(signed.endpoint().validator(), merged);
    return !merged.equals(known);
  }

  /** Keeps the endpoints of non-members too, because a node that starts knows no committee yet. */
  private List<Bytes> encodeMostUseful() {
    return saved.values().stream()
        .flatMap(List::stream)
        .sorted(
            Comparator.comparing(
                    (SignedEndpoint s) -> !book.isMemberOrPinnedGovernor(s.endpoint().validator()))
                .thenComparingLong(s -> -s.endpoint().serial()))
        .limit(MAX_SAVED)
        .map(SignedEndpoint::canonical)
        .toList();
  }

  private List<SignedEndpoint> read() {
    try {
      return file.read(
              values ->
                  values.stream()
                      .limit(MAX_SAVED)
                      .flatMap(value -> SignedEndpoint.CODEC.decode(value).toOptional().stream())
                      .toList())
          .orElse(List.of());
    } catch (StoreDamage damage) {
      LogCode.PEER_ADDRESS_FILE.log(
          "ignoring {} ({}). The node learns the addresses again from its configured peers.",
          file.path(),
          damage.what());
      return List.of();
    }
  }

  private void write(List<Bytes> values) {
    try {
      file.replace(values);
      hasWriteFailed = false;
      upkeep.clear(UpkeepTask.ADDRESSES, file.path());
    } catch (DiskFailure failure) {
      if (failure.isSyncFailure()) {
        throw failure;
      }
      hasWriteFailed = true;
      upkeep.reportFailure(UpkeepTask.ADDRESSES, file.path(), failure);
    }
  }
}

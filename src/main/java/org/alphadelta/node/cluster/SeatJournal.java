package org.alphadelta.node.cluster;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.Adapter;
import akka.dispatch.Futures;
import akka.persistence.AtomicWrite;
import akka.persistence.Persistence;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.japi.AsyncWriteJournal;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.alphadelta.core.PublicText;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalDamage;
import org.alphadelta.journal.JournalFormat;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.node.runtime.Journaling;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * The Akka journal plugin of a cluster's holder. It writes and replays the {@link SharedJournal}
 * through the session that holds the seat, so it never reconnects, and a failed statement loses the
 * seat.
 *
 * <p>A persistence id is a stream's name and a suffix, which selects a {@link Binding} and is not
 * stored. Suffixes never repeat, so a late write of one term cannot pass under the seat of the
 * next. All work runs on the plugin's one thread.
 */
public final class SeatJournal extends AsyncWriteJournal {
  private static final String PLUGIN = "adn-seat-journal";
  private static final String SEPARATOR = "#";

  private static final ExtensionId<Bindings> BINDINGS =
      new ExtensionId<>() {
        @Override
        public Bindings createExtension(ActorSystem<?> system) {
          return new Bindings(new AtomicLong(), new ConcurrentHashMap<>());
        }
      };

  /** The open bindings of an actor system, by suffix. */
  private record Bindings(AtomicLong count, Map<String, Binding> open) implements Extension {}

  /** Lets the actors of one term use its seat. Closing it does not close the seat. */
  public static final class Binding implements AutoCloseable {
    private final Bindings all;
    private final String suffix;
    private final HeldSeat seat;

    /**
     * The last sequence number of each stream. One query serves the term, as nobody else writes.
     */
    private final Map<String, Long> ends = new ConcurrentHashMap<>();

    private Binding(Bindings all, HeldSeat seat) {
      this.all = all;
      this.suffix = SEPARATOR + all.count().incrementAndGet();
      this.seat = seat;
    }

    public Journaling.Place place() {
      return new Journaling.Place(PLUGIN, suffix);
    }

    private Map<String, Long> ends() {
      if (ends.isEmpty()) {
        new SharedJournal(seat)
            .readStreamEnds()
            .forEach(end -> ends.put(end.stream(), end.sequence()));
      }
      return ends;
    }

    @Override
    public void close() {
      all.open().remove(suffix);
    }
  }

  private final Bindings bindings = BINDINGS.apply(Adapter.toTyped(context().system()));
  private final Serialization serialization = SerializationExtension.get(context().system());
  private final Executor thread = context().dispatcher();

  /** Starts the plugin, so that a takeover need not. It does not use the database. */
  public static void startPlugin(ActorSystem<?> system) {
    Persistence.get(system).journalFor(PLUGIN, ConfigFactory.empty());
  }

  public static Binding bind(ActorSystem<?> system, HeldSeat seat) {
    Bindings all = BINDINGS.apply(system);
    Binding binding = new Binding(all, seat);
    all.open().put(binding.suffix, binding);
    return binding;
  }

  private Binding requireBinding(String id) {
    return Optional.ofNullable(bindings.open().get(id.substring(id.lastIndexOf(SEPARATOR))))
        .orElseThrow(() -> new SeatLost(PublicText.of("its term has ended")));
  }

  private static String streamOf(String id) {
    return id.substring(0, id.lastIndexOf(SEPARATOR));
  }

  /** Rejects nothing. Akka turns an exception into a failure, which stops the writing actor. */
  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    for (AtomicWrite write : writes) {
      Binding binding = requireBinding(write.persistenceId());
      SharedJournal.insert(
          binding.seat,
          CollectionConverters.asJava(write.payload()).stream()
              .map(event -> ((HashLinked<?>) event.payload()).record())
              .toList());
      binding.ends().put(streamOf(write.persistenceId()), write.highestSequenceNr());
    }
    return Futures.successful(List.of());
  }

  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String id, long from) {
    return Futures.successful(requireBinding(id).ends().getOrDefault(streamOf(id), 0L));
  }

  @Override
  public Future<Void> doAsyncReplayMessages(
      String id, long from, long to, long max, Consumer<PersistentRepr> actor) {
    return FutureConverters.asScala(replay(id, from, Math.min(max, to - from + 1), actor));
  }

  /** Each page is a task of its own, so that a long stream does not hold up the other actors. */
  private CompletableFuture<Void> replay(
      String id, long from, long count, Consumer<PersistentRepr> actor) {
    int size = Math.clamp(count, 0, SharedJournal.PAGE);
    CompletableFuture<Void> page =
        CompletableFuture.runAsync(() -> replayPage(id, from, size, actor), thread);
    return count <= size
        ? page
        : page.thenCompose(done -> replay(id, from + size, count - size, actor));
  }

  private void replayPage(String id, long from, int size, Consumer<PersistentRepr> actor) {
    HeldSeat seat = requireBinding(id).seat;
    List<StoredEntry> page = new SharedJournal(seat).readPage(streamOf(id), from, size);
    if (page.stream().anyMatch(SharedJournal::isForged)) {
      throw seat.closeOnForgery("a record of the journal stream " + streamOf(id));
    }
    for (int i = 0; i < size; i++) {
      long sequence = from + i;
      if (i >= page.size()
          || !(page.get(i) instanceof StoredEntry.Recorded row)
          || row.sequence() != sequence) {
        throw JournalDamage.missing(streamOf(id), sequence);
      }
      byte[] bytes = row.record().canonical().toArray();
      Object event =
          serialization.deserialize(bytes, JournalFormat.SERIALIZER, JournalFormat.MANIFEST).get();
      actor.accept(PersistentRepr.apply(event, sequence, id, "", false, self(), ""));
    }
  }

  @Override
  public Future<Void> doAsyncDeleteMessagesTo(String id, long to) {
    return Futures.failed(new UnsupportedOperationException("the journal is never shortened"));
  }
}

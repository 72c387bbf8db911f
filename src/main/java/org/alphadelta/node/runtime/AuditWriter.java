package org.alphadelta.node.runtime;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.AtomicWrite;
import akka.persistence.JournalProtocol;
import akka.persistence.Persistence;
import akka.persistence.PersistentEnvelope;
import akka.persistence.PersistentRepr;
import akka.persistence.typed.internal.JournalFailureException;
import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalDamage;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Appends admin events to the stream {@link Streams#AUDIT}. It has no state to rebuild, so it reads
 * only the record that the anchor names and the few after it. The requests that arrive during one
 * write share the next, so that the disk's sync rate does not limit the rate of requests.
 *
 * <p>Like {@link JournalReplay}, it talks to the journal plugin directly. Akka's event-sourced
 * actors cannot begin a recovery at a given record, and they stash commands during a write.
 *
 * <p>The actor never blocks. It fails if a write fails, or if the stream differs from the anchor.
 */
public final class AuditWriter extends AbstractOnMessageBehavior<AuditWriter.Command> {
  /** Further events are lost. The port's threads cannot reach this while the journal answers. */
  static final int MAX_WAITING_EVENTS = 10_000;

  public sealed interface Command extends LocalMessage {}

  /**
   * Journals events. The reply is true once they are durable. It is false if the journal cannot be
   * written now, and the events may then still be written later.
   */
  public record Append(List<AdminEvent> events, ActorRef<Boolean> replyTo) implements Command {}

  /** Events wait while the disk is nearly full or hangs, because a failed write stops the node. */
  public record SetPaused(boolean isPaused) implements Command {}

  private record FromPlugin(JournalProtocol.Response response) implements Command {}

  /**
   * An event with the Unix time of its arrival. Its record gets that time, however late the write.
   */
  private record Arrival(AdminEvent event, long millis) {}

  /** Events that are written together, and the callers that wait for them. */
  private record Batch(List<Arrival> events, List<ActorRef<Boolean>> callers) {
    Batch() {
      this(new ArrayList<>(), new ArrayList<>());
    }
  }

  private final Journaling journaling;
  private final akka.actor.ActorRef plugin;
  private final akka.actor.ActorRef responses;
  private final HashChain anchored;

  /** The last record that the plugin has replayed or confirmed. */
  private HashChain end = HashChain.start(Streams.AUDIT);

  private Batch waiting = new Batch();
  private Optional<Batch> writing = Optional.empty();
  private final List<JournalRecord> confirmed = new ArrayList<>();
  private boolean isRecovered;
  private boolean isPaused;

  public static Behavior<Command> create(Journaling journaling) {
    return Behaviors.setup(context -> new AuditWriter(context, journaling));
  }

  private AuditWriter(ActorContext<Command> context, Journaling journaling) {
    super(context);
    this.journaling = journaling;
    this.plugin = Persistence.get(context.getSystem()).journalFor("", ConfigFactory.empty());
    this.responses =
        Adapter.toClassic(context.messageAdapter(JournalProtocol.Response.class, FromPlugin::new));
    this.anchored = journaling.states().registerStream(Streams.AUDIT);
    long from = Math.max(1, anchored.sequence());
    plugin.tell(
        new JournalProtocol.ReplayMessages(
            from, Long.MAX_VALUE, Long.MAX_VALUE, Streams.AUDIT, responses),
        responses);
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Append append -> enqueue(append);
      case SetPaused set -> isPaused = set.isPaused();
      case FromPlugin from -> onResponse(from.response());
    }
    if (isRecovered && writing.isEmpty() && !isPaused && !waiting.events().isEmpty()) {
      startWrite();
    }
    return this;
  }

  private void enqueue(Append append) {
    boolean hasRoom = waiting.events().size() < MAX_WAITING_EVENTS;
    if (hasRoom) {
      long millis = journaling.clock().millis();
      append.events().forEach(event -> waiting.events().add(new Arrival(event, millis)));
    }
    if (!hasRoom || isPaused) {
      append.replyTo().tell(false);
    } else if (append.events().isEmpty()) {
      append.replyTo().tell(true);
    } else {
      waiting.callers().add(append.replyTo());
    }
  }

  private void onResponse(JournalProtocol.Response response) {
    switch (response) {
      case JournalProtocol.ReplayedMessage one -> replay(toLinked(one.persistent()));
      case JournalProtocol.RecoverySuccess all ->
          verifyEndAndMarkRecovered(all.highestSequenceNr());
      case JournalProtocol.WriteMessageSuccess one -> onWriteConfirmed(toLinked(one.persistent()));
      case JournalProtocol.ReplayMessagesFailure failure ->
          throw journalError("read", failure.cause());
      case JournalProtocol.WriteMessagesFailed failure ->
          throw journalError("write", failure.cause());
      case JournalProtocol.WriteMessageRejected failure ->
          throw journalError("write", failure.cause());
      default -> {} // Akka reports each write as a whole, and also record by record.
    }
  }

  private static HashLinked<?> toLinked(PersistentRepr stored) {
    if (stored.payload() instanceof HashLinked<?> linked) {
      return linked;
    }
    throw JournalDamage.missing(Streams.AUDIT, stored.sequenceNr());
  }

  private void replay(HashLinked<?> linked) {
    JournalRecord record = linked.record();
    if (end.sequence() == 0 && record.sequence() == anchored.sequence()) {
      JournalAnchor.findMismatch(anchored, record.sequence(), Optional.of(record.link()))
          .ifPresent(
              mismatch -> {
                throw JournalDamage.of(mismatch);
              });
      end = HashChain.positionBefore(record);
    }
    end = end.withRecord(linked);
  }

  private void verifyEndAndMarkRecovered(long highest) {
    if (end.sequence() < anchored.sequence()) {
      throw JournalDamage.of(
          JournalAnchor.findMismatch(anchored, highest, Optional.empty()).orElseThrow());
    } else if (end.sequence() != highest) {
      throw JournalDamage.missing(Streams.AUDIT, end.sequence() + 1);
    }
    isRecovered = true;
    if (highest > 0) {
      updateAnchorAndStreamEnd();
    }
  }

  private void startWrite() {

    List<PersistentRepr> records = new ArrayList<>();
    HashChain at = end;
    for (Arrival arrival : waiting.events()) {
      HashLinked<AdminEvent> next =
          at.buildNextRecord(arrival.event(), journaling.codecs(), arrival.millis());
      at = at.withRecord(next);
      records.add(
          PersistentRepr.apply(next, at.sequence(), Streams.AUDIT, "", false, responses, ""));
    }
    List<PersistentEnvelope> write =
        List.of(new AtomicWrite(CollectionConverters.asScala(records).toList()));
    plugin.tell(
        new JournalProtocol.WriteMessages(
            CollectionConverters.asScala(write).toList(), responses, 0),
        responses);
    writing = Optional.of(waiting);
    waiting = new Batch();
  }

  private void onWriteConfirmed(HashLinked<?> linked) {
    Batch batch = writing.orElseThrow();
    end = end.withRecord(linked);
    confirmed.add(linked.record());
    if (confirmed.size() == batch.events().size()) {
      updateAnchorAndStreamEnd();
      confirmed.forEach(journaling.listener());
      batch.callers().forEach(caller -> caller.tell(true));
      confirmed.clear();
      writing = Optional.empty();
    }
  }

  private void updateAnchorAndStreamEnd() {
    journaling.anchor().accept(end);
    journaling.states().putEnd(end);
  }

  private static RuntimeException journalError(String verb, Throwable cause) {
    return new JournalFailureException(
        "cannot " + verb + " the journal's stream " + Streams.AUDIT, cause);
  }
}

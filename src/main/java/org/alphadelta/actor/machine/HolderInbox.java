package org.alphadelta.actor.machine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.alphadelta.actor.machine.MachineMessage.ExecuteRequest;
import org.alphadelta.actor.machine.MachineMessage.PartReceived;
import org.alphadelta.actor.machine.MachineMessage.Reply;
import org.alphadelta.actor.machine.MachineMessage.RequestAnswered;
import org.alphadelta.actor.machine.MachineMessage.RequestDeclined;
import org.alphadelta.actor.machine.MachineMessage.RequestPart;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.wire.ListenAddress;
import org.jspecify.annotations.Nullable;

/** Assembles and executes the requests of the standbys' {@link HolderRoute}. Thread-safe. */
final class HolderInbox {
  /**
   * A request starts within this time of its last part, or never. One that a partition has delayed
   * therefore cannot surprise an operator who has already checked its outcome.
   */
  static final Duration UPLOAD_LIFETIME = Duration.ofSeconds(5);

  private static final int MAX_UPLOADS = 8;
  private static final int MAX_RUNNING = 4;

  /** See {@link Machines#serve}. */
  record Term(
      long epoch,
      BooleanSupplier isHeld,
      Function<AdminRequest, HolderPort.AdminResponse> handler) {}

  private record Upload(List<Bytes> parts, long untilMillis) {}

  private final MachineLink link;
  private final MachinePort machine;
  private final MonotonicClock clock;
  private final Map<Long, Upload> uploads = new TreeMap<>();
  private final Semaphore running = new Semaphore(MAX_RUNNING);
  private final AtomicReference<@Nullable Term> term = new AtomicReference<>();

  HolderInbox(MachineLink link, MachinePort machine, MonotonicClock clock) {
    this.link = link;
    this.machine = machine;
    this.clock = clock;
  }

  Runnable serve(Term next) {
    term.set(next);
    return () -> term.compareAndSet(next, null);
  }

  synchronized void expire() {
    uploads.values().removeIf(upload -> clock.millis() > upload.untilMillis());
  }

  synchronized void append(ListenAddress from, RequestPart part) {
    List<Bytes> parts =
        Optional.ofNullable(uploads.remove(part.id())).map(Upload::parts).orElseGet(ArrayList::new);
    int length = parts.stream().mapToInt(Bytes::length).sum();
    if (term.get() == null
        || uploads.size() >= MAX_UPLOADS
        || length != part.offset()
        || length + part.bytes().length() > AdminRequest.MAX_BYTES) {
      link.send(from, new RequestDeclined(part.id()));
      return;
    }
    parts.add(part.bytes());
    uploads.put(part.id(), new Upload(parts, clock.millis() + UPLOAD_LIFETIME.toMillis()));
    link.send(from, new PartReceived(part.id()));
  }

  synchronized void execute(ListenAddress from, ExecuteRequest order) {
    Upload upload = uploads.remove(order.id());
    if (upload == null || !running.tryAcquire()) {
      link.send(from, new RequestDeclined(order.id()));
      return;
    }
    Thread.ofPlatform()
        .daemon()
        .name("forwarded-request")
        .start(
            () -> {
              try {
                link.send(from, answer(order, upload));
              } finally {
                running.release();
              }
            });
  }

  /** Asks the database first, because its triggers do not fence a transfer. */
  private Reply answer(ExecuteRequest order, Upload upload) {
    Term now = term.get();
    Optional<AdminRequest> request =
        Codec.forType(AdminRequest.class).decode(Bytes.join(upload.parts())).toOptional();
    if (now == null
        || request.isEmpty()
        || now.epoch() != order.epoch()
        || !machine.view().server().equals(Optional.of(order.server()))
        || !now.isHeld().getAsBoolean()
        || clock.millis() > upload.untilMillis()) {
      return new RequestDeclined(order.id());
    }
    return new RequestAnswered(order.id(), now.handler().apply(request.get()));
  }
}

package org.alphadelta.cluster.machine;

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
import org.alphadelta.cluster.machine.HolderPort.Outcome;
import org.alphadelta.cluster.machine.HolderPort.Unanswered;
import org.alphadelta.cluster.machine.MachineMessage.ExecuteRequest;
import org.alphadelta.cluster.machine.MachineMessage.PartReceived;
import org.alphadelta.cluster.machine.MachineMessage.RequestAnswered;
import org.alphadelta.cluster.machine.MachineMessage.RequestDeclined;
import org.alphadelta.cluster.machine.MachineMessage.RequestPart;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.wire.ListenAddress;
import org.jspecify.annotations.Nullable;

/** Assembles and executes the requests of each machine's {@link HolderRoute}. Thread-safe. */
final class HolderInbox {
  /**
   * A request starts within this time of its last part, or never. One that a partition has delayed
   * therefore cannot surprise an operator who has already checked its outcome.
   */
  static final Duration UPLOAD_LIFETIME = Duration.ofSeconds(5);

  private static final int MAX_UPLOADS = 8;
  private static final int MAX_RUNNING = 4;
  private static final int FIRST_ERROR_STATUS = 400;

  /** See {@link Machines#serve}. */
  record Binding(
      long epoch,
      BooleanSupplier isHeld,
      Function<AdminRequest, HolderPort.AdminResponse> handler) {}

  private record Upload(List<Bytes> parts, long untilMillis) {}

  private final MachineLink link;
  private final MachinePort machine;
  private final MonotonicClock clock;
  private final Map<Long, Upload> uploads = new TreeMap<>();
  private final Semaphore running = new Semaphore(MAX_RUNNING);
  private final AtomicReference<@Nullable Binding> binding = new AtomicReference<>();

  HolderInbox(MachineLink link, MachinePort machine, MonotonicClock clock) {
    this.link = link;
    this.machine = machine;
    this.clock = clock;
  }

  Runnable serve(Binding next) {
    binding.set(next);
    return () -> binding.compareAndSet(next, null);
  }

  synchronized void expire() {
    uploads.values().removeIf(upload -> clock.millis() > upload.untilMillis());
  }

  synchronized void append(ListenAddress from, RequestPart part) {
    List<Bytes> parts =
        Optional.ofNullable(uploads.remove(part.id())).map(Upload::parts).orElseGet(ArrayList::new);
    int length = parts.stream().mapToInt(Bytes::length).sum();
    if (binding.get() == null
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
                Outcome outcome = answer(order, upload);
                if (outcome instanceof HolderPort.AdminResponse response) {
                  link.send(from, new RequestAnswered(order.id(), response));
                } else if (outcome.equals(Unanswered.NO_HOLDER)) {
                  link.send(from, new RequestDeclined(order.id()));
                } // silence means an unknown outcome
              } finally {
                running.release();
              }
            });
  }

  private Outcome answer(ExecuteRequest order, Upload upload) {
    Binding now = binding.get();
    Optional<AdminRequest> request =
        Codec.forType(AdminRequest.class).decode(Bytes.join(upload.parts())).toOptional();
    if (now == null
        || request.isEmpty()
        || now.epoch() != order.epoch()
        || !machine.view().server().equals(Optional.of(order.server()))) {
      return Unanswered.NO_HOLDER;
    }
    return run(now, request.get(), upload.untilMillis());
  }

  /** Executes a request of this machine's own port on the calling thread, if it holds the seat. */
  Outcome executeOwn(AdminRequest request, long untilMillis) {
    Binding now = binding.get();
    return now == null ? Unanswered.NO_HOLDER : run(now, request, untilMillis);
  }

  /** Asks the database first, because its triggers do not fence a transfer. */
  private Outcome run(Binding now, AdminRequest request, long untilMillis) {
    if (!now.isHeld().getAsBoolean()
        || !now.equals(binding.get())
        || clock.millis() > untilMillis) {
      return Unanswered.NO_HOLDER;
    }
    HolderPort.AdminResponse response = now.handler().apply(request);
    // The term's end may have caused the error, after the journal has taken the request.
    return response.status() >= FIRST_ERROR_STATUS && !now.equals(binding.get())
        ? Unanswered.OUTCOME_UNKNOWN
        : response;
  }
}

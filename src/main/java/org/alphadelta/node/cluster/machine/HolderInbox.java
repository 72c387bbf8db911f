package org.alphadelta.node.cluster.machine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.node.cluster.machine.HolderPort.Outcome;
import org.alphadelta.node.cluster.machine.HolderPort.Unanswered;
import org.alphadelta.node.cluster.machine.MachineMessage.ExecuteRequest;
import org.alphadelta.node.cluster.machine.MachineMessage.PartReceived;
import org.alphadelta.node.cluster.machine.MachineMessage.RequestAnswered;
import org.alphadelta.node.cluster.machine.MachineMessage.RequestDeclined;
import org.alphadelta.node.cluster.machine.MachineMessage.RequestPart;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.wire.ListenAddress;
import org.jspecify.annotations.Nullable;

/**
 * Assembles and executes the requests of each machine's {@link HolderRoute}. Thread-safe.
 *
 * <p>Each machine's admin port limits the requests of each token. A limit here would be shared by
 * all tokens, so that one of them could keep the owner out.
 */
final class HolderInbox {
  /** How long the parts of a request stay in memory if nothing follows them. */
  private static final Duration UPLOAD_RETENTION = Duration.ofSeconds(10);

  private static final int FIRST_ERROR_STATUS = 400;

  /** See {@link Machines#serveAdminRequests}. */
  record Binding(
      long epoch,
      BooleanSupplier isHeld,
      BiFunction<AdminRequest, RequestDeadline, HolderPort.AdminResponse> handler) {}

  private record Upload(List<Bytes> parts, MonotonicClock age) {}

  private final MachineLink link;
  private final MachinePort machine;
  private final MonotonicClock clock;
  private final Map<Long, Upload> uploads = new TreeMap<>();

  private final AtomicReference<@Nullable Binding> binding = new AtomicReference<>();

  HolderInbox(MachineLink link, MachinePort machine, MonotonicClock clock) {
    this.link = link;
    this.machine = machine;
    this.clock = clock;
  }

  Runnable bindHandler(Binding next) {
    binding.set(next);
    return () -> binding.compareAndSet(next, null);
  }

  synchronized void dropExpiredUploads() {
    uploads.values().removeIf(upload -> upload.age().millis() > UPLOAD_RETENTION.toMillis());
  }

  synchronized void onRequestPart(ListenAddress from, RequestPart part) {
    List<Bytes> parts =
        Optional.ofNullable(uploads.remove(part.id())).map(Upload::parts).orElseGet(ArrayList::new);
    int length = parts.stream().mapToInt(Bytes::length).sum();
    if (binding.get() == null
        || length != part.offset()
        || length + part.bytes().length() > AdminRequest.MAX_BYTES) {
      link.send(from, new RequestDeclined(part.id()));
      return;
    }
    parts.add(part.bytes());
    uploads.put(part.id(), new Upload(parts, RequestDeadline.startStopwatch(clock)));
    link.send(from, new PartReceived(part.id()));
  }

  synchronized void onExecuteRequest(ListenAddress from, ExecuteRequest order) {
    Upload upload = uploads.remove(order.id());
    if (upload == null) {
      link.send(from, new RequestDeclined(order.id()));
      return;
    }
    Thread.ofPlatform()
        .daemon()
        .name("forwarded-request")
        .start(
            () -> {
              Outcome outcome = decodeAndExecuteRequest(order, upload);
              if (outcome instanceof HolderPort.AdminResponse response) {
                link.send(from, new RequestAnswered(order.id(), response));
              } else if (outcome.equals(Unanswered.NO_HOLDER)) {
                link.send(from, new RequestDeclined(order.id()));
              } // silence means an unknown outcome
            });
  }

  private Outcome decodeAndExecuteRequest(ExecuteRequest order, Upload upload) {
    Binding now = binding.get();
    Optional<AdminRequest> request =
        Codec.forType(AdminRequest.class).decode(Bytes.join(upload.parts())).toOptional();
    if (now == null
        || request.isEmpty()
        || now.epoch() != order.epoch()
        || !machine.view().server().equals(Optional.of(order.server()))) {
      return Unanswered.NO_HOLDER;
    }
    return executeIfHolder(
        now, request.get(), new RequestDeadline(upload.age(), order.remainingMillis()));
  }

  /** Executes a request of this machine's own port on the calling thread, if it holds the seat. */
  Outcome executeLocalRequestIfHolder(AdminRequest request, RequestDeadline deadline) {
    Binding now = binding.get();
    return now == null ? Unanswered.NO_HOLDER : executeIfHolder(now, request, deadline);
  }

  /**
   * Asks the database first, so that a former holder declines, and the request goes to the next.
   */
  private Outcome executeIfHolder(Binding now, AdminRequest request, RequestDeadline deadline) {
    if (!now.isHeld().getAsBoolean() || !now.equals(binding.get()) || deadline.hasPassed()) {
      return Unanswered.NO_HOLDER;
    }
    HolderPort.AdminResponse response = now.handler().apply(request, deadline);
    // The term's end may have caused the error, after the journal has taken the request.
    return response.status() >= FIRST_ERROR_STATUS && !now.equals(binding.get())
        ? Unanswered.OUTCOME_UNKNOWN
        : response;
  }
}

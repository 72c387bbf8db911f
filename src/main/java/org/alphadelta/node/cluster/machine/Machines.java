package org.alphadelta.node.cluster.machine;

import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.node.metrics.RecentVotes;
import org.alphadelta.node.runtime.RequestDeadline;

/**
 * This process's contact with the other machines of its validator. It outlives takeovers, and
 * signing never waits for it.
 */
public final class Machines implements AutoCloseable {
  private static final Duration STATUS_INTERVAL = Duration.ofMillis(250);

  private final MachineLink link;
  private final StatusExchange statuses;
  private final HolderRoute route;
  private final HolderInbox inbox;
  private final Thread thread;

  /** Opens the link. The holder sends its {@code votes}, and a standby adds them to its own. */
  public Machines(MachineLink link, MachinePort machine, RecentVotes votes, MonotonicClock clock) {
    this.link = link;
    this.statuses = new StatusExchange(link, machine, votes, clock);
    this.inbox = new HolderInbox(link, machine, clock);
    this.route = new HolderRoute(link, machine, statuses, inbox, clock);
    link.open(this::onMessage);
    this.thread = Thread.ofPlatform().daemon().name("machine-status").start(this::run);
  }

  public HolderPort holderPort() {
    return route;
  }

  /**
   * Executes the requests of all machines, including this one, for one epoch. Run the returned
   * action before the term ends.
   *
   * @param isHeld asks the database whether this machine still holds the seat; may block
   * @param handler may block
   */
  public Runnable serveAdminRequests(
      long epoch,
      BooleanSupplier isHeld,
      BiFunction<AdminRequest, RequestDeadline, HolderPort.AdminResponse> handler) {
    return inbox.bindHandler(new HolderInbox.Binding(epoch, isHeld, handler));
  }

  private void onMessage(MachineMessage message) {
    switch (message.content()) {
      case MachineView view -> statuses.onStatus(message.from(), view);
      case MachineMessage.SeenVotes votes -> statuses.onSeenVotes(votes);
      case MachineMessage.RequestPart part -> inbox.onRequestPart(message.from(), part);
      case MachineMessage.ExecuteRequest execute -> inbox.onExecuteRequest(message.from(), execute);
      case MachineMessage.Reply reply -> route.onReply(reply);
      case MachineMessage.OfSibling ofOtherDesign -> {}
    }
  }

  private void run() {
    try {
      while (true) {
        statuses.broadcastStatus();
        inbox.dropExpiredUploads();
        Thread.sleep(STATUS_INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    thread.interrupt();
    link.close();
  }
}

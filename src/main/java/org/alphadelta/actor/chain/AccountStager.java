package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.log.LogCode;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.chain.InheritedStores;
import org.alphadelta.store.disk.FreeSpaceCheck;

/**
 * Copies the accounts of both chains ahead of an upgrade that inherits them, so that the target
 * chains wait only for the last changes (ADR 113). {@link StagingPlan} says when. This actor may
 * block, and shares nothing with consensus except the stores that it reads.
 *
 * <p>Each message writes at most one batch per chain, from the newest known state. Nothing depends
 * on this actor: whatever it has not done, {@link InheritedStores#fromSource} does.
 */
final class AccountStager extends AbstractOnMessageBehavior<AccountStager.Command> {
  sealed interface Command extends LocalMessage {}

  /** A chain has a new head. */
  record Advanced(ChainHead head) implements Command {}

  private record BatchDue() implements Command {}

  /** The disk space, in MiB, that must stay free, because a full disk would stop the node. */
  private static final int SPARE_MIB = 512;

  private final GenesisPairId pair;
  private final NodeEnvironment node;
  private final InheritedStores stores;
  private final ChainPointer pointer;
  private final FreeSpaceCheck room;
  private final Map<ChainKind, ChainHead> heads = new EnumMap<>(ChainKind.class);

  /** The Alpha height at which the last update of each copy ended. */
  private final Map<ChainKind, Long> updated = new EnumMap<>(ChainKind.class);

  private StagingPlan plan = new StagingPlan.Keep();
  private long alphaHeight;
  private boolean batchDue;

  static ActorRef<Command> spawn(ActorContext<?> parent, GenesisPairId pair, NodeEnvironment node) {
    return parent.spawn(create(pair, node), "stager", DispatcherSelector.blocking());
  }

  static Behavior<Command> create(GenesisPairId pair, NodeEnvironment node) {
    return Behaviors.setup(context -> new AccountStager(context, pair, node));
  }

  private AccountStager(ActorContext<Command> context, GenesisPairId pair, NodeEnvironment node) {
    super(context);
    this.pair = pair;
    this.node = node;
    this.stores = new InheritedStores(node.disk(), node.home());
    this.pointer = new ChainPointer(node.disk(), node.home());
    this.room = new FreeSpaceCheck(node.home().chains(), SPARE_MIB);
  }

  @Override
  public Behavior<Command> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      heads.keySet().forEach(stores::release);
    }
    return this;
  }

  @Override
  public Behavior<Command> onMessage(Command command) {
    switch (command) {
      case Advanced(ChainHead head) -> advanced(head);
      case BatchDue due -> batchDue = false;
    }
    // Alpha comes first, because its pause is the one that holds up both chains.
    if (!batchDue && heads.values().stream().anyMatch(this::work)) {
      batchDue = true;
      getContext().getSelf().tell(new BatchDue());
    }
    return this;
  }

  private void advanced(ChainHead head) {
    heads.put(head.kind(), head);
    if (head.kind() == ChainKind.ALPHA) {
      alphaHeight = head.height();
      plan = StagingPlan.after(head, node.validatorIn(head.committee()).map(Signer::publicKey));
    }
  }

  /** Follows the plan for one chain, and returns whether another batch is needed. */
  private boolean work(ChainHead head) {
    try {
      return switch (plan) {
        case StagingPlan.Copy copy -> isDue(copy, head.kind()) && isCurrent() && copy(head);
        case StagingPlan.Keep keep -> false;
        case StagingPlan.Discard discard -> {
          discard(head.kind());
          yield false;
        }
      };
    } catch (RuntimeException failure) {
      return postpone(head, String.valueOf(failure.getMessage()));
    }
  }

  private boolean isDue(StagingPlan.Copy copy, ChainKind kind) {
    Long last = updated.get(kind);
    return last == null || copy.isDue(last, alphaHeight);
  }

  /** A node may have several pairs open. The copies belong to the pair that it runs. */
  private boolean isCurrent() {
    return pointer.read().filter(pair::equals).isPresent();
  }

  private boolean copy(ChainHead head) {
    Optional<String> full = room.warning();
    if (full.isPresent()) {
      return postpone(head, full.get());
    }
    if (stores.stage(head.kind(), head.state().trees().getFirst())) {
      return true;
    }
    if (updated.put(head.kind(), alphaHeight) == null) {
      LogCode.STORAGE_STAGED.log(
          "copied the accounts of {} at height {} for the upgrade", head.chain(), head.height());
    }
    return false;
  }

  /** Gives up until the next update is due, and returns false. */
  private boolean postpone(ChainHead head, String reason) {
    LogCode.STORAGE_STAGING_FAILED.log(
        "cannot copy the accounts of {} in advance: {}", head.chain(), reason);
    updated.put(head.kind(), alphaHeight);
    return false;
  }

  private void discard(ChainKind kind) {
    updated.remove(kind);
    if (stores.isStaged(kind) && isCurrent()) {
      stores.discard(kind);
    }
  }
}

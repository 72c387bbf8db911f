package org.alphadelta.chaos.attack;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Gossips governance transactions with the member's next sequence numbers, so that only the rules
 * of governance can refuse them. It acts once per Alpha height, when the node first votes there.
 */
abstract class GovernanceAttack extends Attack {
  private final AttackerState.Source source;
  private Optional<ChainName> lastChain = Optional.empty();
  private long lastHeight;
  private boolean due;

  GovernanceAttack(
      AttackerState.Source source,
      String name,
      String description,
      String mustHold,
      Need... needs) {
    super(name, description, mustHold, CatalogEntry.ON_NODES, needs);
    this.source = source;
  }

  /**
   * One chance to act.
   *
   * @param height the Alpha height that is being decided. No lower block can take a transaction.
   */
  record Turn(Context context, PairName pair, long height, AttackerState state) {
    GenesisPair genesis() {
      return context.host().genesis(pair).orElseThrow();
    }

    /** Returns the open proposal that activates first. */
    Optional<AttackerState.OpenProposal> findNextActivatingProposal() {
      return state.open().stream().findFirst();
    }

    void signAndBroadcast(String action, List<? extends Payload> payloads) {
      PeerMessage message = buildSignedGossip(payloads);
      context
          .host()
          .peers(pair)
          .forEach(peer -> sendAndRecordLie(context, peer, pair, message, action));
    }

    PeerMessage buildSignedGossip(List<? extends Payload> payloads) {
      List<SignedTransaction> signed = new ArrayList<>();
      for (Payload payload : payloads) {
        signed.add(
            Forgeries.signTransaction(
                genesis(), context.host().signer(), state.nextSequence() + signed.size(), payload));
      }
      return new PeerMessage.TransactionGossip(signed);
    }
  }

  abstract void attackAtHeight(Turn turn);

  @Override
  public final void tick(Context context) {
    source.refreshInBackground(context);
    attackOncePerHeight(context);
  }

  @Override
  public void sending(Message message, Context context) {
    if (message.vote().isEmpty()
        || !message.hasChain()
        || message.chain().name().kind() != ChainKind.ALPHA) {
      return;
    }
    ChainName chain = message.chain().name();
    long height = message.vote().get().height();
    if (height > lastHeight || !lastChain.equals(Optional.of(chain))) {
      lastHeight = height;
      lastChain = Optional.of(chain);
      due = true;
      attackOncePerHeight(context);
    }
  }

  private void attackOncePerHeight(Context context) {
    Optional<AttackerState> state = source.latest();
    if (due && state.isPresent()) {
      due = false;
      attackAtHeight(new Turn(context, lastChain.orElseThrow().pair(), lastHeight, state.get()));
    }
  }
}

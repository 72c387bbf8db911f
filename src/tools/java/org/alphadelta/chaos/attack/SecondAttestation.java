package org.alphadelta.chaos.attack;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.DoubleAttestation;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Attests a second genesis. A node that has kept the evidence serves both attestations, so the
 * attacker asks each peer until it gets its lie back.
 */
final class SecondAttestation extends Attack {
  private static final int TICKS_BETWEEN_LIES = 4;

  /** How often a peer may answer without the evidence. It is sent the lie before each question. */
  private static final int MAX_ANSWERS = 30;

  private final Map<String, Integer> answers = new HashMap<>();
  private final Set<String> judged = new HashSet<>();
  private List<SignedAttestation> both = List.of();
  private long ticks;

  SecondAttestation() {
    super(
        "double-attestation",
        "Attests a second genesis for the running network to all its peers.",
        "The true attestation still counts, and the nodes keep both as evidence and pass them on.",
        CatalogEntry.ON_NODES,
        Need.GOVERNOR);
  }

  @Override
  public void tick(Context context) {
    Optional<GenesisPair> real = context.host().genesis(context.pair());
    if (ticks++ % TICKS_BETWEEN_LIES != 0 || real.isEmpty()) {
      return;
    }
    if (both.isEmpty() || !both.getFirst().attestation().pair().equals(real.get().id())) {
      answers.clear();
      judged.clear();
      // Only the key that the genesis names can attest it.
      Signer signer =
          new ValidatorKeys(context.host().keys())
              .findSignerIn(real.get().committee())
              .orElse(context.host().signer());
      both =
          List.of(
              Forgeries.attest(real.get(), signer),
              Forgeries.attest(Forgeries.genesisWithOtherFee(real.get(), 0), signer));
    }
    GenesisPairId pair = real.get().id();
    PeerMessage question =
        new GenesisMessage.AttestationsRequest(pair.network(), pair.generation());
    for (String peer : context.host().peers(context.pair())) {
      if (!judged.contains(peer)) {
        PeerMessage lie = new GenesisMessage.Attestations(both);
        sendAndRecordLie(context, peer, context.pair(), lie, "attests two different genesis pairs");
        context.host().transmit(new Transmission(context.self(), peer, context.pair(), question));
      }
    }
  }

  @Override
  public void receiving(Message message, Context context) {
    String peer = message.peer();
    if (both.isEmpty()
        || judged.contains(peer)
        || !(message.content() instanceof GenesisMessage.Attestations(var served, var headers))) {
      return;
    }
    if (served.stream().map(SignedAttestation::attestation).anyMatch(this::conflictsWithFirst)) {
      judged.add(peer);
      recordDefenceOutcome(context, peer, true, "passed on the evidence of a double attestation");
    } else if (served.contains(both.getFirst())
        && answers.merge(peer, 1, Integer::sum) > MAX_ANSWERS) {
      judged.add(peer);
      recordDefenceOutcome(
          context, peer, false, "still serves the first of two conflicting attestations alone");
    }
  }

  /** A node keeps one proof against each governor, which may come from an earlier lie. */
  private boolean conflictsWithFirst(Attestation served) {
    Attestation first = both.getFirst().attestation();
    return served.governor().equals(first.governor())
        && DoubleAttestation.isSameGeneration(served.pair(), first.pair())
        && !served.equals(first);
  }
}

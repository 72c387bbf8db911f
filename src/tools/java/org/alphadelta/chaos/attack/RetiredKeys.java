package org.alphadelta.chaos.attack;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.behavior.Chain;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.behavior.ProcessHost;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.sync.ChangePage;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.StateMessage;

/**
 * The adversary of docs/background/trust.md: it holds every key that has left, on the chains that
 * it left.
 */
final class RetiredKeys extends Attack {
  private static final int HEIGHTS_BETWEEN_VOTES = 20;

  private final Map<PublicKey, Signer> stolen;
  private final Set<List<Object>> voted = new HashSet<>();

  /** Creates a thief, which adds the keys that it finds to {@code stolen}. */
  RetiredKeys(Map<PublicKey, Signer> stolen) {
    super(
        Rule.RETIRED_KEYS,
        "Steals every key that leaves a chain, and goes on voting and proposing with it there. With a quorum of an earlier committee, it shows joiners a second history and a forged upgrade.",
        "The keys count for nothing and stop nobody, and a joiner with a recent pin gets the true chains.",
        CatalogEntry.ON_NODES,
        Need.OPERATIONS);
    this.stolen = stolen;
  }

  @Override
  public void receiving(Message message, Context context) {
    if (message.content() instanceof PeerMessage.ChainStatus status && message.hasChain()) {
      Chain chain = message.chain();
      long period = status.height() / HEIGHTS_BETWEEN_VOTES;
      for (var left : committees(context, chain.name()).departed().entrySet()) {
        long height = Math.max(status.height(), left.getValue()) + 1;
        List<String> to = List.of(message.peer());
        if (voted.add(List.of(chain.name(), to, left.getKey(), period))) {
          stealKey(context, left.getKey())
              .map(key -> new Forger(chain.forger().chain(), key))
              .ifPresent(
                  key -> LateStop.sendVotesAndProposal(chain, key, to, height, Forger.THIEF_MARK));
        }
      }
    }
  }

  @Override
  public void sending(Message message, Context context) {
    if (context
        .roster()
        .find(message.peer())
        .filter(node -> node.part() == Roster.Part.JOINER)
        .isEmpty()) {
      return;
    }
    for (ChainName chain : ChainName.values()) {
      context
          .host()
          .genesis(chain.pair())
          .ifPresent(pair -> forgeHistoryOrUpgradeResponse(message, context, chain, pair));
    }
  }

  private void forgeHistoryOrUpgradeResponse(
      Message message, Context context, ChainName chain, GenesisPair pair) {
    if (message.content()
            instanceof StateMessage.ChangesResponse(ChainId id, Bytes content, long from)
        && id.equals(pair.id().chain(chain.kind()))) {
      ChangePage.CODEC
          .decode(content)
          .toOptional()
          .flatMap(page -> forkChangeHistory(context, chain, page.changes()))
          .ifPresent(
              page ->
                  message.replace(new StateMessage.ChangesResponse(id, page.canonical(), from)));
    } else if (message.content() instanceof GenesisMessage.Certificates
        && chain.kind() == ChainKind.ALPHA) {
      stealRetiredQuorumKeys(context, chain, 1)
          .map(keys -> Forgeries.upgradeCertificate(pair, forgeSuccessorGenesis(pair), 1, keys))
          .ifPresent(upgrade -> message.replace(new GenesisMessage.Certificates(List.of(upgrade))));
    }
  }

  private static GenesisPair forgeSuccessorGenesis(GenesisPair pair) {
    return Forgeries.genesisWithOtherFee(
        Forgeries.successorGenesis(pair, pair.committee(), same -> same), 0);
  }

  /** Puts another block in the place of the newest change whose signers have left. */
  private Optional<ChangePage> forkChangeHistory(
      Context context, ChainName chain, List<CommitteeChange> real) {
    List<CommitteeChange> changes = new ArrayList<>(real);
    while (!changes.isEmpty()) {
      CommitteeChange last = changes.removeLast();
      Header rival = Forger.another(new Block(last.header(), List.of())).header();
      Optional<List<Signer>> keys = stealRetiredQuorumKeys(context, chain, rival.height());
      if (keys.isPresent()) {
        changes.add(
            new CommitteeChange(
                rival, Forgeries.signCommitCertificate(rival, keys.get()), last.next()));
        return Optional.of(new ChangePage(changes, Optional.empty()));
      }
    }
    return Optional.empty();
  }

  /** Returns the keys of a height's committee that have left, if they can certify a block. */
  private Optional<List<Signer>> stealRetiredQuorumKeys(
      Context context, ChainName chain, long height) {
    CommitteeHistory all = committees(context, chain);
    List<Signer> keys =
        all.at(height).keys().stream()
            .filter(all.departed()::containsKey)
            .flatMap(key -> stealKey(context, key).stream())
            .toList();
    return keys.size() >= Quorum.agreementNeeded(all.at(height).size())
        ? Optional.of(keys)
        : Optional.empty();
  }

  private static CommitteeHistory committees(Context context, ChainName chain) {
    return context.host().committees(chain).orElseThrow();
  }

  private Optional<Signer> stealKey(Context context, PublicKey key) {
    if (!stolen.containsKey(key) && context.host() instanceof ProcessHost host) {
      KeyFiles.findAndDecryptKey(host.home().resolveSibling(context.roster().nameOf(key)), key)
          .ifPresent(found -> stolen.put(key, found));
    }
    return Optional.ofNullable(stolen.get(key));
  }
}

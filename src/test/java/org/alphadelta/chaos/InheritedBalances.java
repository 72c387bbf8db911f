package org.alphadelta.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.BalanceAudit;
import org.alphadelta.harness.Balances;
import org.alphadelta.harness.ChainProbe;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisJson;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.storage.chain.LevelBlockStore;

/** Checks the accounts of a node that has come through a fault in an upgrade that inherits them. */
record InheritedBalances(GenesisPair source, ProposedUpgrade upgrade) {
  /** Returns whether the node serves all four chains. After a restart, they open one by one. */
  boolean areServedBy(LiveMember member) {
    return Stream.of(ChainKind.values())
        .flatMap(kind -> Stream.of(source(member, kind), target(member, kind)))
        .allMatch(ChainProbe::isServed);
  }

  /** Returns the first difference between the node's new chains and a replay of its blocks. */
  Optional<String> wrongAt(LiveMember member) {
    try {
      return Stream.of(ChainKind.values())
          .flatMap(kind -> wrongAt(member, kind).stream().map(line -> kind + ": " + line))
          .findFirst();
    } catch (MissionFailed | OperatorError failure) {
      return Optional.of(String.valueOf(failure.getMessage()));
    }
  }

  private List<String> wrongAt(LiveMember member, ChainKind kind) {
    ChainProbe before = source(member, kind);
    ChainProbe after = target(member, kind);
    List<BlockJson> blocks = after.blocks();
    BalanceAudit audit =
        new BalanceAudit(genesis(kind), before.blocks(), upgrade.activation(), blocks);
    List<String> lines = new ArrayList<>(audit.wrongRoots(before.accountsRoot(audit.split())));
    lines.addAll(audit.moved().differences(after.accounts(audit.owners(), blocks.size())));
    return lines;
  }

  /**
   * Checks the source store of a node that has handed over to the mainnet build. That build takes
   * its accounts from the state that this store has kept at the split.
   */
  Optional<String> wrongIn(LevelBlockStore store, ChainKind kind) {
    List<BlockJson> blocks =
        LongStream.rangeClosed(1, store.height())
            .mapToObj(height -> BlockJson.of(store.block(height).orElseThrow(), false))
            .toList();
    Optional<Hash> kept =
        store
            .splitProof()
            .flatMap(last -> store.state(last.header().height()))
            .map(state -> state.trees().getFirst().root().hash());
    try {
      BalanceAudit audit = new BalanceAudit(genesis(kind), blocks, upgrade.activation(), List.of());
      return kept.isEmpty()
          ? Optional.of(kind + " has kept no accounts to pass on")
          : audit.wrongRoots(kept.get()).stream().findFirst();
    } catch (MissionFailed failure) {
      return Optional.of(String.valueOf(failure.getMessage()));
    }
  }

  private Balances genesis(ChainKind kind) {
    return Balances.of(GenesisJson.of(source.of(kind)));
  }

  private ChainProbe source(LiveMember member, ChainKind kind) {
    return new ChainProbe(member.node(), source.id().chain(kind));
  }

  private ChainProbe target(LiveMember member, ChainKind kind) {
    return new ChainProbe(member.node(), upgrade.target().chain(kind));
  }
}

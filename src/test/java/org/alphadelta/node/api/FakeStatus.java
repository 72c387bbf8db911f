package org.alphadelta.node.api;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.bootstrap.GenesisSource;
import org.alphadelta.node.chain.monitor.Activity;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.node.chain.monitor.Liveness;
import org.alphadelta.node.health.Assessment;
import org.alphadelta.node.health.Judgement;
import org.alphadelta.node.health.Verdict;
import org.alphadelta.node.root.NodePhase;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.wire.Scope;

/**
 * The status of validator v1 of a {@link SmallWorld}, before and after it has accepted its genesis.
 */
final class FakeStatus {
  private FakeStatus() {}

  static NodeStatus running(SmallWorld world) {
    return new NodeStatus(
        SmallWorld.NETWORK,
        0,
        "network-upgrades",
        "0.4.0",
        world.key(1).publicKey(),
        Optional.of(world.key(1).publicKey()),
        Optional.of(new ValidatorId(world.key(1).publicKey())),
        NodePhase.RUNNING,
        Optional.of(world.pair.id()),
        new NodeStatus.GenesisProgress(3, 3, 4, "3 of 3 needed", Optional.of(GenesisSource.IMPORT)),
        List.of(
            chain(world, ChainKind.ALPHA, 3, world.alpha.get(2).block().hash()),
            chain(world, ChainKind.DELTA, 1, world.delta.get(0).block().hash())),
        List.of(
            new NodeStatus.ConnectedPeer(
                world.key(2).publicKey(),
                Optional.of(world.key(2).publicKey()),
                "127.0.0.1:40001",
                true,
                Scope.FULL,
                List.of(world.pair.id().directory()),
                1_790_000_000_000L,
                false)),
        Optional.of(new NodeStatus.ScheduledUpgrade(40, false, false)),
        List.of(
            new NodeStatus.UpgradeProgress(
                world.proposal.id(),
                UpgradeStep.PREFLIGHTED,
                Optional.of(world.successor.id()),
                Optional.empty(),
                "testnet g1 is prepared; it begins at alpha height 40")),
        new NodeStatus.ChangeCounts(4, 0, 0, 0),
        2,
        List.of(world.key(3).publicKey()),
        List.of(new ValidatorId(world.key(2).publicKey())),
        50_000_000_000L,
        List.of(
            Condition.of(
                    ConditionCode.UPGRADE_SCHEDULED,
                    Condition.NODE,
                    1_798_300_800_000L,
                    "an upgrade takes effect at height 40, in 37 blocks")
                .with("activation_height", 40)
                .with("blocks_left", 37)),
        new Assessment(
            Assessment.HealthLevel.OK,
            "an upgrade takes effect at height 40, in 37 blocks",
            Optional.empty(),
            List.of(),
            Optional.of(
                new Judgement(Verdict.YES, "this validator has voted at height 3 of alpha g0")),
            Map.of(),
            Optional.of(new Judgement(Verdict.YES, "this machine knows of no obstacle"))),
        Optional.empty());
  }

  static NodeStatus waiting(SmallWorld world) {
    return new NodeStatus(
        SmallWorld.NETWORK,
        0,
        "network-upgrades",
        "0.4.0",
        world.key(1).publicKey(),
        Optional.empty(),
        Optional.empty(),
        NodePhase.FETCHING,
        Optional.empty(),
        new NodeStatus.GenesisProgress(2, 3, 4, "2 of 3 needed", Optional.empty()),
        List.of(),
        List.of(),
        Optional.empty(),
        List.of(),
        NodeStatus.ChangeCounts.NONE,
        0,
        List.of(),
        List.of(),
        50_000_000_000L,
        List.of(),
        new Assessment(
            Assessment.HealthLevel.UNKNOWN,
            "this node downloads its genesis",
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Map.of(),
            Optional.empty()),
        Optional.empty());
  }

  private static NodeStatus.ChainProgress chain(
      SmallWorld world, ChainKind kind, long height, Hash head) {
    return new NodeStatus.ChainProgress(
        world.pair.id(),
        kind,
        height,
        head,
        world.pair.of(kind).hash(),
        Optional.of(Role.GOVERNOR),
        Activity.VALIDATING,
        Optional.empty(),
        0,
        height,
        world.committee.size(),
        world.committee.toleratedFaults(),
        world.committee.governorBound(),
        false,
        new Liveness(400, false, world.committee.size(), List.of(), List.of(), List.of()),
        Freshness.of(Freshness.State.CURRENT),
        Optional.of(Verdict.YES));
  }
}

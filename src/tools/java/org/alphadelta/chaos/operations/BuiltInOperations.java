package org.alphadelta.chaos.operations;

import java.util.List;
import org.alphadelta.chaos.scenario.OperationList;

/**
 * The one list of adn's own operations, for the catalogue and for the explorer. A weight is 1
 * unless the operation makes others possible, or few of its draws fit. The explorer does not pick
 * an operation of weight 0 by chance.
 */
public final class BuiltInOperations implements OperationList {
  @Override
  public List<Weighted> all() {
    return List.of(
        new Weighted(new AddOperation(), 1),
        new Weighted(new RemoveOperation(), 1),
        new Weighted(new ReplaceOperation(), 1),
        new Weighted(new RoleOperation(), 1),
        new Weighted(new RotateOperation(), 2),
        new Weighted(new LeaveOperation(), 1),
        new Weighted(new SetParametersOperation(), 3),
        new Weighted(new RelaunchOperation(), 2),
        new Weighted(new UpgradeOperation(), 8),
        new Weighted(new ProposeOperation(), 6),
        new Weighted(new ActivateOperation(), 12),
        new Weighted(new JoinOperation(), 3),
        new Weighted(new FollowOperation(), 12),
        new Weighted(new TransferOperation(), 1),
        new Weighted(new BackupOperation(), 3),
        new Weighted(new RestoreOperation(), 4),
        new Weighted(new LoseDiskOperation(), 3),
        new Weighted(new LoseSignerOperation(), 1),
        new Weighted(new LoseEtcdOperation(), 1),
        new Weighted(new HijackOperation(), 1),
        new Weighted(new MoveOperation(), 1),
        new Weighted(new DropChainsOperation(), 4),
        new Weighted(new FailOverOperation(), 1),
        new Weighted(new StopOperation(), 6),
        new Weighted(new StartOperation(), 4),
        new Weighted(new LagOperation(), 12),
        new Weighted(new PayOperation(), 2),
        new Weighted(new ExchangeOperation(), 2),
        new Weighted(new SettleOperation(), 8),
        new Weighted(new DrillOperation(), 0),
        new Weighted(new UpdateOperation(), 0),
        new Weighted(new RollBackOperation(), 0),
        new Weighted(new WaitOperation(), 1));
  }
}

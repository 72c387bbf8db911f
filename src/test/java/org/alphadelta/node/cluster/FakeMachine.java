package org.alphadelta.node.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.protocol.wire.ListenAddress;

/** A machine whose database is a map that it shares with the others. At first m1 holds the seat. */
final class FakeMachine implements MachinePort {
  volatile String server = "one";
  volatile long epoch = 1;
  volatile boolean holds;
  volatile long polls;
  volatile List<MachineView> others = List.of();

  private final String name;
  private final Map<String, Listed> database;

  FakeMachine(String name, Map<String, Listed> database) {
    this.name = name;
    this.database = database;
    this.holds = name.equals("m1");
  }

  /** Returns the other machines whose status is recent. */
  List<String> knows() {
    return others.stream().map(MachineView::name).toList();
  }

  boolean hasJoined() {
    return Optional.ofNullable(database.get(name)).filter(Listed::joined).isPresent();
  }

  @Override
  public MachineView view() {
    return new MachineView(name, Optional.of(server), epoch, holds, polls);
  }

  @Override
  public List<Listed> runningMachines() {
    return List.copyOf(database.values());
  }

  @Override
  public List<ListenAddress> addresses() {
    return runningMachines().stream().map(Listed::address).toList();
  }

  @Override
  public void publishOwnEntry(Listed self) {
    database.put(name, self);
  }

  @Override
  public void setOtherViews(List<MachineView> views) {
    others = views;
  }
}

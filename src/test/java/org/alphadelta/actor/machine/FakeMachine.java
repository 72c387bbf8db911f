package org.alphadelta.actor.machine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.alphadelta.wire.ListenAddress;

/** A machine whose database is a few maps that it shares with the others. */
final class FakeMachine implements MachinePort {
  record Tables(Map<String, Listed> machines, Map<String, String> leases, List<String> moves) {
    Tables() {
      this(new ConcurrentHashMap<>(), new ConcurrentHashMap<>(), new CopyOnWriteArrayList<>());
    }
  }

  private final String name;
  private final Tables tables;
  private volatile List<MachineView> others = List.of();

  FakeMachine(String name, Tables tables) {
    this.name = name;
    this.tables = tables;
  }

  /** Returns the machines in the last roster. */
  List<String> knows() {
    return others.stream().map(MachineView::name).toList();
  }

  Map<String, String> leases() {
    return tables.leases();
  }

  @Override
  public MachineView view() {
    return new MachineView(name, Optional.of("one"), 1, false, Optional.empty());
  }

  @Override
  public List<Listed> listed() {
    return List.copyOf(tables.machines().values());
  }

  @Override
  public List<ListenAddress> addresses() {
    return listed().stream().map(Listed::address).toList();
  }

  @Override
  public void list(Listed self) {
    tables.machines().put(name, self);
  }

  @Override
  public void compare(List<MachineView> views) {
    others = views;
  }

  @Override
  public void move(long epoch, String machine) {
    tables.moves().add(epoch + " " + machine);
  }

  @Override
  public boolean lease(String lease, String owner, Duration time) {
    return tables.leases().computeIfAbsent(lease, free -> owner).equals(owner);
  }
}

package org.alphadelta.protocol.ledger.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.crypto.SpareCores;
import org.junit.jupiter.api.Test;

class StateTreeTest {
  private static final Random RANDOM = new Random(12);

  private static Bytes key(int i) {
    return Bytes.utf8("key " + i);
  }

  private static SortedMap<Bytes, Bytes> entries(int from, int to) {
    SortedMap<Bytes, Bytes> entries = new TreeMap<>();
    for (int i = from; i < to; i++) {
      entries.put(key(i), Bytes.utf8("value " + i));
    }
    return entries;
  }

  /** Computes the root directly from its definition, without a tree. */
  private static Hash root(List<StateNode.Leaf> leaves, int depth) {
    if (leaves.size() < 2) {
      return leaves.isEmpty() ? Hash.of(new byte[Hash.LENGTH]) : leaves.get(0).hash();
    }
    Map<Boolean, List<StateNode.Leaf>> split =
        leaves.stream()
            .collect(Collectors.partitioningBy(leaf -> StateTree.isBitSet(leaf.path(), depth)));
    return Sha256.plain(
        Bytes.of((byte) 1),
        root(split.getOrDefault(false, List.of()), depth + 1).bytes(),
        root(split.getOrDefault(true, List.of()), depth + 1).bytes());
  }

  @Test
  void theRootDependsOnTheEntriesAlone() {
    List<Integer> order = new ArrayList<>(IntStream.range(0, 300).boxed().toList());
    SortedMap<Bytes, Bytes> all = entries(0, 300);
    Hash expected =
        root(
            all.entrySet().stream().map(e -> StateNode.Leaf.of(e.getKey(), e.getValue())).toList(),
            0);
    for (int round = 0; round < 20; round++) {
      Collections.shuffle(order, RANDOM);
      StateTree tree = StateTree.EMPTY;
      for (int at = 0; at < order.size(); ) {
        SortedMap<Bytes, Bytes> batch = new TreeMap<>();
        for (int end = Math.min(order.size(), at + 1 + RANDOM.nextInt(40)); at < end; at++) {
          batch.put(key(order.get(at)), all.get(key(order.get(at))));
        }
        tree = tree.with(batch);
      }
      assertThat(tree.root().hash()).isEqualTo(expected);
    }
  }

  @Test
  void holdsTheNewestValueOfEachKeyAndLeavesTheTreeBeforeAsItWas() {
    StateTree before = StateTree.EMPTY.with(entries(0, 100));
    Hash root = before.root().hash();
    StateTree after = before.with(new TreeMap<>(Map.of(key(7), Bytes.utf8("other"))));
    assertThat(after.value(key(7))).contains(Bytes.utf8("other"));
    assertThat(after.value(key(8))).contains(Bytes.utf8("value 8"));
    assertThat(after.value(key(100))).isEmpty();
    assertThat(before.value(key(7))).contains(Bytes.utf8("value 7"));
    assertThat(before.root().hash()).isEqualTo(root).isNotEqualTo(after.root().hash());
    assertThat(after.with(new TreeMap<>(Map.of(key(7), Bytes.utf8("value 7")))).root().hash())
        .isEqualTo(root);
  }

  /** An in-memory store that counts its reads and writes. */
  private static final class Nodes {
    final Map<Long, StateNode> kept = new HashMap<>();
    int reads;
    private long last;

    StateTree keep(StateTree tree) {
      tree.replacedNodeIds().forEach(kept::remove);
      return StateTree.ofStored(keep(tree.root()), this::read);
    }

    private StateNode keep(StateNode node) {
      if (node instanceof StateNode.Stored || node instanceof StateNode.Empty) {
        return node;
      }
      StateNode stored =
          node instanceof StateNode.Branch(StateNode zero, StateNode one, Hash hash)
              ? new StateNode.Branch(keep(zero), keep(one), hash)
              : node;
      kept.put(++last, stored);
      return new StateNode.Stored(last, node.hash());
    }

    private StateNode read(StateNode.Stored stored) {
      reads++;
      return Optional.ofNullable(kept.get(stored.number())).orElseThrow();
    }
  }

  @Test
  void aStoreThatForgetsWhatWasReplacedKeepsExactlyTheNewestTree() {
    Nodes nodes = new Nodes();
    StateTree tree = nodes.keep(StateTree.EMPTY);
    SortedMap<Bytes, Bytes> all = new TreeMap<>();
    for (int block = 0; block < 60; block++) {
      SortedMap<Bytes, Bytes> changes = new TreeMap<>();
      for (int i = 0; i < RANDOM.nextInt(8); i++) {
        changes.put(key(RANDOM.nextInt(150)), Bytes.utf8("block " + block));
      }
      all.putAll(changes);
      tree = nodes.keep(tree.with(changes));
      assertThat(tree.root().hash()).isEqualTo(StateTree.EMPTY.with(all).root().hash());
    }
    SortedMap<Bytes, Bytes> found = new TreeMap<>();
    tree.forEach(found::put);
    assertThat(found).isEqualTo(all);
    Nodes fresh = new Nodes();
    fresh.keep(StateTree.EMPTY.with(all));
    assertThat(nodes.kept).as("no node too many").hasSameSizeAs(fresh.kept);
  }

  @Test
  void aChangeReadsAndWritesOnlyOnePath() {
    Nodes nodes = new Nodes();
    SortedMap<Bytes, Bytes> all = entries(0, 4096);
    StateTree tree = nodes.keep(StateTree.EMPTY.with(all));
    StateTree after = tree.with(new TreeMap<>(Map.of(key(1), Bytes.utf8("other"))));
    assertThat(nodes.reads).as("of 4096 leaves, so about 12 levels").isLessThan(30);
    assertThat(after.replacedNodeIds()).hasSize(nodes.reads);
  }

  @Test
  void aLargeUpdateGivesTheSameTreeAndGarbageOnSeveralThreads() {
    Nodes nodes = new Nodes();
    StateTree serial = nodes.keep(StateTree.EMPTY.with(entries(0, 3000)));
    List<Integer> taskCounts = Collections.synchronizedList(new ArrayList<>());
    StateTree parallel =
        StateTree.ofStored(
            serial.root(),
            new StateReader() {
              @Override
              public StateNode read(StateNode.Stored node) {
                return nodes.kept.get(node.number());
              }

              @Override
              public <T> List<T> getAll(List<Supplier<T>> tasks) {
                taskCounts.add(tasks.size());
                return SpareCores.getAllInParallel(tasks);
              }
            });
    SortedMap<Bytes, Bytes> changes = entries(2000, 4000);
    changes.replaceAll((key, value) -> key);
    SortedMap<Bytes, Bytes> all = entries(0, 3000);
    all.putAll(changes);

    StateTree after = parallel.with(changes);

    assertThat(taskCounts).hasSizeGreaterThan(4);
    assertThat(after.root().hash()).isEqualTo(StateTree.EMPTY.with(all).root().hash());
    assertThat(after.replacedNodeIds()).isEqualTo(serial.with(changes).replacedNodeIds());
    nodes.keep(after);
    Nodes fresh = new Nodes();
    fresh.keep(StateTree.EMPTY.with(all));
    assertThat(nodes.kept).as("no node too many").hasSameSizeAs(fresh.kept);
  }
}

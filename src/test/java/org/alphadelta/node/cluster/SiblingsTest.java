package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.setup.ActorSystemSetup;
import com.google.common.collect.Maps;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.harness.Ports;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.node.config.MachineAddress;
import org.alphadelta.node.health.MachineReports;
import org.alphadelta.node.root.JournalView;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.serial.AdnSerialization;
import org.alphadelta.protocol.wire.ListenAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Siblings on the real Akka Cluster, and the rules that it cannot show cheaply. */
class SiblingsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final ListenAddress ANYWHERE = new ListenAddress("127.0.0.1", 1);

  /** The second is larger than an Akka frame. */
  private static final List<JournalRecord> RECORDS =
      List.of(recordOf(1, 10), recordOf(2, 300_000), recordOf(3, 10));

  private final List<MachineAddress> machines = new ArrayList<>();
  private final Map<String, Membership> links = new HashMap<>();
  private final List<Siblings> running = new ArrayList<>();
  private volatile boolean isSplit = true;

  @AfterEach
  void leave() {
    running.forEach(Siblings::close);
  }

  @Test
  @Tag("campaign")
  void twoHalvesMergeAndAdmitNoOtherKey() {
    List<KeyPair> keys =
        Stream.generate(() -> KeyPair.generate(new SecureRandom())).limit(4).toList();
    List<Integer> ports = Ports.free(3, 17 * (int) ProcessHandle.current().pid());
    for (int i = 0; i < 3; i++) {
      machines.add(
          new MachineAddress(
              "m" + (i + 1),
              keys.get(i).publicKey(),
              new ListenAddress("127.0.0.1", ports.get(i))));
    }
    Siblings impostor = start(machines.get(2), keys.get(3));
    start(machines.get(1), keys.get(1));
    Siblings first = start(machines.get(0), keys.get(0));
    await().atMost(PATIENCE).until(() -> countMembers().equals(Map.of("m1", 1, "m2", 1, "m3", 1)));

    isSplit = false;

    await().atMost(PATIENCE).until(() -> countMembers().equals(Map.of("m1", 2, "m2", 2, "m3", 1)));
    await().atMost(PATIENCE).until(() -> first.journals().readStreams("m2").isPresent());
    for (JournalRecord record : RECORDS) {
      assertThat(first.journals().readRecords("m2", "node", record.sequence(), 100))
          .contains(List.of(record));
    }
    assertThat(first.journals().readRecords("m2", "node", 4, 100)).contains(List.of());
    assertThat(first.journals().readStreams("m3")).isEmpty();
    assertThat(impostor.journals().readStreams("m1")).isEmpty();
  }

  @Test
  void aMachineListensForItsSiblingsBeforeItFounds() {
    SiblingDirectory directory = new SiblingDirectory(1, () -> 0);
    for (int i = 0; i < SiblingDirectory.POLLS_BEFORE_FOUNDING; i++) {
      assertThat(new JoinRule(ANYWHERE, directory.runningMachines()).seeds()).isEmpty();
      directory.publishOwnEntry(new MachineDirectory.Listed(ANYWHERE, false));
    }
    assertThat(new JoinRule(ANYWHERE, directory.runningMachines()).seeds())
        .containsExactly(ANYWHERE);
  }

  @Test
  void readsDoNotPileUpBehindAHungJournal() {
    List<MachineMessage.Content> sent = new ArrayList<>();
    JournalExchange exchange =
        new JournalExchange(
            new Link(receiver -> {}, (to, content) -> sent.add(content), () -> {}),
            name -> Optional.empty(),
            () -> 0);
    for (int id = 0; id <= JournalExchange.MAX_OPEN_READS; id++) {
      exchange.serve(
          ANYWHERE,
          new MachineMessage.ReadJournal(id, "node", 1, 1, 0),
          new FakeJournal(new CompletableFuture<>()));
    }
    assertThat(sent)
        .containsExactly(
            new MachineMessage.JournalPart(JournalExchange.MAX_OPEN_READS, true, Bytes.EMPTY));
  }

  private Map<String, Integer> countMembers() {
    return Maps.transformValues(links, link -> link.members().size());
  }

  private Siblings start(MachineAddress own, KeyPair key) {
    List<MachineAddress> others = machines.stream().filter(one -> !one.equals(own)).toList();
    ActorSystemSetup setup =
        ActorSystemSetup.create(
            AdnSerialization.ofMessages(),
            new ClusterTls.Identity(
                NodeTls.of(key),
                others.stream().map(MachineAddress::nodeKey).collect(Collectors.toSet())));
    Siblings started =
        new Siblings(
            others,
            new MachineReports(own.name(), List.of("m1", "m2", "m3"), MonotonicClock.system()),
            directory -> {
              Membership real =
                  new Membership(
                      new MembershipSettings(
                          own.address().host(), own.address().host(), own.address().port(), 0),
                      setup,
                      directory);
              links.put(own.name(), real);
              return new Link(
                  real::open,
                  (to, content) -> {
                    if (!isSplit) {
                      real.send(to, content);
                    }
                  },
                  real::close);
            },
            MonotonicClock.system());
    started.start(new FakeJournal(CompletableFuture.completedStage(List.of("node"))));
    running.add(started);
    return started;
  }

  private static JournalRecord recordOf(long sequence, int bytes) {
    return new JournalRecord(
        "node",
        sequence,
        JournalRecord.NOTHING_BEFORE,
        "test.1",
        Bytes.of(new byte[bytes]),
        1,
        JournalRecord.NOTHING_BEFORE,
        Optional.empty(),
        Optional.empty());
  }

  private record Link(
      Consumer<Consumer<MachineMessage>> opener,
      BiConsumer<ListenAddress, MachineMessage.Content> sender,
      Runnable closer)
      implements MachineLink {
    @Override
    public void open(Consumer<MachineMessage> receiver) {
      opener.accept(receiver);
    }

    @Override
    public void send(ListenAddress to, MachineMessage.Content content) {
      sender.accept(to, content);
    }

    @Override
    public void close() {
      closer.run();
    }
  }

  private record FakeJournal(CompletionStage<List<String>> streams) implements JournalView {
    @Override
    public CompletionStage<List<String>> readStreams() {
      return streams;
    }

    @Override
    public CompletionStage<List<JournalRecord>> readRecords(String stream, long from, int limit) {
      return CompletableFuture.completedStage(
          RECORDS.stream().skip(from - 1).limit(limit).toList());
    }

    @Override
    public SortedMap<String, HashChain> ends() {
      return new TreeMap<>();
    }

    @Override
    public List<Journaled<?, ?>> states() {
      return List.of();
    }
  }
}

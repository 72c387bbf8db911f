package org.alphadelta.node.p2p.mesh;

import static org.alphadelta.node.p2p.mesh.AddressBookTest.endpoint;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.p2p.KnownEndpoint;
import org.alphadelta.node.p2p.NoPeers;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.SignedEndpoint;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ListFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Validators 1 to 4 are pinned governors, and validator 5 is a later member. */
class SavedEndpointsTest {
  private static final GenesisPair PAIR = Pairs.testnet(Actors.committee(4, 0), 1000);
  private static final Committee MEMBERS = Actors.committee(5, 0);
  private static final long OPERATIONS = KnownEndpoint.OPERATIONS.toMillis();

  @TempDir Path home;

  /** The node from one start to the next. */
  private final class Started {
    final ServedPairs served = new ServedPairs(NetworkId.TESTNET, Optional.empty());
    final NodeEnvironment node = Pairs.observer(home, PAIR);
    final AddressBook book = new AddressBook(NoPeers.settings(Actors.pair(9)), node, served);
    final SavedEndpoints saved = new SavedEndpoints(book, node, this::write, 0);
    int writes;

    void write(Runnable task) {
      writes++;
      task.run();
    }

    void learn(int validator, int port, long serial, long nowMillis) {
      assertThat(
              book.storeNewEndpoints(
                  List.of(endpoint(Actors.pair(validator), port, serial)), "peer", nowMillis))
          .hasSize(1);
      saved.saveIfDue(nowMillis);
    }

    List<Integer> dialedPorts() {
      return book.dialAddressesFor(Set.copyOf(MEMBERS.keys()), 0).stream()
          .map(ListenAddress::port)
          .toList();
    }
  }

  @Test
  void laterMemberSurvivesAStartThatHasNotOpenedItsChains() {
    Started first = new Started();
    first.served.setMembers(PAIR.id(), Members.of(MEMBERS));
    first.learn(5, 50, 1, 0);
    new Started().learn(1, 10, 1, 0);
    assertThat(new Started().dialedPorts()).containsExactlyInAnyOrder(10, 50);
  }

  @Test
  void madeUpValidatorsAndReplaysCauseNoWrite() {
    Started node = new Started();
    node.learn(1, 10, 5, 0);
    node.learn(6, 60, 1, OPERATIONS);
    node.learn(1, 11, 4, OPERATIONS);
    assertThat(node.writes).isEqualTo(1);
    assertThat(new Started().dialedPorts()).containsExactly(10);
  }

  @Test
  void memberThatKeepsMovingCausesOneWritePerPause() {
    Started node = new Started();
    for (int i = 1; i <= 5; i++) {
      node.learn(1, i, i, 0);
    }
    node.saved.saveIfDue(SavedEndpoints.PAUSE_MILLIS);
    assertThat(node.writes).isEqualTo(2);
    assertThat(new Started().dialedPorts()).containsExactly(5);
  }

  @Test
  void failedWriteIsReportedUntilItsRepetitionSucceeds() throws IOException {
    Started started = new Started();
    Path obstacle = Files.createFile(new HomeLayout(home).state());
    started.learn(1, 10, 1, 0);
    assertThat(started.node.upkeep().failures()).hasSize(1);

    Files.delete(obstacle);
    started.saved.saveIfDue(SavedEndpoints.PAUSE_MILLIS);
    assertThat(started.node.upkeep().failures()).isEmpty();
  }

  @Test
  void endpointDatedInTheFutureGivesWay() {
    Started node = new Started();
    node.learn(1, 10, Long.MAX_VALUE, 0);
    new Started().learn(1, 11, 5, SavedEndpoints.PAUSE_MILLIS);
    assertThat(new Started().dialedPorts()).containsExactly(11);
  }

  @Test
  void forgedEndpointInTheFileIsNotDialed() {
    SignedEndpoint valid = endpoint(Actors.pair(1), 10, 1);
    SignedEndpoint forged =
        new SignedEndpoint(endpoint(Actors.pair(2), 20, 1).endpoint(), valid.signature());
    new ListFile(new FileDisk(), new HomeLayout(home).endpoints())
        .replace(List.of(forged.canonical(), valid.canonical()));
    assertThat(new Started().dialedPorts()).containsExactly(10);
  }

  @Test
  void damagedFileIsIgnoredAndReplaced() throws IOException {
    Path file = new HomeLayout(home).endpoints();
    new ListFile(new FileDisk(), file).replace(List.of(Bytes.of(new byte[] {1, 2, 3})));
    assertThat(new Started().dialedPorts()).isEmpty();
    Files.writeString(file, "no list of endpoints");
    new Started().learn(1, 10, 1, 0);
    assertThat(new Started().dialedPorts()).containsExactly(10);
  }
}

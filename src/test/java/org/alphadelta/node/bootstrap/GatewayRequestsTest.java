package org.alphadelta.node.bootstrap;

import static org.alphadelta.node.bootstrap.GatewayRequests.BURST;
import static org.alphadelta.node.bootstrap.GatewayRequests.FIRST_PAUSE_TICKS;
import static org.alphadelta.node.bootstrap.GatewayRequests.SLOTS;
import static org.alphadelta.node.bootstrap.GatewayRequests.TICKS_PER_SEARCH;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.node.ipfs.Fault;
import org.alphadelta.node.ipfs.Gateways;
import org.alphadelta.node.ipfs.IpfsUrl;
import org.junit.jupiter.api.Test;

/** Counts the searches and the log lines that missing files cause. A tick is half a second. */
class GatewayRequestsTest {
  private static final IpfsUrl GATEWAY = IpfsUrl.parse("http://127.0.0.1:1").orElseThrow();
  private static final int HOUR = 7200;

  private final List<Cid> missing = new ArrayList<>();
  private final Set<Cid> urgent = new HashSet<>();
  private final List<Cid> started = new ArrayList<>();
  private final List<Cid> running = new ArrayList<>();
  private final Set<Cid> cancelled = new HashSet<>();
  private final List<Gateways.Failure> log = new ArrayList<>();
  private final GatewayRequests requests =
      new GatewayRequests(
          Optional.of(
              cid -> {
                started.add(cid);
                running.add(cid);
                return () -> cancelled.add(cid);
              }),
          log::add);

  private static Cid file(Object name) {
    return Cid.ofContent(Bytes.utf8(name.toString()));
  }

  /** Lets time pass while no search ends. */
  private void hang(int ticks) {
    for (int i = 0; i < ticks; i++) {
      requests.tick(missing, urgent::contains);
    }
  }

  /** Lets time pass while each search fails at once. */
  private void fail(int ticks, Fault fault) {
    for (int i = 0; i < ticks; i++) {
      hang(1);
      for (Cid cid : running) {
        requests.onReport(new GatewayRequests.Failed(new Gateways.Failure(GATEWAY, cid, fault)));
        requests.onReport(new GatewayRequests.Ended(cid, Optional.empty()));
      }
      running.clear();
    }
  }

  @Test
  void peersGetAHeadStart() {
    missing.addAll(List.of(file("from a peer"), file("rare")));
    hang(FIRST_PAUSE_TICKS);
    missing.removeFirst();
    hang(HOUR);

    assertThat(started).containsExactly(file("rare"));
  }

  @Test
  void thePauseDoublesUpToAMinuteEvenForAnUrgentFile() {
    missing.add(file(1));
    urgent.add(file(1));
    List<Integer> seconds = new ArrayList<>();
    for (int tick = 0; started.size() < 6 && tick < HOUR; tick++) {
      fail(1, Fault.NOT_FOUND);
      if (started.size() > seconds.size()) {
        seconds.add(tick / 2);
      }
    }

    assertThat(seconds).containsExactly(5, 15, 35, 75, 135, 195);
  }

  @Test
  void eachFaultOfAGatewayIsLoggedOnceWhileFilesAreMissing() {
    missing.addAll(List.of(file(1), file(2)));
    fail(HOUR, Fault.NOT_FOUND);
    fail(HOUR, Fault.WRONG_CONTENT);
    fail(HOUR, Fault.NOT_FOUND);
    assertThat(log)
        .extracting(Gateways.Failure::fault)
        .containsExactly(Fault.NOT_FOUND, Fault.WRONG_CONTENT);

    missing.clear();
    hang(1);
    missing.add(file(3));
    fail(HOUR, Fault.NOT_FOUND);

    assertThat(log).hasSize(3);
  }

  @Test
  void aMemberThatKeepsReplacingItsProposalNeitherHammersNorStarves() {
    int rounds = 600;
    for (int round = 0; round < rounds; round++) {
      missing.clear();
      missing.addAll(List.of(file("a" + round), file("d" + round)));
      if (round >= rounds - 6) {
        missing.add(file("honest"));
      }
      fail(FIRST_PAUSE_TICKS + 1, Fault.NOT_FOUND);
    }

    assertThat(started)
        .hasSizeLessThanOrEqualTo(BURST + rounds * (FIRST_PAUSE_TICKS + 1) / TICKS_PER_SEARCH)
        .contains(file("honest"));
  }

  @Test
  void searchesThatHangUseFewSlotsAndDoNotDelayAnUrgentFile() {
    IntStream.range(0, 200).forEach(n -> missing.add(file(n)));
    hang(HOUR / 10);
    assertThat(running).hasSize(SLOTS);

    missing.add(file("for the upgrade"));
    urgent.add(file("for the upgrade"));
    hang(FIRST_PAUSE_TICKS + 1);

    assertThat(running).hasSize(SLOTS + 1).endsWith(file("for the upgrade"));
  }

  @Test
  void aSearchIsCancelledOnceItsFileIsNotMissing() {
    missing.addAll(List.of(file(1), file(2)));
    hang(FIRST_PAUSE_TICKS + 1);
    missing.removeFirst();
    hang(1);

    assertThat(cancelled).containsExactly(file(1));
  }
}

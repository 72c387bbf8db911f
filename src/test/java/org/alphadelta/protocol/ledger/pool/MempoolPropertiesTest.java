package org.alphadelta.protocol.ledger.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.BlockContext;
import org.alphadelta.protocol.ledger.Execution;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Check;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the promises of docs/background/security-model.md after each step of a mempool, its
 * waiting room and one slow link. Hostile sources send queues behind transfers that expire or have
 * rivals, long memos, and copies of honest transfers. No signature is checked.
 */
class MempoolPropertiesTest {
  private static final int MOST = 64;
  private static final int ACCOUNTS = 400;

  /** The accounts below this number sign no rivals, and nothing that expires. */
  private static final int HONEST = 20;

  private static final Source CLIENT = Source.ofRemoteClients("honest");
  private static final List<Source> SOURCES =
      List.of(
          CLIENT,
          Source.ofRemoteClients("hostile"),
          Source.ofRemoteClients("also hostile"),
          Source.LOCAL,
          peer(Share.Kind.VALIDATOR, 0),
          peer(Share.Kind.VALIDATOR, 1),
          peer(Share.Kind.CONFIGURED, 0),
          peer(Share.Kind.UNTRUSTED, 0),
          peer(Share.Kind.UNTRUSTED, 1),
          peer(Share.Kind.UNTRUSTED, 2));

  /** The common parts, and the reserves of these sources. */
  private static final int ONE_POOL = MOST + MOST / 2 + 2 * MOST + 6 * 20 + 2 * 4 + 1;

  private BlockContext next =
      new TestChains(Actors.committee(4, 0), 0).alpha.nextBlockContext(Optional.empty());
  private ChainState state = fundAccounts();
  private final TransactionTracker tracker = new TransactionTracker(600_000, change -> {});
  private final TransactionPool pool = new TransactionPool(MOST, state, next, this::onDropped);
  private final WaitingRoom room = new WaitingRoom(this::tryTake);
  private final LinkQueue link = new LinkQueue();
  private final Map<SignedTransaction, Source> pending = new LinkedHashMap<>();
  private final Map<Source, WaitingFrame> waiting = new HashMap<>();
  private final Multiset<Source> admitted = HashMultiset.create();
  private final Multiset<String> seen = HashMultiset.create();
  private long nowMillis;

  private static Source peer(Share.Kind kind, int number) {
    return new Source(kind + " " + number, kind == Share.Kind.VALIDATOR, new Share(kind, number));
  }

  private static PublicKey account(int number) {
    return PublicKey.of(ByteBuffer.allocate(PublicKey.LENGTH).putInt(number).array());
  }

  private static ChainState fundAccounts() {
    SortedMap<PublicKey, Account> accounts = new TreeMap<>();
    IntStream.range(0, ACCOUNTS).forEach(i -> accounts.put(account(i), new Account(1L << 40, 0)));
    return ChainState.of(NetworkId.TESTNET, ChainKind.ALPHA, accounts);
  }

  private SignedTransaction draft(PublicKey sender, long sequence, Payload payload) {
    return new SignedTransaction(
        new Transaction(next.chain(), sender, sequence, payload),
        Signature.of(new byte[Signature.LENGTH]));
  }

  /** Returns a sender's next transfers, of which the first has this payload. */
  private List<SignedTransaction> queue(int sender, int count, Payload first) {
    long sequence = pool.accountAfterPending(account(sender)).nextSequence();
    return IntStream.range(0, count)
        .mapToObj(i -> draft(account(sender), sequence + i, i == 0 ? first : pay(1)))
        .toList();
  }

  private static Payload pay(long amount) {
    return TestChains.pay(account(0), amount);
  }

  /** Custody. */
  private void onDropped(SignedTransaction signed, Rejection reason) {
    assertThat(signed.transaction().sender()).as("%s", reason).isGreaterThan(account(HONEST - 1));
    seen.add(reason.code());
    pending.remove(signed);
    tracker.onDropped(signed, reason, nowMillis);
  }

  private boolean tryTake(SignedTransaction signed, Source source) {
    if (pool.mustWait(signed, source)) {
      assertHasUsedReserve(source);
      seen.add("waits");
      return false;
    }
    add(signed, source);
    return true;
  }

  private Check add(SignedTransaction signed, Source source) {
    Check check = pool.addVerified(signed, source);
    if (check instanceof Check.Applies) {
      pending.put(signed, source);
      admitted.add(source);
      link.addNew(tracker.onAdded(signed, source, nowMillis));
    } else if (check instanceof Check.Refused(Rejection why) && why.code().equals("mempool-full")) {
      assertHasUsedReserve(source);
      seen.add("refused");
    }
    return check;
  }

  /** Entry. */
  private void assertHasUsedReserve(Source source) {
    int reserve =
        switch (source.share().kind()) {
          case VALIDATOR -> MOST / 4 / 4;
          case CONFIGURED, OWN -> MOST / 64;
          case UNTRUSTED, REMOTE_CLIENTS -> 20;
          case LOCAL_CLIENTS, RESTORED -> 2 * MOST;
        };
    assertThat(
            pending.entrySet().stream()
                .filter(one -> one.getValue().equals(source))
                .mapToInt(one -> Math.max(256, one.getKey().size()))
                .sum())
        .isGreaterThanOrEqualTo(256 * reserve);
  }

  private void send(Source source, List<SignedTransaction> transfers) {
    if (source.isClient()) {
      transfers.forEach(signed -> add(signed, source));
    } else if (!waiting.containsKey(source)) {
      var frame = new WaitingFrame(source, transfers, () -> waiting.remove(source));
      waiting.put(source, frame);
      room.add(frame);
    }
  }

  private void commit(List<SignedTransaction> candidates) {
    var block = Execution.selectTransactions(state, next, candidates, (key, text, signed) -> true);
    state = block.executed().state();
    next = Records.with(next, "height", next.height() + 1);
    block.transactions().forEach(pending::remove);
    block.transactions().forEach(tracker::onIncluded);
    pool.recheckAfterBlock(state, next, block.transactions());
    admitted.clear();
    room.admitWaiting();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void custodyEntryAndWorkHoldAfterEveryStep(long seed) {
    Random random = new Random(seed);
    for (int step = 0; step < 600; step++) {
      takeRandomStep(random);

      assertThat(pool.size()).isEqualTo(pending.size());
      assertThat(admitted.size()).as("work since the last block").isLessThanOrEqualTo(ONE_POOL);
      assertThat(pool.size()).isLessThanOrEqualTo(ONE_POOL);
    }
    assertThat(seen)
        .contains("waits", "refused", "transaction-expired", "earlier-dropped", "sequence-used");
  }

  private void takeRandomStep(Random random) {
    Source source = SOURCES.get(1 + random.nextInt(SOURCES.size() - 1));
    int hostile = HONEST + random.nextInt(ACCOUNTS - HONEST);
    int count = 1 + random.nextInt(40);
    List<SignedTransaction> held = List.copyOf(pending.keySet());
    switch (random.nextInt(12)) {
      case 0, 1 -> send(CLIENT, queue(random.nextInt(HONEST), 1 + random.nextInt(3), pay(1)));
      case 2 -> send(source, queue(random.nextInt(HONEST), count, pay(1)));
      case 3, 4, 5 ->
          send(
              source, queue(hostile, count, TestChains.payUntil(account(0), 1, next.height() + 2)));
      case 6 -> {
        Bytes memo = Bytes.of(new byte[Payload.TransferPublic.MAX_MEMO_BYTES]);
        send(source, queue(hostile, count, new Payload.TransferPublic(account(0), 1, memo)));
      }
      case 7 -> {
        if (!held.isEmpty()) {
          send(source, held.subList(0, Math.min(count, held.size())));
        }
      }
      case 8 -> Optional.ofNullable(waiting.get(source)).ifPresent(WaitingFrame::abandon);
      case 9 -> commit(pool.selectForNextBlock().stream().limit(2L * count).toList());
      case 10 ->
          commit(
              held.stream()
                  .map(signed -> signed.transaction().sender())
                  .filter(sender -> sender.compareTo(account(HONEST)) >= 0)
                  .distinct()
                  .limit(2)
                  .map(sender -> draft(sender, state.account(sender).nextSequence(), pay(2)))
                  .toList());
      default -> repeatAndCheckLink(random.nextInt(3) == 0 ? count : 0);
    }
  }

  /** A link holds each pending transfer at most twice, and a mark for each sender. */
  private void repeatAndCheckLink(int credit) {
    nowMillis += TransactionTracker.REPEAT_MILLIS;
    link.removeGone();
    tracker.takeDueRepeats(nowMillis).forEach(link::addRepeat);
    long senders = pending.keySet().stream().map(s -> s.transaction().sender()).distinct().count();
    assertThat((long) link.size()).isLessThanOrEqualTo(2L * pending.size() + senders);
    if (credit > 0) {
      assertThat(link.take(credit, 64_000)).allMatch(pending::containsKey);
    }
  }

  @Test
  void subnetsBeyondTheReservedNumberHaveOnlyTheCommonPart() {
    for (int subnet = 0; subnet < 200; subnet++) {
      Source source = Source.ofRemoteClients("subnet " + subnet);
      List<SignedTransaction> transfers = queue(subnet, 60, pay(1));
      transfers.forEach(signed -> pool.addVerified(signed, source));
      assertThat(pool.accountAfterPending(account(subnet)).nextSequence())
          .isEqualTo(subnet == 0 ? 20 + MOST / 2 : subnet < 128 ? 20 : 0);
    }
  }

  /** Fairness, whether a block frees room for one transfer or for many. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7})
  void waitingSharesDivideTheFreedRoomHoweverManyFramesEachHas(int freed) {
    Source filler = peer(Share.Kind.VALIDATOR, 0);
    send(filler, queue(0, MOST + 4, pay(1)));
    List<Source> subnets =
        IntStream.range(0, 3).mapToObj(i -> peer(Share.Kind.UNTRUSTED, i)).toList();
    for (int frame = 0; frame < 12; frame++) {
      Source source = subnets.get(Math.max(0, frame - 9));
      room.add(new WaitingFrame(source, queue(1 + frame, 100, pay(1)), () -> {}));
    }

    Multiset<Source> total = HashMultiset.create();
    for (int block = 0; block < MOST / freed; block++) {
      commit(List.copyOf(pending.keySet()).subList(0, freed));

      total.addAll(admitted);
      var counts = subnets.stream().mapToInt(total::count).summaryStatistics();
      assertThat(counts.getSum()).isEqualTo((block + 1L) * freed);
      assertThat(counts.getMax() - counts.getMin()).isLessThanOrEqualTo(1);
    }
  }

  @Test
  void aLinkSendsASourcesFewTransfersAmongTheFirstOfAFlood() {
    IntStream.range(HONEST, HONEST + 12).forEach(i -> send(Source.LOCAL, queue(i, 10, pay(1))));
    link.addPiped(new WaitingFrame(peer(Share.Kind.UNTRUSTED, 0), queue(1, 100, pay(1)), () -> {}));
    List<SignedTransaction> few = queue(0, 5, pay(1));
    send(CLIENT, few);

    List<SignedTransaction> sent = new ArrayList<>();
    for (int frame = 0; frame < 3 * few.size(); frame++) {
      sent.addAll(link.take(1, 64_000));
    }

    assertThat(sent).containsSubsequence(few);
  }

  @Test
  void aSlowLinkFinishesARepeatBeforeItBeginsTheNext() {
    List<SignedTransaction> all = queue(0, 30, pay(1));
    send(Source.LOCAL, all);
    assertThat(link.take(100, 64_000)).isEqualTo(all);

    Set<SignedTransaction> repeated = new HashSet<>();
    for (int sweep = 0; sweep < 3; sweep++) {
      repeatAndCheckLink(0);
      repeated.addAll(link.take(10, 64_000));
    }
    assertThat(repeated).hasSameSizeAs(all);
    assertThat(link.take(100, 64_000)).isEmpty();

    repeatAndCheckLink(0);
    assertThat(link.take(100, all.getFirst().size())).containsExactly(all.getFirst());
  }
}

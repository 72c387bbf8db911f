package org.alphadelta.actor.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.junit.jupiter.api.Test;

class MemberHeightsTest {
  private static final ChainId CHAIN =
      new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, Hash.of(new byte[Hash.LENGTH]));
  private static final List<PublicKey> KEYS =
      IntStream.rangeClosed(1, 4).mapToObj(i -> PublicKey.ofHex(("0" + i).repeat(32))).toList();
  private static final Committee COMMITTEE =
      Committee.of(KEYS.stream().map(key -> new Member(key, Role.GOVERNOR)).toList());

  private long nanos;
  private final MemberHeights heights = new MemberHeights(() -> nanos);

  private Optional<Long> lastSignedWhenAt(long height) {
    heights.stored(CHAIN, COMMITTEE, height);
    return heights.lastSigned(KEYS.getFirst(), List.of(CHAIN)).map(all -> all.get(CHAIN));
  }

  private void told(int member, long height) {
    heights.heard(CHAIN, KEYS.get(member), height);
  }

  /** Two of four is not enough, because one validator may lie and the other may be behind. */
  @Test
  void moreThanTwoThirdsHaveToAnswer() {
    heights.stored(CHAIN, COMMITTEE, 10);
    told(1, 10);
    told(2, 8);
    assertThat(lastSignedWhenAt(20)).isEmpty();
    told(3, 9);
    assertThat(lastSignedWhenAt(20)).hasValue(12L);
  }

  /**
   * The honest announcer may be at block 9 while this validator alone has already started height
   * 11.
   */
  @Test
  void theHeightAboveTheirsCountsToo() {
    heights.stored(CHAIN, COMMITTEE, 9);
    told(1, 9);
    told(2, 9);
    told(3, 9);
    assertThat(lastSignedWhenAt(20)).hasValue(11L);
  }

  @Test
  void aHeightWhoseBlockNobodyHasDoesNotCount() {
    heights.stored(CHAIN, COMMITTEE, 10);
    told(1, 10);
    told(2, 10);
    told(3, 1_000_000);
    assertThat(lastSignedWhenAt(20)).isEmpty();
  }

  @Test
  void nonMembersDoNotCount() {
    heights.stored(CHAIN, COMMITTEE, 10);
    told(1, 10);
    told(2, 10);
    heights.heard(CHAIN, PublicKey.ofHex("0a".repeat(32)), 10);
    assertThat(lastSignedWhenAt(20)).isEmpty();
  }

  @Test
  void givesNoBoundUntilTheOthersHaveDecidedThatHeight() {
    heights.stored(CHAIN, COMMITTEE, 9);
    List.of(1, 2, 3).forEach(member -> told(member, 9));
    assertThat(lastSignedWhenAt(10)).isEmpty();
    assertThat(lastSignedWhenAt(11)).hasValue(11L);
  }

  @Test
  void aValidatorThatHasLeftMayHaveSignedOnTheSuccessor() {
    heights.stored(CHAIN, COMMITTEE, 9);
    List.of(1, 2, 3).forEach(member -> told(member, 9));
    heights.stored(CHAIN, COMMITTEE.without(new TreeSet<>(List.of(KEYS.getFirst()))), 11);
    assertThat(heights.lastSigned(KEYS.getFirst(), List.of(CHAIN))).isEmpty();
  }

  @Test
  void countsOtherMembersUntilTheyFallSilent() {
    assertThat(heights.hears(KEYS.getFirst())).isEmpty();
    heights.stored(CHAIN, COMMITTEE, 9);
    List.of(0, 1, 2).forEach(member -> told(member, 9));
    assertThat(heights.hears(KEYS.getFirst())).hasValue(2);
    nanos += Duration.ofSeconds(4).toNanos();
    told(1, 9);
    assertThat(heights.hears(KEYS.getFirst())).hasValue(1);
  }

  @Test
  void aLullBeginsAfterTheShorterGap() {
    blockAfter(300);
    CompletableFuture<Boolean> lull = heights.nextLull();
    blockAfter(1700);
    assertThat(lull).isNotDone();
    blockAfter(300);
    assertThat(lull).isDone();
  }

  private void blockAfter(long millis) {
    nanos += Duration.ofMillis(millis).toNanos();
    heights.stored(CHAIN, COMMITTEE, 1);
  }
}

package org.alphadelta.node.chain.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.MissingKey;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.junit.jupiter.api.Test;

class MemberHeightsTest {
  private static final ChainId CHAIN =
      new ChainId(NetworkId.DEVNET, 0, ChainKind.ALPHA, Hash.of(new byte[Hash.LENGTH]));
  private static final ChainId DELTA =
      new ChainId(NetworkId.DEVNET, 0, ChainKind.DELTA, Hash.ofHex("01".repeat(32)));
  private static final List<PublicKey> KEYS =
      IntStream.rangeClosed(1, 4).mapToObj(i -> PublicKey.ofHex(("0" + i).repeat(32))).toList();
  private static final Committee COMMITTEE =
      Committee.of(KEYS.stream().map(key -> new Member(key, Role.GOVERNOR)).toList());
  private static final ValidatorKeys SELF = ValidatorKeys.of(new MissingKey(KEYS.getFirst()));

  private long nanos;
  private final MemberHeights heights = new MemberHeights(() -> nanos);

  @Test
  void knowsTheAgeOfTheNewestBlockOnly() {
    heights.recordStoredBlock(CHAIN, COMMITTEE, 10);
    nanos += 700_000_000;

    assertThat(heights.headAgeMillis(CHAIN, 10)).isEqualTo(700);
    assertThat(heights.headAgeMillis(CHAIN, 11)).isZero();
    assertThat(heights.headAgeMillis(DELTA, 10)).isZero();
  }

  @Test
  void findsASilenceOnlyOnceTheOthersAreNoQuorum() {
    heights.recordStoredBlock(CHAIN, COMMITTEE, 10);
    assertThat(heights.findSilenceThatBreaksQuorum(SELF)).as("nobody was ever heard").isEmpty();
    KEYS.forEach(key -> heights.recordAnnouncement(CHAIN, key));
    nanos += Duration.ofSeconds(2).toNanos();

    heights.recordAnnouncement(CHAIN, KEYS.get(1));
    assertThat(heights.findSilenceThatBreaksQuorum(SELF))
        .contains(new MemberHeights.Silence(KEYS.subList(2, 4), 3, 2_000));

    heights.recordAnnouncement(CHAIN, KEYS.get(2));
    assertThat(heights.findSilenceThatBreaksQuorum(SELF)).isEmpty();
  }
}

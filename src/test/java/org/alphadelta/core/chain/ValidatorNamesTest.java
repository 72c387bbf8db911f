package org.alphadelta.core.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValidatorNamesTest {
  private static final Address ONE = address(1);
  private static final Address TWO = address(2);
  private static final Address THREE = address(3);

  private final Member alice = member(ONE, "alice");
  private final ValidatorNames names =
      ValidatorNames.NONE.withCommittees(List.of(Committee.of(List.of(alice))));

  @Test
  void aNameFollowsARotation() {
    Committee now = Committee.of(List.of(alice.with(TWO.key())));
    ValidatorNames later = names.withOwn(List.of(ONE.key())).withCommittees(List.of(now));

    assertThat(later.nameAddressesIn(ONE + ", " + TWO + ", " + THREE))
        .isEqualTo(
            "alice (%s, earlier key), alice (%s, this node), %s", ONE.brief(), TWO.brief(), THREE);
    assertThat(later.ownKey(now)).contains(TWO.key());
    assertThat(later.keys(new DisplayName("a1ice")::resembles)).containsExactly(TWO.key());
  }

  @Test
  void marksAnUnnamedOwnValidatorOnce() {
    ValidatorNames mine = names.withOwn(List.of(THREE.key()));
    assertThat(mine.nameAddressesIn(mine.nameAddressesIn(THREE.toString())))
        .isEqualTo(THREE + " (this node)");
  }

  @Test
  void keepsAddressesThatAreToBeCopiedOrApproved() {
    String command = "--to " + ONE + " " + ONE + "=5";
    assertThat(names.nameAddressesIn(command)).isEqualTo(command);
    assertThat(names.nameFullAddressesIn(ONE.toString())).isEqualTo("alice (" + ONE + ")");
  }

  @Test
  void refusesNamesThatCouldMislead() {
    assertThat(
            List.of(
                "",
                "Alice",
                "\u0430lice",
                "a b",
                "a\n",
                "-a",
                "a-",
                "a--b",
                "7",
                "x".repeat(25),
                "axtest1qq",
                "axtestlqq",
                "ax1qq",
                "deadbeef",
                "n0ne",
                "thisnode"))
        .allSatisfy(text -> assertThat(DisplayName.parse(text)).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({
    "bob, bob",
    "bob, b0b",
    "alice, a1lce",
    "modern, r-nodem",
    "dave, clave",
    "walt, vvalt"
  })
  void aCommitteeHasNoNamesThatLookAlike(String one, String other) {
    List<Member> members = List.of(member(ONE, one), member(TWO, other));
    assertThatThrownBy(() -> Committee.of(members)).isInstanceOf(IllegalArgumentException.class);
  }

  private static Member member(Address address, String name) {
    return new Member(address.key(), Role.PUBLIC).withName(Optional.of(new DisplayName(name)));
  }

  private static Address address(int number) {
    byte[] key = new byte[PublicKey.LENGTH];
    key[0] = (byte) number;
    return new Address(NetworkId.TESTNET, PublicKey.of(key));
  }
}

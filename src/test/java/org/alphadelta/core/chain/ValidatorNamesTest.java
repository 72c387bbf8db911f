package org.alphadelta.core.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.core.PublicKey;
import org.junit.jupiter.api.Test;

class ValidatorNamesTest {
  private static final Address ONE = address(1);
  private static final Address TWO = address(2);
  private static final Address THREE = address(3);

  private final ValidatorNames names =
      ValidatorNames.parse(List.of("alice=" + ONE, "bob = " + TWO)).orElseThrow();

  @Test
  void aNameForAnyKeyHoldsForTheValidator() {
    Member second = new Member(THREE.key(), Role.PUBLIC).with(ONE.key());
    Address newest = address(4);
    Committee now = Committee.of(List.of(second.with(newest.key())));

    ValidatorNames later =
        names.withOwn(List.of(THREE.key())).following(List.of(Committee.of(List.of(second)), now));

    assertThat(later.in(THREE + ", " + ONE + ", " + newest))
        .isEqualTo("alice (earlier key), alice (earlier key), alice (this node)");
    assertThat(later.ownKey(now)).contains(newest.key());
  }

  @Test
  void showsNamesAndMarksTheOwnValidator() {
    String text = ONE + ", " + TWO + " and " + THREE + ".";

    assertThat(names.withOwn(List.of(TWO.key())).in(text))
        .isEqualTo("alice, bob (this node) and " + THREE + ".");
  }

  @Test
  void marksAnUnnamedOwnValidatorOnce() {
    ValidatorNames mine = names.withOwn(List.of(THREE.key()));

    assertThat(mine.in(mine.in(THREE.toString()))).isEqualTo(THREE + " (this node)");
  }

  @Test
  void aNameHoldsAfterAnUpgradeToAnotherNetwork() {
    assertThat(names.of(new Address(NetworkId.MAINNET, ONE.key()))).isEqualTo("alice");
  }

  @Test
  void refusesEntriesThatCouldMislead() {
    assertThat(
            List.of(
                List.of("alice=" + ONE, "alice=" + TWO),
                List.of("alice=" + ONE, "bob=" + ONE),
                List.of("alice (this node)=" + ONE),
                List.of(TWO + "=" + ONE),
                List.of("alice=" + ONE + "q"),
                List.of(ONE.toString())))
        .allSatisfy(entries -> assertThat(ValidatorNames.parse(entries)).isEmpty());
  }

  private static Address address(int number) {
    byte[] key = new byte[PublicKey.LENGTH];
    key[0] = (byte) number;
    return new Address(NetworkId.TESTNET, PublicKey.of(key));
  }
}

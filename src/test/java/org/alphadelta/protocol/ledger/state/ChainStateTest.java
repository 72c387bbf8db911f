package org.alphadelta.protocol.ledger.state;

import static org.alphadelta.core.Hashes.hash;
import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.pair;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.tree.StateKey;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.junit.jupiter.api.Test;

class ChainStateTest {
  private static final Path PUBLISHED = Path.of("src/test/resources/golden/state-proofs.txt");
  private static final Hash ANY = hash("any");

  private final ChainState state = upgraded();

  private static PublicKey owner(int i) {
    return new PublicKey(hash("owner " + i).bytes());
  }

  @Test
  void everyValueIsProvenAndNoOtherIs() {
    for (StateKey at : keys(state)) {
      StateProof proof = state.prove(at).orElseThrow();
      assertThat(proof.value()).isEqualTo(value(state, at)).isPresent();
      assertThat(proof.verify(state.root())).isTrue();
      assertThat(proof.verify(ANY)).isFalse();
      for (StateProof.End forged :
          List.of(
              new StateProof.Entry(Bytes.utf8("forged")),
              new StateProof.Other(ANY, ANY),
              new StateProof.Nothing())) {
        assertThat(Records.with(proof, "end", forged).verify(state.root())).isFalse();
      }
      StateKey elsewhere = new StateKey(at.program(), at.mapping(), at.key() + "0");
      assertThat(Records.with(proof, "at", elsewhere).verify(state.root())).isFalse();
    }
  }

  @Test
  void aKeyWithoutAValueIsProvenToHaveNone() {
    for (int i = 0; i < 200; i++) {
      StateKey at = TestChains.accountKey(ChainKind.ALPHA, owner(i));
      StateProof proof = state.prove(at).orElseThrow();
      assertThat(proof.value()).isEmpty();
      assertThat(proof.verify(state.root())).isTrue();
    }
    StateKey inAnEmptyMapping = new StateKey("credits.alpha", "readiness_attestations", "any");
    assertThat(state.prove(inAnEmptyMapping).orElseThrow().verify(state.root())).isTrue();
    assertThat(state.prove(new StateKey("credits.alpha", "nothing", "any"))).isEmpty();
  }

  /** A malicious peer presents a leaf that is in the tree, but not on the key's path. */
  @Test
  void theAbsenceOfAValueThatExistsCannotBeProven() {
    List<StateKey> keys = keys(state);
    for (StateKey at : keys) {
      for (StateKey other : keys) {
        StateProof shown = state.prove(other).orElseThrow();
        Bytes value = shown.value().orElseThrow();
        StateProof.End end =
            new StateProof.Other(
                Sha256.plain(Mappings.treeKey(other).orElseThrow()), Sha256.plain(value));
        StateProof lie = new StateProof(at, end, shown.siblings(), shown.mappings());
        assertThat(lie.verify(state.root())).as(at + " hidden behind " + other).isFalse();
      }
    }
  }

  @Test
  void theAccountsTreeIsTheSameOnEveryNetwork() {
    TreeMap<PublicKey, Account> accounts = new TreeMap<>(Map.of(v(1), new Account(5, 2)));
    assertThat(
            Stream.of(NetworkId.values())
                .map(network -> ChainState.of(network, ChainKind.DELTA, accounts).accountsRoot()))
        .containsOnly(StateNode.Leaf.of(v(1).bytes(), new Account(5, 2).canonical()).hash());
  }

  /** The absence of any such key would be true of the tree, and misleading about the account. */
  @Test
  void anAccountIsProvenOnlyUnderAnAddress() {
    StateProof absent = state.prove(TestChains.accountKey(ChainKind.ALPHA, owner(0))).orElseThrow();
    for (String name : List.of("", v(1).hex(), absent.at().key() + "q")) {
      StateKey at = new StateKey("credits.alpha", Mappings.ACCOUNT, name);
      assertThat(state.prove(at)).isEmpty();
      assertThat(Records.with(absent, "at", at).verify(state.root())).isFalse();
    }
  }

  @Test
  void aChangeThatChangesNothingIsTheSameState() {
    assertThat(state.with(new TreeMap<>(), state.governance())).isSameAs(state);
    assertThat(state.with(new TreeMap<>(Map.of(v(1), state.account(v(1)))), state.governance()))
        .isSameAs(state);
  }

  @Test
  void theTreesLeadBackToTheSameState() {
    ChainState read = ChainState.of(NetworkId.TESTNET, ChainKind.ALPHA, state.trees());
    assertThat(read).isEqualTo(state);
    assertThat(read.governance()).isEqualTo(state.governance());
    assertThat(read.account(v(9))).isEqualTo(state.account(v(9))).isNotEqualTo(Account.EMPTY);
  }

  @Test
  void treesWithForeignEntriesAreDamage() {
    List<StateTree> trees = new ArrayList<>(state.trees());
    Collections.swap(trees, 1, 2);
    assertThatThrownBy(() -> ChainState.of(NetworkId.TESTNET, ChainKind.ALPHA, trees))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void queriesFindValuesUnderTheNamesThatRoutesUse() {
    TestChains chains = new TestChains(committee(4, 1), 0);
    Hash id = chains.upgrade(chains.terms(14), List.of(1));
    String address = new Address(NetworkId.TESTNET, v(1)).toString();
    ChainState state = chains.alpha.state();
    assertThat(value(state, new StateKey("credits.alpha", "account", address)))
        .contains(state.account(v(1)).canonical());
    assertThat(value(state, new StateKey("credits.alpha", "network_upgrade_proposals", id.hex())))
        .contains(state.governance().proposal(id).orElseThrow().canonical());
    assertThat(
            value(state, new StateKey("credits.alpha", "upgrade_votes", id.hex() + ":" + address)))
        .contains(state.governance().vote(id, v(1)).orElseThrow().canonical());
  }

  /**
   * {@code docs/tasks/write-a-wallet.md} offers these proofs as test vectors for verifiers in other
   * languages.
   */
  @Test
  void matchesThePublishedProofs() throws IOException {
    List<StateKey> keys = new ArrayList<>(keys(state));
    for (int i = 0; i < 4; i++) {
      keys.add(TestChains.accountKey(ChainKind.ALPHA, owner(i)));
    }
    keys.add(new StateKey("credits.alpha", Mappings.READINESS, "any"));
    StringBuilder lines = new StringBuilder();
    for (StateKey at : keys) {
      StateProof proof = state.prove(at).orElseThrow();
      String value = proof.value().map(Bytes::hex).orElse("-");
      lines.append("%s %s %s\n".formatted(state.root(), proof.canonical(), value));
    }
    if (Boolean.getBoolean("adn.docs.write")) {
      Files.writeString(PUBLISHED, lines);
    }
    assertThat(lines).hasToString(Files.readString(PUBLISHED));
  }

  private static List<StateKey> keys(ChainState state) {
    List<StateKey> keys = new ArrayList<>();
    for (int i = 0; i < state.trees().size(); i++) {
      String mapping = Mappings.of(ChainKind.ALPHA).get(i);
      StateTree tree = state.trees().get(i);
      tree.forEach(
          (key, value) ->
              keys.add(
                  mapping.equals(Mappings.ACCOUNT)
                      ? TestChains.accountKey(ChainKind.ALPHA, new PublicKey(key))
                      : new StateKey("credits.alpha", mapping, key.utf8())));
    }
    return keys;
  }

  private static ChainState upgraded() {
    TestChains chains = new TestChains(committee(4, 1), 0);
    chains.alphaBlock(TestChains.sign(chains.alpha, pair(1), TestChains.pay(v(9), 5)));
    chains.splitAt(15);
    return chains.alpha.state();
  }

  private static Optional<Bytes> value(ChainState state, StateKey at) {
    assertThat(at.program()).isEqualTo(Mappings.program(state.kind()));
    return state
        .trees()
        .get(Mappings.of(state.kind()).indexOf(at.mapping()))
        .value(Mappings.treeKey(at).orElseThrow());
  }
}

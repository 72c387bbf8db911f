package org.alphadelta.node.api.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.node.api.json.GovernanceApi.ChainChangesJson;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.junit.jupiter.api.Test;

class ProposalChangesTest {
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final Genesis TARGET = Pairs.successor(SOURCE, 4, 700).alpha();

  private final List<Cid> reads = new ArrayList<>();
  private Optional<Bytes> file = Optional.empty();
  private final ProposalChanges changes =
      new ProposalChanges(
          cid -> {
            reads.add(cid);
            return file;
          });

  @Test
  void summarizesAFileThatArrivesLateAndReadsItOnce() {
    assertThat(compare().file()).isEqualTo("missing");

    file = Optional.of(TARGET.parameters().canonical());
    ChainChangesJson stored = compare();

    List<GenesisAccount> accounts = TARGET.parameters().accounts();
    assertThat(stored.file()).isEqualTo("stored");
    assertThat(stored.target().orElseThrow().accounts()).hasValue((long) accounts.size());
    assertThat(stored.target().orElseThrow().supply())
        .hasValue(accounts.stream().mapToLong(GenesisAccount::balance).sum());
    assertThat(compare()).isEqualTo(stored);
    assertThat(reads).hasSize(2);
  }

  @Test
  void showsNothingOfAFileThatContradictsTheProposal() {
    file = Optional.of(TARGET.parameters().withInheritedAccounts().canonical());

    assertThat(compare().file()).isEqualTo("unusable");
    assertThat(compare().target()).isEmpty();
    assertThat(reads).hasSize(1);
  }

  @Test
  void showsNothingOfAMalformedFile() {
    file = Optional.of(TARGET.header().canonical());

    assertThat(compare().file()).isEqualTo("unusable");
  }

  private ChainChangesJson compare() {
    return changes.compareChain(
        Optional.of(SOURCE.alpha().parameters().chain()),
        TARGET.header(),
        TARGET.parameters().cid());
  }
}

package org.alphadelta.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.alphadelta.Records;
import org.alphadelta.actor.Pairs;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.Actors;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.StateProof;
import org.alphadelta.ledger.TestChains;
import org.alphadelta.ledger.tree.StateKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProofCommandTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);

  @TempDir private Path directory;
  private final TestChains chains = Pairs.chains(PAIR);

  @BeforeEach
  void writesTheGenesis() throws IOException {
    Files.write(directory.resolve("genesis.pair"), PAIR.canonical().toArray());
  }

  private static StateKey account(int validator) {
    return TestChains.accountKey(ChainKind.ALPHA, Actors.v(validator));
  }

  private StateProof proof(int validator) {
    return chains.alpha.state().prove(account(validator)).orElseThrow();
  }

  private CertifiedBlock newest() {
    return chains.alphaBlocks.getLast();
  }

  /** Returns a node's responses, with only the fields that the command reads. */
  private static String answers(StateProof proof, CertifiedBlock block) {
    return "{\"proof\":{\"canonical\":\"" + proof.canonical().hex() + "\"}}\n" + answer(block);
  }

  private static String answer(CertifiedBlock block) {
    return "{\"header\":{\"canonical\":\""
        + block.block().header().canonical().hex()
        + "\"},\"certificate\":{\"canonical\":\""
        + block.certificate().canonical().hex()
        + "\"}}";
  }

  private Cli.Outcome verify(String answers) throws IOException {
    Path file = Files.writeString(directory.resolve("answers.json"), answers);
    return verify(file);
  }

  private Cli.Outcome verify(Path file) {
    Path genesis = directory.resolve("genesis.pair");
    return new Cli().run("proof", "verify", file, "--genesis", genesis);
  }

  @Test
  void aValueAndAnAbsenceAreVerifiedWithoutANode() throws IOException {
    assertThat(verify(answers(proof(1), newest())).out())
        .startsWith("verified: " + account(1) + " is ")
        .contains(" after block " + newest().block().height());
    assertThat(verify(answers(proof(9), newest())).out()).contains(account(9) + " is absent");
  }

  @Test
  void theAnswersMayComeFromStandardInput() {
    InputStream before = System.in;
    byte[] answers = answers(proof(1), newest()).getBytes(StandardCharsets.UTF_8);
    System.setIn(new ByteArrayInputStream(answers));
    try {
      assertThat(verify(Path.of("-")).exitCode()).isZero();
    } finally {
      System.setIn(before);
    }
  }

  @Test
  void rejectsInvalidProofs() throws IOException {
    StateProof other = Records.with(proof(1), "at", account(2));
    CertifiedBlock early = chains.alphaBlocks.getFirst();
    Pairs.include(chains, 1, TestChains.pay(Actors.v(2), 1));
    CertifiedBlock uncertified = new CertifiedBlock(newest().block(), early.certificate());
    for (String wrong :
        List.of(
            answers(other, newest()),
            answers(proof(1), early),
            answers(proof(1), uncertified),
            answers(proof(1), newest()).lines().findFirst().orElseThrow(),
            "no JSON")) {
      Cli.Outcome outcome = verify(wrong);
      assertThat(outcome.exitCode()).describedAs(outcome.toString()).isEqualTo(3);
      assertThat(outcome.errLines()).hasSize(1);
    }
  }

  private Cli.Outcome verifyShowing(String field, int validator) throws IOException {
    return verify("{" + field + "," + answers(proof(validator), newest()).substring(1));
  }

  @Test
  void rejectsReadableFieldsThatDifferFromTheProof() throws IOException {
    long balance = chains.alpha.state().existing(Actors.v(1)).orElseThrow().balance();
    assertThat(verifyShowing("\"value\":{\"balance\":\"" + balance + "\"}", 1).exitCode()).isZero();
    assertThat(verifyShowing("\"value\":null", 9).exitCode()).isZero();

    assertThat(
            List.of(
                verifyShowing("\"value\":{\"balance\":\"" + (balance + 1) + "\"}", 1),
                verifyShowing("\"value\":null", 1),
                verifyShowing("\"value\":{}", 9),
                verifyShowing("\"key\":\"" + account(2).key() + "\"", 1),
                verify(
                    answers(proof(1), newest())
                        .replace("{\"proof\":{", "{\"proof\":{\"siblings\":[],"))))
        .allSatisfy(
            outcome -> assertThat(outcome.err()).contains("differs from the canonical proof"))
        .extracting(Cli.Outcome::exitCode)
        .containsOnly(3);
  }

  @Test
  void aChainWithoutBlocksIsProvenByItsGenesis() throws IOException {
    StateKey key = TestChains.accountKey(ChainKind.DELTA, Actors.v(1));
    String answer = "{\"height\":\"0\",\"proof\":{\"canonical\":\"%s\"}}";
    StateProof first = chains.delta.state().prove(key).orElseThrow();
    assertThat(verify(answer.formatted(first.canonical().hex())).out()).contains("after block 0");

    Pairs.include(chains, 1, TestChains.pay(Actors.v(2), 1));
    assertThat(verify(answer.formatted(proof(1).canonical().hex())).exitCode()).isEqualTo(3);
  }

  private void split() {
    GenesisPair next = Pairs.successor(PAIR, 3, 1);
    chains.upgrade(
        Records.with(Pairs.terms(PAIR, next, 40), "readinessRequired", false), List.of(1, 2, 3));
    chains.alphaTo(42);
  }

  @Test
  void exitsWithFourForAnUnknownCommittee() throws IOException {
    split();
    assertThat(verify(answers(proof(1), newest())).exitCode()).isEqualTo(4);
  }

  @Test
  void trustsTheRemainingValidatorsOnlyWithTheActivationBlock() throws IOException {
    split();
    Committee stayers = PAIR.committee().without(Set.copyOf(Actors.committee(3, 0).keys()));
    String proven = answers(proof(1), newest());
    assertThat(verify(proven + answer(block(40)) + answer(stayers)).exitCode()).isZero();
    for (String wrong :
        List.of(
            answer(block(39)) + answer(stayers),
            answer(block(41)) + answer(stayers),
            answer(block(40)) + answer(PAIR.committee()),
            answer(block(40)))) {
      assertThat(verify(proven + wrong).exitCode()).isEqualTo(3);
    }
  }

  private CertifiedBlock block(long height) {
    return chains.alphaBlocks.stream()
        .filter(one -> one.block().height() == height)
        .findFirst()
        .orElseThrow();
  }

  private static String answer(Committee committee) {
    return "{\"members\":[],\"canonical\":\"" + committee.canonical().hex() + "\"}";
  }
}

package org.alphadelta.signer.serve;

import static org.alphadelta.signer.serve.SignerStage.ACTIVATION;
import static org.alphadelta.signer.serve.SignerStage.ASKS;
import static org.alphadelta.signer.serve.SignerStage.CERTIFICATE;
import static org.alphadelta.signer.serve.SignerStage.DONE;
import static org.alphadelta.signer.serve.SignerStage.RIVAL;
import static org.alphadelta.signer.serve.SignerStage.SOURCE;
import static org.alphadelta.signer.serve.SignerStage.TARGET;
import static org.alphadelta.signer.serve.SignerStage.yes;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator's commands on a running signer. */
@Tag("slow")
class ApprovalCommandsTest {
  private final Cli cli = new Cli();
  @TempDir private Path directory;
  private SignerStage signer;

  @BeforeEach
  void start() throws IOException {
    signer = SignerStage.onSource(directory.resolve("signer"));
  }

  @AfterEach
  void close() {
    signer.close();
  }

  @Test
  void aYesIsShownAsOnTheNodeAndCanBeWithdrawn() throws IOException {
    Path home = signer.home.root();
    assertThat(signer.answer(yes(0, RIVAL, RIVAL))).isEqualTo(ASKS);
    assertThat(List.of(signer.send(SOURCE), signer.send(RIVAL))).containsOnly(DONE);
    String id =
        cli.type("signer approvals --home %s -o json", home).json().at("/requests/0/id").asString();

    List<String> prompt =
        cli.type("signer approve %s --home %s --yes", id, home).exitsWith(0).errLines();
    assertThat(prompt.getFirst()).contains("DROPS ALL BALANCES");
    assertThat(prompt).anyMatch(line -> line.matches(". alpha.supply .*8,?000.*"));

    cli.type("signer withdraw %s --home %s", id, home).exitsWith(0);
    assertThat(signer.answer(yes(0, RIVAL, RIVAL))).isEqualTo(ASKS);
    assertThat(cli.type("signer log --home %s -o json", home).json().findValuesAsString("event"))
        .contains("refused")
        .endsWith("approved", "withdrawn");

    // The node has asked again, so the same command now drops that request.
    assertThat(cli.type("signer withdraw %s --home %s", id, home).out()).startsWith("dismissed");
    assertThat(new Approvals(signer.home).listPending()).isEmpty();
  }

  @Test
  void aSecondYesNamesTheFirst() throws IOException {
    Path home = signer.home.root();
    List<String> prompts = new ArrayList<>();
    for (GenesisPair target : List.of(RIVAL, TARGET)) {
      assertThat(signer.answer(yes(0, target, target))).isEqualTo(ASKS);
      Hash id = new Approvals(signer.home).listPending().getFirst().id();
      prompts.add(cli.type("signer approve %s --home %s --yes", id.hex(), home).exitsWith(0).err());
    }

    assertThat(prompts.getLast())
        .contains(SignerStage.terms(RIVAL).id(SignerStage.ALPHA, SignerStage.FIRST, 0).brief());
  }

  @Test
  void laterChainsNeedACertificateWhichTheOperatorCanBring() throws IOException {
    String approve = "signer approve %s %s --home %s --yes";
    Path home = signer.home.root();
    cli.type(approve, "--genesis", file(TARGET), home).exitsWith(3);
    cli.type(
            approve,
            "--certificate",
            file(Records.with(CERTIFICATE, "terms", SignerStage.terms(RIVAL))),
            home)
        .exitsWith(3);
    cli.type(approve, "--certificate", file(CERTIFICATE), home).exitsWith(0);
    signer.service.applyApprovalsAndListMissingFiles();

    assertThat(signer.mark()).contains((long) ACTIVATION);
    assertThat(signer.prevote(TARGET.alpha(), Optional.empty())).isEqualTo(DONE);
  }

  private Path file(Canonical content) throws IOException {
    return Files.write(directory.resolve("file"), content.canonical().toArray());
  }
}

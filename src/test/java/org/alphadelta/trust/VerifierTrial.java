package org.alphadelta.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.json.ChainApi;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import tools.jackson.databind.JsonNode;

/**
 * One source answers a verifier that has no other peer. The truth must pass with any pin. A lie
 * must fail if the pin is recent, or if the same answer proves that its signers have left.
 */
final class VerifierTrial {
  private final NetworkStory truth;
  private final NamedRandom dice;
  private final Coverage coverage;
  private final Path directory;
  private final int index;
  private final Pin pin;
  private final boolean recent;
  private final boolean honest;
  private final ApiView view;

  /**
   * Draws a pin and an answer. The source is the veteran if one is given, and otherwise the
   * adversary.
   *
   * @param readsCertificates whether the verifier follows upgrades from the pin of an earlier
   *     generation
   */
  VerifierTrial(
      KeyHolder adversary, Optional<Veteran> veteran, boolean readsCertificates, Path directory) {
    this.directory = directory;
    truth = adversary.truth();
    dice = adversary.dice();
    coverage = adversary.coverage();
    index = adversary.anyIndex();
    Pin drawn = Pin.any(truth, readsCertificates ? dice.between(0, index) : index, dice);
    honest = veteran.isPresent();
    // Where nothing is promised, nothing can be tested.
    pin =
        honest
                || !readsCertificates
                || index < truth.lastIndex()
                || adversary.keys().isRecent(drawn, index)
            ? drawn
            : Pin.recent(truth, index, dice);
    recent = adversary.keys().isRecent(pin, index);
    view =
        veteran
            .map(node -> node.served(truth.get(index)))
            .map(
                served ->
                    new ApiView(truth.get(index), served.attestations(), served.certificates()))
            .orElseGet(
                () ->
                    forged(
                        dice.chance(25)
                            ? adversary.forger(index).forgeUpgrade()
                            : adversary.forger(index).forge()));
  }

  private ApiView forged(NetworkStory story) {
    Set<UpgradeCertificate> certificates = new LinkedHashSet<>(story.certificates());
    if (!recent || dice.chance(30)) {
      certificates.addAll(truth.certificates());
    }
    boolean falseSuccessor =
        story.lastIndex() > index && truth.find(story.get(index + 1).id()).isEmpty();
    PairVersion shown = story.get(falseSuccessor && dice.chance(50) ? index + 1 : index);
    return new ApiView(shown, shown.attestations(), dice.shuffled(certificates));
  }

  void wallet(ApiServer server) throws IOException {
    Cli.Outcome outcome =
        new Cli()
            .run(
                "account", "show", view.owner(), "--node", server.serve(view), "--pins", pinFile());
    judge(
        "wallet",
        outcome,
        view.generation().chains().stream()
            .allMatch(chain -> isTrue(chain) || isBeyondCertificate(chain)));
  }

  void console(ApiServer server, ConsoleVerifier console) throws IOException {
    boolean informed = !honest && !recent && dice.chance(40);
    console.reload();
    if (informed) {
      PairVersion real = truth.get(index);
      ApiView first = new ApiView(real, real.attestations(), truth.certificates());
      console.verify(server.serve(first), pin.pins(), first.owner());
    }
    JsonNode verdicts = console.verify(server.serve(view), pin.pins(), view.owner());
    for (ChainVersion chain : view.generation().chains()) {
      String verdict = verdicts.path(chain.id().kind().label()).asString();
      judge(
          "console",
          Optional.of(verdict).filter(code -> !code.equals("ok")),
          isTrue(chain) || (!informed && isBeyondCertificate(chain)));
    }
  }

  void certificateVerify() throws IOException {
    List<UpgradeCertificate> given =
        view.certificates().stream()
            .filter(one -> !pin.pins().isBeforePinnedGeneration(one.source().chain()))
            .toList();
    boolean isTrue = given.stream().map(UpgradeCertificate::activation).allMatch(truth::contains);
    if (given.isEmpty() || (isTrue && !honest)) {
      return;
    }
    List<Object> words = new ArrayList<>(List.of("verify", "certificate", "--pins", pinFile()));
    for (UpgradeCertificate certificate : given) {
      words.add(write(words.size() + ".certificate", certificate.canonical()));
    }
    judge("certificate", new Cli().run(words.toArray()), isTrue);
  }

  /** Without a recent pin, the file also has the true block that ends the last true epoch. */
  void proofVerify() throws IOException {
    ChainVersion chain = dice.pick(view.generation().chains());
    ChainVersion real = truth.get(index).of(chain.id().kind());
    List<Record> responses = new ArrayList<>(List.of(view.entry(chain), ApiView.changes(chain, 0)));
    boolean afterSplit = Json.toTree(responses.getFirst()).has("after_split");
    chain.last().ifPresent(step -> responses.add(ChainApi.BlockJson.of(step.block(), afterSplit)));
    if (!honest && (!recent || dice.chance(30))) {
      real.epochEnds().stream()
          .filter(end -> !chain.contains(end.height(), end.header().hash()))
          .findFirst()
          .ifPresent(
              end ->
                  responses.add(
                      end.header().upgrade().isPresent() || dice.chance(70)
                          ? ChainApi.BlockJson.of(end.block(), false)
                          : ApiView.changes(real, end.header().epoch())));
    }
    Path answers =
        write(
            "answers.json",
            Bytes.join(dice.shuffled(responses).stream().map(Json::write).toList()));
    Path genesis = write("genesis.pair", truth.get(index).pair().canonical());
    judge(
        "proof",
        new Cli().run("verify", "proof", answers, "--genesis", genesis, "--pins", pinFile()),
        isTrue(chain));
  }

  /**
   * An upgrade certificate does not name Delta's closing block, so only a pin or an honest node
   * can.
   */
  private boolean isBeyondCertificate(ChainVersion chain) {
    return !recent
        && chain.id().kind() == ChainKind.DELTA
        && chain.last().flatMap(step -> step.header().upgrade()).isPresent();
  }

  private boolean isTrue(ChainVersion chain) {
    return truth
        .find(chain.id())
        .filter(real -> real.contains(chain.height(), chain.tip().hash()))
        .isPresent();
  }

  private void judge(String verifier, Cli.Outcome outcome, boolean acceptable) {
    assertThat(outcome.exitCode()).as("%s", outcome).isNotEqualTo(ExitCode.FAILURE);
    judge(
        verifier,
        outcome.exitCode() != 0 ? Optional.of(outcome.err()) : Optional.empty(),
        acceptable);
  }

  private void judge(String verifier, Optional<String> refusal, boolean acceptable) {
    if (honest) {
      assertThat(refusal).as("%s's refusal of the truth, with %s", verifier, pin).isEmpty();
      coverage.saw(verifier + " accepted the truth");
    } else if (!acceptable) {
      assertThat(refusal)
          .as("%s's refusal of a lie about %s, with %s", verifier, view.generation().id(), pin)
          .isPresent();
      coverage.refused(verifier, refusal.orElseThrow());
    }
  }

  private Path pinFile() throws IOException {
    return write("pins.json", Bytes.utf8(PinFile.format(pin.pins())));
  }

  private Path write(String name, Bytes content) throws IOException {
    return Files.write(directory.resolve(name), content.toArray());
  }
}

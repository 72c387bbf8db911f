package org.alphadelta.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.TestFiles;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.Directories;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.signing.FileSignState;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests the signer commands on intact and damaged homes. */
@Tag("slow")
class SignerCommandTest {
  private static final KeyPair KEY = KeyPair.ofSeed(Bytes.of(new byte[KeyPair.SEED_LENGTH]));
  private static final Hash VALUE = Sha256.plain(Bytes.utf8("value"));
  private static final ChainId ALPHA = chain(ChainKind.ALPHA, 0);
  private static final ChainId DELTA = chain(ChainKind.DELTA, 0);

  /** A home with keys, created once because key derivation is slow by design. */
  @TempDir private static Path template;

  @TempDir private Path directory;
  private final Cli cli = new Cli();
  private Path home = Path.of("");

  @BeforeAll
  static void makesAHome() throws IOException {
    Cli.init(template.resolve("home"), "devnet");
  }

  @BeforeEach
  void initialize() throws IOException {
    Directories.copy(template, directory);
    home = directory.resolve("home");
    for (ChainId chain : List.of(ALPHA, DELTA)) {
      FileSignState.overwrite(
          new FileDisk(),
          new HomeLayout(home),
          SignRecord.initial(chain, new ValidatorId(KEY.publicKey())));
    }
    signs(ALPHA, 12, 1, VoteType.PREVOTE);
  }

  private static ChainId chain(ChainKind kind, int generation) {
    Hash genesis = Sha256.plain(Bytes.utf8(kind + " " + generation));
    return new ChainId(NetworkId.DEVNET, generation, kind, genesis);
  }

  private FileSignState state(ChainId chain) {
    return new FileSignState(
        new FileDisk(), new HomeLayout(home), chain, new ValidatorId(KEY.publicKey()));
  }

  private static OwnMessage vote(ChainId chain, long height, int round, VoteType type) {
    Vote vote = new Vote(type, height, round, Optional.of(VALUE), KEY.publicKey());
    return new OwnMessage.OfVote(new SignedVote(vote, KEY.sign(vote.signingBytes(chain))));
  }

  private void signs(ChainId chain, long height, int round, VoteType type) throws IOException {
    FileSignState state = state(chain);
    state.store(state.load().orElseThrow().withSigned(vote(chain, height, round, type)));
    state.close();
  }

  private Cli.Outcome recover() {
    return cli.type("signer recover --home %s --accept-double-signing --yes", home);
  }

  private Map<String, Hash> signing() {
    return TestFiles.contents(new HomeLayout(home).signing());
  }

  @Test
  void showsWhatWasSignedWhileTheNodeHoldsItsHomeAndWritesNothing() throws Exception {
    Map<String, Hash> before = signing();
    for (String name : before.keySet()) {
      assertThat(new HomeLayout(home).signing().resolve(name).toFile().setReadOnly()).isTrue();
    }
    try (HomeLock lock = ((HomeLock.Taken) HomeLock.tryAcquire(new HomeLayout(home))).lock()) {
      Cli.Outcome text = cli.run("signer", "status", "--home", home);
      Cli.Outcome json = cli.run("signer", "status", "--home", home, "-o", "json");

      text.exitsWith(0);
      assertThat(text.out())
          .containsIgnoringWhitespaces("chain " + ALPHA)
          .contains("height 12, round 1, prevote for " + VALUE.brief())
          .contains("nothing yet")
          .containsIgnoringWhitespaces("mark none");
      JsonNode states = json.json().path("sign_states");
      assertThat(states).hasSize(2);
      JsonNode alpha =
          states.get(0).path("chain").asString().equals("alpha") ? states.get(0) : states.get(1);
      assertThat(alpha.path("watermark").toString())
          .isEqualTo("{\"height\":\"12\",\"round\":1,\"step\":\"prevote\"}");
      assertThat(alpha.path("value").asString()).isEqualTo(VALUE.hex());
      assertThat(alpha.path("last_height").isNull()).isTrue();
      assertThat(json.json().path("owner").asString()).isEqualTo("home");
    }
    assertThat(signing()).isEqualTo(before);
  }

  @Test
  void showsAMarkAndARaisedWatermark() throws Exception {
    FileSignState state = state(ALPHA);
    state.store(state.load().orElseThrow().withLastSignableHeight(40).covering(30));
    state.close();

    assertThat(cli.run("signer", "status", "--home", home).out())
        .contains("signs nothing above height 40")
        .contains("up to height 30, every round");
  }

  /** The positions are spelled out, because they are stored bytes. */
  @Test
  void showsStatesInPlaceOfTheNumbersThatStoreThem() throws Exception {
    var forEver = new Position(Long.MAX_VALUE - 1, Integer.MAX_VALUE, SigningStep.PRECOMMIT);
    ChainId later = chain(ChainKind.ALPHA, 1);
    ValidatorId own = new ValidatorId(KEY.publicKey());
    for (SignRecord record :
        List.of(
            SignRecord.initial(ALPHA, own).withRaisedWatermark(forEver),
            SignRecord.initial(DELTA, own).covering(7).withLastSignableHeight(0),
            SignRecord.initial(later, own).toRemoteSignerStub())) {
      FileSignState.overwrite(new FileDisk(), new HomeLayout(home), record);
    }

    Cli.Outcome json = cli.run("signer", "status", "--home", home, "-o", "json");

    assertThat(cli.run("signer", "status", "--home", home).out() + json.out())
        .doesNotContain("922337");
    assertThat(json.json().path("sign_states").findValues("barred"))
        .map(JsonNode::stringValue)
        .containsExactlyInAnyOrder("recovered-later", "stopped", null);
  }

  @Test
  void isRefusedWhileTheHomeIsInUse() throws Exception {
    Map<String, Hash> before = signing();
    try (HomeLock lock = ((HomeLock.Taken) HomeLock.tryAcquire(new HomeLayout(home))).lock()) {
      Cli.Outcome refused = recover().exitsWith(ExitCode.SAFETY_STOP);
      assertThat(refused.err()).contains("home-in-use");
    }
    assertThat(signing()).isEqualTo(before);
  }

  @Test
  void aDamagedStateIsShownAndEndsInASafetyStop() throws Exception {
    Path file = state(ALPHA).path();
    TestFiles.flipBit(file, 20);
    TestFiles.flipBit(file, 4096 + 20);
    Map<String, Hash> before = signing();
    Cli.Outcome status =
        cli.run("signer", "status", "--home", home).exitsWith(ExitCode.SAFETY_STOP);
    assertThat(status.out())
        .containsIgnoringWhitespaces("damaged", file.getFileName().toString(), "chain " + DELTA);
    recover().exitsWith(ExitCode.SAFETY_STOP);
    assertThat(signing()).isEqualTo(before);
  }

  @Test
  void aStateThatCannotBeReadIsShownAndEndsInASafetyStop() throws Exception {
    Path alpha = state(ALPHA).path();
    Files.delete(alpha);
    Files.createSymbolicLink(alpha, directory.resolve("nowhere"));
    Path delta = state(DELTA).path();
    Files.delete(delta);
    Files.createDirectory(delta);
    Cli.Outcome status =
        cli.run("signer", "status", "--home", home).exitsWith(ExitCode.SAFETY_STOP);
    assertThat(status.err()).isEmpty();
    assertThat(status.out().lines().skip(1))
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).startsWith("damaged").contains(alpha.toString()),
            line ->
                assertThat(line)
                    .startsWith("damaged")
                    .contains(delta.toString(), "Is a directory"));
    recover().exitsWith(ExitCode.NOT_READY); // the link's volume may come back
    Files.delete(alpha);
    assertThat(recover().errLines())
        .singleElement()
        .asString()
        .startsWith("adn: safety stop: ")
        .contains(".state", "cannot be read");
  }

  @Test
  void aMissingSigningStateOfTheCurrentChainIsASafetyStop() throws Exception {
    GenesisPairId pair = new GenesisPairId(NetworkId.DEVNET, 0, ALPHA.genesis(), DELTA.genesis());
    new ChainPointer(new FileDisk(), new HomeLayout(home)).pointAt(pair);
    Files.writeString(
        new HomeLayout(home).validatorKey(), "Ed25519 public key: " + KEY.publicKey().hex());
    cli.run("signer", "status", "--home", home).exitsWith(0);
    Files.delete(state(DELTA).path());

    Cli.Outcome shown = cli.type("signer status --home %s", home).exitsWith(ExitCode.SAFETY_STOP);
    assertThat(shown.out()).containsPattern("damaged .*" + DELTA).contains(ALPHA.toString());
  }
}

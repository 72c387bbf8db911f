package org.alphadelta.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.TestFiles;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.Typed;
import org.alphadelta.consensus.message.OwnMessage;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.consensus.signing.SigningVerdict;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.harness.Directories;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.HomeLock;
import org.alphadelta.store.signing.FileSignState;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the signer commands, and that a watermark can only be raised. */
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
    state(ALPHA).create();
    state(DELTA).create();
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
    state.change(record -> record.signed(vote(chain, height, round, type)));
    state.close();
  }

  private SignRecord record(ChainId chain) throws IOException {
    FileSignState state = state(chain);
    try {
      return state.load().orElseThrow();
    } finally {
      state.close();
    }
  }

  private boolean maySign(ChainId chain, long height, int round, VoteType type) throws IOException {
    return record(chain).judge(vote(chain, height, round, type)) instanceof SigningVerdict.Fresh;
  }

  private Cli.Outcome raise(String options, Object... values) {
    Stream<String> command =
        Stream.of(Typed.words("signer watermark raise --unchecked --home %s", home));
    return cli.run(Stream.concat(command, Stream.of(Typed.words(options, values))).toArray());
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
    try (HomeLock lock = ((HomeLock.Taken) HomeLock.take(new HomeLayout(home))).lock()) {
      Cli.Outcome text = cli.run("signer", "status", "--home", home);
      Cli.Outcome json = cli.run("signer", "status", "--home", home, "-o", "json");
      Cli.Outcome shown = cli.type("signer watermark show --home %s --chain alpha", home);

      text.exitsWith(0);
      assertThat(text.out())
          .contains("chain       " + ALPHA)
          .contains("height 12, round 1, prevote for " + VALUE.brief())
          .contains("nothing yet")
          .contains("mark      none");
      JsonNode states = json.json().path("sign_states");
      assertThat(states).hasSize(2);
      JsonNode alpha =
          states.get(0).path("chain").asText().equals("alpha") ? states.get(0) : states.get(1);
      assertThat(alpha.path("watermark").toString())
          .isEqualTo("{\"height\":\"12\",\"round\":1,\"step\":\"prevote\"}");
      assertThat(alpha.path("value").asText()).isEqualTo(VALUE.hex());
      assertThat(alpha.path("last_height").isNull()).isTrue();
      assertThat(shown.out().lines()).containsExactly(ALPHA + "  height 12, round 1, prevote");
    }
    assertThat(signing()).isEqualTo(before);
  }

  @Test
  void showsAMarkAndARaisedWatermark() throws Exception {
    FileSignState state = state(ALPHA);
    state.change(record -> record.stoppedAfter(40));
    state.close();

    raise("--chain alpha --genesis %s --height 30 --yes", ALPHA.genesis().brief()).exitsWith(0);
    assertThat(cli.run("signer", "status", "--home", home).out())
        .contains("signs nothing above height 40")
        .contains("up to height 30, every round");
  }

  @Test
  void aRaisedHeightIsNeverSignedInAnyRound() throws Exception {
    Cli.Outcome raised = raise("--chain alpha --height 20 --yes -o json").exitsWith(0);
    assertThat(raised.json().at("/sign_states/0/watermark/height").asText()).isEqualTo("20");
    assertThat(maySign(ALPHA, 20, 900, VoteType.PRECOMMIT)).isFalse();
    assertThat(maySign(ALPHA, 12, 1, VoteType.PREVOTE)).isFalse();
    assertThat(maySign(ALPHA, 21, 0, VoteType.PREVOTE)).isTrue();
    assertThat(maySign(DELTA, 1, 0, VoteType.PREVOTE)).isTrue();
  }

  @Test
  void canBeRaisedWithinAHeight() throws Exception {
    raise("--chain alpha --height 12 --round 3 --step prevote --yes").exitsWith(0);
    assertThat(maySign(ALPHA, 12, 3, VoteType.PREVOTE)).isFalse();
    assertThat(maySign(ALPHA, 12, 3, VoteType.PRECOMMIT)).isTrue();
    assertThat(record(ALPHA).ordinal()).as("messages at that height").isEqualTo(1);
  }

  @ParameterizedTest(name = "{0} {1} {2}")
  @CsvSource({"11,9,precommit", "12,0,precommit", "12,1,proposal", "12,1,prevote"})
  void neverLowersTheWatermark(long height, int round, String step) throws Exception {
    Map<String, Hash> before = signing();
    Cli.Outcome refused =
        raise("--chain alpha --height %s --round %s --step %s --yes", height, round, step)
            .exitsWith(ExitCode.NO);
    assertThat(refused.errLines())
        .singleElement()
        .asString()
        .contains(ALPHA.toString(), "height 12, round 1, prevote");
    assertThat(signing()).isEqualTo(before);
  }

  @Test
  void yesAloneDoesNotSetAHeightThatNobodyHasChecked() {
    Map<String, Hash> before = signing();
    cli.type("signer watermark raise --home %s --chain alpha --height 33 --yes", home)
        .exitsWith(ExitCode.USAGE);
    assertThat(signing()).isEqualTo(before);
  }

  @Test
  void raiseNeedsConfirmation() throws Exception {
    Map<String, Hash> before = signing();
    raise("--chain alpha --height 20").exitsWith(ExitCode.NOT_CONFIRMED);
    cli.answering("n");
    raise("--chain alpha --height 20").exitsWith(ExitCode.NOT_CONFIRMED);
    assertThat(signing()).isEqualTo(before);
    cli.answering("y");
    Cli.Outcome agreed = raise("--chain alpha --height 20").exitsWith(0);
    assertThat(agreed.err()).contains("cannot be undone");
  }

  @Test
  void isRefusedWhileTheHomeIsInUse() throws Exception {
    Map<String, Hash> before = signing();
    try (HomeLock lock = ((HomeLock.Taken) HomeLock.take(new HomeLayout(home))).lock()) {
      Cli.Outcome refused =
          raise("--chain alpha --height 20 --yes").exitsWith(ExitCode.SAFETY_STOP);
      assertThat(refused.err()).contains("home-in-use");
    }
    assertThat(signing()).isEqualTo(before);
  }

  @Test
  void raiseRequiresExactlyOneMatchingChain() throws Exception {
    state(chain(ChainKind.ALPHA, 1)).create();
    Cli.Outcome several = raise("--chain alpha --height 20 --yes");
    Cli.Outcome none = raise("--chain alpha --genesis %s --height 20 --yes", DELTA.genesis().hex());
    several.exitsWith(ExitCode.NO);
    assertThat(several.err()).contains("2 signing states");
    none.exitsWith(ExitCode.NO);
    assertThat(none.err()).contains("no signing state for alpha " + DELTA.genesis().brief());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "--height 0,--height",
    "--height 5 --round -1,--round",
    "--height 5 --step prevote,--round",
    "--height 5 --round 1 --step decide,decide",
    "--height five,--height"
  })
  void usageErrorsNameTheOption(String arguments, String complaint) {
    Cli.Outcome refused = raise(arguments + " --chain alpha --yes").exitsWith(ExitCode.USAGE);
    assertThat(refused.err()).contains(complaint);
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
        .contains("damaged     ", file.getFileName().toString(), "chain       " + DELTA);
    raise("--chain alpha --height 20 --yes").exitsWith(ExitCode.SAFETY_STOP);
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
    assertThat(status.out().lines())
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).startsWith("damaged").contains(alpha.toString()),
            line ->
                assertThat(line)
                    .startsWith("damaged")
                    .contains(delta.toString(), "Is a directory"));
    assertThat(raise("--chain alpha --height 20 --yes").errLines())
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
    for (String command : List.of("status", "watermark show")) {
      Cli.Outcome shown =
          cli.type("signer " + command + " --home %s", home).exitsWith(ExitCode.SAFETY_STOP);
      assertThat(shown.out()).containsPattern("damaged .*" + DELTA).contains(ALPHA.toString());
    }
  }
}

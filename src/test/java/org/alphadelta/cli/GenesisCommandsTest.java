package org.alphadelta.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.TestFiles;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Directories;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.genesis.CachedGenesis;
import org.alphadelta.storage.genesis.GenesisCache;
import org.alphadelta.storage.signing.AttestationSlot;
import org.alphadelta.storage.signing.FileSignState;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/**
 * Tests the commands that create, verify and import a genesis, and each way in which they refuse a
 * genesis.
 */
@Tag("slow")
class GenesisCommandsTest {
  /** Two homes with keys, created once because key derivation is slow by design. */
  @TempDir static Path template;

  @TempDir Path directory;

  private static String governor = "";
  private static String other = "";

  private final Cli cli = new Cli();
  private Path home = Path.of("");
  private Path pair = Path.of("");
  private Path pins = Path.of("");

  @BeforeAll
  static void makesHomes() throws IOException {
    governor = Cli.init(template.resolve("home"), "testnet");
    other = Cli.init(template.resolve("other"), "testnet");
  }

  @BeforeEach
  void makesAHomeAndAGenesisOfItsGovernor() throws IOException {
    Directories.copy(template, directory);
    home = directory.resolve("home");
    create("genesis", "testnet", governor);
    pair = directory.resolve("genesis/genesis.pair");
    pins = directory.resolve("genesis/pins.json");
    Files.copy(pins, home.resolve("config/pins.json"));
  }

  @Test
  void createWritesParametersUnderTheirContentIdsThePairAndItsPins() throws Exception {
    JsonNode made = create("again", "testnet", governor).json();

    assertThat(Files.readAllBytes(directory.resolve("again/genesis.pair")))
        .isEqualTo(Files.readAllBytes(pair));
    for (String chain : List.of("alpha", "delta")) {
      String cid = made.path(chain + "_params_hash").asString();
      assertThat(Files.readAllBytes(directory.resolve("again").resolve(cid)))
          .isEqualTo(Files.readAllBytes(directory.resolve("again/" + chain + ".params")));
    }
    Cli.Outcome hash = cli.run("genesis", "show", pair, "-o", "json");
    assertThat(hash.json().path("alpha.hash")).isEqualTo(made.path("alpha_hash"));
    cli.run("genesis", "show", pair, "--pins", pins).exitsWith(0);
    assertThat(cli.run("genesis", "show", pair).out())
        .contains(governor + ": 1,000 credits", made.path("delta_hash").asString())
        .containsOnlyOnce("43,200 blocks, about 24 h")
        .doesNotContain("_");
  }

  @Test
  void showReadsParameterFilesAndAddsUpTheSupply() throws Exception {
    Path list = Files.writeString(directory.resolve("list"), governor + "=5\n" + other + "=7\n");
    createWith("stored", "--generation 0 --accounts " + list).exitsWith(0);

    assertThat(shown("genesis/alpha.params").path("alpha.supply").asString()).isEqualTo("1000");
    assertThat(shown("stored").path("delta.supply").asString()).isEqualTo("12");
    assertThat(shown("stored/genesis.pair").path("alpha.supply").asString()).isEqualTo("12");
    Directories.delete(directory.resolve("stored/state"));
    assertThat(shown("stored").path("alpha.supply").asString()).isEqualTo("unknown");
  }

  @Test
  void showPrintsAValueTwiceOnlyIfTheChainsDifferInIt() throws Exception {
    createWith("mixed", "--generation 0 --transfer-fee 77").exitsWith(0);
    Path delta = directory.resolve("mixed/delta.params");
    Files.write(delta, Files.readAllBytes(directory.resolve("genesis/delta.params")));

    assertThat(cli.run("genesis", "show", delta.getParent()).out())
        .contains("77 credits (on alpha)", "1 credit (on delta)")
        .containsOnlyOnce("voting period")
        .doesNotContain("Delta genesis");
  }

  private JsonNode shown(String name) throws IOException {
    return cli.run("genesis", "show", directory.resolve(name), "-o", "json").json();
  }

  @Test
  @NotInMainnetBuild
  void aSuccessorIsCreatedFromAStoppedHome() throws Exception {
    imports(pair).exitsWith(0);

    cli.type("genesis create --from %s --out %s", home, directory.resolve("next")).exitsWith(0);

    Cli.Outcome drafted = cli.draft(directory.resolve("terms"), directory.resolve("next"), home);
    assertThat(drafted.err()).doesNotContain("DROPS");
    assertThat(drafted.json().path("drops_balances").asBoolean()).isFalse();
    assertThat(drafted.json().at("/changes/differences")).isEmpty();
  }

  @Test
  void aLaterGenerationHasNoPairBeforeItsPredecessorIsKnown() throws Exception {
    assertThat(createWith("next", "--generation 1").exitsWith(0).err()).startsWith("warning: ");
    assertThat(directory.resolve("next/alpha.params")).exists();
    assertThat(directory.resolve("next/genesis.pair")).doesNotExist();
    createWith("third", "--generation 1 --predecessor " + "ab".repeat(32));
    assertThat(directory.resolve("third/genesis.pair")).exists();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --governor axtest1qqqq                       | 'axtest1qqqq'
          --governor OTHERNET                          | devnet
          --governor GOVERNOR --public GOVERNOR        | committee:
          --governor GOVERNOR --account GOVERNOR       | ADDRESS=CREDITS
          --governor GOVERNOR --account GOVERNOR=-1    | not a whole number
          --governor GOVERNOR --account OTHERNET=1     | 'axtest'
          --governor GOVERNOR --account GOVERNOR=1 --account GOVERNOR=2 | account
          --governor GOVERNOR --notice 10blocks --freeze 10blocks --horizon 100000blocks | notice
          --governor GOVERNOR --voting-period=2        | with a unit
          --governor GOVERNOR --freeze 1,5h            | --freeze
          --governor GOVERNOR --horizon 99999999999w   | --horizon
          --governor GOVERNOR --freeze 1h --block-interval-ms 0 | interval
          --governor GOVERNOR --freeze 0               | freeze
          --governor GOVERNOR --min-block-interval-ms 2001 | 2001
          --governor GOVERNOR --new-account-fee -1     | --new-account-fee
          --governor GOVERNOR --generation -1          | generation
          """)
  void createRefusesInvalidParameters(String options, String says) {
    String othernet = new Address(NetworkId.DEVNET, key(governor)).toString();
    String typed = options.replace("OTHERNET", othernet).replace("GOVERNOR", governor);
    String generation = options.contains("--generation") ? "" : " --generation 0";

    cli.type(
            "genesis create --network testnet --out %s " + typed + generation,
            directory.resolve("bad"))
        .isRefused(2, says);
    assertThat(directory.resolve("bad")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "--generation 0, 1900",
    "--generation 0 --block-interval-ms 19, 19",
    "--generation 0 --min-block-interval-ms 0, 0"
  })
  void theMinimumBlockIntervalFollowsTheBlockIntervalByDefault(String options, long millis)
      throws Exception {
    createWith("paced", options + " --yes").exitsWith(0);

    GenesisPair read = InputFile.read(directory.resolve("paced/genesis.pair"), GenesisPair.CODEC);
    assertThat(read.alpha().parameters().chain().minBlockIntervalMillis()).isEqualTo(millis);
  }

  @ParameterizedTest
  @CsvSource({"500blocks, 500", "1d12h, 64800", "3s, 2", "1h --block-interval-ms 500, 7200"})
  void aPeriodIsBlocksOrATimeThatIsRoundedUp(String period, String blocks) throws Exception {
    createWith("timed", "--generation 0 --yes --voting-period " + period).exitsWith(0);

    assertThat(shown("timed").path("alpha.voting_period").asString()).isEqualTo(blocks);
  }

  @ParameterizedTest
  @CsvSource({
    "--voting-period 2m, voting period",
    "--notice 10m --freeze 1m, notice",
    "--min-block-interval-ms 0, traffic"
  })
  void asksBeforeAPeriodThatIsTooShortForPeople(String options, String says) {
    String typed = "--generation 0 " + options;
    assertThat(createWith("short", typed).exitsWith(ExitCode.NOT_CONFIRMED).err()).contains(says);
    assertThat(directory.resolve("short")).doesNotExist();
    assertThat(createWith("short", typed + " --yes").exitsWith(0).err()).contains(says);
    createWith("long", "--generation 0 --voting-period 1h").exitsWith(0);
  }

  @Test
  void importCreatesSigningStatesAttestsAndCaches() throws Exception {
    Cli.Outcome imported = cli.type("genesis import %s --home %s -o json", pair, home).exitsWith(0);
    assertThat(imported.json().path("role").asString()).isEqualTo("governor");
    assertThat(imported.json().path("attested").asBoolean()).isTrue();
    HomeLayout layout = new HomeLayout(home);
    GenesisPair read = InputFile.read(pair, GenesisPair.CODEC);
    for (ChainKind kind : ChainKind.values()) {
      assertThat(
              new FileSignState(
                      new FileDisk(), layout, read.id().chain(kind), new ValidatorId(key(governor)))
                  .load())
          .isPresent();
    }
    assertThat(
            new AttestationSlot(new FileDisk(), layout, NetworkId.TESTNET, 0, key(governor))
                .read()
                .orElseThrow()
                .attestation()
                .pair())
        .isEqualTo(read.id());
    assertThat(
            new GenesisCache(new FileDisk(), layout, c -> java.util.Optional.empty())
                .readOrQuarantine())
        .isEqualTo(new GenesisCache.Valid(new CachedGenesis(read, List.of())));
    assertThat(layout.pair(read.id())).doesNotExist();
  }

  @Test
  void importCanBeRepeated() throws Exception {
    imports(pair).exitsWith(0);
    Map<String, Hash> before = content(home);

    imports(pair).exitsWith(0);

    assertThat(content(home)).isEqualTo(before);

    cli.type("genesis export %s --home %s", directory.resolve("exported"), home).exitsWith(0);
    cli.type("genesis diff %s %s", directory.resolve("exported"), pair).exitsWith(0);
  }

  @Test
  void onlyGovernorsAttest() throws Exception {
    Path guest = directory.resolve("other");
    Files.copy(pins, guest.resolve("config/pins.json"));

    JsonNode imported = cli.type("genesis import %s --home %s -o json", pair, guest).json();

    assertThat(imported.path("attested").asBoolean()).isFalse();
    assertThat(imported.path("role").asString()).isEqualTo("observer");
    assertThat(
            new AttestationSlot(
                    new FileDisk(), new HomeLayout(guest), NetworkId.TESTNET, 0, key(other))
                .read())
        .isEmpty();
  }

  @Test
  void aSecondGenesisIsRefusedAndTheFirstKept() throws Exception {
    imports(pair).exitsWith(0);
    createWith("second", "--generation 0 --transfer-fee 7");
    imports(directory.resolve("second/genesis.pair")).isRefused(3, "genesis-not-pinned");
    Files.writeString(
        new HomeLayout(home).pins(),
        PinFile.format(Pairs.pins(InputFile.read(pair, GenesisPair.CODEC))));
    Map<String, Hash> before = content(home);

    imports(directory.resolve("second/genesis.pair"))
        .isRefused(3, InputFile.read(pair, GenesisPair.CODEC).id().toString());
    assertThat(content(home)).isEqualTo(before);
    Files.delete(home.resolve("genesis.cache"));

    imports(directory.resolve("second/genesis.pair")).isRefused(10, "attest");
  }

  @Test
  void aGenesisOfAnotherNetworkIsRefused() throws Exception {
    Path devnet = directory.resolve("devnet");
    String address = Cli.init(devnet, "devnet");
    create("dev", "devnet", address);

    Map<String, Hash> before = content(home);
    imports(directory.resolve("dev/genesis.pair")).isRefused(3, "devnet");
    assertThat(content(home)).isEqualTo(before);
  }

  @Test
  void aGenesisThatContradictsThePinsIsRefused() throws Exception {
    create("theirs", "testnet", other);

    Map<String, Hash> before = content(home);
    imports(directory.resolve("theirs/genesis.pair")).isRefused(3, "genesis-governors-differ");
    assertThat(content(home)).isEqualTo(before);

    Path theirs = directory.resolve("theirs/pins.json");
    Cli.Outcome verified = cli.type("genesis show %s --pins %s", pair, theirs);
    verified.isRefused(3, "genesis-governors-differ");
    assertThat(verified.err()).contains(theirs.toString(), governor, other);
  }

  @Test
  void wrongPinsDoNotMakeAnImportedGenesisDamaged() throws Exception {
    imports(pair).exitsWith(0);
    create("theirs", "testnet", other);
    Files.writeString(
        home.resolve("config/pins.json"), Files.readString(directory.resolve("theirs/pins.json")));
    Map<String, Hash> before = content(home);

    cli.type("genesis export %s --home %s", directory.resolve("out"), home).isRefused(3, other);

    assertThat(content(home)).isEqualTo(before);
  }

  /** The homes of a new network are made before its pin file exists. */
  @Test
  void importTakesThePinsForAHomeThatHasNone() throws Exception {
    Path own = home.resolve("config/pins.json");
    Files.delete(own);
    create("theirs", "testnet", other);
    Path theirs = directory.resolve("theirs/pins.json");
    String line = "genesis import %s --pins %s --home %s";

    imports(pair).isRefused(2, "--pins");
    cli.type("start --check --home %s", home).isRefused(2, "adn genesis import");
    cli.type(line, pair, theirs, home).isRefused(3, "genesis-governors-differ");
    assertThat(own).doesNotExist();

    cli.type(line, pair, pins, home).exitsWith(0);
    cli.type(line, pair, pins, home).exitsWith(0);
    cli.type(line, pair, theirs, home).isRefused(2, own.toString());
    assertThat(own).hasSameTextualContentAs(pins);
    assertThat(cli.type("status --home %s", home).exitsWith(5).out()).contains("adn start");
  }

  @Test
  void importRefusesRulesThatThisBuildLacks() throws Exception {
    GenesisPair newer =
        Pairs.underUnknownRules(
            GenesisPair.CODEC.decode(Bytes.of(Files.readAllBytes(pair))).orThrow());
    Files.writeString(home.resolve("config/pins.json"), PinFile.format(Pins.of(newer)));

    imports(Files.write(directory.resolve("newer.pair"), newer.canonical().toArray()))
        .isRefused(11, "new-binary.md");
  }

  @Test
  void aTruncatedGenesisIsRefused() throws Exception {
    byte[] whole = Files.readAllBytes(pair);
    for (int length : new int[] {0, 1, whole.length / 2, whole.length - 1}) {
      Path torn = directory.resolve("torn" + length);
      Files.write(torn, java.util.Arrays.copyOf(whole, length));
      Map<String, Hash> before = content(home);
      imports(torn).isRefused(2, torn.toString());
      assertThat(content(home)).isEqualTo(before);
      cli.run("genesis", "show", torn, "--pins", pins).isRefused(2, torn.toString());
    }
  }

  @Test
  void aGenesisWithOneFlippedBitIsRefused() throws Exception {
    byte[] whole = Files.readAllBytes(pair);
    Path file = directory.resolve("flipped");
    StringWriter err = new StringWriter();
    CommandLine adn = cli.root(new PrintWriter(new StringWriter()), new PrintWriter(err, true));
    for (int at = 0; at < whole.length; at += 7) {
      byte[] flipped = whole.clone();
      flipped[at] ^= (byte) (1 << (at % 8));
      TestFiles.overwrite(file, flipped);
      err.getBuffer().setLength(0);

      int exitCode = adn.execute("genesis", "show", file.toString(), "--pins", pins.toString());

      assertThat(exitCode).as("byte %d: %s", at, err).isIn(2, 3);
      assertThat(err.toString()).hasLineCount(1);
    }
  }

  @Test
  void emptyPinsAreAUsageError() throws Exception {
    Files.writeString(
        home.resolve("config/pins.json"),
        "{\"network\":\"testnet\",\"generation\":0,\"governors\":[]}");

    imports(pair).isRefused(2, "governors");
  }

  @Test
  void aWrongPassphraseIsAUsageError() throws Exception {
    Files.writeString(home.resolve("keys/passphrase"), "wrong\n");

    Map<String, Hash> before = content(home);
    imports(pair).isRefused(2, "passphrase");
    assertThat(content(home)).isEqualTo(before);
  }

  @Test
  void aHomeInUseIsASafetyStop() {
    try (HomeLock lock = ((HomeLock.Taken) HomeLock.tryAcquire(new HomeLayout(home))).lock()) {
      assertThat(lock).isNotNull();
      imports(pair).isRefused(10, "home-in-use");
    }
  }

  @Test
  void aBuildRefusesNetworksThatItDoesNotRun() {
    new Cli()
        .build(BuildInfo.Kind.DEV)
        .run("genesis", "import", pair, "--home", home)
        .isRefused(11, "testnet");
  }

  @Test
  void importQuarantinesADamagedCacheAndContinues() throws Exception {
    imports(pair).exitsWith(0);
    TestFiles.flipBit(home.resolve("genesis.cache"), Files.size(home.resolve("genesis.cache")) / 2);

    Cli.Outcome again = imports(pair).exitsWith(0);
    assertThat(again.err()).contains("genesis.cache");
    assertThat(home.resolve("quarantine")).isNotEmptyDirectory();
  }

  @Test
  void diffNamesEveryFieldThatDiffers() {
    create("theirs", "testnet", other);

    Cli.Outcome diff =
        cli.type("genesis diff %s %s", pair, directory.resolve("theirs/genesis.pair")).exitsWith(3);
    assertThat(diff.out()).contains("alpha.hash", "alpha.committee." + governor, "b absent");
  }

  @Test
  @NotInMainnetBuild
  void draftWritesTermsAndCheckRejectsInvalidTerms() throws Exception {
    createWith("next", "--generation 1");
    imports(pair).exitsWith(0);
    Path draft = directory.resolve("draft");
    Path terms = draft.resolve("upgrade.terms");

    Cli.Outcome drafted = cli.draft(draft, directory.resolve("next"), home).exitsWith(0);
    assertThat(drafted.json().path("drops_balances").asBoolean()).isTrue();
    assertThat(drafted.json().path("target_generation").asInt()).isEqualTo(1);
    assertThat(drafted.json().path("readiness_required").asBoolean()).isTrue();
    cli.run("proposal", "show", draft, "--source", pair).exitsWith(0);
    cli.run("proposal", "show", terms, "--source", pair).exitsWith(0);
    create("theirs", "testnet", other);

    cli.type("proposal show %s --source %s", terms, directory.resolve("theirs/genesis.pair"))
        .isRefused(3, "header-differs");
    byte[] damaged = Files.readAllBytes(terms);
    damaged[damaged.length - 5] ^= 4;
    Files.write(terms, damaged);
    cli.run("proposal", "show", terms, "--source", pair).exitsWith(3);
  }

  @Test
  @Tag("campaign")
  void createRefusesMoreAccountsThanFitAParameterFile() {
    String options = "--generation 0" + " --account=x=1".repeat(40_001);

    createWith("large", options).isRefused(2, "--accounts FILE");
    assertThat(directory.resolve("large")).doesNotExist();
  }

  @Test
  @NotInMainnetBuild
  void draftWritesNothingIfAnOutputFileExists() throws IOException {
    createWith("next", "--generation 1");
    Path next = directory.resolve("next");
    imports(pair).exitsWith(0);

    cli.draft(next, next, home).isRefused(2, next.toString());
    assertThat(next.resolve("upgrade.terms")).doesNotExist();
  }

  @Test
  @NotInMainnetBuild
  void aFileInPlaceOfADirectoryIsAUsageError() {
    imports(pair).exitsWith(0);
    cli.draft(directory.resolve("t"), pins, home).isRefused(2, pins.toString());
    createWith("genesis/pins.json/next", "--generation 1").isRefused(2, pins.toString());
  }

  @Test
  void proposalVerifyDoesNotIgnoreAPinFile() {
    cli.type("proposal show %s --home %s --pins %s", "ab".repeat(32), home, pins)
        .isRefused(2, "--pins");
  }

  @Test
  @NotInMainnetBuild
  void draftRefusesAForbiddenTarget() {
    createWith("next", "--generation 2");

    imports(pair).exitsWith(0);
    cli.draft(directory.resolve("t"), directory.resolve("next"), home)
        .isRefused(3, "forbidden-target");
    assertThat(directory.resolve("t")).doesNotExist();
  }

  private Cli.Outcome create(String name, String network, String address) {
    String line =
        "genesis create --network %s --generation 0 --governor %s --account %s --out %s -o json";
    return cli.type(line, network, address, address + "=1000", directory.resolve(name))
        .exitsWith(0);
  }

  private static PublicKey key(String address) {
    return Address.parse(NetworkId.TESTNET, address).key();
  }

  /** Returns the hashes of all files except the lock file. */
  private static Map<String, Hash> content(Path home) {
    Map<String, Hash> files = TestFiles.contents(home);
    files.remove("lock");
    return files;
  }

  private Cli.Outcome imports(Path genesis) {
    return cli.run("genesis", "import", genesis, "--home", home);
  }

  /** Creates a testnet genesis of this home's governor, with further options. */
  private Cli.Outcome createWith(String name, String options) {
    return cli.type(
        "genesis create --network testnet --governor %s --out %s " + options,
        governor,
        directory.resolve(name));
  }
}

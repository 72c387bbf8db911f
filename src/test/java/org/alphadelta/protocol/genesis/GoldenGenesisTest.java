package org.alphadelta.protocol.genesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the same parameters give the bytes in {@code golden/genesis.hex} in every locale and
 * time zone.
 */
@Isolated("sets locale and time zone of the process")
class GoldenGenesisTest {
  private static final int OLDEST_JDK = 25;

  private final Locale locale = Locale.getDefault();
  private final TimeZone zone = TimeZone.getDefault();

  @AfterEach
  void putBack() {
    Locale.setDefault(locale);
    TimeZone.setDefault(zone);
  }

  static Stream<Arguments> places() {
    return Stream.of("en-US", "tr-TR", "ar-EG-u-nu-arab", "hi-IN-u-nu-deva", "th-TH-u-ca-buddhist")
        .flatMap(
            tag ->
                Stream.of("UTC", "Asia/Kolkata", "Pacific/Apia")
                    .map(zone -> Arguments.of(tag, zone)));
  }

  @ParameterizedTest
  @MethodSource("places")
  void theGenesisIsTheGoldenOneEverywhere(String tag, String zoneId) throws IOException {
    Locale.setDefault(Locale.forLanguageTag(tag));
    TimeZone.setDefault(TimeZone.getTimeZone(zoneId));
    assertThat(lines(new Random(tag.hashCode()))).isEqualTo(golden());
  }

  /** Runs a process on every suitable JDK installed on this machine. */
  static Stream<Arguments> processes() throws IOException {
    Path parent = Path.of(System.getProperty("java.home")).toRealPath().getParent();
    try (Stream<Path> installed = Files.list(parent)) {
      return installed
          .filter(jdk -> !Files.isSymbolicLink(jdk) && feature(jdk) >= OLDEST_JDK)
          .sorted()
          .toList()
          .stream()
          .flatMap(
              jdk ->
                  Stream.of("ISO-8859-1", "UTF-16", "windows-1254")
                      .map(charset -> Arguments.of(jdk, charset)));
    }
  }

  private static int feature(Path jdk) {
    try {
      Matcher version =
          Pattern.compile("JAVA_VERSION=\"(\\d+)")
              .matcher(Files.readString(jdk.resolve("release")));
      return version.find() ? Integer.parseInt(version.group(1)) : 0;
    } catch (IOException noJdk) {
      return 0;
    }
  }

  @ParameterizedTest
  @MethodSource("processes")
  void theGenesisIsTheGoldenOneOnEveryJdkAndWithEveryCharset(Path jdk, String charset)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                jdk.resolve("bin").resolve("java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dfile.encoding=" + charset,
                "-cp",
                System.getProperty("java.class.path"),
                GoldenGenesisTest.class.getName(),
                String.valueOf(charset.hashCode()))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    List<String> said =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
            .lines()
            .toList();
    assertThat(process.waitFor()).isZero();
    assertThat(said.get(0)).isEqualTo(charset);
    assertThat(said.subList(1, said.size())).isEqualTo(golden());
  }

  @Test
  void theGoldenPairFitsItself() {
    GenesisPair pair = pair(new Random(0));
    GenesisPair again =
        GenesisGenerator.generatePair(
            pair.alpha().parameters(),
            pair.delta().parameters(),
            pair.alpha().header().predecessor());
    assertThat(again).isEqualTo(pair);
    assertThat(again.canonical()).isEqualTo(pair.canonical());
  }

  /**
   * Builds a pair with ten validators, a predecessor and balances of every magnitude. Keys are
   * derived from hashes, and members and accounts are shuffled.
   */
  private static GenesisPair pair(Random order) {
    List<Member> members = new ArrayList<>();
    for (int i = 1; i <= 10; i++) {
      members.add(new Member(key("member", i), i <= 7 ? Role.GOVERNOR : Role.PUBLIC));
    }
    Collections.shuffle(members, order);
    Hash predecessor = Sha256.plain(Bytes.utf8("predecessor"));
    return GenesisGenerator.generatePair(
        parameters(ChainKind.ALPHA, Committee.of(members), order),
        parameters(ChainKind.DELTA, Committee.of(members), order),
        Optional.of(predecessor));
  }

  private static GenesisParameters parameters(ChainKind kind, Committee committee, Random order) {
    List<GenesisAccount> accounts = new ArrayList<>();
    for (int i = 0; i < 62; i += 3) {
      accounts.add(new GenesisAccount(key(kind.label(), i), 1L << i));
    }
    accounts.add(new GenesisAccount(key(kind.label(), 99), 0));
    Collections.shuffle(accounts, order);
    return GenesisParameters.of(
        NetworkId.TESTNET,
        1,
        kind,
        new ChainParameters(400, 25, 17, 5, 1000, 10, 1, 380, 2, 100),
        3,
        committee,
        accounts);
  }

  private static PublicKey key(String what, int number) {
    return new PublicKey(Sha256.plain(Bytes.utf8(what + " " + number)).bytes());
  }

  private static List<String> lines(Random order) {
    GenesisPair pair = pair(order);
    return List.of(
        "alpha-hash " + pair.alpha().hash(),
        "delta-hash " + pair.delta().hash(),
        "alpha-parameters " + pair.alpha().parameters().cid(),
        "delta-parameters " + pair.delta().parameters().cid(),
        "committee " + pair.committee().hash(),
        "alpha-state " + pair.alpha().header().stateRoot(),
        "delta-state " + pair.delta().header().stateRoot(),
        "alpha " + pair.alpha().canonical().hex(),
        "delta " + pair.delta().canonical().hex());
  }

  private static List<String> golden() throws IOException {
    try (InputStream in = GoldenGenesisTest.class.getResourceAsStream("/golden/genesis.hex")) {
      assertThat(in).as("resource golden/genesis.hex").isNotNull();
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }

  /**
   * Prints the default charset and then the content for the golden file. Review it before replacing
   * that file.
   *
   * @param seed the seed for shuffling members and accounts
   */
  public static void main(String[] seed) {
    StringBuilder out = new StringBuilder(Charset.defaultCharset() + "\n");
    lines(new Random(Long.parseLong(seed[0]))).forEach(line -> out.append(line).append('\n'));
    byte[] ascii = out.toString().getBytes(StandardCharsets.US_ASCII);
    System.out.write(ascii, 0, ascii.length);
    System.out.flush();
  }
}

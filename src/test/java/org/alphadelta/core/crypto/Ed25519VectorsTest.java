package org.alphadelta.core.crypto;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Vectors;
import org.alphadelta.storage.leveldb.NativeLibrary;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Tests the verifier against published vectors. Results for edge cases are pinned, because a change
 * would fork the chains.
 */
class Ed25519VectorsTest {
  private static final String VERDICTS = "/ed25519-verdicts.properties";

  @BeforeAll
  static void loadNativeCode() {
    NativeLibrary.unpack(Ed25519::loadNative); // NativeEd25519Test checks that this succeeds.
  }

  @Test
  void agreesWithEveryCaseOfWycheproof() {
    int cases = 0;
    for (JsonNode group : Vectors.json("wycheproof/ed25519_test.json").path("testGroups")) {
      String key = group.path("publicKey").path("pk").asString();
      for (JsonNode test : group.path("tests")) {
        boolean accepted = accepts(key, hex(test, "msg"), hex(test, "sig"));
        assertThat(accepted)
            .as("case %d: %s", test.path("tcId").asInt(), test.path("comment").asString())
            .isEqualTo(test.path("result").asString().equals("valid"));
        cases++;
      }
    }
    assertThat(cases).isEqualTo(151);
  }

  @Test
  void givesTheFrozenVerdictsOnSpeccheck() throws IOException {
    SortedSet<Integer> accepted = new TreeSet<>();
    SortedSet<Integer> validKeys = new TreeSet<>();
    int number = 0;
    for (JsonNode test : Vectors.json("ed25519-speccheck/cases.json")) {
      String key = test.path("pub_key").asString();
      if (accepts(key, hex(test, "message"), hex(test, "signature"))) {
        accepted.add(number);
      }
      if (Ed25519.isValid(PublicKey.ofHex(key))) {
        validKeys.add(number);
      }
      number++;
    }
    assertThat(number).isEqualTo(12);
    assertThat(ranges(accepted)).isEqualTo(frozen("speccheck.accepted"));
    assertThat(ranges(validKeys)).isEqualTo(frozen("speccheck.valid-key"));
  }

  @Test
  void givesTheFrozenVerdictsOnCctv() throws IOException {
    SortedSet<Integer> accepted = new TreeSet<>();
    SortedSet<Integer> validKeys = new TreeSet<>();
    int cases = 0;
    for (JsonNode test : Vectors.json("cctv-ed25519/VALIDATIONVECTORS.json.gz")) {
      int number = test.path("number").asInt();
      String key = test.path("key").asString();
      if (accepts(key, Bytes.utf8(test.path("msg").asString()), hex(test, "sig"))) {
        accepted.add(number);
      }
      if (Ed25519.isValid(PublicKey.ofHex(key))) {
        validKeys.add(number);
      }
      cases++;
    }
    assertThat(cases).isEqualTo(914);
    assertThat(ranges(accepted)).isEqualTo(frozen("cctv.accepted"));
    assertThat(ranges(validKeys)).isEqualTo(frozen("cctv.valid-key"));
  }

  @Test
  void noKeyOfSmallOrMixedOrderAndNoOtherEncodingMayEnterACommittee() {
    for (JsonNode test : Vectors.json("cctv-ed25519/VALIDATIONVECTORS.json.gz")) {
      String flags = test.path("flags").toString();
      boolean suspect =
          flags.contains("\"low_order_A\"")
              || flags.contains("\"low_order_component_A\"")
              || flags.contains("\"non_canonical_A\"");
      assertThat(Ed25519.isValid(PublicKey.ofHex(test.path("key").asString())))
          .as("case %d %s", test.path("number").asInt(), flags)
          .isEqualTo(!suspect);
    }
  }

  /**
   * States the pinned results as a rule: only a small-order difference in the equation is
   * tolerated.
   */
  @Test
  void refusesExactlySmallOrderKeysAndOtherEncodings() {
    for (JsonNode test : Vectors.json("cctv-ed25519/VALIDATIONVECTORS.json.gz")) {
      String flags = test.path("flags").toString();
      boolean refused = flags.contains("\"low_order_A\"") || flags.contains("non_canonical");
      Bytes message = Bytes.utf8(test.path("msg").asString());
      assertThat(accepts(test.path("key").asString(), message, hex(test, "sig")))
          .as("case %d %s", test.path("number").asInt(), flags)
          .isEqualTo(!refused);
    }
  }

  @Test
  void makesExactlyTheSignaturesOfTheReferenceImplementation() {
    int cases = 0;
    for (String line : Vectors.text("ed25519-sign-input/sign.input.gz").lines().toList()) {
      String[] columns = line.split(":", -1);
      KeyPair pair = KeyPair.ofSeed(Bytes.ofHex(columns[0].substring(0, 64)));
      Bytes message = Bytes.ofHex(columns[2]);
      Signature signature = pair.sign(message);
      assertThat(pair.signInJava(message.toArray())).isEqualTo(signature);
      assertThat(pair.publicKey().hex()).isEqualTo(columns[1]);
      assertThat(signature.bytes().hex() + message.hex()).isEqualTo(columns[3]);
      assertThat(Ed25519.verifier().verify(pair.publicKey(), message, signature)).isTrue();
      cases++;
    }
    assertThat(cases).isEqualTo(128);
  }

  private static Bytes hex(JsonNode test, String field) {
    return Bytes.ofHex(test.path(field).asString());
  }

  /** A signature that is not 64 bytes long cannot be constructed, so it counts as rejected. */
  private static boolean accepts(String key, Bytes message, Bytes signature) {
    if (signature.length() != Signature.LENGTH) {
      return false;
    }
    PublicKey signer = PublicKey.ofHex(key);
    boolean verdict = Ed25519.javaVerifier().verify(signer, message, new Signature(signature));
    assertThat(Ed25519.verifier().verify(signer, message, new Signature(signature)))
        .as("the verdict with native code, for key %s and signature %s", key, signature.hex())
        .isEqualTo(verdict);
    return verdict;
  }

  private static String frozen(String name) throws IOException {
    Properties verdicts = new Properties();
    try (InputStream in = Ed25519VectorsTest.class.getResourceAsStream(VERDICTS)) {
      verdicts.load(in);
    }
    return verdicts.getProperty(name);
  }

  /** Formats case numbers as the file of pinned results does, for example "0-3,7". */
  private static String ranges(SortedSet<Integer> numbers) {
    StringBuilder text = new StringBuilder();
    int first = 0;
    for (int number : numbers) {
      if (!numbers.contains(number - 1)) {
        first = number;
        text.append(text.isEmpty() ? "" : ",").append(first);
      }
      if (!numbers.contains(number + 1) && number > first) {
        text.append('-').append(number);
      }
    }
    return text.toString();
  }
}

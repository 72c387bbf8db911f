package org.alphadelta.core.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.PublicKey;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.operator.access.HomeFiles;
import org.xipki.pkcs11.wrapper.AttributeVector;
import org.xipki.pkcs11.wrapper.PKCS11Constants;
import org.xipki.pkcs11.wrapper.PKCS11Module;
import org.xipki.pkcs11.wrapper.Session;

/**
 * A signer's host with real tokens. Each command is a process, because a module reads its
 * environment.
 */
public final class TokenHost {
  private static final String PIN = "123456";

  private final Path directory;
  private final Map<String, String> environment = new HashMap<>();

  /** Skips the test if SoftHSM is not installed. */
  public TokenHost(Path directory) throws IOException {
    assumeTrue(SignerSetup.findSoftHsm().isPresent(), "SoftHSM is not installed");
    this.directory = directory;
    Files.createDirectories(tokens());
    HomeFiles.createFile(pin(), PIN + "\n", true);
    Path config =
        Files.writeString(
            directory.resolve("softhsm2.conf"), "directories.tokendir = " + tokens() + "\n");
    environment.put("SOFTHSM2_CONF", config.toString());
    environment.put("NSS_LIB_PARAMS", "configdir='sql:" + directory + "'");
  }

  /** Returns the folder of SoftHSM's tokens. */
  public Path tokens() {
    return directory.resolve("tokens");
  }

  public Path pin() {
    return directory.resolve("pin");
  }

  public void set(String variable, String value) {
    environment.put(variable, value);
  }

  /** Creates a SoftHSM token with this key, and returns the key's URI. */
  public String softHsm(String token, KeyPair key) throws Exception {
    Path file = directory.resolve(token + ".key");
    QuickKeys.write(file, key, Passphrase.of("passphrase"));
    String script =
        """
        softhsm2-util --init-token --free --label "$2" --pin "$0" --so-pin "$0"
        softhsm2-util --import "$1" --file-pin passphrase --token "$2" --label validator --id 01 --pin "$0"
        """;
    run(List.of("sh", "-ec", script, PIN, file.toString(), token)).exitsWith(0);
    return uri("token=" + token + ";object=validator", SignerSetup.findSoftHsm().orElseThrow());
  }

  /**
   * Generates a key in NSS, and returns its URI as p11-kit prints it. Skips the test without them.
   */
  public String nss() throws Exception {
    String prefix = prefix();
    String token =
        "model=NSS%203;manufacturer=Mozilla%20Foundation;serial=0000000000000000;token=NSS%20Certificate%20DB";
    String script =
        """
        "$0/bin/certutil" -N -d "sql:$1" -f "$1/pin"
        "$0/bin/p11-kit" generate-keypair --provider "$0/lib/libsoftokn3.so" --login \\
          --type=eddsa --curve=ed25519 --label=validator --id=01 "$2"
        """;
    run(List.of(
            "sh",
            "-ec",
            script,
            prefix,
            directory.toString(),
            "pkcs11:" + token + "?pin-value=" + PIN))
        .exitsWith(0);
    return uri(
        token + ";id=%01;object=validator;type=private", Path.of(prefix, "lib", "libsoftokn3.so"));
  }

  private static String prefix() {
    String prefix = System.getenv().getOrDefault("TEST_NSS", "");
    assumeTrue(!prefix.isEmpty(), "TEST_NSS does not name an installation of NSS and p11-kit");
    return prefix;
  }

  /**
   * Returns the URI of a SoftHSM key behind the system's p11-kit proxy. Skips the test without it.
   */
  public String proxiedUri(String token) throws IOException {
    Path proxy =
        SignerSetup.findSoftHsm().orElseThrow().toRealPath().resolveSibling("../libp11-kit.so.0");
    assumeTrue(
        Files.exists(proxy) && Files.exists(Path.of("/usr/share/p11-kit/modules/softhsm2.module")),
        "SoftHSM is not registered with p11-kit");
    return uri("token=" + token + ";id=%01", proxy);
  }

  public String uri(String path, Path module) {
    return "pkcs11:" + path + "?module-path=" + module + "&pin-source=file:" + pin();
  }

  /** Gives the public key in the only SoftHSM token a label of its own, as a YubiKey does. */
  public void relabelPublicKey() throws Exception {
    editPublicKey();
  }

  /** Stores the public key in the only SoftHSM token without the header of an octet string. */
  public void storeBare(PublicKey key) throws Exception {
    editPublicKey(key.hex());
  }

  private void editPublicKey(String... point) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        new ArrayList<>(
            List.of(
                java,
                "-cp",
                System.getProperty("java.class.path"),
                Edit.class.getName(),
                SignerSetup.findSoftHsm().orElseThrow().toString()));
    command.addAll(List.of(point));
    run(command).exitsWith(0);
  }

  /** The process of {@link #editPublicKey}. */
  public static final class Edit {
    private Edit() {}

    public static void main(String[] arguments) throws Exception {
      PKCS11Module module = PKCS11Module.getInstance(arguments[0]);
      module.initialize();
      Session session = module.getSlotList(true)[0].getToken().openSession(true);
      session.login(PKCS11Constants.CKU_USER, PIN.toCharArray());
      long key = session.findObjectsSingle(AttributeVector.newPublicKey(), 1)[0];
      if (arguments.length == 1) {
        session.setAttributeValues(
            key, new AttributeVector().label("Public key for PIV Authentication"));
      } else {
        session.destroyObject(key);
        // Session.createObject would add a header.
        module
            .getPKCS11Module()
            .C_CreateObject(
                session.getSessionHandle(),
                AttributeVector.newPublicKey(PKCS11Constants.CKK_EC_EDWARDS)
                    .token(true)
                    .id(new byte[] {1})
                    .ecParams(HexFormat.of().parseHex("06032b6570"))
                    .ecPoint(HexFormat.of().parseHex(arguments[1]))
                    .toCkAttributes(),
                true);
      }
      module.finalize(null);
    }
  }

  /** Runs {@code adn} to its end. */
  public Cli.Outcome adn(String... words) throws Exception {
    return run(Launch.ofBuiltJar().adn(List.of(words), false));
  }

  /** Returns the builder of a process that sees the tokens. */
  public ProcessBuilder process(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().putAll(environment);
    return builder;
  }

  public Cli.Outcome run(List<String> command) throws IOException, InterruptedException {
    Path out = directory.resolve("out");
    Path err = directory.resolve("err");
    Process process =
        process(command).redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    try {
      assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
      return new Cli.Outcome(process.exitValue(), Files.readString(out), Files.readString(err));
    } finally {
      process.destroyForcibly();
    }
  }
}

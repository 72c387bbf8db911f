package org.alphadelta.core.crypto;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.alphadelta.Remembered.perClass;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.conditions.ArchConditions;
import java.net.URI;
import java.security.MessageDigest;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.Security;
import java.security.Signature;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.alphadelta.ArchitectureTest;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.storage.leveldb.NativeLibrary;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that, outside TLS, BouncyCastle and {@link NativeEd25519} do all signing and the JDK all
 * hashing, regardless of the order of security providers.
 */
@ArchTag("slow")
@AnalyzeClasses(locations = ArchitectureTest.Built.class)
@Tag("slow")
class ProvidersTest {
  private static final String HASHES_IN_CORE = "hashes are made in core alone";
  private static final String[] TOOLS = {
    "org.alphadelta.testnet..", "org.alphadelta.chaos..", "org.alphadelta.bench.."
  };
  private static final Map<String, ArchRule> RULES = rules();

  /** The rules apply to the tools too, except that the simulator computes its trace hash itself. */
  @ArchTest
  static void everyClassKeepsEveryRule(JavaClasses built) {
    assertThat(built.contain(Ed25519.class)).isTrue();
    assertThat(built.contain(Sha256.class)).isTrue();
    RULES.forEach(
        (sentence, rule) ->
            rule.check(
                sentence.equals(HASHES_IN_CORE)
                    ? built.that(resideOutsideOfPackages(TOOLS))
                    : built));
  }

  /** Checks that each rule can fail, by applying it to a class that breaks them all. */
  @Test
  void everyRuleCatchesItsOffender() {
    JavaClasses offenders = new ClassFileImporter().importClasses(Offender.class);
    RULES.forEach(
        (sentence, rule) ->
            assertThat(rule.evaluate(offenders).hasViolation()).as(sentence).isTrue());
  }

  @Test
  void noProviderIsAddedByUsingAnyPartOfThePackage() {
    List<String> before = Arrays.stream(Security.getProviders()).map(Provider::getName).toList();
    NativeLibrary.unpack(Ed25519::loadNative);
    KeyPair pair = KeyPair.generate(new SecureRandom());
    assertThat(Ed25519.verifier().verify(pair.publicKey(), Bytes.EMPTY, pair.sign(Bytes.EMPTY)))
        .isTrue();
    NodeTls.of(pair).serverEngine();
    assertThat(Arrays.stream(Security.getProviders()).map(Provider::getName).toList())
        .isEqualTo(before)
        .doesNotContain("BC", "AmazonCorrettoCryptoProvider");
  }

  @Test
  void hashingIsTheJdks() throws Exception {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    assertThat(digest.getProvider().getName()).isEqualTo("SUN");
    URI source = URI.create(digest.getProvider().getClass().getResource("Sun.class").toString());
    assertThat(source.getScheme()).isEqualTo("jrt");
  }

  private static Map<String, ArchRule> rules() {
    Map<String, ArchRule> rules = new TreeMap<>();
    rules.put(
        "BouncyCastle is used by crypto alone",
        noClasses()
            .that()
            .resideOutsideOfPackage("org.alphadelta.core.crypto")
            .or()
            .haveSimpleName("Offender")
            .should()
            .dependOnClassesThat(perClass(resideInAnyPackage("org.bouncycastle..")))
            .because("crypto is the one place that signs and verifies"));
    rules.put(
        "no signature of the JDK",
        noClasses()
            .that()
            .doNotHaveSimpleName(
                "PemTls") // checks that the operator's TLS key fits its certificate
            .and()
            .doNotBelongToAnyOf(NativeEd25519.class) // names its provider
            .should()
            .dependOnClassesThat(perClass(assignableTo(Signature.class)))
            .because("the JDK verifies only inside TLS, and verifiers differ on edge cases"));
    rules.put(
        "no provider is registered",
        noClasses()
            .that()
            .doNotBelongToAnyOf(NativeEd25519.class) // a test below covers it
            .should()
            .dependOnClassesThat(perClass(assignableTo(Provider.class)))
            .orShould(
                ArchConditions.accessTargetWhere(
                    DescribedPredicate.describe(
                        "the class Security is used for more than turning off the DNS cache",
                        ProvidersTest::usesSecurity)))
            .because("a registered provider would change what the JDK's TLS and hashes use"));
    rules.put(
        "no digest and no provider of BouncyCastle",
        noClasses()
            .should()
            .dependOnClassesThat(
                perClass(
                    resideInAnyPackage(
                        "org.bouncycastle.crypto..",
                        "org.bouncycastle.jcajce..",
                        "org.bouncycastle.jce..",
                        "com.google.common.hash..")))
            .because("hashing is the JDK's"));
    rules.put(
        HASHES_IN_CORE,
        noClasses()
            .that()
            .resideOutsideOfPackage("org.alphadelta.core")
            .should()
            .callMethodWhere(
                target(owner(perClass(assignableTo(MessageDigest.class))))
                    .and(target(name("getInstance"))))
            .because("every hash has a purpose tag or is RFC 6962's, and core.Sha256 makes both"));
    return rules;
  }

  /** Breaks every rule; never run. */
  static final class Offender {
    private Offender() {}

    static Object[] offend() throws Exception {
      Security.addProvider(new BouncyCastleProvider());
      return new Object[] {
        Signature.getInstance("Ed25519"), new SHA256Digest(), MessageDigest.getInstance("SHA-256"),
      };
    }
  }

  private static boolean usesSecurity(JavaAccess<?> access) {
    return access.getTargetOwner().isEquivalentTo(Security.class)
        && !(access.getName().equals("setProperty")
            && access.getOrigin().getName().equals("replaceJvmCache"));
  }
}

package org.alphadelta;

import static com.tngtech.archunit.base.DescribedPredicate.or;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.constructors;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.alphadelta.Remembered.perClass;
import static org.alphadelta.Remembered.perTarget;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.ObjectArrays;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.Stopping;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.storage.signing.Recovery;

/** Enforces the order of packages that ARCHITECTURE.md lists, and what each may use. */
@ArchTag("slow")
@AnalyzeClasses(locations = ArchitectureTest.Built.class)
public class ArchitectureTest {

  /** The top-level packages, in the order of the tables in ARCHITECTURE.md. */
  private static final List<String> ORDER = readOrder();

  private static final String[] ACTORS =
      in(
          "node.runtime",
          "node.p2p",
          "node.chain",
          "node.bootstrap",
          "node.voting",
          "node.health",
          "node.root",
          "node.cluster");

  /** The package core without its cryptography and its log. */
  private static final String[] VALUES = {
    "org.alphadelta.core",
    "org.alphadelta.core.chain..",
    "org.alphadelta.core.codec..",
    "org.alphadelta.core.condition.."
  };

  private static final String[] PURE = ObjectArrays.concat(VALUES, "org.alphadelta.protocol..");

  @ArchTest
  static void packagesImportOnlyFromThoseBeforeThem(JavaClasses classes) {
    assertThat(classes.stream().map(ArchitectureTest::topLevel).distinct())
        .containsExactlyInAnyOrderElementsOf(ORDER);
    assertThat(classes.stream().flatMap(type -> type.getDirectDependenciesFromSelf().stream()))
        .filteredOn(use -> use.getTargetClass().getPackageName().startsWith("org.alphadelta."))
        .filteredOn(
            use ->
                ORDER.indexOf(topLevel(use.getTargetClass()))
                    > ORDER.indexOf(topLevel(use.getOriginClass())))
        .isEmpty();
  }

  @ArchTest
  static final ArchRule everyLineOfANodeHasACode =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              in("core.log", "cli", "harness", "testnet", "chaos", "bench", "toolbox"))
          .should()
          .accessTargetWhere(perTarget("a line is written", ArchitectureTest::writesALine))
          .because("only LogCode gives a line a listed code and a limit");

  private static final Pattern WRITES_A_LINE =
      Pattern.compile(
          "org\\.slf4j\\.Logger.*|java\\.lang\\.System\\.(out|err|getLogger\\(.*)"
              + "|java\\.util\\.logging\\.Logger\\.(?!getLogger|setLevel).*"
              + "|akka\\..*\\.(log|getLog)\\(\\)|akka\\.event\\.Logging.*|.*\\.printStackTrace\\(\\)"
              + "|org\\.alphadelta\\.cli\\.Shell\\.(say|out|err)\\(.*");

  private static boolean writesALine(String target) {
    return WRITES_A_LINE.matcher(target).matches();
  }

  private static final String[] COMMANDS = in("cli");

  /** The subsystems that do the work of commands. */
  private static final String[] BEHIND_COMMANDS = in("operator");

  /** Commands and options choose a home, a node or a key. All else in cli works on values. */
  @ArchTest
  static final ArchRule cliWithoutPicocliOnlyParsesAndPrints =
      noClasses()
          .that()
          .resideInAnyPackage(COMMANDS)
          .and()
          .resideOutsideOfPackages(in("cli.swap"))
          .and(DescribedPredicate.describe("use no picocli", type -> !usesPicocli(type)))
          .should()
          .dependOnClassesThat(
              perClass(
                  resideInAnyPackage(
                      in(
                          "operator.client",
                          "core.crypto",
                          "storage.disk",
                          "storage.chain",
                          "storage.genesis",
                          "storage.leveldb"))))
          .because("code that asks a node, opens a home or uses a key belongs to a subsystem");

  private static boolean usesPicocli(JavaClass type) {
    return type.getDirectDependenciesFromSelf().stream()
            .anyMatch(use -> use.getTargetClass().getPackageName().equals("picocli"))
        || type.getRawSuperclass().filter(ArchitectureTest::usesPicocli).isPresent()
        || type.getEnclosingClass().filter(ArchitectureTest::usesPicocli).isPresent();
  }

  @ArchTest
  static final ArchRule cliDecidesNoRecoveryStopOrPayment =
      noClasses()
          .that()
          .resideInAnyPackage(COMMANDS)
          .should()
          .callConstructorWhere(
              target(
                  owner(
                      or(
                          equivalentTo(Recovery.class),
                          equivalentTo(StopReport.class),
                          equivalentTo(Transaction.class)))))
          .because("the packages recovery, relaunch and wallet have the rules for these values");

  @ArchTest
  static final ArchRule subsystemsParseNoCommandLine =
      noClasses()
          .that()
          .resideInAnyPackage(BEHIND_COMMANDS)
          .should()
          .dependOnClassesThat(perClass(resideInAnyPackage("picocli..")))
          .because("cli parses and prints");

  @ArchTest
  static final ArchRule onlyTheWorkOfCommandsTalksToTheOperator =
      noClasses()
          .that()
          .resideOutsideOfPackages(BEHIND_COMMANDS)
          .should()
          .accessTargetWhere(
              perTarget(
                  "a note is shown",
                  target ->
                      target.startsWith("org.alphadelta.operator.access.OperatorShell.printNote(")))
          .because("a node writes its lines through LogCode");

  /** The package {@code storage.disk} implements the rule, and looks for volumes. */
  @ArchTest
  static final ArchRule anUnreadableFileIsNeverTakenForAbsent =
      noClasses()
          .that()
          .resideInAnyPackage(
              in(
                  "storage",
                  "journal",
                  "signer",
                  "node.home",
                  "operator.backup",
                  "operator.recovery"))
          .and()
          .resideOutsideOfPackages(in("storage.disk"))
          .should()
          .accessTargetWhere(
              perTarget(
                  "the JDK says whether a file exists",
                  target ->
                      target.matches(
                          "java\\.nio\\.file\\.Files\\.(exists|isDirectory|isRegularFile)\\(.*")))
          .because("it also answers no if it cannot tell, and FileStatus does not");

  /** A class joins this list when a review has shown that the strings it vouches for are public. */
  @ArchTest
  static void fewClassesDeclareAStringPublic(JavaClasses classes) {
    List<JavaClass> vouching =
        classes
            .get(PublicText.class)
            .getMethod("vouchFor", String.class)
            .getAccessesToSelf()
            .stream()
            .map(JavaAccess::getOriginOwner)
            .filter(type -> !type.isEquivalentTo(PublicText.class))
            .distinct()
            .toList();
    assertThat(vouching)
        .map(JavaClass::getSimpleName)
        .containsExactlyInAnyOrder("HomeLayout", "JournalDamage", "Stop");
    assertThat(vouching.stream().flatMap(type -> type.getAccessesFromSelf().stream()))
        .noneMatch(ArchitectureTest::readsAMessage);
  }

  /**
   * Conditions, rejections and problem documents are still made of strings, so the packages that
   * make them may read an exception's message only in a method that logs it or makes it a detail.
   */
  @ArchTest
  static void noExceptionsMessageReachesAPublicString(JavaClasses classes) {
    String[] publishing =
        in(
            "journal",
            "node.api",
            "node.bootstrap",
            "node.chain",
            "node.health",
            "node.metrics",
            "node.root",
            "node.runtime",
            "node.swap",
            "cli.swap",
            "node.voting");
    assertThat(
            classes.stream()
                .filter(resideInAnyPackage(publishing))
                .filter(resideOutsideOfPackages(in("journal.inspect")))
                .flatMap(type -> type.getCodeUnits().stream())
                .filter(
                    code ->
                        code.getAccessesFromSelf().stream()
                            .anyMatch(ArchitectureTest::readsAMessage))
                .filter(
                    code ->
                        code.getAccessesFromSelf().stream()
                            .noneMatch(ArchitectureTest::tellsTheOperator))
                .map(code -> code.getOwner().getSimpleName()))
        .isSubsetOf(
            // These answer only the admin port or a command, or make the details of a Stop.
            "AdminTokens",
            "BindFailure",
            "FollowCommand",
            "Opener",
            "Preflight",
            "ProposeCommand",
            "ValidatorAdminRoutes",
            // These pass on a signer's refusal, whose wording is public.
            "GenesisAcceptance",
            "OwnTransactions",
            "SigningFiles",
            // These tell kinds of damage apart.
            "AkkaEnvelope",
            "JournalQueries");
  }

  private static boolean readsAMessage(JavaAccess<?> access) {
    return access.getName().matches("get(Localized)?Message")
        && access.getTargetOwner().isAssignableTo(Throwable.class);
  }

  private static boolean tellsTheOperator(JavaAccess<?> access) {
    return access
        .getTarget()
        .getFullName()
        .matches("org.alphadelta.(core.log.Log(Code|Line).log|core.PublicText.withDetails)\\(.*");
  }

  @ArchTest
  static final ArchRule nothingRunsOnTheCommonPool =
      noClasses()
          .that()
          .resideOutsideOfPackages(in("harness", "testnet", "chaos", "bench"))
          .and()
          .doNotHaveFullyQualifiedName("org.alphadelta.node.runtime.Replies")
          .should()
          .accessTargetWhere(
              perTarget("the common pool is used", ArchitectureTest::usesTheCommonPool))
          .because(
              "libraries complete their futures there; use SpareCores, Replies or an executor");

  private static final Pattern USES_THE_COMMON_POOL =
      Pattern.compile(
          ".*\\.parallel(Stream|Sort|SetAll|Prefix)?\\(.*|.*\\.commonPool\\(\\)|.*Task\\.fork\\(\\)"
              + "|java\\.util\\.concurrent\\.Complet\\w+\\.(\\w+Async|delayedExecutor)\\((?!.*Executor).*"
              + "|akka\\..*\\.ask\\w*\\(.*");

  private static boolean usesTheCommonPool(String target) {
    return USES_THE_COMMON_POOL.matcher(target).matches();
  }

  @ArchTest
  static final ArchRule brokenInvariantsAreSafetyStops =
      noClasses()
          .that(
              resideInAnyPackage(PURE)
                  .or(
                      resideInAnyPackage(
                          in("storage", "journal", "node.serial", "node.swap", "cli.swap")))
                  .and(resideOutsideOfPackages(in("journal.inspect"))))
          .and()
          .areNotAssignableTo(Stopping.class)
          .should()
          .accessTargetWhere(
              perTarget(
                  "a plain IllegalStateException is thrown",
                  target ->
                      target.startsWith("java.lang.IllegalStateException.<init>")
                          || target.contains("Preconditions.checkState(")))
          .because("only UnsafeState keeps a service manager from restarting the node");

  @ArchTest
  static final ArchRule packagesFormNoCycle =
      slices().assignedFrom(new ByPackage("packages", name -> name)).should().beFreeOfCycles();

  /** Each of node's folders, for example, counts as one with all that is below it. */
  @ArchTest
  static final ArchRule foldersInsideAPackageFormNoCycle =
      slices()
          .assignedFrom(new ByPackage("folders", name -> firstSegments(name, 2)))
          .should()
          .beFreeOfCycles();

  @ArchTest
  static final ArchRule constructorsTakeFiveParametersAtMost =
      constructors()
          .that()
          .areDeclaredInClassesThat(
              DescribedPredicate.describe(
                  "are written out, and neither records nor tables",
                  type -> type.isTopLevelClass() && !type.isRecord() && !type.isEnum()))
          .should()
          .haveRawParameterTypes(
              DescribedPredicate.describe("five at most", types -> types.size() <= 5))
          .because("parameters that belong together should be a record");

  @ArchTest
  static final ArchRule actorsKnowNeitherSignerProcessNorInspection =
      noClasses()
          .that()
          .resideInAnyPackage(ACTORS)
          .should()
          .dependOnClassesThat(
              perClass(
                  resideInAnyPackage(
                      in(
                          "signer.client",
                          "signer.serve",
                          "signer.store",
                          "signer.state",
                          "signer.guard",
                          "signer.policy",
                          "journal.inspect"))))
          .because("only the wiring knows where keys are and who reads the journal");

  @ArchTest
  static final ArchRule onlyMachinesAreACluster =
      noClasses()
          .that()
          .resideOutsideOfPackage("org.alphadelta.node.cluster")
          .should()
          .dependOnClassesThat(perClass(resideInAnyPackage("akka.cluster..", "akka.remote..")))
          .because("signing must not wait for cluster membership");

  @ArchTest
  static final ArchRule onlyPeerUsesSockets =
      noClasses()
          .that()
          .resideInAnyPackage(ACTORS)
          .and()
          .resideOutsideOfPackage("org.alphadelta.node.p2p..")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              "akka\\.stream\\.(javadsl\\.(Tcp|TLS)|TLS).*|java\\.(net|nio\\.channels)\\.(Server)?Socket(Channel)?")
          .because("input from untrusted peers is limited in one place");

  @ArchTest
  static final ArchRule coreUsesTheJdkOnly =
      classes()
          .that()
          .resideInAnyPackage(VALUES)
          .should()
          .onlyDependOnClassesThat(
              resideInAnyPackage(VALUES)
                  .or(
                      resideInAnyPackage(
                          "java..",
                          "org.jspecify.annotations..",
                          "com.google.errorprone.annotations..")))
          .allowEmptyShould(true)
          .because("values that every package shares must not tie all of them to a library");

  @ArchTest
  static final ArchRule onlyCryptoUsesCryptographicLibraries =
      noClasses()
          .that()
          .resideOutsideOfPackage("org.alphadelta.core.crypto..")
          .should()
          .dependOnClassesThat(
              perClass(
                  resideInAnyPackage(
                      "org.bouncycastle..", "com.amazon.corretto..", "org.xipki..", "iaik..")))
          .because("one verifier with one set of frozen verdicts must judge every signature");

  @ArchTest
  static final ArchRule onlyActorsUseAkka =
      noClasses()
          .that()
          .resideOutsideOfPackages(ACTORS)
          .and()
          .resideOutsideOfPackages(
              in("node.serial", "node.swap", "app", "harness.simulator", "chaos", "bench"))
          .should()
          .dependOnClassesThat(perClass(resideInAnyPackage("akka..", "scala..")))
          .because("rules must be testable without actors");

  @ArchTest
  static final ArchRule onlyPropertiesJudgeAChaosRun =
      noClasses()
          .that()
          .haveNameNotMatching(
              "org[.]alphadelta[.]chaos[.](operations[.]Operator|nodes[.](Scene|RunContext))([$].*)?")
          .should()
          .accessTargetWhere(
              perTarget(
                  "a verdict is recorded",
                  target ->
                      target.startsWith("org.alphadelta.chaos.history.Event$Inspected.<init>")))
          .because(
              "a runner records plain events, so that 'replay --check-only' repeats every verdict");

  @ArchTest
  static final ArchRule testnetLooksFromOutside =
      noClasses()
          .that()
          .resideInAPackage("org.alphadelta.testnet..")
          .should()
          .dependOnClassesThat(
              perClass(
                  resideInAnyPackage(
                          in(
                              "protocol.consensus",
                              "protocol.ledger",
                              "protocol.wire",
                              "journal",
                              "node.serial",
                              "node.api.http",
                              "node.api.routes",
                              "node.api.admin",
                              "node.api.events",
                              "node.swap",
                              "cli.swap"))
                      .or(resideInAnyPackage(ACTORS))))
          .because("a test network checks only what any user can observe");

  @ArchTest
  static final ArchRule pureCodeHasNoRandomness =
      noClasses()
          .that()
          .resideInAnyPackage(PURE)
          .should()
          .dependOnClassesThat()
          .areAssignableTo(Random.class)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(SecureRandom.class)
          .orShould()
          .callMethod(UUID.class, "randomUUID")
          .orShould()
          .callMethod(Math.class, "random")
          .allowEmptyShould(true)
          .because("two nodes given the same inputs must reach the same state");

  @ArchTest
  static final ArchRule pureCodeHasNoClock =
      noClasses()
          .that()
          .resideInAnyPackage(PURE)
          .should()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(Instant.class, "now")
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(Clock.class)
          .allowEmptyShould(true)
          .because("time comes in with the command, so that a run can be repeated");

  @ArchTest
  static final ArchRule pureCodeHasNoThreads =
      noClasses()
          .that()
          .resideInAnyPackage(PURE)
          .should()
          .dependOnClassesThat()
          .areAssignableTo(Thread.class)
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(Executor.class)
          .allowEmptyShould(true)
          .because("the order of steps is the order of inputs and nothing else");

  @ArchTest
  static final ArchRule pureCodeHasNoFiles =
      noClasses()
          .that()
          .resideInAnyPackage(PURE)
          .should()
          .dependOnClassesThat(perClass(resideInAnyPackage("java.nio.file..")))
          .orShould()
          .dependOnClassesThat()
          .haveNameMatching("java\\.io\\.(File.*|RandomAccessFile)")
          .allowEmptyShould(true)
          .because("files are reached through interfaces, where tests inject faults");

  @ArchTest
  static final ArchRule consensusHasNoHashOrder =
      noClasses()
          .that()
          .resideInAPackage("org.alphadelta.protocol.consensus..")
          .should()
          .callConstructorWhere(
              target(owner(or(equivalentTo(HashMap.class), equivalentTo(HashSet.class)))))
          .allowEmptyShould(true)
          .because("walking a hash table gives an order that no other node can repeat");

  /** The classes that may distinguish between networks, each with its reason. */
  private static final Map<String, String> TELLING_NETWORKS_APART =
      Map.of(
          "org.alphadelta.node.config.BuildInfo$Kind", "which networks a build runs",
          "org.alphadelta.protocol.governance.Progression", "to which network an upgrade may lead",
          "org.alphadelta.node.swap.Upgrade", "whether another build takes over",
          "org.alphadelta.node.home.MainnetHandover", "whether this build takes over",
          "org.alphadelta.app.HomeEngine", "whether a validator may use the Java engine",
          "org.alphadelta.cli.NetworkOption", "the default of an option",
          "org.alphadelta.cli.genesis.GenesisOptions", "whether the choice of accounts is needed");

  @ArchTest
  static final ArchRule noNetworkIsTreatedUnlikeAnother =
      noClasses()
          .that(
              DescribedPredicate.describe(
                  "are not among " + new TreeMap<>(TELLING_NETWORKS_APART),
                  found -> !TELLING_NETWORKS_APART.containsKey(found.getName())))
          .and()
          .areNotAssignableTo(NetworkId.class)
          .and()
          .resideOutsideOfPackages(in("harness", "testnet", "chaos", "bench"))
          .should()
          .accessTargetWhere(
              DescribedPredicate.describe(
                  "one network is told from another", ArchitectureTest::tellsNetworksApart))
          .because("test networks must run the same code as mainnet");

  /** A switch over networks reads their constants too, in a class that the compiler adds. */
  private static boolean tellsNetworksApart(JavaAccess<?> access) {
    String name = access.getTarget().getName();
    return access.getTargetOwner().isEquivalentTo(NetworkId.class)
        && (name.equals("ordinal")
            || name.equals("name")
            || Stream.of(NetworkId.values()).map(Enum::name).anyMatch(name::equals));
  }

  @ArchTest
  static final ArchRule onlyCommandsKnowWhichBuildRuns =
      noClasses()
          .that()
          .resideOutsideOfPackages(in("node.config", "cli", "app", "harness", "testnet"))
          .should()
          .dependOnClassesThat(perClass(assignableTo(BuildInfo.class)))
          .because("no build is more trusting than another");

  /** JDK methods whose result depends on the locale or character set, each with its replacement. */
  private static final Map<String, String> LOCAL_CUSTOMS =
      Map.ofEntries(
          Map.entry(
              "java.lang.String.format(java.lang.String, ", "String.format(Locale.ROOT, ...)"),
          Map.entry("java.lang.String.formatted(", "String.format(Locale.ROOT, ...)"),
          Map.entry("java.lang.String.toLowerCase()", "toLowerCase(Locale.ROOT)"),
          Map.entry("java.lang.String.toUpperCase()", "toUpperCase(Locale.ROOT)"),
          Map.entry("java.lang.String.getBytes()", "getBytes(UTF_8)"),
          Map.entry("java.lang.String.<init>([B)", "new String(bytes, UTF_8)"),
          Map.entry("java.io.PrintWriter.printf(java.lang.String, ", "println"),
          Map.entry("java.io.PrintStream.printf(java.lang.String, ", "println"),
          Map.entry("java.io.InputStreamReader.<init>(java.io.InputStream)", "with UTF_8"),
          Map.entry("java.io.OutputStreamWriter.<init>(java.io.OutputStream)", "with UTF_8"),
          Map.entry("java.io.FileReader.", "Files.newBufferedReader"),
          Map.entry("java.io.FileWriter.", "Files.newBufferedWriter"),
          Map.entry("java.nio.charset.Charset.defaultCharset()", "UTF_8"),
          Map.entry("java.util.Locale.getDefault(", "Locale.ROOT"),
          Map.entry("java.util.Scanner.", "BufferedReader"),
          Map.entry("java.time.format.DateTimeFormatter.ofPattern(java.lang.String)", "with ROOT"),
          Map.entry("java.text.", "String.format(Locale.ROOT, ...)"),
          Map.entry("java.lang.Integer.parseInt(", "core.Digits"),
          Map.entry("java.lang.Integer.valueOf(java.lang.String", "core.Digits"),
          Map.entry("java.lang.Integer.decode(", "core.Digits"),
          Map.entry("java.lang.Long.parseLong(", "core.Digits"),
          Map.entry("java.lang.Long.valueOf(java.lang.String", "core.Digits"),
          Map.entry("java.lang.Long.decode(", "core.Digits"),
          Map.entry("java.lang.Character.isDigit(", "a range of ASCII"),
          Map.entry("java.lang.Character.digit(", "HexFormat.fromHexDigit"));

  @ArchTest
  static final ArchRule nothingDependsOnLocaleOrCharacterSet =
      noClasses()
          .that()
          .doNotHaveFullyQualifiedName("org.alphadelta.core.Digits")
          .and()
          .doNotHaveFullyQualifiedName("org.alphadelta.cli.HelpSections") // sets and restores it
          .and()
          .resideOutsideOfPackages(in("harness", "testnet", "chaos", "bench"))
          .should()
          .accessTargetWhere(
              perTarget(
                  "the machine's locale or character set decides on the result ("
                      + new TreeMap<>(LOCAL_CUSTOMS)
                      + ")",
                  target ->
                      // Unicode normalization takes no locale.
                      !target.startsWith("java.text.Normalizer")
                          && LOCAL_CUSTOMS.keySet().stream().anyMatch(target::startsWith)))
          .because("output must be the same on every machine");

  private static List<String> readOrder() {
    try {
      return Pattern.compile("^\\| `([a-z]+)` \\|", Pattern.MULTILINE)
          .matcher(Files.readString(Path.of("ARCHITECTURE.md")))
          .results()
          .map(row -> row.group(1))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String topLevel(JavaClass type) {
    return firstSegments(type.getPackageName().substring("org.alphadelta.".length()), 1);
  }

  private static String firstSegments(String name, int count) {
    return Splitter.on('.').splitToStream(name).limit(count).collect(Collectors.joining("."));
  }

  /** Slices adn by its packages. ArchUnit would compile a pattern again for every dependency. */
  private record ByPackage(String description, UnaryOperator<String> slice)
      implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      String name = type.getPackageName();
      return name.startsWith("org.alphadelta.")
          ? SliceIdentifier.of(slice.apply(name.substring("org.alphadelta.".length())))
          : SliceIdentifier.ignore();
    }

    @Override
    public String getDescription() {
      return description;
    }
  }

  private static String[] in(String... names) {
    return Stream.of(names).map(name -> "org.alphadelta." + name + "..").toArray(String[]::new);
  }

  /** The classes of this build and of its tools, without tests. */
  public static final class Built implements LocationProvider {
    @Override
    public Set<Location> get(Class<?> testClass) {
      Set<Location> found = new HashSet<>();
      for (String key : List.of("adn.classes", "adn.tools.classes")) {
        String directory = System.getProperty(key);
        if (directory == null) {
          throw new IllegalStateException("system property " + key + ": not set by the build");
        }
        if (Files.isDirectory(Path.of(directory))) {
          found.add(Location.of(Path.of(directory)));
        }
      }
      return found;
    }
  }
}

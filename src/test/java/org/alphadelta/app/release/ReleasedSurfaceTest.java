package org.alphadelta.app.release;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that the changelog names all that the last release offered to programs and this build
 * lacks. With {@code -Dadn.release=VERSION}, it records this build as the last release.
 */
class ReleasedSurfaceTest {
  private static final Path CHECKOUT = Path.of(System.getProperty("adn.basedir", "."));

  /** Its first line is the release's version, and each further line is an entry. */
  private static final Path RECORDED = CHECKOUT.resolve("src/test/resources/released-surface.txt");

  private static final Pattern CODE_SPAN = Pattern.compile("`([^`]+)`");
  private static final SurfaceEntry COMMAND = new SurfaceEntry("command", "adn init");
  private static final SurfaceEntry OPTION = new SurfaceEntry("option", "adn init", "--home");

  @Test
  @Tag("campaign")
  void theChangelogNamesWhatHasVanishedSinceTheLastRelease() throws Exception {
    Set<SurfaceEntry> present = PublicSurface.list(CHECKOUT);
    List<String> lines = Files.readAllLines(RECORDED);
    List<SurfaceEntry> released = lines.stream().skip(1).map(SurfaceEntry::parse).toList();
    String changelog = Files.readString(CHECKOUT.resolve("CHANGELOG.md"));

    assertThat(findUnnamedLosses(released, present, changelog, lines.getFirst()))
        .as("Restore these, or name each in CHANGELOG.md: in backticks, on a line with its owner")
        .isEmpty();

    if (System.getProperty("adn.release") instanceof String version) {
      Files.write(
          RECORDED,
          Stream.concat(Stream.of(version), present.stream().map(SurfaceEntry::toString)).toList());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "`adn init --home` is gone., true",
    "`adn init` has lost `--home`., true",
    "adn init has lost --home., false",
    "`adn status` has lost `--home`., false",
    "`adn init` has lost `--home-dir`., false",
    "'`adn init` is faster.\n`--home` is gone.', false",
    "'## 1.0.0 - 2027-01-01\n`adn init --home` is new.', false"
  })
  void aLostOptionMustBeNamedWithItsCommand(String news, boolean isNamed) {
    assertThat(findUnnamedLosses(news, COMMAND)).isEqualTo(isNamed ? List.of() : List.of(OPTION));
  }

  @Test
  void aLostCommandStandsForItsOptions() {
    assertThat(findUnnamedLosses("")).containsExactly(COMMAND);
    assertThat(findUnnamedLosses("`adn init` is gone.")).isEmpty();
  }

  @Test
  void anAdditionNeedsNoMention() {
    assertThat(findUnnamedLosses("", COMMAND, OPTION, new SurfaceEntry("code", "new"))).isEmpty();
  }

  private static List<SurfaceEntry> findUnnamedLosses(String news, SurfaceEntry... present) {
    String changelog = "## Unreleased\n" + news + "\n## 1.0.0 - 2027-01-01\n";
    return findUnnamedLosses(List.of(COMMAND, OPTION), List.of(present), changelog, "1.0.0");
  }

  private static List<SurfaceEntry> findUnnamedLosses(
      List<SurfaceEntry> released,
      Collection<SurfaceEntry> present,
      String changelog,
      String version) {
    String heading = "\n## " + version + " ";
    assertThat(changelog.contains(heading)).as("The changelog has a section " + version).isTrue();
    List<Set<String>> news =
        changelog
            .substring(0, changelog.indexOf(heading))
            .lines()
            .map(
                line -> CODE_SPAN.matcher(line).results().map(one -> one.group(1)).collect(toSet()))
            .toList();
    List<SurfaceEntry> lost = released.stream().filter(one -> !present.contains(one)).toList();
    Set<String> lostOwners =
        lost.stream().filter(one -> one.owner().isEmpty()).map(SurfaceEntry::name).collect(toSet());
    return lost.stream()
        .filter(one -> !lostOwners.contains(one.owner()))
        .filter(one -> news.stream().noneMatch(one::isNamedBy))
        .toList();
  }
}

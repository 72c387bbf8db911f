package org.alphadelta.chaos.scenario;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.alphadelta.node.config.NearestKey;

/**
 * All behaviours, faults, operations and properties that scenarios can name.
 *
 * @param operations the user's operations. A scenario can always name those of {@link
 *     OperationList}.
 */
public record Catalog(List<CatalogEntry> entries, List<OperationType> operations) {
  /** The advice for an unknown name that may be the name of a user's class. */
  public static final String OWN_HINT =
      "If it is your own, pass its class with --with, or in a test with .with(...).";

  public Catalog {
    entries = List.copyOf(entries);
    operations = List.copyOf(operations);
  }

  public Catalog(List<CatalogEntry> entries) {
    this(entries, List.of());
  }

  public Optional<CatalogEntry> find(String name) {
    return entries.stream().filter(entry -> entry.name().equals(name)).findFirst();
  }

  /** Returns the entry of a rule that has been read with this catalogue. */
  public CatalogEntry entryOf(Rule rule) {
    return find(rule.does()).orElseThrow().narrowedBy(rule.arguments());
  }

  /** Returns the entries of these categories, in the order of the catalogue. */
  public List<CatalogEntry> of(CatalogEntry.Category... categories) {
    return entries.stream()
        .filter(entry -> List.of(categories).contains(entry.category()))
        .toList();
  }

  public List<String> names(CatalogEntry.Category... categories) {
    return of(categories).stream().map(CatalogEntry::name).toList();
  }

  /**
   * Returns the known name that is nearest to a mistyped one, unless most of its letters differ.
   */
  public static Optional<String> findSimilarName(String typed, Collection<String> known) {
    return NearestKey.of(typed, known)
        .filter(
            name ->
                2 * NearestKey.distance(typed, name) <= Math.max(typed.length(), name.length()));
  }
}

package org.alphadelta.chaos.scenario;

import java.util.List;
import java.util.Optional;

/** All behaviours, faults and properties that scenarios can name. */
public record Catalog(List<CatalogEntry> entries) {
  public Catalog {
    entries = List.copyOf(entries);
  }

  public Optional<CatalogEntry> find(String name) {
    return entries.stream().filter(entry -> entry.name().equals(name)).findFirst();
  }
}

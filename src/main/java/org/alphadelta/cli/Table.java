package org.alphadelta.cli;

import com.google.common.base.CharMatcher;
import com.google.common.base.Strings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.node.api.json.Json;

/**
 * Lines of text in aligned columns, two spaces apart. The last cell of a row widens no column, so a
 * row of one cell is free text.
 */
public final class Table {
  private static final int GAP = 2;

  private final List<List<String>> rows = new ArrayList<>();

  public Table row(Object... cells) {
    rows.add(Stream.of(cells).map(Object::toString).toList());
    return this;
  }

  /** Adds a row with this label for each value. */
  public Table rows(String label, Collection<?> values) {
    values.forEach(value -> row(label, value));
    return this;
  }

  /** Adds a row if there is a value. */
  public Table rowIfPresent(String label, Optional<?> value) {
    return rows(label, value.stream().toList());
  }

  /** Adds a row for each scalar field of a record or a JSON object: its key and its value. */
  public Table rowsFromFields(Object json) {
    Json.toTree(json).properties().stream()
        .filter(field -> field.getValue().isValueNode() && !field.getValue().isNull())
        .forEach(field -> row(field.getKey(), field.getValue().asString("")));
    return this;
  }

  public List<String> lines() {
    int columns = rows.stream().mapToInt(List::size).max().orElse(0);
    int[] widths = IntStream.range(0, columns).map(this::width).toArray();
    return rows.stream().map(row -> formatRow(row, widths)).toList();
  }

  private int width(int column) {
    return rows.stream()
        .filter(row -> column < row.size() - 1)
        .mapToInt(row -> row.get(column).length())
        .max()
        .orElse(0);
  }

  private static String formatRow(List<String> row, int[] widths) {
    StringBuilder line = new StringBuilder();
    for (int column = 0; column < row.size(); column++) {
      line.append(Strings.padEnd(row.get(column), widths[column] + GAP, ' '));
    }
    return CharMatcher.is(' ').trimTrailingFrom(line);
  }
}

package org.alphadelta.storage.genesis;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Digits;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FetchMarks;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Remembers the newest parameter files that came through the admin port. They stay although no
 * proposal names them, because a proposal comes after its files. A new file displaces the oldest,
 * so that a stolen token cannot use up the room for good.
 *
 * <p>Each entry is a mark with the name {@code <cid>-<number>}, so it has the errors and the
 * durability of {@link FetchMarks}.
 */
public final class SuppliedParameters {
  /** Four upgrades, or 16 MiB. */
  public static final int MAX_FILES = 8;

  private static final Pattern NAME = Pattern.compile("([a-z2-7]+)-(\\d{1,18})");

  private record Entry(String cid, long number) {
    String name() {
      return cid + "-" + number;
    }
  }

  private final FetchMarks marks;

  public SuppliedParameters(Disk disk, HomeLayout home) {
    this.marks = new FetchMarks(disk, home.parameters());
  }

  /** Makes a file the newest, and forgets those beyond {@link #MAX_FILES}. */
  public void add(Cid cid) {
    List<Entry> newestFirst = readNewestFirst();
    long number = newestFirst.isEmpty() ? 1 : newestFirst.getFirst().number() + 1;
    marks.add(new Entry(cid.toString(), number).name());
    int kept = 1;
    for (Entry older : newestFirst) {
      if (older.cid().equals(cid.toString()) || kept == MAX_FILES) {
        marks.remove(older.name());
      } else {
        kept++;
      }
    }
  }

  /** Returns whether {@link #add} would displace no other file. */
  public boolean hasRoomFor(Cid cid) {
    Set<Cid> all = list();
    return all.size() < MAX_FILES || all.contains(cid);
  }

  public Set<Cid> list() {
    return Set.copyOf(
        ParameterStore.parseCids(readNewestFirst().stream().map(Entry::cid).toList()));
  }

  private List<Entry> readNewestFirst() {
    return marks.list().stream()
        .map(NAME::matcher)
        .filter(Matcher::matches)
        .map(name -> new Entry(name.group(1), Digits.toLong(name.group(2))))
        .sorted(Comparator.comparingLong(Entry::number).reversed())
        .toList();
  }
}

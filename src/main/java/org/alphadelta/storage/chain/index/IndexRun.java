package org.alphadelta.storage.chain.index;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;

/** The sorted index entries of consecutive blocks. Any thread may read them. */
public sealed interface IndexRun permits RunFile, IndexRun.InMemory {
  /** The heights from {@code first} to {@code last}, both included. */
  record Heights(long first, long last) {
    boolean encloses(Heights other) {
      return first <= other.first && other.last <= last;
    }

    /** Returns the parts of this range that are in none of the runs, which are in order. */
    List<Heights> gapsIn(List<? extends IndexRun> runs) {
      List<Heights> gaps = new ArrayList<>();
      long next = first;
      for (IndexRun run : runs) {
        if (next <= last && next < run.heights().first) {
          gaps.add(new Heights(next, Math.min(last, run.heights().first - 1)));
        }
        next = Math.max(next, run.heights().last + 1);
      }
      if (next <= last) {
        gaps.add(new Heights(next, last));
      }
      return gaps;
    }
  }

  Heights heights();

  /** Returns a hash that tells this run's blocks from any others of the same heights. */
  Hash origin();

  /** Returns the closest entry that is at least ({@code upwards}) or at most {@code target}. */
  Optional<IndexEntry> seek(IndexEntry target, boolean upwards);

  /** A run that is not saved yet. The newest one shares its growing set with its successor. */
  record InMemory(Heights heights, Hash origin, SortedEntries entries) implements IndexRun {
    @Override
    public Optional<IndexEntry> seek(IndexEntry target, boolean upwards) {
      return entries.seek(target, upwards);
    }
  }
}

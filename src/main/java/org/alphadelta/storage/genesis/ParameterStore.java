package org.alphadelta.storage.genesis;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.FetchMarks;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.Quarantine;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Stores parameter files as {@code params/<cid>}, named by content id and verified on every read. A
 * damaged file is moved to quarantine and then counts as absent.
 */
public final class ParameterStore {
  /**
   * The lock for reads, because several actors could otherwise try to quarantine the same damaged
   * file.
   */
  private static final Object ONE_AT_A_TIME = new Object();

  private final Disk disk;
  private final HomeLayout home;
  private final FetchMarks marks;

  /** The result of {@link #read}. */
  public sealed interface Reading {}

  public record Absent() implements Reading {}

  public record Found(Bytes content) implements Reading {}

  /** The content did not match its content id and was moved to {@code quarantined}. */
  public record Damaged(String reason, Path quarantined) implements Reading {}

  public ParameterStore(Disk disk, HomeLayout home) {
    this.disk = disk;
    this.home = home;
    this.marks = new FetchMarks(disk, home.parameters());
  }

  /** Returns whether a file with this name exists, without verifying it. */
  public boolean exists(Cid cid) {
    return disk.exists(home.parameters(cid));
  }

  /** Records that a file is about to be stored only for a proposal, which may never be approved. */
  public void markProposalOnly(Cid cid) {
    marks.add(cid.toString());
  }

  /** Returns the files that were stored only for open proposals. */
  public List<Cid> listProposalOnlyFiles() {
    return parseCids(marks.list());
  }

  /** Makes a file permanent, so that {@link #listProposalOnlyFiles} no longer lists it. */
  public void markPermanent(Cid cid) {
    marks.remove(cid.toString());
  }

  /** Deletes a file that {@link #listProposalOnlyFiles} lists. */
  public void deleteProposalOnlyFile(Cid cid) {
    synchronized (ONE_AT_A_TIME) {
      new AtomicFile(disk, home.parameters(cid)).delete();
    }
    marks.remove(cid.toString());
  }

  public Reading read(Cid cid) {
    synchronized (ONE_AT_A_TIME) {
      return readOrQuarantine(cid);
    }
  }

  private Reading readOrQuarantine(Cid cid) {
    Path path = home.parameters(cid);
    if (!disk.exists(path)) {
      return new Absent();
    }
    String fault;
    try (DiskFile file = disk.open(path)) {
      long size = file.size();
      Bytes content = file.read(0, (int) Math.min(size, GenesisParameters.MAX_FILE_BYTES));
      if (cid.matches(content)) {
        return new Found(content);
      }
      fault =
          size > GenesisParameters.MAX_FILE_BYTES
              ? GenesisParameters.tooLarge(size).message()
              : lenientFormat(
                  "found %s bytes with content id %s, expected %s",
                  size, Cid.ofContent(content), cid);
    }
    return new Damaged(fault, new Quarantine(disk, home).moveIn(path));
  }

  /** Stores a file durably under its content id, unless it is already stored. */
  public Cid write(Bytes content) {
    checkArgument(
        content.length() <= GenesisParameters.MAX_FILE_BYTES,
        "a parameter file can have at most %s bytes, found %s",
        GenesisParameters.MAX_FILE_BYTES,
        content.length());
    Cid cid = Cid.ofContent(content);
    synchronized (ONE_AT_A_TIME) {
      if (!(readOrQuarantine(cid) instanceof Found)) {
        new AtomicFile(disk, home.parameters(cid)).replace(content);
      }
    }
    return cid;
  }

  /** Returns the stored files that are unreadable or do not match their names. Changes no file. */
  public static List<StoreDamage> findDamage(Disk disk, HomeLayout home) {
    List<StoreDamage> damages = new ArrayList<>();
    for (Cid cid : new ParameterStore(disk, home).list()) {
      try (DiskFile file = disk.open(home.parameters(cid))) {
        Cid found =
            Cid.ofContent(
                file.read(0, (int) Math.min(file.size(), GenesisParameters.MAX_FILE_BYTES + 1)));
        if (!found.equals(cid)) {
          damages.add(
              new StoreDamage(
                  home.parameters(cid),
                  0,
                  "the content does not match the file name; its content id is " + found));
        }
      } catch (DiskFailure failure) {
        damages.add(StoreDamage.of(failure));
      }
    }
    return damages;
  }

  /** Returns the content ids of the stored files, without verifying them. */
  public List<Cid> list() {
    return parseCids(disk.list(home.parameters()));
  }

  static List<Cid> parseCids(List<String> names) {
    List<Cid> cids = new ArrayList<>();
    for (String name : names) {
      try {
        cids.add(Cid.parse(name));
      } catch (IllegalArgumentException somethingElse) {
        // Ignore temporary files and files that the operator put there.
      }
    }
    return List.copyOf(cids);
  }
}

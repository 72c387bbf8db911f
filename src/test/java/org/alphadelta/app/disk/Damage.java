package org.alphadelta.app.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Random;

/** The ways in which a disk, a crash or a restore from backup can damage one file. */
public enum Damage {
  DELETED("deleted"),
  EMPTIED("emptied"),
  ONE_BIT("one bit"),
  TWO_BITS("two bits"),
  ZEROED("a sector of zeros"),
  RANDOM("a random sector"),
  CUT_AT_BOUNDARY("cut at a sector"),
  CUT("cut inside"),
  BYTE_REMOVED("a byte removed"),
  OLDER("an older copy");

  static final int SECTOR = 512;

  private final String label;

  Damage(String label) {
    this.label = label;
  }

  /**
   * Damages a file at byte offset {@code at}. {@code older} is the same file in an earlier copy of
   * the home.
   */
  public void to(Path file, int at, Path older) throws IOException {
    switch (this) {
      case DELETED -> Files.delete(file);
      case OLDER -> Files.copy(older, file, StandardCopyOption.REPLACE_EXISTING);
      default -> Files.write(file, of(Files.readAllBytes(file), at));
    }
  }

  byte[] of(byte[] whole, int at) {
    return switch (this) {
      case EMPTIED -> new byte[0];
      case ONE_BIT -> flipped(whole, at);
      case TWO_BITS -> flipped(flipped(whole, at), (at + 9) % whole.length);
      case ZEROED -> filled(whole, at, false);
      case RANDOM -> filled(whole, at, true);
      case CUT_AT_BOUNDARY -> Arrays.copyOf(whole, at / SECTOR * SECTOR);
      case CUT -> Arrays.copyOf(whole, at + 1);
      case BYTE_REMOVED -> {
        byte[] shorter = Arrays.copyOf(whole, whole.length - 1);
        System.arraycopy(whole, at + 1, shorter, at, shorter.length - at);
        yield shorter;
      }
      case DELETED, OLDER -> throw new IllegalStateException(this + " changes no content");
    };
  }

  @Override
  public String toString() {
    return label;
  }

  private static byte[] flipped(byte[] bytes, int at) {
    byte[] changed = bytes.clone();
    changed[at] ^= 4;
    return changed;
  }

  /**
   * Returns a copy in which the sector that contains offset {@code at} holds random bytes or zeros.
   */
  private static byte[] filled(byte[] bytes, int at, boolean random) {
    byte[] changed = bytes.clone();
    int from = at / SECTOR * SECTOR;
    byte[] sector = new byte[Math.min(SECTOR, bytes.length - from)];
    if (random) {
      new Random(1).nextBytes(sector);
    }
    System.arraycopy(sector, 0, changed, from, sector.length);
    return changed;
  }
}

package org.alphadelta.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;

/** The ways in which a disk, a crash or a restore from backup can damage one file. */
enum Damage {
  DELETED("deleted") {
    @Override
    void to(Path file, int at, Path older) throws IOException {
      Files.delete(file);
    }
  },
  EMPTIED("emptied") {
    @Override
    byte[] of(byte[] whole, int at) {
      return new byte[0];
    }
  },
  ONE_BIT("one bit") {
    @Override
    byte[] of(byte[] whole, int at) {
      return flipped(whole, at);
    }
  },
  TWO_BITS("two bits") {
    @Override
    byte[] of(byte[] whole, int at) {
      return flipped(flipped(whole, at), (at + 9) % whole.length);
    }
  },
  ZEROED("a sector of zeros") {
    @Override
    byte[] of(byte[] whole, int at) {
      return filled(whole, at, false);
    }
  },
  RANDOM("a random sector") {
    @Override
    byte[] of(byte[] whole, int at) {
      return filled(whole, at, true);
    }
  },
  CUT_AT_BOUNDARY("cut at a sector") {
    @Override
    byte[] of(byte[] whole, int at) {
      return Arrays.copyOf(whole, at / SECTOR * SECTOR);
    }
  },
  CUT("cut inside") {
    @Override
    byte[] of(byte[] whole, int at) {
      return Arrays.copyOf(whole, at + 1);
    }
  },
  BYTE_REMOVED("a byte removed") {
    @Override
    byte[] of(byte[] whole, int at) {
      byte[] shorter = Arrays.copyOf(whole, whole.length - 1);
      System.arraycopy(whole, at + 1, shorter, at, shorter.length - at);
      return shorter;
    }
  },
  OLDER("an older copy") {
    @Override
    void to(Path file, int at, Path older) throws IOException {
      Files.copy(older, file, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    }
  };

  private static final int SECTOR = 512;

  private final String label;

  Damage(String label) {
    this.label = label;
  }

  /**
   * Damages a file at byte offset {@code at}. {@code older} is the same file in an earlier copy of
   * the home.
   */
  void to(Path file, int at, Path older) throws IOException {
    Files.write(file, of(Files.readAllBytes(file), at));
  }

  byte[] of(byte[] whole, int at) {
    throw new IllegalStateException(this + " changes no content");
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

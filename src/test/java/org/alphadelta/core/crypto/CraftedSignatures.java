package org.alphadelta.core.crypto;

import static java.math.BigInteger.ONE;
import static java.math.BigInteger.TWO;
import static java.math.BigInteger.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;

/**
 * Crafts the signatures on which Ed25519 libraries disagree, with its own curve arithmetic (RFC
 * 8032, 5.1). The key A and the point R have prime, mixed or small order, or are no canonical
 * encoding of a point. The scalar s satisfies the cofactored equation wherever that is possible,
 * and is sometimes altered afterwards.
 */
final class CraftedSignatures {
  private static final BigInteger P = TWO.pow(255).subtract(BigInteger.valueOf(19));
  private static final BigInteger L =
      TWO.pow(252).add(new BigInteger("27742317777372353535851937790883648493"));
  private static final BigInteger D =
      divide(BigInteger.valueOf(-121_665), BigInteger.valueOf(121_666));
  private static final Point IDENTITY = new Point(ZERO, ONE);

  /** The number of points of prime order. Each also gives seven points of mixed order. */
  private static final int POINTS = 32;

  /** A signature, and whether it is valid by its construction. */
  record Case(PublicKey key, Bytes message, Signature signature, boolean valid) {}

  private enum Kind {
    PRIME_ORDER,
    MIXED_ORDER,
    SMALL_ORDER,
    /** Not canonical, not on the curve, or a point whose scalar nobody knows. */
    UNUSABLE
  }

  /** The encoding of {@code [scalar]B} plus a point of small order, unless it is unusable. */
  private record Encoding(Kind kind, BigInteger scalar, Bytes bytes) {}

  private final List<Encoding> encodings = new ArrayList<>();
  private final List<List<Encoding>> byKind;

  CraftedSignatures() {
    // The point with y = 3 has order 8L, so this one has order 8.
    Point eighth = Point.withY(BigInteger.valueOf(3)).orElseThrow().times(L);
    List<Point> torsion = Stream.iterate(IDENTITY, eighth::plus).limit(8).toList();
    assertThat(torsion).doesNotHaveDuplicates();
    for (Point small : torsion) {
      encodings.add(new Encoding(Kind.SMALL_ORDER, ZERO, small.encoded()));
    }

    Point base = Point.withY(divide(BigInteger.valueOf(4), BigInteger.valueOf(5))).orElseThrow();
    BigInteger scalar = L.divide(BigInteger.valueOf(7));
    Point point = base.times(scalar);
    for (int i = 0; i < POINTS; i++) {
      for (Point small : torsion) {
        Kind kind = small.equals(IDENTITY) ? Kind.PRIME_ORDER : Kind.MIXED_ORDER;
        encodings.add(new Encoding(kind, scalar, point.plus(small).encoded()));
      }
      scalar = scalar.shiftLeft(1).mod(L);
      point = point.plus(point);
    }

    addUnusable(ONE.setBit(255)); // x = 0 with a sign
    addUnusable(P.subtract(ONE).setBit(255));
    for (int i = 0; i < 19; i++) {
      BigInteger y = BigInteger.valueOf(i);
      addUnusable(P.add(y));
      addUnusable(P.add(y).setBit(255));
      addUnusable(y.add(TWO)); // About half of these are on the curve.
      addUnusable(P.subtract(y).subtract(TWO));
    }
    byKind =
        Stream.of(Kind.values())
            .map(kind -> encodings.stream().filter(each -> each.kind() == kind).toList())
            .toList();
  }

  /** Returns every encoding that serves as A or R. */
  List<Bytes> encodings() {
    return encodings.stream().map(Encoding::bytes).toList();
  }

  /** Returns whether a lenient decoder would find a point for the encoding. */
  static boolean isOnCurve(Bytes encoding) {
    return Point.withY(number(encoding.toArray()).clearBit(255)).isPresent();
  }

  /** Returns the same case for the same seed. */
  Case draw(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Encoding a = drawEncoding(random);
    Encoding r = drawEncoding(random);
    byte[] message = new byte[random.nextInt(300)];
    random.nextBytes(message);

    BigInteger k = challenge(r.bytes(), a.bytes(), message);
    BigInteger s = r.scalar().add(k.multiply(a.scalar())).mod(L);
    BigInteger sent =
        switch (random.nextInt(12)) {
          case 0 -> s.add(L);
          case 1 -> s.add(L.multiply(BigInteger.valueOf(random.nextInt(2, 15))));
          case 2 -> s.flipBit(random.nextInt(256));
          default -> s;
        };
    boolean valid =
        (a.kind() == Kind.PRIME_ORDER || a.kind() == Kind.MIXED_ORDER)
            && r.kind() != Kind.UNUSABLE
            && sent.equals(s);
    Signature signature = new Signature(Bytes.ofHex(r.bytes().hex() + littleEndian(sent).hex()));
    return new Case(new PublicKey(a.bytes()), Bytes.of(message), signature, valid);
  }

  private void addUnusable(BigInteger encoding) {
    encodings.add(new Encoding(Kind.UNUSABLE, ZERO, littleEndian(encoding)));
  }

  private Encoding drawEncoding(SplittableRandom random) {
    List<Encoding> ofKind = byKind.get(random.nextInt(byKind.size()));
    return ofKind.get(random.nextInt(ofKind.size()));
  }

  private static BigInteger challenge(Bytes r, Bytes a, byte[] message) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-512");
      digest.update(r.toArray());
      digest.update(a.toArray());
      return number(digest.digest(message));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private static BigInteger number(byte[] littleEndian) {
    byte[] bigEndian = new byte[littleEndian.length];
    for (int i = 0; i < bigEndian.length; i++) {
      bigEndian[i] = littleEndian[bigEndian.length - 1 - i];
    }
    return new BigInteger(1, bigEndian);
  }

  private static Bytes littleEndian(BigInteger number) {
    byte[] bytes = new byte[32];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = number.shiftRight(8 * i).byteValue();
    }
    return Bytes.of(bytes);
  }

  private static BigInteger divide(BigInteger dividend, BigInteger divisor) {
    return dividend.multiply(divisor.modInverse(P)).mod(P);
  }

  private record Point(BigInteger x, BigInteger y) {
    /** Returns the point with an even x, if there is one (RFC 8032, 5.1.3). */
    static Optional<Point> withY(BigInteger y) {
      BigInteger square = divide(y.pow(2).subtract(ONE), D.multiply(y.pow(2)).add(ONE));
      BigInteger root = square.modPow(P.add(BigInteger.valueOf(3)).shiftRight(3), P);
      return Stream.of(root, root.multiply(TWO.modPow(P.shiftRight(2), P)).mod(P))
          .filter(x -> x.modPow(TWO, P).equals(square))
          .map(x -> new Point(x.testBit(0) ? P.subtract(x) : x, y))
          .findFirst();
    }

    Point plus(Point other) {
      BigInteger xx = x.multiply(other.x);
      BigInteger yy = y.multiply(other.y);
      BigInteger product = D.multiply(xx).multiply(yy).mod(P);
      return new Point(
          divide(x.multiply(other.y).add(y.multiply(other.x)), ONE.add(product)),
          divide(yy.add(xx), ONE.subtract(product)));
    }

    Point times(BigInteger scalar) {
      Point sum = IDENTITY;
      for (int bit = scalar.bitLength() - 1; bit >= 0; bit--) {
        sum = scalar.testBit(bit) ? sum.plus(sum).plus(this) : sum.plus(sum);
      }
      return sum;
    }

    Bytes encoded() {
      return littleEndian(x.testBit(0) ? y.setBit(255) : y);
    }
  }
}

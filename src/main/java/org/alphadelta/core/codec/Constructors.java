package org.alphadelta.core.codec;

/**
 * Functional interfaces for record constructors, one for each number of arguments that {@link
 * Codec#of} supports.
 */
public final class Constructors {
  private Constructors() {}

  /** A constructor without arguments. */
  @FunctionalInterface
  public interface Of0<T> {
    T of();
  }

  /** A constructor with 1 argument. */
  @FunctionalInterface
  public interface Of1<T, A> {
    T of(A a);
  }

  /** A constructor with 2 arguments. */
  @FunctionalInterface
  public interface Of2<T, A, B> {
    T of(A a, B b);
  }

  /** A constructor with 3 arguments. */
  @FunctionalInterface
  public interface Of3<T, A, B, C> {
    T of(A a, B b, C c);
  }

  /** A constructor with 4 arguments. */
  @FunctionalInterface
  public interface Of4<T, A, B, C, D> {
    T of(A a, B b, C c, D d);
  }

  /** A constructor with 5 arguments. */
  @FunctionalInterface
  public interface Of5<T, A, B, C, D, E> {
    T of(A a, B b, C c, D d, E e);
  }

  /** A constructor with 6 arguments. */
  @FunctionalInterface
  public interface Of6<T, A, B, C, D, E, F> {
    T of(A a, B b, C c, D d, E e, F f);
  }

  /** A constructor with 7 arguments. */
  @FunctionalInterface
  public interface Of7<T, A, B, C, D, E, F, G> {
    T of(A a, B b, C c, D d, E e, F f, G g);
  }

  /** A constructor with 8 arguments. */
  @FunctionalInterface
  public interface Of8<T, A, B, C, D, E, F, G, H> {
    T of(A a, B b, C c, D d, E e, F f, G g, H h);
  }

  /** A constructor with 9 arguments. */
  @FunctionalInterface
  public interface Of9<T, A, B, C, D, E, F, G, H, I> {
    T of(A a, B b, C c, D d, E e, F f, G g, H h, I i);
  }

  /** A constructor with 10 arguments. */
  @FunctionalInterface
  public interface Of10<T, A, B, C, D, E, F, G, H, I, J> {
    T of(A a, B b, C c, D d, E e, F f, G g, H h, I i, J j);
  }

  /** A constructor with 11 arguments. */
  @FunctionalInterface
  public interface Of11<T, A, B, C, D, E, F, G, H, I, J, K> {
    T of(A a, B b, C c, D d, E e, F f, G g, H h, I i, J j, K k);
  }

  /** A constructor with 12 arguments. */
  @FunctionalInterface
  public interface Of12<T, A, B, C, D, E, F, G, H, I, J, K, L> {
    T of(A a, B b, C c, D d, E e, F f, G g, H h, I i, J j, K k, L l);
  }

  /** A constructor with 13 arguments. */
  @FunctionalInterface
  public interface Of13<T, A, B, C, D, E, F, G, H, I, J, K, L, M> {
    T of(A a, B b, C c, D d, E e, F f, G g, H h, I i, J j, K k, L l, M m);
  }

  /** A constructor with 16 arguments. */
  @FunctionalInterface
  public interface Of16<T, A, B, C, D, E, F, G, H, I, J, K, L, M, N, O, P> {
    T of(A a, B b, C c, D d, E e, F f, G g, H h, I i, J j, K k, L l, M m, N n, O o, P p);
  }
}
